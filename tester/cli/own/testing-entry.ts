/** The code of `raftlab/testing`. testing.ts has its types. */
import "../../load-course";

export { bootServer } from "./boot-server";
export { testMyScenarios } from "./scenario-suite";
