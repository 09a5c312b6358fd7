/** Reads the options of a lab's jest suite from environment variables. */
import { expandTilde } from "../../base/platform/tilde";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { chooseSeed, chooseSeeds } from "../choose";
import { resolveProtocol } from "../choose-protocol";
import { chooseScenarios, filterScenarios, type ListedScenario } from "../../course/choose-tests";
import { chooseJobs } from "../../run/jobs";
import { chooseStopCondition } from "../../run/order/early-stop";
import { findTestsBeyondCourse, chooseScope } from "../choose-scope";
import { readVariables } from "../make-variables";
import { resolveSubmission } from "../submission";
import type { StudentSuite } from "../student-suite/student-suite";

export interface LabOptions extends Omit<StudentSuite, "keepGoing"> {
  scenarios: ListedScenario[];
}

/** @throws UsageError */
export function labOptions(lab: string, environment: NodeJS.ProcessEnv): LabOptions {
  const { SEED, SEEDS, BASE, TEST, IMPL, PROTOCOL, JOBS, VERBOSE, FIRST, ALL, BEYOND, shrinks } =
    readVariables(environment);
  const impl = expandTilde(IMPL ?? DEFAULT_IMPL);
  chooseScope({ impl });
  const scoredTests = chooseScenarios([lab]);
  const scenarios = BEYOND ? findTestsBeyondCourse(scoredTests) : scoredTests;
  const protocol = resolveProtocol([lab], { impl, protocol: PROTOCOL });
  return {
    impl: resolveSubmission(impl, protocol),
    protocol,
    scenarios: TEST ? filterScenarios(scenarios, TEST) : scenarios,
    seeds: chooseSeeds(SEED, SEEDS),
    base: chooseSeed(BASE ?? "1"),
    jobs: chooseJobs(JOBS),
    traceAlways: VERBOSE === true,
    shrinks,
    endsAfter: chooseStopCondition({ first: FIRST, all: ALL, seeds: SEEDS }),
  };
}
