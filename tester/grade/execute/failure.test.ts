import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FAILED, FAILED_RESULT, resultWith, VIOLATION } from "../../run/result.fixture";
import { explainFailure } from "./failure";

/** Returns the sample's failed result, with this trace and this description of the violation. */
function failing(trace: string | undefined, what = VIOLATION.what): typeof FAILED_RESULT {
  const shown = { ...FAILED, violation: { ...VIOLATION, what } };
  return resultWith([shown], { scenario: "re-election", verdict: "fail", shown, trace });
}

test("without a trace, the cause is the broken law and the message lists the last events", () => {
  const failure = explainFailure(failing(undefined), "starter")!;
  expect(failure.cause).toBe("At most one leader per term");
  expect(failure.message).toContain("  Last events:\n    0.911 s  S0 becomes leader of term 3");
  expect(failure.message).toMatch(/\n {2}Often: .*\n\n {2}Replay: {4}npx raftlab replay \S+$/);
});

test("a malformed trace gives the same cause as no trace", () => {
  const events = [
    { n: 0, atUs: 1, kind: "nonsense" },
    { n: 1, atUs: 2, kind: "state" },
  ];
  const texts = ["no JSON", '{"n":0}\n', events.map((event) => JSON.stringify(event)).join("\n"), "[".repeat(100_000)];
  const plain = explainFailure(failing(undefined), "starter")!.cause;
  for (const text of texts) expect(explainFailure(failing(text), "starter")?.cause).toBe(plain);
});

test("text from a submission can't bloat a grade", () => {
  const { message } = explainFailure(failing(undefined, "x".repeat(90_000)), "starter")!;
  expect(message.replace(/\s+/g, "")).toContain("x".repeat(400));
  expect(message.length).toBeLessThan(2_000);
});

test("quotes the stack's line from the submission, but shows its path under starter/", () => {
  const folder = mkdtempSync(join(tmpdir(), "failure-"));
  writeFileSync(join(folder, "raft.ts"), "// first\nthis.student.wrote.this();\n");
  const result = failing(undefined, "S0 threw Error: see raft.ts:1:1");
  const violation = { ...result.shown!.violation!, frames: ["at raft.ts:2:6"] };
  const { message } = explainFailure({ ...result, shown: { ...result.shown!, violation } }, folder)!;
  rmSync(folder, { recursive: true });
  expect(message).toMatch(/see raft\.ts:1:1\n +at starter\/raft\.ts:2:6\n +2 \| this\.student\.wrote\.this\(\);\n/);
});

test("pass and unknown verdicts have no failure", () => {
  expect(explainFailure({ ...FAILED_RESULT, verdict: "unknown" }, "starter")).toBeUndefined();
  expect(explainFailure(resultWith([]), "starter")).toBeUndefined();
});
