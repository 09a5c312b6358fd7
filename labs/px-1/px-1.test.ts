import { lab } from "../../tester/cli/jest/lab";

lab("px-1");
