import { curveWith } from "../../../report/performance/curves.fixture";
import type { Curve } from "../../../report/performance/curve";
import type { Grade } from "../../result";
import { sampleGrades } from "../class-grades.fixture";
import { withoutNames } from "../reports";
import { failoversSection } from "./failovers-section";

const [OLDER] = sampleGrades(1);

function gradeWith(submission: string, curve: Curve): Grade {
  const [lab] = OLDER.labs;
  return { ...OLDER, submission, labs: [{ ...lab, tests: [{ ...lab.tests[0], curves: [curve] }] }] };
}

const CLASS = [
  gradeWith("ada", curveWith(300, 600)),
  gradeWith("bob", curveWith(500, 700, { splitVotes: 13 })),
  gradeWith("cy", curveWith(300, 310, { timesMs: [400, 5_000], splitVotes: 2 })),
  OLDER,
];

test("the chart has a line for each program, grouped by the width of its timeouts, and no name", () => {
  const markup = failoversSection(CLASS);
  expect(markup.match(/(?<=<polyline class="series-)\d/g)).toEqual(["0", "0", "2"]);
  const text = markup.replace(/(<[^>]*>|\s)+/g, " ");
  expect(text).toContain("each of 3 programs. 1 submission has none.");
  expect(text).toContain("over 100 ms 2 programs 451 ms 10% 0% under 25 ms 1 program 2,700 ms 100% 50%");
  expect(markup).not.toMatch(/\b(ada|bob|cy)\b/);
});

test("the report for a lecture has the chart, and a student's own grade has no times", () => {
  expect(failoversSection(withoutNames(CLASS)).match(/<polyline/g)).toHaveLength(3);
});

test("grades without curves have no chart", () => {
  expect(failoversSection([OLDER])).toBe("");
});
