/** Reads the options of a lab's jest suite from environment variables. An empty variable counts as unset. */
import { expandTilde } from "../../base/platform/tilde";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { chooseSeed, chooseSeeds, protocolFor } from "../choose";
import { chooseScenarios, filterScenarios, type ListedScenario } from "../../course/choose-tests";
import { chooseJobs } from "../../run/jobs";
import { endOf } from "../../run/order/early-stop";
import { beyondIn, chooseScope } from "../choose-scope";
import { checkImpl } from "../submission";
import type { StudentSuite } from "../order/student-suite";

export interface LabOptions extends Omit<StudentSuite, "keepGoing"> {
  scenarios: ListedScenario[];
}

function isOn(text: string | undefined): boolean {
  return Boolean(text) && text !== "0";
}

/** @throws UsageError */
export function labOptions(lab: string, environment: NodeJS.ProcessEnv): LabOptions {
  const { SEED, SEEDS, BASE, TEST, IMPL, PROTOCOL, JOBS, SHRINK } = environment;
  const impl = expandTilde(IMPL || DEFAULT_IMPL);
  chooseScope({ impl });
  const counted = chooseScenarios([lab]);
  const scenarios = isOn(environment.BEYOND) ? beyondIn(counted) : counted;
  const protocol = protocolFor(scenarios, PROTOCOL || undefined);
  return {
    impl: checkImpl(impl, protocol),
    protocol,
    scenarios: TEST ? filterScenarios(scenarios, TEST) : scenarios,
    seeds: chooseSeeds(SEED || undefined, SEEDS || undefined),
    base: chooseSeed(BASE || "1"),
    jobs: chooseJobs(JOBS || undefined),
    traceAlways: isOn(environment.VERBOSE),
    shrinks: SHRINK !== "0",
    endsAfter: endOf({ first: isOn(environment.FIRST), all: isOn(environment.ALL) }),
  };
}
