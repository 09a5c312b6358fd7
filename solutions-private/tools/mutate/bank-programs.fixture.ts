/** Helpers that test the diagnosis on the bank. The slow suite and the long suite share them. */
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { rulesBrokenBy } from "../../programs/also-broken";
import { allMutants } from "../../programs/bank";
import type { Variant } from "../../programs/change";
import { falseFindingsOf, subjectOf, type FalseFindings } from "./bank-programs";
import { saidOf } from "./score";
import { runsOf, withTrial } from "./trial";

const { signal } = new AbortController();

/** Checks that the diagnosis names a mutant's planted rule with certainty, on the first seed of a test or lab part. */
export async function expectItsRule(name: string, tests: string): Promise<void> {
  const mutant = allMutants.find((each) => each.name === name)!;
  const runs = runsOf(chooseScenarios([tests]), { kind: "count", count: 1 }, 1, false);
  const said = await withTrial(subjectOf(mutant), signal, async (trial) =>
    saidOf((await trial.firstFailure(runs))!, trial),
  );
  expect(said.class).toBe("certain");
  expect(rulesBrokenBy(mutant)).toContain(said.rule);
}

export async function findingsIn(variant: Variant, runs: number): Promise<FalseFindings["alarms"]> {
  return (await withTrial(subjectOf(variant), signal, (trial) => falseFindingsOf(trial, variant, runs))).alarms;
}
