import { lab } from "../../tester/cli/jest/lab";

lab("vr-2");
