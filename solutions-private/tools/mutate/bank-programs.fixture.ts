/** Helpers that test the diagnosis on the bank. The slow suite and the long suite share them. */
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { SpareChildren } from "../../../tester/run/child/spare-children";
import { UNCONFINED } from "../../../tester/run/sandbox/sandbox";
import { rulesBrokenBy } from "../../programs/also-broken";
import { allMutants } from "../../programs/bank";
import type { Changed, Variant } from "../../programs/change";
import { falseFindingsOf, subjectOf, type FalseFindings } from "./bank-programs";
import { saidOf } from "./score";
import { runsOf, Trial } from "./trial";

const { signal } = new AbortController();
const children = new SpareChildren(UNCONFINED);
afterAll(() => children.close());

export function trialOf(program: Changed): Trial {
  return new Trial(subjectOf(program), children, signal);
}

/** Checks that the diagnosis names a mutant's planted rule with certainty, on the first seed of a test or lab part. */
export async function expectItsRule(name: string, tests: string): Promise<void> {
  const mutant = allMutants.find((each) => each.name === name)!;
  const runs = runsOf(chooseScenarios([tests]), { kind: "count", count: 1 }, 1, false);
  const trial = trialOf(mutant);
  const said = await saidOf((await trial.firstFailure(runs))!, trial);
  expect(said.class).toBe("certain");
  expect(rulesBrokenBy(mutant)).toContain(said.rule);
}

export async function findingsIn(variant: Variant, runs: number): Promise<FalseFindings["alarms"]> {
  return (await falseFindingsOf(trialOf(variant), variant, runs)).alarms;
}
