import type { LabPlan } from "../plan";
import { asUnrepeatable, UNREPEATABLE_NOTE } from "./repetition";
import type { LabGrade } from "../result";
import { FAILED_TEST, gradeOf, labWith, testWith } from "../grade.fixture";
import { outcomeWith } from "../../run/result.fixture";
import { verifyByRegrading, type ChangedPart } from "./grader";

const PLAN: LabPlan = { lab: "2a", tests: [], hasDeductions: true };

/** Returns the differences that verification finds if a lab part's result changes from `before` to `after`. */
function differences(before: LabGrade, after: LabGrade): Promise<ChangedPart[]> {
  const candidate = { name: "ada", hash: "", impl: "", notes: [] };
  const execute = () => Promise.resolve({ result: after, cost: { cpuMs: 1, wallMs: 1, attempts: 1 } });
  const plan = { labs: [PLAN], runsAll: false };
  return verifyByRegrading([candidate], [gradeOf("ada", [before])], plan, { execute }, new AbortController().signal);
}

test("a different trace counts as a difference even if the verdict is the same", async () => {
  const found = await differences(labWith([testWith()]), labWith([testWith({ hash: "cd34" })]));
  expect(found).toEqual([
    { submission: "ada", lab: "2a", what: "initial-election changed from pass (ab12) to pass (cd34)" },
  ]);
  expect(await differences(labWith([testWith()]), labWith([testWith()]))).toEqual([]);
});

test("only the outcome of a machine-dependent test is compared", async () => {
  const [first, second] = [7, 9].map((seed) => outcomeWith({ seed, token: `2a/initial-election/${seed}` }));
  const before = asUnrepeatable(testWith(), first);
  const after = asUnrepeatable(testWith({ hash: "cd34", seedsPassed: 99 }), second);
  expect(await differences(labWith([before]), labWith([after]))).toEqual([]);
  const lost = { ...FAILED_TEST, note: UNREPEATABLE_NOTE };
  const reworded = { ...FAILED_TEST.failure!, message: "depth 7840" };
  expect(await differences(labWith([lost]), labWith([{ ...lost, failure: reworded }]))).toEqual([]);
  expect(await differences(labWith([before]), labWith([testWith()]))).toHaveLength(1);
});
