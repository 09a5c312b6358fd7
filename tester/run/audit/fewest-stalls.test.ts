import { parseEdits, printEdits, type ContinuationAudit } from "../../engine/trace/edit";
import { withFewestStalls } from "./fewest-stalls";

const ALL = [1, 2, 3, 4, 5, 6, 7, 8, 9];
type Fails = (only: readonly number[], n: number) => boolean;

test.each<[string, Fails, string]>([
  ["one stall", (only) => only.includes(4), "q9.7.stalls.4"],
  ["two stalls", (only) => only.includes(2) && only.includes(9), "q9.7.stalls.2-9"],
  ["no stall", () => true, "q9.7.stalls.0"],
  ["one stall or another timing", (only, n) => only.includes(4) || n > 29, "q49.7.stalls.0"],
  ["one stall and the right timing", (only, n) => only.includes(8) && (only.includes(1) || n > 9), "q29.7.stalls.8"],
])("reduces a failure that needs %s", async (_, fails, edits) => {
  const found = await withFewestStalls(
    parseEdits("q9.7.stalls")[0] as ContinuationAudit,
    async ({ only = ALL, ...audit }) => (fails(only, audit.n) ? { ...audit, only } : undefined),
  );
  expect(printEdits([found!])).toBe(edits);
  expect(parseEdits(edits)).toEqual([found]);
});
