/**
 * Fits the report of a failed run into a given number of terminal rows: the violated law, the cause and one code
 * excerpt, called the frame. If no cause is known, it shows the last steps of the run's narrative. `replay` and the
 * timeline show what didn't fit.
 *
 * brief-parts.ts defines the report's parts, and the order in which they are printed. This file only decides how much
 * of each is shown. It goes down one list of claims, and each claim gets the rows that it asks for, if they are still
 * free. A part's later claim replaces its earlier one, so a claim that moves up takes rows from those that it passes.
 *
 * The frame needs a replay, so a terminal prints two pieces: the verdict at once, and the rest when the replay ends.
 */
import { line, type Shown } from "../base/text/shown";
import { mayBeOverruled } from "../explain/explain";
import type { Failure, FirstBrokenRule, RunReport } from "../explain/run-report";
import { DEMANDS } from "../laws/demands";
import { isOwnError } from "../run/order/simplicity";
import { missesRate, type RunOutcome } from "../run/outcome";
import { chooseBestSentences, type BestSentences } from "./best-sentence";
import { buildParts, LEAD_PART_BY_SOURCE, type BriefOptions, type PartName } from "./brief-parts";
import { indentLines, originLines } from "./failure-sections";
import { countRows, sentencesPart, shareRows, wholePart, type ReportPart } from "./terminal/rows";
import { WIDTH } from "./terminal/wrap";

export type { BriefOptions } from "./brief-parts";

/** A part asks for up to this many rows. It may ask again for more. */
type Claim = [part: PartName, rows: number];
type Parts = Record<PartName, ReportPart>;

const ALL = Infinity;
const NONE = 0;
/** The rows of a part's first lines, of a few of its sentences, and of a short list. */
const FIRST_LINES = 3;
const SOME_LINES = 4;
const LIST_ROWS = 6;
/** The rows of an error's place and its source line, and of the heading and six operations of the clients. */
const PLACE_ROWS = 2;
const EVIDENCE_ROWS = 7;
/** The most rows for the best sentences, before the frame gets any. Those about stalls (delayed threads) are longer. */
const LEAD_ROWS = 6;
const STALLS_ROWS = 9;
/** The most rows for a breach that the monitor of progress found: what was owed, what came, and what lasted. */
const OWED_ROWS = 7;
/** The rows of a frame with three lines of code, and with about ten. */
const SHORT_FRAME_ROWS = 6;
const USUAL_FRAME_ROWS = 12;

/** When one of these demands fails, the report means little without the limit and the measured value. */
const MEASURED_DEMANDS: readonly string[] = ["traffic", "state-size", "snapshot-size", "operation-speed", "own"];

/** Returns the claim of the best sentences. The other facts are in the same part, but must wait for the frame. */
function claimOfLead({ source, sentences }: BestSentences, width: number): Claim {
  const part = LEAD_PART_BY_SOURCE[source];
  if (source !== "facts") return [part, source === "stalls" ? STALLS_ROWS : LEAD_ROWS];
  const fitting = sentencesPart(indentLines(sentences), width)(LEAD_ROWS);
  return [part, fitting.length > 0 ? fitting.length : LEAD_ROWS];
}

/** The first rows go to the law, the best sentences, a short frame, and what to do next. */
function essentialClaims({ violation }: Failure, lead: Claim, { frame }: Parts): Claim[] {
  // A listing of the lines that ran has no short form.
  const hasShortFrame = frame(SHORT_FRAME_ROWS).length > 0;
  return [
    ["law", ALL],
    lead,
    ["values", violation.meanwhile === undefined ? NONE : OWED_ROWS],
    ["lastOutput", FIRST_LINES],
    ["todo", ALL],
    ["firstWarning", ALL],
    ["frame", hasShortFrame ? SHORT_FRAME_ROWS : USUAL_FRAME_ROWS],
    ["page", ALL],
    ["offers", ALL],
  ];
}

/** The next rows go to a short form of each explanation, and then to a frame of the usual height. */
function explainingClaims(run: RunOutcome, { violation: { law } }: Failure, { source }: BestSentences): Claim[] {
  const needsValues = MEASURED_DEMANDS.includes(law) || missesRate(run) || source === "law";
  return [
    // Such a failure costs points only because several extra runs repeated it.
    ["harm", run.harm === "repeated" ? ALL : NONE],
    ["values", needsValues ? SOME_LINES : NONE],
    ["mistake", ALL],
    // If the student's code threw, its callers matter more than a tall frame.
    ["stack", isOwnError(run) ? SOME_LINES : PLACE_ROWS],
    ["narrative", LIST_ROWS],
    ["rule", FIRST_LINES],
    ["earlierLab", ALL],
    ["facts", FIRST_LINES],
    // A demand's sentence only repeats its title.
    ["sentence", law in DEMANDS ? NONE : SOME_LINES],
    ["frame", USUAL_FRAME_ROWS],
  ];
}

/** Any rows that are left go to the details. */
function remainingClaims({ frame }: Parts): Claim[] {
  const whole = (...parts: PartName[]): Claim[] => parts.map((part) => [part, ALL]);
  return [
    ["facts", LIST_ROWS],
    ...whole("rule", "flood", "usualCauses", "values"),
    ["evidence", EVIDENCE_ROWS],
    ["narrative", ALL],
    // Without a frame, the narrative's steps are the best that is left.
    ["lastSteps", frame(ALL).length === 0 ? ALL : NONE],
    ...whole(
      "warnings",
      "aboveFrame",
      "belowFrame",
      "frame",
      "lastSteps",
      "printsNote",
      "test",
      "harm",
      "sentence",
      "facts",
    ),
    ["stack", SOME_LINES],
    ...whole("evidence", "shrinkOffer"),
  ];
}

/** Returns each part's lines, in the order of printing. `replaced` stands in for the report's own parts. */
function layOut(
  { run, failure }: RunReport,
  options: BriefOptions,
  rows: number,
  replaced: Partial<Parts> = {},
): Map<PartName, readonly Shown[]> {
  if (failure === undefined) return new Map();
  const { width = WIDTH } = options;
  const best = chooseBestSentences({ run, failure }, options.codeContext);
  const parts = { ...buildParts(run, failure, best, options), ...replaced };
  const claims = [
    ...essentialClaims(failure, claimOfLead(best, width), parts),
    ...explainingClaims(run, failure, best),
    ...remainingClaims(parts),
  ];
  return shareRows<PartName>(parts, claims, rows, width);
}

/** Returns the whole report, in at most `rows` rows. */
export function renderBriefFailure(report: RunReport, options: BriefOptions, rows: number): Shown[] {
  return [...layOut(report, options, rows).values()].flat();
}

/** The first piece of a report. It has only what the replay can't change. */
export interface Verdict {
  lines: Shown[];
  /** The parts that the second piece must leave out. */
  parts: readonly PartName[];
  /** The mistake that it names. */
  origin?: FirstBrokenRule | undefined;
}

/** The parts that come before the facts, in the order of printing. */
const LEADING_PARTS: readonly PartName[] = ["law", "sentence", "lastOutput", "stack", "values", "rule", "mistake"];

/** A verdict ends with the mistake, or else with the law's sentence and place. A demand's title says it all. */
function partsOfVerdict({ run }: RunReport, origin: FirstBrokenRule | undefined): PartName[] {
  const last = origin !== undefined ? "mistake" : run.violation!.law in DEMANDS ? "law" : "stack";
  return LEADING_PARTS.slice(0, LEADING_PARTS.indexOf(last) + 1);
}

/** Stands in for the frame that is still to come, so that it finds its rows free. */
const reserveFrame: ReportPart = (rows) => Array<Shown>(Math.min(rows, USUAL_FRAME_ROWS)).fill(line``);

/** Returns the law, its sentence and the first mistake. `rows` is the room for both pieces. */
export function renderVerdict(report: RunReport, options: BriefOptions, rows: number): Verdict {
  const origin = mayBeOverruled(report) ? undefined : report.failure?.origin;
  const parts = partsOfVerdict(report, origin);
  // If there is a mistake, the frame will show its line instead.
  const willFrameError = report.failure?.origin === undefined;
  const layout = layOut(report, { ...options, willFrameError }, rows, { frame: reserveFrame });
  return { lines: parts.flatMap((part) => layout.get(part) ?? []), parts, origin };
}

/** The servers' fields can show a mistake that their messages don't. The frame is then about that one. */
function earlierMistakeLines(failure: Failure | undefined, { origin: named }: Verdict): Shown[] {
  if (named === undefined || failure?.origin?.isCertain !== true || failure.origin.n >= named.n) return [];
  return [line`  The servers' fields show an earlier mistake:`, ...originLines(failure)];
}

/** Returns what follows a verdict. `rows` is the room for both pieces. */
export function renderAfterVerdict(report: RunReport, options: BriefOptions, rows: number, verdict: Verdict): Shown[] {
  const { width = WIDTH } = options;
  const replaced: Partial<Parts> = Object.fromEntries(verdict.parts.map((part) => [part, () => []]));
  if (verdict.origin !== undefined) replaced.mistake = wholePart(earlierMistakeLines(report.failure, verdict), width);
  return [...layOut(report, options, rows - countRows(verdict.lines, width), replaced).values()].flat();
}
