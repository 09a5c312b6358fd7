/** A correct leader that resigns at random moments gets no safety verdict in any test, audit or walk. */
import { everyTestOf, labPart } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { handleRequest } from "../../../tester/extra-runs/handle-request";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";
import { labsOfProgram } from "../../programs/references";
import { resigning } from "../../programs/variants/resigning";

async function accusations(changed: Changed, lab: string, scenario: string, seeds: number): Promise<string[]> {
  const program = new LoadedProgram(await buildProgram(changed, labPart(lab).role));
  const found: string[] = [];
  for (let seed = 1; seed <= seeds; seed++) {
    // The demand for calm would end many runs at the first resignation, before their later steps.
    const { outcome } = await handleRequest(program, {
      lab,
      scenario,
      seed,
      edits: "",
      trace: "never",
      without: "calm",
      followUpPlan: QUICK_FOLLOW_UPS,
    });
    if (outcome.breaksSafety) found.push(`${outcome.token}: ${outcome.violation!.what}`);
  }
  return found;
}

describe.each(resigning)("$name", (changed) => {
  const labs = labsOfProgram(changed);
  const tests = labs.flatMap(everyTestOf).map(({ lab, name }) => [lab, name]);

  test.each(tests)("%s/%s", async (lab, name) => {
    expect(await accusations(changed, lab, name, 1)).toEqual([]);
  });
});

test.each(["basic-agreement", "leader-failure", "no-majority"])(
  "2b/%s allows for a command that is submitted twice",
  async (name) => {
    expect(await accusations(resigning[0], "2b", name, 8)).toEqual([]);
  },
);
