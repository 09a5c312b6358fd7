import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { generateCourseFiles } from "../build/installed/new-course";
import { RELEASES } from "../settings";
import { walkVersionOf } from "../stories/versions";
import { currentCourse, useCourse } from "./course";
import { NEW_DEFAULTS } from "./defaults";
import { courseRules, findScenario, labNames, labPart, scenariosOf } from "./registry";

const checkout = currentCourse();
afterEach(() => useCourse(() => checkout));

test("a checkout uses the newest defaults", () => expect(checkout.defaults).toBe(RELEASES.at(-1)));

test("a new course gets the newest defaults", () => {
  const template = generateCourseFiles(kitRoot(), "1").get("raftlab.config.ts")!;
  expect(/const defaults\b.*"(.*)"/.exec(template)?.[1]).toBe(RELEASES.at(-1));
});

test("every new default names a release that a course can choose", () => {
  expect(RELEASES).toEqual(expect.arrayContaining(Object.values(NEW_DEFAULTS)));
});

test.each([
  ["0.3", undefined, 0],
  ["0.4", 80, 0],
  [undefined, 80, 0],
  ["0.5", 80, 1],
  ["0.6", "scale", 1],
  ["0.7", "scale", 1],
  ["0.8", "scale", 1],
  ["0.9", "scale", 1],
] as const)("the defaults of %s have the cap %s and %d continuations", (defaults, cap, continuationRounds) => {
  useCourse(() => ({ ...checkout, defaults, grading: {}, continuations: undefined }));
  expect([courseRules().safetyCap, scenariosOf("2a")[0].abilities?.continuationRounds]).toEqual([
    cap,
    continuationRounds,
  ]);
});

test.each([
  ["0.4", 8, undefined, []],
  ["0.5", 4, 4, ["counter"]],
] as const)("the defaults of %s give 4c/restart %d points and 4c/counter %s", (defaults, restart, counter, classes) => {
  useCourse(() => ({ ...checkout, defaults }));
  const tests = scenariosOf("4c");
  const points = ["restart", "counter"].map((name) => tests.find((each) => each.name === name)?.points);
  expect(points).toEqual([restart, counter]);
  expect(Object.keys(tests[0].service!.otherServers ?? {})).toEqual(classes);
});

test.each([
  ["0.4", false],
  ["0.5", true],
] as const)("under the defaults of %s, whether Lab 5 disconnects the store is %s", (defaults, isAbsent) => {
  useCourse(() => ({ ...checkout, defaults }));
  const tests = [findScenario("5a", "away-and-back")!, findScenario("5b", "lost-replies-of-the-store")!];
  expect(tests.map(({ faults }) => faults?.includes("disconnect"))).toEqual([isAbsent, isAbsent]);
});

test.each([
  ["0.9", false],
  ["0.10", true],
] as const)("under the defaults of %s, whether Lab 6 has walks is %s", (defaults, hasWalks) => {
  useCourse(() => ({ ...checkout, defaults }));
  const budgets = ["6a", "6b"].map((lab) => findScenario(lab, "random-changes")!.abilities?.walkEvents ?? 0);
  expect(budgets.map((events) => events > 0)).toEqual([hasWalks, hasWalks]);
});

test.each(["0.10", "0.11"] as const)("under the defaults of %s, each lab part's tests have 100 points", (defaults) => {
  useCourse(() => ({ ...checkout, defaults }));
  const totals = labNames().map((lab) =>
    Object.values(labPart(lab).scenarios).reduce((sum, { points }) => sum + points, 0),
  );
  expect(new Set(totals)).toEqual(new Set([100]));
});

test.each([
  ["0.10", 9],
  ["0.11", 11],
] as const)(
  "under the defaults of %s, Lab 6 plays the walks of version %d, and Lab 2 those of 9",
  (defaults, version) => {
    useCourse(() => ({ ...checkout, defaults }));
    const tests = [findScenario("6a", "random-changes")!, findScenario("2b", "random-faults")!];
    expect(tests.map(({ abilities }) => walkVersionOf(abilities!))).toEqual([version, 9]);
  },
);

test("the manual lists every new default with its release", () => {
  const page = readFileSync(join(kitRoot(), "docs/instructors/older-releases.md"), "utf8");
  const rows = [...page.matchAll(/^\| (\d+\.\d+) +\| `(.+?)`/gm)].map(([, release, name]) => [name, release]);
  expect(rows).toEqual(Object.entries(NEW_DEFAULTS));
});

test.each([
  [{}, true],
  [{ defaults: "0.4" }, false],
  [{ scope: "go-labs" }, false],
  [{ continuations: false }, false],
] as const)("with the settings %j, whether stalls cost points is %s", (settings, counts) => {
  useCourse(() => ({ ...checkout, ...settings }));
  expect(scenariosOf("2a")[0].abilities?.stallsCount).toBe(counts);
});
