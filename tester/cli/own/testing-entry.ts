/** The code of `raftlab/testing`. testing.ts has its types. */
import "../../load-course";
import { bootServer as boot } from "./boot-server";
import { testMyScenarios as testScenarios } from "./scenario-suite";
import type * as declared from "./testing";

export const bootServer: typeof declared.bootServer = boot;
export const testMyScenarios: typeof declared.testMyScenarios = testScenarios;
