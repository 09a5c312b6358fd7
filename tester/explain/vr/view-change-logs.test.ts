import { findIgnoredBetterLog, type DescribedLog } from "./view-change-logs";

const log = (lastNormalView: number, opNumber: number): DescribedLog => ({ lastNormalView, opNumber, commitNumber: 0 });

test.each<[string, DescribedLog[], number, number, DescribedLog | undefined]>([
  ["takes the log that it was sent", [log(1, 5)], 0, 5, undefined],
  ["may have had a longer log of the same view", [log(1, 5)], 1, 7, undefined],
  ["begins with a shorter one", [log(1, 5)], 1, 4, log(1, 5)],
  ["begins with a longer one of an earlier view", [log(1, 5)], 0, 9, log(1, 5)],
  ["may not have waited for the second log", [log(0, 3), log(1, 5)], 0, 3, undefined],
  ["takes neither of two", [log(0, 3), log(1, 5)], 0, 2, log(0, 3)],
])("a new primary %s", (_, logs, normalAtMost, opNumber, expected) => {
  const found = findIgnoredBetterLog(new Map(logs.map((each, from) => [from, each])), 1, normalAtMost, opNumber);
  expect(found).toEqual(expected);
});

test("no conclusion is drawn from an unparsable log", () => {
  expect(findIgnoredBetterLog(new Map([[0, undefined]]), 1, 0, 3)).toBeUndefined();
});
