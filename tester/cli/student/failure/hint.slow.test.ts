import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { line, type Shown } from "../../../base/text/shown";
import { runEvent } from "../../../engine/trace/run-event.fixture";
import { Trace } from "../../../engine/trace/trace";
import type { Broken } from "../../../explain/diagnosis";
import { withRunReport } from "../../../explain/explain";
import { FORGETFUL, inspectLines } from "../../../explain/replay/lines.fixture";
import { RULES as PAXOS_RULES } from "../../../explain/px/rule";
import { RULES } from "../../../explain/raft/rule";
import { runReportOf } from "../../../explain/wording/failure";
import { FAILED } from "../../../run/result.fixture";
import { extractNumberedHint, findReadmeHint } from "../../../report/readme-hint";
import { fieldsOf } from "./hinted-fields";
import { computeHints } from "./hints";
import { chooseFailure, saveLastShown, loadLastShown } from "./last-shown";
import { HINTS_FILE, takeHint } from "./taken-hints";

const folder = mkdtempSync(join(tmpdir(), "hints-"));
afterAll(() => rmSync(folder, { recursive: true }));

const MEMBERS = FORGETFUL.replaceAll("this.term", "this.currentTerm");

test("a hint lists the changes that ran before the mistake, and doesn't name a field that the report shows", async () => {
  const members = MEMBERS.replace("< 0) return", "< 0) this.currentTerm = 7").replace("currentTerm = 1", "raise()");
  const result = await inspectLines(`${members}\nraise() {\n  this.currentTerm = 1;\n}`);
  const { rule, hints } = computeHints(result)!;
  expect(rule).toBe("terms-only-grow");
  expect(hints).toHaveLength(1);
  expect(hints[0].slice(1)).toEqual([
    expect.stringMatching(/^ {2}0\.2\d+ s, event \d+: raft.ts:32, in raise$/),
    "      this.currentTerm = 1;",
    expect.stringMatching(/^ {2}0\.3\d+ s, event \d+: raft.ts:22, in tick$/),
    "      this.currentTerm = 0;",
  ]);
  // What the student prints may look like a row of the frame.
  const failure = { ...result.runReport!.failure!, logs: [line`term 32 | voted`] };
  expect(computeHints({ ...result, runReport: { ...result.runReport!, failure } })!.hints).toEqual(hints);
  const substitute = { ...result, code: { ...result.code, texts: {} } };
  expect(computeHints(substitute)!.hints.join()).not.toContain("raft.ts");
});

test("there is no hint if the report's frame already shows every change", async () => {
  expect(computeHints(await inspectLines(MEMBERS))!.hints).toEqual([]);
});

test("a README's hint is offered for a broken rule, but not for a mere observation", () => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "re-election" }));
  const rule = { rule: "majority-elects", words: "", source: "", servers: [0], n: 0, atUs: 0, what: "S0 errs" };
  const hintsWith = (broken: Broken[], readAgain = "labs/2a/README.md"): Shown[] => {
    const facts = [{ kind: "votes", text: "" }];
    const runReport = runReportOf({ ...FAILED }, { broken, facts, waiting: [], hidden: [], readAgain });
    return computeHints({ runReport, trace: trace.jsonl() })!.hints.flat();
  };
  expect(hintsWith([rule])[0]).toMatch(/ \(labs\/2a\/README.md, hint \d+\)$/);
  expect(hintsWith([])).toEqual([]);
  expect(hintsWith([rule], "")).toEqual([]);
});

test.each([
  ["saved-before-answered", "Is each change saved"],
  ["lower-term-refused", "out of date"],
  ["leader-steps-down", "All Servers"],
  ["one-vote-a-term", "votedFor"],
  ["previous-entry-checked", "What must a follower check"],
  ["vote-for-up-to-date-logs", "§5.4.1"],
])("the hint for %s is about that rule", (rule, words) => expect(findReadmeHint(rule, "raft")).toContain(words));

test("a hint names only the field that wasn't saved, and no field of Raft in another protocol", () => {
  const rule = "saved-before-answered";
  expect(fieldsOf({ rule, ...RULES[rule], subcase: "unsaved-term" })).toEqual(["currentTerm"]);
  expect(fieldsOf({ rule, ...RULES[rule] })).toEqual(["currentTerm", "votedFor", "log"]);
  expect(fieldsOf({ rule, ...PAXOS_RULES[rule] })).toEqual([]);
});

test("a README's hint is quoted whole, on one line", () => {
  const readme = "## Steps\n\n2. No.\n\n## Hints\n\n1. One.\n2. See\n   [the table](a.md).\n3. Three.\n";
  expect([2, 4].map((number) => extractNumberedHint(readme, number))).toEqual(["See the table.", undefined]);
});

test("an exception proves no rule, so it gets no list of fields", async () => {
  const members = MEMBERS.replace("this.currentTerm = 0", "throw new Error(`${this.currentTerm}`)");
  const result = await inspectLines(
    `${members.replace("currentTerm = 1", "raise()")}\nraise() {\n  this.currentTerm = 1;\n}`,
  );
  expect(result.runReport!.run.violation!.law).toBe("submission");
  expect(computeHints(result)!.hints).toEqual([]);
});

test("there is no hint without a diagnosis", () => {
  expect(computeHints(withRunReport({ shown: FAILED, trace: undefined }))).toBeUndefined();
});

test("a file tracks how many hints each failure has used, up to the last hint", () => {
  const taken = [1, 2, 3].map(() => takeHint("2a/x/1", "one-vote-a-term", 2, folder));
  expect(taken).toEqual([0, 1, 2]);
  expect(takeHint("2a/x/1", "without-hints", 0, folder)).toBe(0);
  expect(takeHint("2a/x/1", "majority-elects", 2, folder)).toBe(0);
  const written = readFileSync(join(folder, HINTS_FILE), "utf8");
  expect(JSON.parse(written)).toEqual({
    format: "raftlab/hints/1",
    failures: [
      { token: "2a/x/1", rule: "one-vote-a-term", hints: 2 },
      { token: "2a/x/1", rule: "majority-elects", hints: 1 },
    ],
  });
  writeFileSync(join(folder, HINTS_FILE), "{}");
  expect(() => takeHint("2a/x/1", "one-vote-a-term", 2, folder)).toThrow("hints.json is damaged");
});

test("the last failure shown is remembered with its folder", () => {
  expect(() => loadLastShown(folder)).toThrow("There is no recent failure.");
  const failure = { token: "vr-1/x/1+a7.2-0", impl: "starter/vr" };
  saveLastShown(failure, folder);
  expect(loadLastShown(folder)).toEqual(failure);
});

test("without a token, a command takes the last failure shown, and its folder unless another is given", () => {
  const project = join(folder, "project");
  saveLastShown({ token: "2a/x/1", impl: "mine" }, project);
  expect(chooseFailure("", undefined, project)).toEqual({ token: "2a/x/1", impl: "mine" });
  expect(chooseFailure("", "starter", project)).toEqual({ token: "2a/x/1", impl: "starter" });
  expect(chooseFailure(undefined, "other", project)).toEqual({ token: "2a/x/1", impl: "other" });
  expect(chooseFailure("2a/y/2", undefined, project)).toEqual({ token: "2a/y/2", impl: "starter" });
});

test("no hint names a field that the program doesn't have", async () => {
  const result = await inspectLines(FORGETFUL);
  const rule = "applied-once-in-order";
  Object.assign(result.runReport!.diagnosis!.broken[0], { rule, ...RULES[rule] });
  expect(computeHints(result)!.hints.join()).not.toContain("changes: lastApplied");
});
