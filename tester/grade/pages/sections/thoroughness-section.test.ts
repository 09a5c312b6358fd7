import type { Grade } from "../../result";
import { thoroughnessSection } from "./thoroughness-section";

function grade(unseen: number, earned = 100): Grade {
  const thoroughness = { runs: 9, situations: 8, once: 7, unseen };
  const lab = { lab: "2a", status: "graded" as const, points: 100, earned, problems: [], tests: [], thoroughness };
  return { submission: "", submissionHash: "", notes: [], labs: [lab] };
}

test("a lab part's row has the median and the worst of those who passed", () => {
  const section = thoroughnessSection([grade(0.01), grade(0.02), grade(0.3), grade(0.9, 50)]);
  expect(section.replace(/(<[^>]*>)+/g, "|")).toContain("|2A|3|9|8|7|2.0 %|30.0 %|");
});
