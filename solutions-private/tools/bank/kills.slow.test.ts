/** Tests that the grade tier catches every buggy program in the bank. */
import { sampleOf } from "../../../tester/dev/sample.fixture";
import evidence from "../../evidence/seeds.json";
import { allMutants } from "../../programs/bank";
import type { Mutant } from "../../programs/change";
import { frozenKit } from "./frozen-kit";
import { isOwed } from "./matrix/matrix";
import { partsOfMutant } from "./matrix/part";
import { playParts } from "./matrix/play-parts";
import { WarmChild } from "./warm-child";

const kit = frozenKit();
const child = new WarmChild(kit);
afterAll(() => child.stop());

const CHANCES: Readonly<Record<string, object | undefined>> = evidence.raft.programs;
const GRADE = { seeds: { kind: "tier", tier: "grade" }, base: 1, isIn: () => true } as const;

/** Executes the grade tier's runs until one fails, starting with the tests that have caught this mutant before. */
async function isCaught(mutant: Mutant): Promise<boolean> {
  const likely = new Map([[mutant.name, Object.keys(CHANCES[mutant.name] ?? {})]]);
  const settings = { until: "first", kit, child, signal: new AbortController().signal } as const;
  return (await playParts(mutant, partsOfMutant(mutant, { ...GRADE, likely }), settings))!.kills > 0;
}

/** CI runs one in this many mutants of each lab part. */
const ONE_IN = 100;

const owed = allMutants.filter(isOwed);
const byLab = [...new Set(owed.map(({ lab }) => lab))].map((each) => owed.filter(({ lab }) => lab === each));

test.each(byLab.flatMap((mutants) => sampleOf(mutants, ONE_IN)))("the grade tier catches $name", async (mutant) => {
  expect(await isCaught(mutant)).toBe(true);
});
