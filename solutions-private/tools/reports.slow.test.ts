/** Tests that the tools still write the files that version 0.3 wrote. */
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { REFERENCE } from "../programs/bank";
import { RESULTS } from "./commands";
import { compareEngines } from "./engines";
import { report } from "./oracle/main";

async function writtenBy(name: string, tool: () => unknown): Promise<unknown> {
  const file = join(kitRoot(), RESULTS, name);
  mkdirSync(join(kitRoot(), RESULTS), { recursive: true });
  rmSync(file, { force: true });
  jest.spyOn(process.stdout, "write").mockReturnValue(true);
  await tool();
  jest.restoreAllMocks();
  const written: unknown = JSON.parse(readFileSync(file, "utf8"));
  rmSync(file);
  return written;
}

const kit = expect.stringMatching(/^[\da-f]{12}$/) as string;

test("oracle.json sums the tallies of all programs", async () => {
  const tally = (runs: number, ...differing: string[]) => ({ runs, failing: 1, unsafe: 0, differing });
  const all = [
    [tally(1), tally(2, "a")],
    [tally(3), tally(4)],
  ];
  expect(await writtenBy("oracle.json", () => report(all))).toEqual({
    kit,
    tests: { runs: 4, failing: 2, unsafe: 0, differing: [] },
    model: { runs: 6, failing: 2, unsafe: 0, differing: ["a"] },
  });
});

test("engines.json counts the runs that are the same in QuickJS", async () => {
  expect(await writtenBy("engines.json", () => compareEngines(1, [REFERENCE]))).toEqual({
    kit,
    against: `Node ${parseInt(process.versions.node)}`,
    programs: 1,
    tests: 1,
    same: 1,
    worded: 0,
    differing: [],
  });
});
