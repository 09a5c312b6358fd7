/** Tests that each hostile program ends as its header specifies. CI runs a sample. */
import fs, { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pLimit from "p-limit";
import { sampleOf } from "../../../tester/dev/sample.fixture";
import { beasts, confinementHere, KINDS, objectionTo, type Beast } from "./zoo";

const confinement = confinementHere();

const canary = mkdtempSync(join(tmpdir(), "canary-"));
afterAll(() => {
  expect(readdirSync(canary)).toEqual([]);
  rmSync(canary, { recursive: true });
});

/** Tests two programs at a time. Each gets its own compilation and run. */
const atOnce = pLimit(2);

/** The sampling rate within each kind and outcome, since neighbors in the list are similar. `npm run tools -- zoo` runs them all. */
const ONE_IN = 3;

/** Returns one line for each program that doesn't end as expected. */
async function objectionsTo(found: readonly Beast[]): Promise<string[]> {
  // Programs that attack a run are compiled in this process. The others go through the full submission checks.
  const objectionOf = (beast: Beast) => objectionTo(beast, confinement, { kind: "none" });
  const all = found.map((beast) => atOnce(async () => ({ beast, objection: await objectionOf(beast) })));
  const wrong = (await Promise.all(all)).filter(({ objection }) => objection !== undefined);
  return wrong.map(({ beast, objection }) => `${beast.name}: ${objection}`);
}

test.each(Object.keys(KINDS))(
  "%s: each sampled program is stopped and reported as its header specifies",
  async (kind) => {
    const ends = (["rejected", "fails"] as const).map((end) => beasts(end).filter((beast) => beast.kind === kind));
    expect(await objectionsTo(ends.flatMap((alike) => sampleOf(alike, ONE_IN)))).toEqual([]);
  },
);

test("a program with a link is rejected, and its temporary copy is removed", async () => {
  const beast = beasts("rejected").find(({ name }) => name === "import-loop")!;
  const made = jest.spyOn(fs, "mkdtempSync");
  expect(await objectionsTo([beast])).toEqual([]);
  const folders = made.mock.results.map(({ value }) => value as string);
  made.mockRestore();
  expect(folders.map((folder) => fs.existsSync(folder))).toEqual([false]);
});

test("there are at least 120 hostile programs, covering every kind", () => {
  const all = beasts("rejected", "slow-rejected", "fails", "slow");
  expect(all.length).toBeGreaterThanOrEqual(120);
  expect(new Set(all.map(({ kind }) => kind))).toEqual(new Set(Object.keys(KINDS)));
});
