import { percentOf, scoreIn } from "./report";

const source = "const late =\n  at >\n  due;";
const location = { start: { line: 2, column: 3 }, end: { line: 3, column: 6 } };
const scoreOf = (...statuses: string[]) =>
  scoreIn({
    files: { "a.ts": { source, mutants: statuses.map((status) => ({ status, location, replacement: "true" })) } },
  });

test("a mutant that no test runs is a survivor, and one that doesn't load isn't counted", () => {
  const score = scoreOf("Killed", "Killed", "Timeout", "Survived", "NoCoverage", "RuntimeError");
  expect(score.survivors).toEqual(["a.ts:2  at > due  →  true", "a.ts:2  at > due  →  true  (never run)"]);
  expect(percentOf(score)).toBe(60);
});

test("a report without mutants scores nothing", () => {
  expect(percentOf(scoreOf())).toBe(0);
});
