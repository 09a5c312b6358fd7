import { gainSection, medianText, UNSEEN_FROM, type Effort } from "./gain";

test("the median of a hundred values lies between the 40th and the 61st", () => {
  expect(medianText(Array.from({ length: 100 }, (_, i) => 100 - i))).toBe("50.5 (40.0 to 61.0)");
});

test("a program that nobody found counts as missed, and has no ratio", () => {
  const effort = (...runsToKill: number[]): Effort => ({
    events: 9,
    runsToKill,
    byUnseen: UNSEEN_FROM.map(() => [0, 0]),
  });
  const programs = [effort(4, 5), effort()].map((search) => ({ name: "", seeds: effort(), search }));
  const text = gainSection({ kit: "", events: 9, programs });
  expect(text).toContain("| `raftlab search` | 1 of 2 (50 %) | 2 |");
  expect(text).toContain("the search has 3.0 (3.0 to 3.0) times");
});
