/** Each dialect has a correct program, and buggy ones that break the changed rule. A few tests on one seed check this. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dialects } from "../../../tester/protocols/protocols";
import { findScenario } from "../../../tester/course/registry";
import { runInProcess } from "../../../tester/run/debugger/in-process";
import type { RunOutcome } from "../../../tester/run/outcome";
import { REFERENCE } from "../bank";
import { writeProgram } from "../build";
import type { Changed } from "../change";
import { dialectBanks } from "./banks";

const banks = Object.entries(dialectBanks);
const RUNS = [
  ["2a", "re-election"],
  ["2a", "many-elections"],
  ["2b", "even-cluster"],
  ["2b", "backup"],
  ["2b", "rejoin-of-partitioned-leader"],
] as const;

let folder: string;
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "raftlab-dialect-"))));
afterEach(() => rmSync(folder, { recursive: true }));

/** Returns a program's outcomes in these tests, up to the first failure. */
async function outcomesOf(program: Changed, protocol: string): Promise<RunOutcome[]> {
  writeProgram(folder, program);
  const outcomes: RunOutcome[] = [];
  for (const [lab, name] of RUNS) {
    const { scenarios } = await runInProcess(folder, findScenario(lab, name)!, 1, "", { protocol });
    outcomes.push(scenarios[0].runs[0]);
    if (outcomes.at(-1)!.verdict !== "pass") break;
  }
  return outcomes;
}

test("every dialect has programs", () => {
  expect(banks.map(([name]) => name).sort()).toEqual(dialects.map(({ name }) => name).sort());
  for (const [, { mutants }] of banks) expect(mutants.length).toBeGreaterThanOrEqual(2);
});

test.each(banks)("%s: the adapted program passes", async (protocol, { variants: [right] }) => {
  expect((await outcomesOf(right, protocol)).map(({ verdict }) => verdict)).toEqual(RUNS.map(() => "pass"));
});

test.each(banks)("%s: a standard Raft solution fails on the changed rule", async (protocol) => {
  const { changed } = dialects.find(({ name }) => name === protocol)!;
  expect((await outcomesOf(REFERENCE, protocol)).at(-1)!.violation?.law).toBe(changed);
});

test.each(banks.flatMap(([protocol, { mutants }]) => mutants.map((mutant) => ({ protocol, ...mutant }))))(
  "$protocol: $name fails",
  async ({ protocol, ...mutant }) => {
    expect((await outcomesOf({ ...mutant, protocol }, protocol)).at(-1)!.verdict).toBe("fail");
  },
);
