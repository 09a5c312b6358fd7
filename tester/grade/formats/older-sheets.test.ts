/** The expected numbers for the defaults of 0.5 are those that version 0.5 writes. */
import { currentCourse, useCourse } from "../../course/course";
import { scoreLab } from "../execute/unit";
import { gradeWith, labWith, LOST_TEST, testWith, UNKNOWN_TEST } from "../grade.fixture";
import type { Grade } from "../result";
import { canWrite, formatGrade, type FormatContext } from "./formats";

const CHECKOUT = currentCourse();
const CONTEXT = { gradescope: {}, classroom50: {}, folder: "", showsHiddenRuns: false } as FormatContext;
const HALVED = gradeWith([labWith([testWith(), LOST_TEST]), labWith([testWith()], { lab: "2b" })], {
  worth: { "2a": 50 },
});

const use = (defaults: "0.5" | "0.6") => useCourse(() => ({ ...CHECKOUT, defaults }));
afterAll(() => useCourse(() => CHECKOUT));

test.each<["0.5" | "0.6", Partial<Grade>, number[]]>([
  ["0.5", {}, [20, 20]],
  ["0.5", { lateness: { days: 1, percent: 10 } }, [18, 18]],
  ["0.5", { adjustments: [{ kind: "add", points: 5, reason: "" }] }, [30, 20]],
  ["0.6", {}, [10, 20]],
  ["0.6", { lateness: { days: 1, percent: 10 } }, [9, 18]],
])("with the defaults of %s and %j, Autolab gets %j", (defaults, changes, [first, second]) => {
  use(defaults);
  expect(formatGrade("autolab", { ...HALVED, ...changes }, CONTEXT)).toContain(
    `{"scores":{"2a":${first},"2b":${second}}}`,
  );
});

test("only older defaults give Gradescope the points so far", () => {
  const tests = [testWith({ points: 95, earned: 95 }), { ...UNKNOWN_TEST, points: 5 }];
  const grade = gradeWith([scoreLab("2a", tests, { credit: "all", safetyCap: 80 })]);
  use("0.5");
  expect([canWrite("gradescope", grade), JSON.parse(formatGrade("gradescope", grade, CONTEXT)).score]).toEqual([
    true,
    95,
  ]);
  use("0.6");
  expect(canWrite("gradescope", grade)).toBe(false);
});
