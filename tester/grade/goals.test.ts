/** Tests how a grade spends its runs on a test with goals, from the plan to the pages. */
import { planMismatch } from "./execute/journal";
import { gradeWith } from "./grade.fixture";
import { forStudents } from "./hidden";
import { withoutNames } from "./pages/reports";
import { goalsSection } from "./pages/sections/left-out-section";
import { planForProgram, planHash, planLabs, type SeedPlan } from "./plan";
import { playLab, type PlayedEnding } from "./played.fixture";
import { gradesFileSchema } from "./result";

const TEST = { lab: "2a", name: "duel", title: "a duel", points: 10, goals: ["election"] };
const SALTED = { key: Buffer.from("a key") };
const HIT = "reaches its goal";
const MISS = "misses its goal";

function gradeEndings(seeds: SeedPlan, endings: PlayedEnding[]) {
  const plan = planForProgram(planLabs([TEST], seeds)[0], "c0de");
  const lab = playLab(plan, (_, position) => endings[position]);
  const grade = gradeWith([lab], { submission: "<ada>" });
  expect(planMismatch(lab, plan)).toBeUndefined();
  gradesFileSchema.parse({ format: "raftlab/grades/1", grades: [grade] });
  return { grade, result: lab.tests[0] };
}

test.each<[string, SeedPlan, PlayedEnding[], number]>([
  ["the first run reaches it", {}, [HIT], 10],
  ["the third run reaches it", {}, [MISS, MISS, HIT], 10],
  ["no run reaches it", {}, [MISS, MISS, MISS, MISS], 10],
  ["a run has no verdict", {}, [MISS, "unknown"], 5],
  ["a hidden run reaches it", SALTED, [HIT], 10],
  ["no hidden run reaches it", SALTED, [MISS, MISS, MISS, MISS], 10],
])("a test takes exactly the runs that its goal needs: %s", (_, seeds, endings, earned) => {
  expect(gradeEndings(seeds, endings).result).toMatchObject({ seedsRun: endings.length, earned });
});

test("a retry that runs out of time leaves the test undecided", () => {
  expect(gradeEndings({}, [MISS, "missing"]).result).toMatchObject({ verdict: "unknown", earned: 5 });
});

test.each([
  ["--seeds", TEST, { count: 3 }, 3],
  ["a course's own count", { ...TEST, grade: 7 }, {}, 7],
  ["a test without goals", { ...TEST, goals: [] }, {}, 20],
] as const)("with %s, all seeds run", (_, test, seeds, count) => {
  expect(playLab(planLabs([test], seeds)[0], () => HIT).tests[0].seedsRun).toBe(count);
});

test("plans with the same seeds but other runs have other hashes", () => {
  const plans = [{}, { count: 4 }, SALTED].map((seeds) => planLabs([TEST], seeds)[0]);
  expect(new Set(plans.map(planHash)).size).toBe(plans.length);
});

test("the class report lists a goal only if no run reached it", () => {
  expect(goalsSection([gradeEndings({}, [MISS, HIT]).grade])).toBe("");
  expect(goalsSection([gradeEndings({}, [MISS, MISS, MISS, MISS]).grade])).toMatch(/2a\/duel.*a duel.*&lt;ada&gt;/);
});

test("students don't learn what withheld runs missed or warned of", () => {
  const [open, hidden] = [{}, SALTED].map((seeds) => gradeEndings(seeds, [MISS, MISS, MISS, MISS]));
  hidden.result.warnings = [1, 7_654_321].map((seed) => ({
    file: "a.go",
    line: 1,
    text: "",
    token: `2a/duel/${seed}`,
  }));
  expect(JSON.stringify(forStudents(open.grade))).toContain("notExercised");
  expect(JSON.stringify([forStudents(hidden.grade, false), withoutNames([open.grade])])).not.toMatch(
    /notExercised|7654321/,
  );
  expect(forStudents(hidden.grade, false).labs[0].tests[0].warnings).toHaveLength(1);
});
