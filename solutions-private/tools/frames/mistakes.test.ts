import { readdirSync } from "node:fs";
import { join } from "node:path";
import { changedLines, mistakesIn, PROGRAMS } from "./mistakes";
import { framedLines } from "./screen";

test("every listed mistake still applies to its program", () => {
  const mistakes = readdirSync(PROGRAMS).flatMap((name) => mistakesIn(join(PROGRAMS, name)));
  expect(mistakes.length).toBeGreaterThan(100);
  expect(mistakes.filter(({ places }) => places.length === 0)).toEqual([]);
});

test("a changed line holds its mistake, and a missing one is held by the code on both sides", () => {
  const before = ["a();", "", "b();", "}", "c();"];
  expect(changedLines(before, before.with(2, "b(1);"))).toEqual([3]);
  expect(changedLines(before, before.toSpliced(2, 1))).toEqual([1, 4]);
});

test("each line on the screen belongs to the frame above it", () => {
  const screen = "  starter/a.ts:2, in f, on S0\n    1 | x\n  > 2 | y\n      | ^\n  b/c.go:9, on S0\n  > 9 | z";
  expect(framedLines(screen).map(({ file, line }) => `${file}:${line}`)).toEqual(["a.ts:1", "a.ts:2", "b/c.go:9"]);
});
