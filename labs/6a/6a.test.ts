import { lab } from "../../tester/cli/jest/lab";

lab("6a");
