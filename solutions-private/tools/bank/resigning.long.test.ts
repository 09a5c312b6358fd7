/** A correct leader that resigns at random moments gets no safety verdict in any test, or in a sample of extra runs. */
import { everyTestOf, findScenario } from "../../../tester/course/registry";
import { walkEventsOf } from "../../../tester/course/scenario";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { trialOf } from "../mutate/bank-programs.fixture";
import type { Trial } from "../mutate/trial";
import { labsOfProgram } from "../../programs/references";
import { resigning } from "../../programs/variants/resigning";

/** Extra runs follow only the tests with walks, and those that get several seeds. All would take minutes more. */
async function accusations(trial: Trial, lab: string, scenario: string, seeds: number): Promise<string[]> {
  const followUpPlan = seeds > 1 || walkEventsOf(findScenario(lab, scenario)!) > 0 ? QUICK_FOLLOW_UPS : undefined;
  const found: string[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    // The demand for calm would end many runs at the first resignation, before their later steps.
    const { outcome } = await trial.run({
      lab,
      scenario,
      seed,
      edits: "",
      trace: "never",
      without: "calm",
      followUpPlan,
    });
    if (outcome.breaksSafety) found.push(`${outcome.token}: ${outcome.violation!.what}`);
  }
  return found;
}

describe.each(resigning)("$name", (changed) => {
  const trial = trialOf(changed);
  const labs = labsOfProgram(changed);
  const tests = labs.flatMap(everyTestOf).map(({ lab, name }) => [lab, name]);

  test.each(tests)("%s/%s", async (lab, name) => {
    expect(await accusations(trial, lab, name, 1)).toEqual([]);
  });
});

test.each(["basic-agreement", "leader-failure", "no-majority"])(
  "2b/%s allows for a command that is submitted twice",
  async (name) => {
    expect(await accusations(trialOf(resigning[0]), "2b", name, 8)).toEqual([]);
  },
);
