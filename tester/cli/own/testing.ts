/** `raftlab/testing`: the API for a student's jest tests. A submission can't import it. */
import "../../load-course";

export { bootServer, type BootOptions } from "./boot-server";
export type { OneServer, Received, Saved, SentCall } from "./one-server";
export { testMyScenarios } from "./scenario-suite";
