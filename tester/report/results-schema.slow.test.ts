import { resultsSchema } from "./results-schema";
import { buildResults } from "./results";
import { FAILED_RESULT, PASSED_RESULT, suiteWith } from "../run/result.fixture";
import { TraceBuilder } from "../explain/raft/trace-builder.fixture";
import { withRunReports } from "../explain/explain";

const context = {
  kit: { version: "0.1.0", hash: "00ff", nodeMajor: 20 },
  seeds: { choice: "quick", base: 1 },
  verdict: "fail" as const,
  exitCode: 1,
};

test("results match the schema after a JSON round trip", () => {
  const suite = suiteWith([PASSED_RESULT, { ...FAILED_RESULT, trace: undefined }], { submissionHash: "ab" });
  const results = buildResults(withRunReports(suite), context);
  const read = resultsSchema.parse(JSON.parse(JSON.stringify(results)));
  expect(read.labs).toEqual([{ lab: "2a", earned: 20, points: 40, atLeast: 14, isEstimate: true, deductions: [] }]);
  expect(read.scenarios[1].runs[1]).toMatchObject({ seed: 7, verdict: "fail", story: FAILED_RESULT.shown!.story });
});

test("a diagnosis with facts matches the schema", () => {
  const trace = new TraceBuilder();
  const shown = { ...FAILED_RESULT.shown!, violation: trace.violation("leader", [0]) };
  const jsonl = trace.events.map((event) => JSON.stringify(event)).join("\n");
  const results = buildResults(
    withRunReports(suiteWith([{ ...FAILED_RESULT, shown, runs: [shown], trace: jsonl }])),
    context,
  );
  const read = resultsSchema.parse(JSON.parse(JSON.stringify(results)));
  expect(read.scenarios[0].runs[0].diagnosis?.facts).toMatchObject([{ kind: "no-candidate" }]);
  expect(read.scenarios[0].runs[0].diagnosis!.story.at(-1)).toMatchObject({
    text: expect.stringContaining(shown.violation.what),
  });
});

test("results with submission errors and an internal error match the schema", () => {
  const problems = [{ file: "raft.ts", line: 1, column: 1, text: "error TS1: no" }, { text: "There is no raft.ts." }];
  const results = buildResults(withRunReports(suiteWith([], { problems, fault: "oops" })), context);
  expect(() => resultsSchema.parse(JSON.parse(JSON.stringify(results)))).not.toThrow();
});

test("the schema rejects unknown fields", () => {
  const results = { ...buildResults(withRunReports(suiteWith([])), context), surprise: 1 };
  expect(resultsSchema.safeParse(results).success).toBe(false);
});
