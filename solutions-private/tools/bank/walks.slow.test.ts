/** The random walks of `raftlab search`: fair to correct programs, and able to find what no swarm finds as soon. */
import { Pool } from "../../../tester/run/child/pool";
import { labPart } from "../../../tester/course/registry";
import { allMutants, REFERENCE } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import type { Changed } from "../../programs/change";

async function firstLawBroken(changed: Changed, lab: string, seeds: number): Promise<string | undefined> {
  const pool = new Pool(await buildProgram(changed, labPart(lab).role), 1);
  try {
    for (let seed = 1; seed <= seeds; seed++) {
      const { outcome } = await pool.run({ lab, scenario: "walk-3", seed, edits: "", trace: "never" });
      if (outcome.verdict !== "pass") return outcome.violation?.law ?? outcome.verdict;
    }
    return undefined;
  } finally {
    pool.close();
  }
}

test.each(["2d", "3b"])("the reference passes the walks of %s", async (lab) => {
  expect(await firstLawBroken(REFERENCE, lab, 2)).toBeUndefined();
});

test("a walk finds the bug of Figure 8", async () => {
  const mutant = allMutants.find(({ name }) => name === "older-term-committed-by-counting")!;
  expect(await firstLawBroken(mutant, "2b", 100)).toBe("same-command-same-index");
});
