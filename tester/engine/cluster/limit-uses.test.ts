import { LimitUses, type LimitUse } from "./limit-uses";

function nearestOf(...all: LimitUse[]): LimitUse[] {
  const uses = new LimitUses();
  for (const use of all) uses.note(use);
  return uses.all;
}

test("the value that uses the largest share of its limit stays, which needn't be the largest value", () => {
  const tight = { what: "ms", value: 4, limit: 5 };
  expect(nearestOf({ what: "ms", value: 9, limit: 20 }, tight, { what: "ms", value: 1, limit: 5 })).toEqual([tight]);
});

test("a reason identifies a limit, and its lower bound keeps the smallest value", () => {
  const on = (link: string, value: number) => ({
    what: `messages ${link}`,
    value,
    limit: 30,
    why: `after ${value} ms`,
  });
  const atLeast = (value: number) => ({ ...on("to S1", value), limit: 3, isLower: true as const });
  expect(nearestOf(on("to S1", 10), on("to S2", 12), atLeast(10), atLeast(8))).toEqual([on("to S2", 12), atLeast(8)]);
});

test("an infinite limit isn't kept", () => {
  expect(nearestOf({ what: "ms", value: 1, limit: Infinity })).toEqual([]);
});
