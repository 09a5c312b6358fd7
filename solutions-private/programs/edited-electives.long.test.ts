/** No edit makes an elective's reference fail, so a shrunk run shows the student's mistake, not the test's. */
import { electiveLabs, labPart, scenariosOf } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { runOnce } from "../../tester/run/run-once";
import { drawEdits } from "../tools/bank/edited-runs.fixture";
import { buildProgram } from "./build";
import { bankOfLab } from "./bank";

const DRAWS = 1;

test.each(electiveLabs())(
  "the reference passes randomly edited runs of lab %s",
  async (lab) => {
    const program = new LoadedProgram(await buildProgram(bankOfLab(lab).variants[0], labPart(lab).role));
    const failed: string[] = [];
    for (const [i, scenario] of scenariosOf(lab).entries())
      for (let draw = 1; draw <= DRAWS; draw++) {
        const { outcome } = await runOnce(
          program,
          scenario,
          draw,
          drawEdits(100 * i + draw, Math.min(7, scenario.servers)),
        );
        if (outcome.verdict !== "pass") failed.push(`${outcome.token}: ${outcome.violation?.what}`);
      }
    expect(failed).toEqual([]);
  },
  600_000,
);
