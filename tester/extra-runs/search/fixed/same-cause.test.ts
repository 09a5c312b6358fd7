import type { RunReport } from "../../../explain/run-report";
import { runReportOf } from "../../../explain/wording/failure";
import { FAILED } from "../../../run/result.fixture";
import { compareCauses } from "./same-cause";

/** Returns a failure that breaks these rules. A question mark makes a rule a guess. */
function breaking(rules: readonly string[]): RunReport {
  const event = { words: "", source: "", servers: [0], n: 1, atUs: 0, what: "" };
  const broken = rules.map((rule) => ({ ...event, rule: rule[0], isHint: rule.endsWith("?") || undefined }));
  return runReportOf(FAILED, { broken, waiting: [], hidden: [], readAgain: "" });
}

test.each([
  [["a"], ["b", "a"], "same"],
  [["a"], ["b"], "different"],
  [["a"], [], "different"],
  [["a?"], ["a?"], "unknown"],
  [[], ["b"], "unknown"],
])("under the same law, the rules %j and then %j give %s", (old, now, likeness) => {
  expect(compareCauses(breaking(old), breaking(now))).toBe(likeness);
});

test("a run without a diagnosis may have the same cause", () => {
  expect(compareCauses(breaking(["a"]), runReportOf(FAILED, undefined))).toBe("unknown");
});

test.each([
  ["a", "unknown"],
  ["b", "different"],
])("after the rule a, a run that shows %s only as another mistake gives %s", (rule, likeness) => {
  const diagnosis = breaking([rule]).diagnosis!;
  const now = runReportOf(FAILED, { ...diagnosis, broken: [], otherMistake: diagnosis.broken[0] });
  expect(compareCauses(breaking(["a"]), now)).toBe(likeness);
});
