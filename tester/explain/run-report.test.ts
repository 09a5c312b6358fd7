import { computeHints } from "../cli/student/failure/hints";
import type { EventData } from "../engine/trace/event";
import { runEvent } from "../engine/trace/run-event.fixture";
import { Trace } from "../engine/trace/trace";
import { buildExcerpt } from "../grade/pages/excerpt";
import { renderBriefFailure } from "../report/brief-failure";
import { renderFailure } from "../report/failure";
import { createPaint } from "../report/terminal/paint";
import { buildTimelineReport } from "../report/timeline/page-content";
import { FAILED, VIOLATION } from "../run/result.fixture";
import type { Diagnosis } from "./diagnosis";
import type { ExplainedResult } from "./explain";
import { RULES } from "./raft/rule";
import { runReportOf } from "./wording/failure";

const trace = new Trace();
const EVENTS: EventData[] = [
  runEvent({ lab: "2a", scenario: "re-election", seed: 7 }),
  { kind: "boot", server: 0, incarnation: 1 },
  { kind: "state", server: 0, term: 1, isLeader: true },
  { kind: "state", server: 2, term: 1, isLeader: true },
];
for (const event of EVENTS) trace.record(1_000, event);

const broken = { rule: "handlers-return", ...RULES["one-vote-a-term"], servers: [0], n: 2, atUs: 1_000 };
const DIAGNOSIS: Diagnosis = {
  broken: [
    { ...broken, what: "S0 votes twice" },
    { ...broken, n: 3, what: "S2 votes twice, too" },
  ],
  waiting: [{ server: 1, sinceUs: 500, text: "has heard nobody" }],
  hidden: ["Its saved state can't be read."],
  readAgain: "labs/2a/README.md",
};
const DIAGNOSES: Record<string, Diagnosis | undefined> = {
  "no diagnosis": undefined,
  "a rule broken for certain": DIAGNOSIS,
  "a guess": { ...DIAGNOSIS, broken: DIAGNOSIS.broken.map((each) => ({ ...each, isHint: true as const })) },
  "another mistake": { ...DIAGNOSIS, broken: [], otherMistake: DIAGNOSIS.broken[0] },
  "no rule broken": { ...DIAGNOSIS, broken: [] },
};
const CASES = Object.entries(DIAGNOSES).flatMap(([name, diagnosis]) =>
  ["one-leader-a-term", "submission", "budget"].map((law) => [law, name, diagnosis] as const),
);

test.each(CASES)("%s, %s: the terminal output includes everything on the page", (law, _, diagnosis) => {
  const violation = { ...VIOLATION, law, n: 3, frames: ["at Raft.start (raft.ts:12:3)"], evidence: ["S0 leads"] };
  const runReport = runReportOf({ ...FAILED, violation }, diagnosis);
  const printed = renderFailure(runReport, { impl: "starter", paint: createPaint(false), width: 1_000 });
  const terminal = printed.replace("starter/raft.ts", "raft.ts");
  const { headline, notes, data } = buildTimelineReport({ runReport, events: trace.events, impl: "starter" });
  const findings = notes
    .filter((text) => !text.includes("labs/2a/scenarios"))
    .map((text) => text.replace(/^At .*? s, /, ""));
  for (const text of [headline, ...findings]) expect(terminal).toContain(text);
  expect(data.steps.at(-1)).toMatchObject({ n: 3, kind: "violation" });
  expect(headline).toBe(VIOLATION.what);
});

test("a killed run with no known server is reported as failing at an unknown time", () => {
  const violation = { ...VIOLATION, law: "budget", atUs: 0, servers: [] };
  const runReport = runReportOf({ ...FAILED, violation, stats: { ...FAILED.stats, servers: 0 } }, undefined);
  expect(renderFailure(runReport, { impl: "starter", paint: createPaint(false), width: 80 })).toContain(
    "at an unknown time",
  );
});

test("a failure in Go names Go's methods, but is grouped like one in TypeScript", () => {
  const diagnosis = { ...DIAGNOSIS, broken: [{ ...broken, ...RULES["one-current-term"], what: "getState says 1" }] };
  const [typescript, go] = [undefined, "go"].map(
    (language) => runReportOf({ ...FAILED, language }, diagnosis).failure!,
  );
  expect([go.rule, go.origin!.what].filter((text) => !text.includes("GetState"))).toEqual([]);
  expect(go.cause).toBe(typescript.cause);
});

test("a guess is reported as an event, without its rule", () => {
  const { rule, origin, readAgain } = runReportOf(FAILED, DIAGNOSES["a guess"]).failure!;
  expect([rule, origin!.what, readAgain]).toEqual(["Observed:", "S0 votes twice", ""]);
});

test("no view calls another mistake the cause, and each names it", () => {
  const runReport = runReportOf({ ...FAILED, violation: { ...VIOLATION, n: 3 } }, DIAGNOSES["another mistake"]);
  const options = { impl: "starter", paint: createPaint(false), width: 1_000 };
  const { data, ...page } = buildTimelineReport({ runReport, events: trace.events, impl: "starter" });
  const result = { runReport } as ExplainedResult;
  const excerpt = buildExcerpt(result);
  const views = [renderFailure(runReport, options), renderBriefFailure(runReport, options, 14), page, excerpt];
  for (const text of views.map((view) => JSON.stringify(view))) {
    expect(text).toContain("Another mistake, which the run doesn't link to this failure: at 0.001 s, S0 votes twice.");
    expect(text).not.toMatch(/Broken first|must vote for/);
  }
  expect([page.headline, excerpt.headline]).toEqual([VIOLATION.what, VIOLATION.what]);
  expect(data.steps.map(({ kind }) => kind)).not.toContain("cause");
  expect([runReport.failure!.cause, computeHints(result)!.rule]).toEqual([VIOLATION.title, VIOLATION.law]);
});
