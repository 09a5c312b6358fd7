import { FAULT_LAB, FULL_GRADE, gradeOf, MIXED_GRADE, UNJUDGED_GRADE } from "../../grade.fixture";
import { UNSUPPORTED_ADVICE } from "../../hand-graded";
import type { Grade } from "../../result";
import { renderClassPage } from "../class-page";
import { nextSection, type FolderFacts } from "./next-section";

const OPEN = gradeOf("open", [{ ...FAULT_LAB, isOpen: true }]);
const UNSUPPORTED = gradeOf("go", [{ ...FAULT_LAB, isUnsupported: true }]);
const TWICE = { ...FULL_GRADE, students: [{ name: "Ada", id: "1", login: "ada", section: "", submissions: 2 }] };

test.each<[string, Grade[], FolderFacts]>([
  ["Record the grades / Hand out the pages.", [FULL_GRADE, MIXED_GRADE], {}],
  ["Import gradebook.csv / Hand out the pages.", [FULL_GRADE], { gradebook: "gradebook.csv" }],
  ["Merge the shards", [FULL_GRADE], { shard: "2/8" }],
  ["Grade again,", [FULL_GRADE, UNJUDGED_GRADE], { gradebook: "gradebook.csv", shard: "2/8" }],
  ["Settle the open entries. / Grade again,", [OPEN], {}],
  [
    "Settle the open entries. / Grade again,",
    [FULL_GRADE],
    { waiting: [{ name: "", id: "", login: "cyd", section: "", open: "Why." }] },
  ],
  ["Keep one submission for each student. / Grade again,", [TWICE], {}],
  ["Decide about Lab 2C. / Grade again,", [UNSUPPORTED], {}],
  ["Check the class folder.", [], {}],
])("the next steps follow from the facts: %s", (steps, grades, facts) => {
  const bold = [...nextSection(grades, facts).matchAll(/<b>(.*?)<\/b>/g)];
  expect(bold.map(([, step]) => step.replace(/<[^>]*>/g, "")).join(" / ")).toBe(steps);
});

test("a lab part that the kit can't test gets the same advice as in the terminal", () => {
  expect(nextSection([FULL_GRADE, UNSUPPORTED], {})).toContain(UNSUPPORTED_ADVICE);
});

test("only the submissions that a retry can help are counted for it", () => {
  expect(nextSection([OPEN, UNSUPPORTED, UNJUDGED_GRADE], {})).toContain("left 1 submission without a grade");
});

test("the report folds all views but the causes, and has the next step near the top unless it is anonymous", () => {
  const options = { script: "", style: "", implOf: () => undefined };
  const page = renderClassPage([MIXED_GRADE], options);
  const idsOf = (pattern: RegExp): string[] => [...page.matchAll(pattern)].map(([, id]) => id);
  expect(idsOf(/<section id="(\w+)">\n<details class="fold">/g)).toEqual(["labs", "tests", "laws", "heat"]);
  expect(idsOf(/<section id="(\w+)">/g).slice(0, 4)).toContain("next");
  expect(renderClassPage([MIXED_GRADE], { ...options, isAnonymous: true })).not.toContain("What to do next");
});
