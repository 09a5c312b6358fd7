import { parseEdits, printEdits, type ContinuationAudit } from "../../engine/trace/edit";
import { minimizeStalls } from "./fewest-stalls";

const ALL = [10_001, 10_002, 20_003, 30_000, 40_004, 40_005, 40_006];
type Fails = (only: readonly number[], n: number) => boolean;

test.each<[string, Fails, string]>([
  ["one stall", (only) => only.includes(40_005), "q9.7.stalls.40005"],
  ["a stall of an early round", (only) => only.includes(10_002), "q9.7.stalls.10002"],
  ["two stalls", (only) => only.includes(10_002) && only.includes(40_006), "q9.7.stalls.10002-40006"],
  ["no stall", () => true, "q9.7.stalls.40000"],
  ["one stall or another timing", (only, n) => only.includes(40_004) || n > 29, "q49.7.stalls.40000"],
  ["the right timing", (only, n) => only.includes(40_005) && (only.includes(10_001) || n > 9), "q29.7.stalls.40005"],
])("reduces a failure that needs %s", async (_, fails, edits) => {
  const found = await minimizeStalls(
    parseEdits("q9.7.stalls")[0] as ContinuationAudit,
    async ({ only = ALL, ...audit }) => (fails(only, audit.n) ? { ...audit, only } : undefined),
  );
  expect(printEdits([found!])).toBe(edits);
  expect(parseEdits(edits)).toEqual([found]);
});

test("a failure that needs all of its 100 rounds costs at most three times as many", async () => {
  const all = Array.from({ length: 100 }, (_, i) => (i + 1) * 10_000 + 1);
  let rounds = 0;
  await minimizeStalls(parseEdits("q9.7.stalls")[0] as ContinuationAudit, async ({ only = all, ...audit }) => {
    rounds += only.length;
    return all.every((stall) => only.includes(stall)) ? { ...audit, only } : undefined;
  });
  expect(rounds).toBeLessThanOrEqual(300);
});
