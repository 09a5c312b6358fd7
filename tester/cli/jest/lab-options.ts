import { DEFAULT_IMPL } from "../../report/run-commands";
import type { SuiteOptions } from "../../run/suite";
import type { SeedChoice } from "../../course/tiers";
import { chooseSeed, chooseSeeds, protocolFor } from "../choose";
import { chooseScenarios, filterScenarios, type Scenario } from "../../course/choose-tests";
import { chooseJobs } from "../../run/jobs";
import { endOf } from "../../run/order/early-stop";
import { beyondIn, chooseScope } from "../choose-scope";
import { checkImpl } from "../submission";
import type { SuiteOutputOptions } from "../suite-output";

/**
 * The options of `npm run test-2a`, read from SEED, SEEDS, BASE, TEST, IMPL, PROTOCOL, JOBS, SHRINK, FIRST, ALL and BEYOND. An
 * empty variable counts as unset.
 */
export interface LabOptions {
  impl: string;
  protocol: string;
  scenarios: Scenario[];
  seeds: SeedChoice;
  base: number;
  jobs: number;
  /** Keep the traces of passing runs too, in order to show the servers' output. */
  traceAlways: boolean;
  /** Look for a smaller run after a failure. SHRINK=0 turns this off. */
  shrinks: boolean;
  /** Stops after the first test that doesn't pass (FIRST=1), or after one that hits an endless loop (unless ALL=1). */
  endsAfter: SuiteOptions["endsAfter"];
}

export type ReportChoice = Pick<SuiteOutputOptions, "verbose" | "tellsAll">;

function valueOf(text: string | undefined): string | undefined {
  return text === undefined || text === "" ? undefined : text;
}

function isOn(text: string | undefined): boolean {
  return valueOf(text) !== undefined && text !== "0";
}

export function reportChoice({ VERBOSE, ALL }: NodeJS.ProcessEnv): ReportChoice {
  return { verbose: isOn(VERBOSE), tellsAll: isOn(ALL) };
}

/** Reads the options from the environment. @throws UsageError */
export function labOptions(lab: string, environment: NodeJS.ProcessEnv): LabOptions {
  const { SEED, SEEDS, BASE, TEST, IMPL, PROTOCOL, JOBS, SHRINK } = environment;
  chooseScope({ impl: valueOf(IMPL) ?? DEFAULT_IMPL });
  const counted = chooseScenarios([lab]);
  const scenarios = isOn(environment.BEYOND) ? beyondIn(counted) : counted;
  const protocol = protocolFor(scenarios, valueOf(PROTOCOL));
  const part = valueOf(TEST);
  return {
    impl: checkImpl(valueOf(IMPL) ?? DEFAULT_IMPL, protocol),
    protocol,
    scenarios: part === undefined ? scenarios : filterScenarios(scenarios, part),
    seeds: chooseSeeds(valueOf(SEED), valueOf(SEEDS)),
    base: chooseSeed(valueOf(BASE) ?? "1"),
    jobs: chooseJobs(valueOf(JOBS)),
    traceAlways: isOn(environment.VERBOSE),
    shrinks: SHRINK !== "0",
    endsAfter: endOf({ first: isOn(environment.FIRST), all: isOn(environment.ALL) }),
  };
}
