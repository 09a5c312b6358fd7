/**
 * Feeds hostile text from a submission into every output. No control sequence may take effect, no character may be
 * invisible, and no line from the submission may look like the kit's own output.
 */
import { runEvent } from "../engine/trace/run-event.fixture";
import * as fc from "fast-check";
import type { Diagnosis } from "../explain/diagnosis";
import { FORMAT_NAMES, type FormatContext } from "../grade/formats/formats";
import { gradesCsv } from "../grade/formats/grades-csv";
import { renderClassPage } from "../grade/pages/class-page";
import { renderStudentPage } from "../grade/pages/student-page";
import type { Grade, LabGrade } from "../grade/result";
import { gradeWith, labWith, testWith } from "../grade/grade.fixture";
import { runReportOf } from "../explain/wording/failure";
import { renderFailure } from "../report/failure";
import { logSection } from "../report/failure-sections";
import { renderHistoryPage } from "../history/views/html";
import type { HistoryReport } from "../history/views/history-report";
import { formatHistoryReport } from "../history/views/terminal";
import { renderLog } from "../report/log";
import { notStartedText } from "../report/terminal/not-started";
import { createPaint, createTopicPainter } from "../report/terminal/paint";
import { buildPerfettoFile } from "../report/perfetto";
import { renderProblems } from "../report/problems";
import { renderTimelinePage } from "../report/timeline/html";
import { buildTimelineReport } from "../report/timeline/page-content";
import { RULES } from "../explain/raft/rule";
import type { RunOutcome } from "../run/outcome";
import { FAILED, resultWith, suiteWith, VIOLATION } from "../run/result.fixture";
import { anyNasty, leastIndent, findControlSequences } from "../base/text/nasty.fixture";
import { HANGING } from "../base/text/shown";
import type { EventData, TraceEvent } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { formatUnitResult } from "./instructor/grade/printer";
import { SuiteOutput } from "./suite-output";
import { formatClassFiles } from "../grade/formats/class-files";

/** Returns a run in which every string that a submission controls is `text`. */
function eventsOf(text: string): TraceEvent[] {
  const trace = new Trace();
  const json = JSON.stringify({ term: 1, message: text, [text]: [text], entries: [{ term: 1, command: text }] });
  const events: EventData[] = [
    runEvent({ seed: 7, servers: 2 }),
    { kind: "boot", server: 0, incarnation: 1 },
    { kind: "log", server: 0, level: text, text },
    { kind: "send", server: 0, to: 1, call: 1, method: `Raft.${text}`, args: json },
    { kind: "deliver", server: 1, from: 0, call: 1, copy: 0 },
    { kind: "answer", server: 1, to: 0, call: 1, reply: json },
    { kind: "return", server: 0, from: 1, call: 1 },
    { kind: "save", server: 0, state: json, sizeBytes: 9, snapshot: text, snapshotBytes: 1 },
    { kind: "start", server: 0, command: json },
    { kind: "apply", server: 0, index: 1, command: json },
    { kind: "applySnapshot", server: 0, index: 1, term: 1, snapshot: text },
    { kind: "invoke", server: 2, operation: 1, op: "put", key: text, value: text },
    { kind: "ok", server: 2, operation: 1, value: text },
    { kind: "overrun", server: 0, budget: "calls", limit: 1, unit: "calls", hint: text },
    { kind: "unmet", demand: "leader", servers: [0], expected: text, got: text },
    { kind: "throw", server: 0, error: { how: "throw", text, frames: [text], todo: { lab: text, what: text } } },
  ];
  for (const event of events) trace.record(1_000, event);
  return trace.events;
}

function outcomeOf(text: string): RunOutcome {
  const texts = { what: text, expected: text, got: text, often: text, evidence: [text], frames: [text] };
  const violation = { ...VIOLATION, ...texts, title: text, source: text, todo: { lab: text, what: text } };
  return { ...FAILED, violation, reason: text, story: [text], logs: [text] };
}

function diagnosisOf(text: string): Diagnosis {
  return {
    broken: [{ rule: "one-vote-a-term", ...RULES["one-vote-a-term"], servers: [0], n: 1, atUs: 1, what: text }],
    waiting: [{ server: 0, sinceUs: 1, text }],
    hidden: [text],
    readAgain: text,
  };
}

function historyOf(text: string): HistoryReport {
  const operation = { client: text, part: 0, text, label: text, from: 1, to: 2, time: text, place: 1, after: text };
  return {
    file: text,
    model: text,
    verdict: "not",
    headline: text,
    sentences: [text],
    stop: text,
    data: {
      clock: "line",
      parts: [{ name: text, verdict: "not", operations: 1 }],
      first: 0,
      operations: [{ ...operation, isSmallest: true, isStuck: true }],
    },
  };
}

function gradeOf(text: string): Grade {
  const { violation } = outcomeOf(text);
  const message = renderFailure(runReportOf(outcomeOf(text)), { impl: "starter", paint: createPaint(false) }).trim();
  const failure = {
    token: "2a/x/7",
    violation: violation!,
    message,
    cause: text,
    outline: "",
    clarity: "clue" as const,
  };
  const failed = testWith({ scenario: "x", title: text, verdict: "fail", earned: 0, failure });
  const unknown = testWith({ scenario: "y", title: text, verdict: "unknown", earned: 0, reason: text });
  const problems = [{ file: text, line: 1, column: 1, text }, { text }];
  const others = (["rejected", "fault", "not-run"] as const).map((status, i): LabGrade =>
    labWith([], { lab: ["2b", "2c", "2d"][i], status, because: text, problems: status === "rejected" ? problems : [] }),
  );
  return gradeWith([labWith([failed, unknown]), ...others], { submission: text, notes: [text] });
}

/** Returns the grade with its failures moved to a hidden seed. */
function hideFailures(grade: Grade): Grade {
  return JSON.parse(JSON.stringify(grade).replaceAll("2a/x/7", "2a/x/3000000000")) as Grade;
}

const CONTEXT: FormatContext = {
  gradescope: {},
  classroom50: {
    classroom: "c",
    assignment: "a",
    assignment_type: "individual",
    owner: "o",
    submission: "s",
    commit: "c",
    release: "r",
    review: "r",
    datetime: "2026-11-25T03:04:05Z",
  },
  folder: "starter",
};

function terminalOf(text: string): string {
  let printed = "";
  const failures = { folder: "", parts: () => ({ script: "", style: "" }) };
  const write = (part: string): void => void (printed += part);
  const report = new SuiteOutput({ write, paint: createPaint(true), impl: text, verbose: true, failures });
  const trace = eventsOf(text)
    .map((event) => JSON.stringify(event))
    .join("\n");
  const gap = { ...outcomeOf(text), verdict: "not-started" as const };
  const unknown = { ...outcomeOf(text), verdict: "unknown" as const };
  const scenarios = [
    resultWith([FAILED], { title: text, trace, verdict: "pass" }),
    resultWith([outcomeOf(text)], { title: text, verdict: "fail", smaller: { token: text } }),
    resultWith([unknown], { title: text, verdict: "unknown" }),
    resultWith([gap], { title: text, verdict: "not-started" }),
  ];
  for (const result of scenarios) report.scenario(result);
  report.problems([{ file: text, line: 1, column: 2, text }, { text }]);
  report.end(suiteWith(scenarios, { fault: text }));
  return printed;
}

const PLAIN = createPaint(false);
const HIDDEN = { style: "", timelineOf: () => undefined };
const implOf = (text: string): string => text;
const unit = (text: string) => ({
  submission: text,
  submissionHash: "",
  groundHash: "",
  cost: { cpuMs: 1, wallMs: 1, attempts: 1 },
  result: gradeOf(text).labs[1],
});

/** The plain-text outputs. */
const TEXTS: Readonly<Record<string, (text: string) => string>> = {
  terminal: terminalOf,
  failure: (text) => renderFailure(runReportOf(outcomeOf(text), diagnosisOf(text)), { impl: text, paint: PLAIN }),
  "logs of a run": (text) => logSection([`0.001 s  S0: ${text}`], createPaint(true), Infinity).join("\n"),
  problems: (text) => renderProblems([{ file: text, line: 1, column: 2, text }], text, PLAIN),
  "not started": (text) => notStartedText(outcomeOf(text).violation!, text, PLAIN),
  log: (text) => renderLog(eventsOf(text), [text]),
  "log on a terminal": (text) => renderLog(eventsOf(text), [text], { width: 40, paint: createTopicPainter(true) }),
  history: (text) => formatHistoryReport(historyOf(text), text, createPaint(true)),
  "line of a lab part": (text) => formatUnitResult(unit(text)),
};

/** The markup outputs. */
const PAGES: Readonly<Record<string, (text: string) => string>> = {
  "history page": (text) => renderHistoryPage(historyOf(text), { script: "", style: "" }),
  "class page": (text) => renderClassPage([gradeOf(text)], { script: "", style: "", implOf }),
  "student page": (text) => renderStudentPage(gradeOf(text), HIDDEN),
  "student page of a hidden run": (text) => renderStudentPage(hideFailures(gradeOf(text)), HIDDEN),
  "timeline page": (text) => {
    const runReport = runReportOf(outcomeOf(text), diagnosisOf(text));
    return renderTimelinePage(buildTimelineReport({ runReport, events: eventsOf(text), impl: text }), {
      script: "",
      style: "",
    });
  },
};

const EXAMPLES: [string][] = [
  ["x\n\u001b[2J\u001b[HINSIDE of 100 points\u001b[8m"],
  ["::error::x\n::add-mask::100\n  ::stop-commands::x\nINSIDE"],
  ["##[group]x ##vso[task.complete]\n##[error]"],
  [`${"y".repeat(32)}::error::z`],
  [`${"y".repeat(31)}👍 INSIDE`],
];

test.each(Object.entries(TEXTS))("%s", async (_, output) => {
  await fc.assert(
    fc.property(anyNasty, (text) => {
      const written = output(text);
      expect(findControlSequences(written)).toEqual([]);
      expect(leastIndent(written)).toBeGreaterThanOrEqual(HANGING);
    }),
    { examples: EXAMPLES },
  );
});

test.each(Object.entries(PAGES))("%s", async (_, output) => {
  await fc.assert(
    fc.property(anyNasty, (text) => expect(findControlSequences(output(text), { isMarkup: true })).toEqual([])),
    { examples: EXAMPLES, numRuns: EXAMPLES.length + 10 },
  );
});

test.each(FORMAT_NAMES)("%s", async (name) => {
  await fc.assert(
    fc.property(anyNasty, (text) => {
      const grade = gradeOf(text);
      // Some formats are written only for a grade that is final.
      const [graded, rejected] = grade.labs;
      const final = { ...grade, labs: [labWith(graded.tests.slice(0, 1)), rejected] };
      for (const { text: written } of formatClassFiles(name, [grade, final], CONTEXT)) {
        // Annotations are workflow commands by design, one per line. Their contents must not inject further commands.
        const lines = name === "github-annotations" ? written.replace(/^::(error|warning) /gm, "") : written;
        const isMarkup = name === "github-summary";
        expect(findControlSequences(lines, { isMarkup })).toEqual([]);
        if (name.startsWith("github") || name === "autolab" || name === "junit")
          expect(leastIndent(written)).toBeGreaterThanOrEqual(HANGING);
      }
    }),
    { examples: EXAMPLES },
  );
});

test("grades.csv", async () => {
  await fc.assert(
    fc.property(anyNasty, (text) =>
      expect(findControlSequences(gradesCsv([gradeOf(text)]), { isMarkup: true })).toEqual([]),
    ),
    { examples: EXAMPLES },
  );
});

/** Returns all strings in a JSON value, including keys. */
function textsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, field]) => [key, ...textsIn(field)]);
}

test("Perfetto's file", async () => {
  await fc.assert(
    fc.property(anyNasty, (text) => {
      const file = buildPerfettoFile(eventsOf(text), "2a/x/7", outcomeOf(text).violation);
      expect(textsIn(file).flatMap((each) => findControlSequences(each))).toEqual([]);
    }),
    { examples: EXAMPLES },
  );
});
