/**
 * Tests how a lab part's 100 points are divided among its tests. A mutant is a program with a planted bug, and is worth
 * one credit to the tests that catch it.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../../tester/base/kit-root";
import { sumBy } from "../../../../tester/base/sum";
import { fullName } from "../../../../tester/course/choose-tests";
import { defaultLabs, scenariosOf } from "../../../../tester/course/registry";
import type { Matrix, MutantRow } from "../matrix/matrix";
import { creditsOf, creditsSchema, pointsByRule, SLACK, weightsText } from "./weights";

const file = join(kitRoot(), "solutions-private", "evidence", "credits.json");
const { credits } = creditsSchema.parse(JSON.parse(readFileSync(file, "utf8")));
/** The tests whose points are set by judgment, and the points that each took from other tests. */
const TAKEN: Record<string, Record<string, number>> = {
  "2a/absent-followers": { "2a/two-servers": 1, "2a/four-servers": 2 },
  "2a/failovers": { "2a/many-elections": 1, "2a/old-votes-alone": 1, "2a/stale-leaders": 1 },
  "2a/failovers-on-slow-links": { "2a/one-way-cuts": 1, "2a/lossy-network": 1, "2a/random-faults": 1 },
  "2c/long-wrong-log": { "2c/vote-outlives-crash": 1, "2c/random-faults": 1 },
};
const takenFrom = (name: string) => sumBy(Object.values(TAKEN), (donors) => donors[name] ?? 0);
const tests = defaultLabs()
  .flatMap(scenariosOf)
  .map((test) => ({ name: fullName(test), points: test.points + takenFrom(fullName(test)) }))
  .filter(({ name }) => !(name in TAKEN));

const column = (lab: string, scenario: string) => ({ lab, scenario }) as Matrix["scenarios"][number];
/** A mutant with a bug of this lab part, and the tests that catch it. */
const row = (lab: string, ...caughtBy: string[]): MutantRow =>
  ({
    lab,
    cells: caughtBy.map((name) => ({ lab: name.slice(0, 2), scenario: name.slice(3), kill: {} })),
  }) as unknown as MutantRow;

test("a mutant's credit is split equally among the tests of its lab part that catch it", () => {
  const scenarios = [column("2a", "x"), column("2a", "y"), column("2b", "x")];
  const mutants = [row("2a", "2a/x", "2a/y", "2b/x"), row("2a", "2a/x"), row("2a"), row("2b", "2b/x")];
  // 2a/x shares the first mutant with 2a/y, and has the second alone. The first is not of 2B, so 2b/x gets none of it.
  expect(creditsOf({ scenarios, mutants })).toEqual({ "2a/x": 1.5, "2a/y": 0.5, "2b/x": 1 });
});

test("half of the points are split equally, and half by credit", () => {
  // Each gets 25. In 2A, the other 50 are split 3 to 1. In 2B, no test has any credit to claim them.
  expect(pointsByRule({ "2a/x": 3, "2a/y": 1, "2b/x": 0, "2b/y": 0 })).toEqual({
    "2a/x": 62.5,
    "2a/y": 37.5,
    "2b/x": 25,
    "2b/y": 25,
  });
  expect(weightsText({ "2a/x": 3 }, () => 7)).toBe(
    "test  catches  by formula  points\n2a/x  3.00     100.0            7",
  );
});

test("the stored credits cover the current tests", () => {
  expect(tests.filter(({ name }) => !(name in credits))).toEqual([]);
});

test(`a test's points follow the formula, give or take ${SLACK}`, () => {
  const rule = pointsByRule(credits);
  const off = tests.filter(({ name, points }) => Math.abs(points - rule[name]) > SLACK);
  expect(off.map(({ name, points }) => `${name}: ${points}, by formula ${rule[name].toFixed(1)}`)).toEqual([]);
});
