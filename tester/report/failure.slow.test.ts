import { readFileSync } from "node:fs";
import type { Diagnosis } from "../explain/diagnosis";
import { runReportOf } from "../explain/wording/failure";
import { describeAudit } from "./audit-note";
import { renderBriefFailure } from "./brief-failure";
import { renderFailure } from "./failure";
import { logSection } from "./failure-sections";
import { buildTimelineReport } from "./timeline/page-content";
import { createPaint } from "./terminal/paint";
import { shown } from "../base/text/shown";
import { RULES } from "../explain/raft/rule";
import { FORGETFUL, inspectLines } from "../explain/replay/lines.fixture";
import { RunBuilder } from "./cluster-view/run.fixture";
import { buildCodeContext } from "./code-context";
import { FAILED, outcomeWith, VIOLATION } from "../run/result.fixture";

const plain = { paint: createPaint(false), impl: "starter" };

test("a failure report lists law, time, servers, problem, events, output, hint, replay and timeline", () => {
  const timeline = ".raftlab/failures/2a-initial-election-7.html";
  expect(renderFailure(runReportOf(FAILED), { ...plain, timeline })).toBe(`
  At most one leader per term (Raft §5.2)
    at 1.204 s, S0 and S2

  S2 became leader of term 3, which S0 has led since 0.911 s.
    expected  one leader in term 3
    got       S0 and S2

  Last events:
    0.911 s  S0 becomes leader of term 3
    1.190 s  S1 votes for S2 in term 3

  What the servers printed:
    1.203 s  S2: won with 2 votes

  Often: votedFor isn't kept for the whole term.

  Replay:    npx raftlab replay 2a/initial-election/7
  Timeline:  .raftlab/failures/2a-initial-election-7.html`);
});

test("a diagnosis adds the first broken rule and suggested reading", () => {
  const diagnosis: Diagnosis = {
    broken: [
      {
        rule: "one-vote-a-term",
        ...RULES["one-vote-a-term"],
        servers: [1, 2],
        n: 40,
        atUs: 1_190_000,
        what: "S1, having voted for S0, votes for S2",
      },
    ],
    waiting: [{ server: 1, sinceUs: 1_190_000, text: "in term 3, has heard S0 last" }],
    hidden: ["What is saved can't be read."],
    readAgain: "labs/2a/README.md, «What to build»",
  };
  expect(renderFailure(runReportOf(FAILED, diagnosis), plain)).toBe(`
  At most one leader per term (Raft §5.2)
    at 1.204 s, S0 and S2

  S2 became leader of term 3, which S0 has led since 0.911 s.
    expected  one leader in term 3
    got       S0 and S2

  Broken first: a server must vote for at most one candidate in a term (Raft
        §5.2, Figure 2 (RequestVote 2))
    1.190 s  S1, having voted for S0, votes for S2.

  Last events:
    0.911 s  S0 becomes leader of term 3
    1.190 s  S1 votes for S2 in term 3

  What the servers printed:
    1.203 s  S2: won with 2 votes

  Read: labs/2a/README.md, «What to build»

  Replay:    npx raftlab replay 2a/initial-election/7`);
});

test("an exception shows the student's stack frames, and the replay command names their folder", () => {
  const violation = {
    ...VIOLATION,

    title: "The submission's code must run without errors",
    source: "",
    servers: [1],
    expected: "",
    got: "",
    often: "",
    what: "S1 threw TypeError: x is not a function",
    frames: ["at Raft.start (raft.ts:12:3)"],
  };
  const outcome = outcomeWith({ seed: 7, verdict: "fail", violation });
  expect(renderFailure(runReportOf(outcome), { ...plain, impl: "../my raft" })).toBe(`
  The submission's code must run without errors
    at 1.204 s, S1

  S1 threw TypeError: x is not a function
      at Raft.start (../my raft/raft.ts:12:3)

  Replay:    npx raftlab replay 2a/initial-election/7 --impl "../my raft"`);
});

test("if the cause is uncertain, the report lists waiting servers and common causes", () => {
  const waiting = [{ server: 1, sinceUs: 1_190_000, text: "in term 3, has heard S0 last" }];
  const text = renderFailure(runReportOf(FAILED, { broken: [], waiting, hidden: [], readAgain: "" }), plain);
  expect(text).toContain("  At the end:\n    S1  since 1.190 s  in term 3, has heard S0 last\n");
  expect(text).toContain("  Often: votedFor isn't kept for the whole term.\n");
});

test("the student's source line is printed below its stack frame", () => {
  const violation = { ...VIOLATION, frames: ["at new Raft (raft.ts:12:3)", "at raft.ts:6:28"] };
  const source = readFileSync("starter/raft.ts", "utf8").split("\n")[11].trim();
  expect(renderFailure(runReportOf(outcomeWith({ verdict: "fail", violation })), plain)).toContain(`
      at new Raft (starter/raft.ts:12:3)
        12 | ${source}
      at starter/raft.ts:6:28
`);
});

test("the evidence is listed, and clerks are shown by name", () => {
  const evidence = [`0.300 s to 0.400 s  C1  append("k", "b")`, `0.500 s to 0.600 s  C2  get("k") → "a"`];
  const violation = { ...VIOLATION, servers: [4, 5], evidence };
  const outcome = outcomeWith({ verdict: "fail", violation });
  const lines = renderFailure(runReportOf(outcome), plain).split("\n");
  expect(lines[2]).toBe("    at 1.204 s, C1 and C2");
  const heading = "  What the clients did (an excerpt):";
  expect(lines.slice(7, 11)).toEqual(["", heading, ...evidence.map((line) => `    ${line}`)]);
});

test("long output is cut to its last lines with a note, and long lines are truncated", () => {
  const logs = Array.from({ length: 51 }, (_, i) => `${i}.000 s  S0: ${"x".repeat(300)}`);
  const lines = logSection(logs, plain.paint);
  expect(lines[1]).toBe("  What the servers printed, the last 8 of 51 lines:");
  expect(lines).toHaveLength(10);
  expect(lines[2]).toMatch(/^ {4}43\.000 s {2}S0: x+(\n {14}x+){2}…$/);
});

test.each([
  [12, "This is an extra run"],
  [25, "cut the power"],
])("in %i rows, an audit with many faults says: %s", (rows, words) => {
  const audit = { ...FAILED, edits: "q9.7.second-reign.loss,a20.0-1", auditedAtUs: 1_000 };
  const lines = renderBriefFailure(runReportOf(audit), plain, rows);
  expect(lines.join(" ").replace(/ +/g, " ")).toContain(words);
  expect(lines.length).toBeLessThanOrEqual(rows);
});

test.each([
  ["1a", "race", "stalls", "sent overlapping requests while it could delay goroutines"],
  ["2c", "two-servers", "reboot.silence.reboot", "crashed and restarted servers"],
  [
    "2c",
    "two-servers",
    "reboot.loss.reboot",
    "kept only a bare majority running, and later crashed and restarted servers",
  ],
])("the audit %s/%s+%s says that the tester %s", (lab, scenario, names, actions) => {
  const note = describeAudit({ ...FAILED, lab, scenario, edits: `q9.7.${names}`, auditedAtUs: 1_000 });
  expect(note).toBe(`This is an extra run: from 0.001 s, the tester ${actions}, as far as the run allowed.`);
});

test("a failure's page says that the run is an audit", () => {
  const runReport = runReportOf({ ...FAILED, violation: { ...VIOLATION, n: 0 }, edits: "a20.0-1", auditedAtUs: 1_000 });
  const { events } = new RunBuilder();
  expect(buildTimelineReport({ runReport, events, impl: "starter" }).notes.at(-1)).toMatch(/^This is an extra run/);
});

test("color doesn't change the text", () => {
  const bare = renderFailure(runReportOf(FAILED), { ...plain, paint: createPaint(true) }).replace(/\x1b\[\d+m/g, "");
  expect(bare).toBe(renderFailure(runReportOf(FAILED), plain));
});

test("each server has its own color", () => {
  const { nodeName } = createPaint(true);
  const names = ["S0", "S1", "S2", "S3", "S4", "S5", "S6"];
  const colours = names.map((name) => nodeName(shown(name)).replace(name, ""));
  expect(new Set(colours).size).toBe(7);
});

test.each([
  [30, 3],
  [8, 1],
])("in %i rows, a description of three stalls keeps %i of them, and cuts none", (rows, whole) => {
  const stalls = ["A", "B", "C"].map((name) => `${name} ${"word ".repeat(65)}END.`);
  const text = renderBriefFailure(runReportOf({ ...FAILED, stalls }), plain, rows).join("\n");
  expect([text.match(/END/g)!.length, text.match(/word/g)!.length]).toEqual([whole, 65 * whole]);
});

test("a full report repeats its best sentence below the code, where a small terminal still shows it", async () => {
  const found = await inspectLines(FORGETFUL);
  const text = renderFailure(found.runReport!, { ...plain, width: Infinity, codeContext: buildCodeContext(found) });
  const [above, sentence] = text.split(/\n\n {2}In short: (.+)\.\n/);
  expect(above).toMatch(/> \d+ \|/);
  expect(above).toContain(sentence);
});

test("a short report of an exceeded limit keeps the limit and the count", () => {
  const violation = { ...VIOLATION, law: "traffic", expected: "at most 90 messages", got: "118 messages" };
  const facts = [{ kind: "traffic", text: "S0 sent many requests." }];
  const diagnosis = { broken: [], facts, waiting: [], hidden: [], readAgain: "" };
  const lines = renderBriefFailure(runReportOf({ ...FAILED, violation }, diagnosis), plain, 8);
  expect(lines.join("\n")).toMatch(/at most 90 messages\n.*118 messages/);
});
