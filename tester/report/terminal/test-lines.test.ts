import { FAILED, FAILED_RESULT, outcomeWith, PASSED_RESULT, resultWith, VIOLATION } from "../../run/result.fixture";
import { RULES } from "../../explain/raft/rule";
import { TraceBuilder } from "../../explain/raft/trace-builder.fixture";
import { createPaint } from "./paint";
import { groupedLines } from "./failed-tests";
import { passedLine, tableHead } from "./test-lines";
import { withRunReport, type ExplainedResult } from "../../explain/explain";

const plain = createPaint(false);

test("a test that passed is one line of a table that fits 80 columns", () => {
  expect(tableHead("2a")).toBe("Lab 2A                                               time  RPCs    bytes commits");
  expect(passedLine(PASSED_RESULT, plain)).toBe(
    "Passed  initial election                            3.1 s    58    16840       0",
  );
  expect(passedLine({ ...PASSED_RESULT, title: "x".repeat(99) }, plain)).toHaveLength(80);
});

test("tests that didn't pass are grouped by what they broke, each with its time and token", () => {
  const other = {
    ...FAILED,
    token: "2b/backup/2",
    violation: { ...VIOLATION, title: "A healthy leader stays leader" },
  };
  const doubtful = outcomeWith({ verdict: "unknown", reason: "The run took too much, once." });
  const results = [
    FAILED_RESULT,
    resultWith([other], { verdict: "fail" }),
    FAILED_RESULT,
    resultWith([doubtful], { verdict: "unknown" }),
    resultWith([outcomeWith()], { verdict: "unknown", isComplete: false }),
    resultWith([], { verdict: "unknown", isComplete: false, shown: undefined }),
  ];
  expect(groupedLines(results.map(withRunReport), plain).join("\n")).toBe(`FAILED in Lab 2A: At most one leader per term
     1.204 s  2a/initial-election/7
     1.204 s  2a/initial-election/7
FAILED in Lab 2A: A healthy leader stays leader
     1.204 s  2b/backup/2
Unknown: The run took too much, once.
              2a/initial-election/1
Stopped early
              2a/initial-election/1
Not run
              2a/initial-election`);
});

/** Returns a result in which S0's term decreases. */
function failedBackwards(token: string): ExplainedResult {
  const builder = new TraceBuilder();
  builder.state(0, 3);
  builder.fire(0);
  builder.state(0, 2);
  const violation = { ...VIOLATION, ...builder.violation("terms-only-grow", [0]) };
  const trace = builder.events.map((event) => JSON.stringify(event)).join("\n");
  return withRunReport(resultWith([{ ...FAILED, token, violation }], { verdict: "fail", trace }));
}

test("failures with the same definite cause are grouped under a heading that names it", () => {
  const results = [failedBackwards("2a/one/1"), failedBackwards("2a/other/1")];
  const [heading, ...tests] = groupedLines(results, plain, 200);
  expect(heading).toBe(`FAILED in Lab 2A, broken first: ${RULES["terms-only-grow"].words}`);
  expect(tests).toHaveLength(2);
});

test("two errors in the student's code have two headings", () => {
  const results = ["at Raft.start (raft.ts:12:3)", "at log.ts:40:1"].map((frame) => {
    const violation = { ...VIOLATION, title: "No error", frames: [frame] };
    return withRunReport(resultWith([{ ...FAILED, violation }], { verdict: "fail" }));
  });
  const headings = groupedLines(results, plain).filter((text) => text.startsWith("FAILED"));
  expect(headings).toEqual(["FAILED in Lab 2A, at raft.ts:12: No error", "FAILED in Lab 2A, at log.ts:40: No error"]);
});

test("a walk that passed doesn't go by its test's title", () => {
  const walk = outcomeWith({ edits: "g3.17v8.delay6" });
  expect(passedLine(resultWith([walk]), plain)).toContain("an extra run with random faults");
  expect(passedLine(resultWith([outcomeWith(), walk]), plain)).toContain("initial election");
});
