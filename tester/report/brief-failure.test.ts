import { shown } from "../base/text/shown";
import { RULES } from "../explain/raft/rule";
import type { RunReport } from "../explain/run-report";
import { runReportOf } from "../explain/wording/failure";
import type { Violation } from "../laws/violation";
import { FAILED, VIOLATION } from "../run/result.fixture";
import { renderAfterVerdict, renderBriefFailure, renderVerdict, type BriefOptions } from "./brief-failure";
import { evidenceSection, pageLine } from "./failure-sections";
import { createPaint } from "./terminal/paint";

const PLAIN = { paint: createPaint(false), impl: "starter" };

function screenOf(rows: number, violation: Partial<Violation>, options: Partial<BriefOptions> = {}): string {
  const report = runReportOf({ ...FAILED, violation: { ...VIOLATION, ...violation } });
  return renderBriefFailure(report, { ...PLAIN, ...options }, rows).join("\n");
}

test("a cause that is longer than the screen is cut short", () => {
  expect(screenOf(8, { what: `Begin${" word".repeat(200)}.` })).toMatch(/Begin[^]*…/);
});

test("a gap and a tall warning come before the details", () => {
  const options = { gap: [shown("gap\n2\n3")], warnings: [shown("warning\n2\n3\n4\n5")] };
  expect(screenOf(10, {}, options)).toMatch(/gap[^]*warning/);
});

test("a server that exited is quoted with its last line, but not one that only says so", () => {
  const exited = runReportOf({ ...FAILED, lastPrint: "1.204 s  S2: giving up" });
  expect(renderBriefFailure(exited, PLAIN, 8).join()).toContain("Last output, at 1.204 s  S2: giving up");
  expect(screenOf(8, { what: "S2 threw this server exited", servers: [2] })).not.toContain("Last output");
});

test("even a small screen names its page and the hint", () => {
  expect(screenOf(4, {}, { page: shown("Timeline"), offers: [shown("Hint")] })).toMatch(/Timeline\nHint$/);
});

test("if a trace was too long to keep, the screen says how to get the page", () => {
  expect(pageLine(undefined, { traceExceeds: 1 })).toContain("the replay writes one");
  expect(pageLine(undefined, {})).toBeUndefined();
});

test("without a cause, the story's last steps come before further commands", () => {
  const texts = ["S0 wins.", "S1 votes.", "S2 wins.", VIOLATION.what];
  const steps = texts.map((text, n) => ({
    n,
    atUs: 0,
    text,
    kind: "event" as const,
    nodes: [],
    arrows: [],
    signs: [],
  }));
  const options = { codeContext: { tell: () => ({ steps, lanes: [] }) }, shrinkOffer: shown("Counterexample") };
  expect(screenOf(8, {}, options)).toMatch(/What led to this:\n +2\. 0.000 s {2}S1 votes.\n +3\. .*S2 wins.$/);
  expect(screenOf(20, {}, { codeContext: { tell: () => ({ steps: steps.slice(2), lanes: [] }) } })).not.toContain(
    "wins",
  );
  expect(screenOf(20, {}, options)).toMatch(/1\. .*S0 wins[^]*Counterexample$/);
  expect(screenOf(20, { frames: ["at f (raft.ts:1:1)"], law: "submission" }, options)).not.toMatch(/wins|Counterex/);
});

test("a long heading loses its source before its servers", () => {
  expect(screenOf(8, { source: "x".repeat(40) })).toContain("per term, at 1.204 s, S0 and S2");
});

test("the event behind a guess has a label", () => {
  const rule = "one-vote-a-term" as const;
  const guess = { rule, ...RULES[rule], servers: [1], n: 4, atUs: 0, what: "S1 votes", isHint: true as const };
  const report = runReportOf(FAILED, { broken: [guess], waiting: [], hidden: [], readAgain: "" });
  expect(renderBriefFailure(report, PLAIN, 8).join("\n")).toMatch(/Observed:\n.*S1 votes/);
});

test("a further fact is shown whole or not at all", () => {
  const stuck = ["S0 is stuck.", `S1 asked. Then${" word".repeat(40)} refused.`].map(shown);
  const screens = [3, 4, 5, 6, 20].map((rows) => screenOf(rows, {}, { codeContext: { stuck } }));
  expect(screens.filter((each) => each.includes("asked"))).toEqual(screens.filter((each) => each.includes("refused")));
  expect(screens.at(-1)).toContain("refused");
});

test("a kept lock doesn't hide the absent servers", () => {
  const { run, failure } = runReportOf(FAILED);
  const report = { run, failure: { ...failure!, absent: shown("S1 is cut off.") } };
  const codeContext = { stuck: [shown("S0 keeps its lock.")], isLocked: true as const };
  expect(renderBriefFailure(report, { ...PLAIN, codeContext }, 20).join()).toContain("S1 is cut off.");
});

test("if the servers printed something, the screen says where to see it", () => {
  expect(screenOf(8, {})).toContain("The replay shows what your servers printed.");
  expect(renderBriefFailure(runReportOf({ ...FAILED, logs: [] }), PLAIN, 8).join()).not.toContain("printed");
});

test("an excerpt that doesn't fit keeps the lines nearest to the cause", () => {
  const evidenceAt = [10, 20, 30, 40, 50, 60, 70, 80, 900];
  const violation = { ...VIOLATION, n: 1_000, evidence: evidenceAt.map((n) => `event ${n}`), evidenceAt };
  const { failure } = runReportOf({ ...FAILED, violation });
  const excerpt = (causeAt?: number): string =>
    evidenceSection({ ...failure!, causeAt }, PLAIN, 5)
      .join("")
      .replace(/ +/g, " ");
  expect(excerpt()).toBe(" What the clients did (3 of 9 lines): event 70 event 80 event 900");
  expect(excerpt(40)).toBe(" What the clients did (3 of 9 lines): event 30 event 40 event 50");
});

test("an excerpt without events keeps its first line and its last ones", () => {
  const violation = { ...VIOLATION, evidence: [..."abcdefgh"] };
  const { failure } = runReportOf({ ...FAILED, violation });
  expect(evidenceSection(failure!, PLAIN, 5).slice(2).join("").replaceAll(" ", "")).toBe("agh");
});

describe("a report in two pieces", () => {
  function reportOf(rule: keyof typeof RULES, n: number, what: string) {
    const broken = [{ rule, ...RULES[rule], servers: [1], n, atUs: 0, what }];
    return runReportOf(FAILED, { broken, waiting: [], hidden: [], readAgain: "" });
  }

  function piecesOf(early: RunReport, late = early, rows = 20): string[] {
    const verdict = renderVerdict(early, PLAIN, rows);
    return [verdict.lines, renderAfterVerdict(late, PLAIN, rows, verdict)].map((lines) => lines.join("\n"));
  }

  const twoVotes = reportOf("one-vote-a-term", 4, "S1 votes twice");

  test("starts with the law, its sentence and the mistake, and repeats none of them", () => {
    const [verdict, rest] = piecesOf(twoVotes);
    expect(verdict).toMatch(/Broken law[^]*became leader[^]*Broken first[^]*S1 votes twice/);
    expect(rest).not.toMatch(/Broken|became leader|S1 votes|expected/);
  });

  test("holds back a mistake that the servers' fields may overrule", () => {
    const [verdict, rest] = piecesOf(reportOf("vote-survives-a-crash", 4, "S1 forgets its vote"));
    expect(verdict).toMatch(/Broken law[^]*became leader/);
    expect(verdict).not.toContain("Broken first");
    expect(rest).toMatch(/Broken first[^]*S1 forgets its vote/);
  });

  test("adds an earlier mistake that only the fields show", () => {
    const [, rest] = piecesOf(twoVotes, reportOf("matching-entries-kept", 2, "S1 cuts its log"));
    expect(rest).toMatch(/an earlier mistake:\n.*S1 cuts its log/);
    expect(rest).not.toContain("Broken first");
  });

  test("quotes an error's line at once only if the frame will show another", () => {
    const violation = { ...VIOLATION, law: "submission", frames: ["at f (raft.ts:1:1)"] };
    const quotes = (report: RunReport) => /\b1 \| /.test(piecesOf(report)[0]);
    expect(quotes(runReportOf({ ...FAILED, violation }, twoVotes.diagnosis))).toBe(true);
    expect(quotes(runReportOf({ ...FAILED, violation }))).toBe(false);
  });

  test.each([4, 8, 14, 20])("fits into %i rows", (rows) => {
    expect(piecesOf(twoVotes, twoVotes, rows).filter(Boolean).join("\n").split("\n").length).toBeLessThanOrEqual(rows);
  });
});
