/** A student's command, a handout and the grader must choose the same tests, with the same points, in each language. */
import { kitRoot } from "../../base/kit-root";
import { buildRelease } from "../../build/course-sources/release";
import { withAdded } from "../../course/added";
import { currentCourse, useCourse, type Course } from "../../course/course";
import { inScope, scenariosOf } from "../../course/registry";
import { planForSubmission } from "../plan";
import { buildPlanFromOptions } from "./plan-options";

const checkout = currentCourse();
afterEach(() => useCourse(() => checkout));

const pointsOf = (tests: readonly { name: string; points: number }[]): string[] =>
  tests.map(({ name, points }) => `${name} ${points}`);

const testedUnder = (scope: string, lab: string): string[] => pointsOf(inScope(scope, () => scenariosOf(lab)));

function listPoints(lab: string, language: "go" | undefined): string[] {
  const [plan] = buildPlanFromOptions({ labs: [lab] }).labs;
  return pointsOf(planForSubmission({ language }, plan).tests);
}

test.each<[Partial<Course>, string, string]>([
  [{}, "all", "go-labs"],
  [{ scope: "all" }, "all", "all"],
  [{ scope: "go-labs" }, "go-labs", "go-labs"],
])("with the settings %j, TypeScript is graded under %s and Go under %s", (settings, inTypeScript, inGo) => {
  const course = { ...checkout, ...settings };
  useCourse(() => course);
  for (const lab of ["2a", "3a"]) {
    expect(testedUnder("all", lab)).not.toEqual(testedUnder("go-labs", lab));
    expect([listPoints(lab, undefined), listPoints(lab, "go")]).toEqual([
      testedUnder(inTypeScript, lab),
      testedUnder(inGo, lab),
    ]);
  }
});

test("a handout without the hidden tests gives the public ones the grader's points, in both languages", () => {
  const part = checkout.parts["2a"];
  const hidden = { secret: { ...part.scenarios["re-election"], points: 30 } };
  useCourse(() => ({ ...checkout, parts: { ...checkout.parts, "2a": withAdded(part, { lab: "2a", hidden }) } }));
  const counted = [listPoints("2a", undefined), listPoints("2a", "go")];
  const { scope, tests } = buildRelease(kitRoot(), ["2a"]).settings;
  useCourse(() => ({ ...checkout, tests }));
  expect(scope).toBe("auto");
  expect(["all", "go-labs"].map((each) => [...testedUnder(each, "2a"), "secret 30"])).toEqual(counted);
});
