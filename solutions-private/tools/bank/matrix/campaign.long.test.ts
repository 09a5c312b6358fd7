/** Tests that a mutant's batches of runs ("parts") execute in order, using real child processes. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { allMutants, REFERENCE } from "../../../programs/bank";
import { playRows } from "./campaign";
import { FOR_POINTS } from "../earned";
import { errorsWith, testsOf } from "../errors";
import { frozenKit } from "../frozen-kit";
import { WarmChild } from "../warm-child";
import type { PlannedRun, Part } from "./part";
import { playParts } from "./play-parts";
import type { Played } from "./runner";
import type { Until } from "./until";
import { openMatrixJournal } from "./matrix-journal";

const folder = mkdtempSync(join(tmpdir(), "campaign-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The second of these two tests catches this mutant on any seed. */
const changed = allMutants.find(({ name }) => name === "timer-reset-by-refused-vote")!;
const harmless = (seed: number): PlannedRun => ({ lab: "2b", scenario: "lone-server", seed, number: seed });
const deadly = (seed: number): PlannedRun => ({ lab: "2b", scenario: "out-of-date-candidate", seed, number: seed });

function partOf(...runs: PlannedRun[]): Part {
  return { role: "raft", runs };
}

async function played(name: string, until: Until, ...parts: Part[]): Promise<Played & { lines: number }> {
  const file = join(folder, name);
  const [result] = await playRows(
    [{ changed, parts, isInOrder: true }],
    { until, kit: frozenKit(), signal: new AbortController().signal },
    { journal: openMatrixJournal(file, false), jobs: 2, done: () => undefined },
  );
  return { ...result!, lines: readFileSync(file, "utf8").trimEnd().split("\n").length };
}

test("later parts skip a cell that already has a kill", async () => {
  const { cells } = await played("cell", "cell", partOf(harmless(1), deadly(1)), partOf(harmless(2), deadly(2)));
  expect(cells).toMatchObject([
    { scenario: "lone-server", runs: 2 },
    { scenario: "out-of-date-candidate", runs: 1, kill: { number: 1 } },
  ]);
});

test("with --until first, later runs are skipped and earlier ones count", async () => {
  const result = await played("first", "first", partOf(harmless(1)), partOf(deadly(1)), partOf(harmless(2)));
  expect(result).toMatchObject({ lines: 2, runs: 2, first: { scenario: "out-of-date-candidate", runs: 2 } });
  expect(result.first!.cpuMs).toBeCloseTo(result.cpuMs);
  const again = await played("first", "first", partOf(harmless(1)), partOf(deadly(1)), partOf(harmless(2)));
  expect(again).toEqual(result);
});

test("a cell can continue to its third kill across several parts", async () => {
  const parts = [partOf(harmless(1), deadly(1)), partOf(harmless(2), deadly(2), deadly(3)), partOf(deadly(4))];
  expect((await played("cell-third", "cell-third", ...parts)).cells).toMatchObject([
    { scenario: "lone-server", runs: 2, kills: 0 },
    { scenario: "out-of-date-candidate", runs: 3, kills: 3, kill: { number: 1 } },
  ]);
});

test("with --until third, one test can kill a mutant more than once", async () => {
  const runs = [1, 2, 3, 4].map(deadly);
  expect(await played("third", "third", partOf(...runs))).toMatchObject({ runs: 3, kills: 3, first: { number: 1 } });
});

test("an audit counts as a kill, except when scoring a fake's points", async () => {
  const late = allMutants.find(({ name }) => name === "own-entry-saved-after-it-is-applied")!;
  const parts = [partOf(...[1, 2, 3].map((seed) => ({ lab: "2c", scenario: "servers-restart", seed, number: seed })))];
  const context = { kit: frozenKit(), signal: new AbortController().signal };
  expect(await playParts(late, parts, { until: "cell", ...context })).toMatchObject({ kills: 1 });
  expect(await playParts(late, parts, { ...FOR_POINTS, ...context })).toMatchObject({ kills: 0, runs: 3 });
});

describe("a shared child process", () => {
  const child = new WarmChild(frozenKit());
  const settings = { until: "first", kit: frozenKit(), child, signal: new AbortController().signal } as const;
  afterEach(() => jest.restoreAllMocks());
  afterAll(() => child.stop());

  test("gives each program its own verdict", async () => {
    const kills: number[] = [];
    for (const program of [changed, REFERENCE, changed])
      kills.push((await playParts(program, [partOf(deadly(1))], settings))!.kills);
    expect(kills).toEqual([1, 0, 1]);
  });

  test("that is killed from outside neither catches a bug nor counts as a clean run", async () => {
    jest.spyOn(child, "run").mockResolvedValue({ kind: "killed", how: "SIGKILL" });
    const died = "the child process died: SIGKILL";
    await expect(playParts(changed, [partOf(harmless(1))], settings)).rejects.toThrow(died);
    const errors = await errorsWith(changed, child, { seed: 1 }, testsOf(changed).slice(0, 1));
    expect(errors).toEqual([expect.stringContaining(died)]);
  });
});
