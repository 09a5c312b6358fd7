/**
 * Fits the report of a failed run into a given number of terminal rows: the violated law, the cause and one code
 * excerpt, called the frame. If no cause is known, it shows the last steps of the run's narrative. `replay` and the
 * timeline show what didn't fit.
 *
 * The report's parts (brief-parts.ts) claim rows in turn. The frame needs a replay, so a terminal prints the report in
 * two pieces: the verdict at once, and the rest when the replay has ended.
 */
import { line, type Shown } from "../base/text/shown";
import { mayBeOverruled } from "../explain/explain";
import type { Failure, FirstBrokenRule, RunReport } from "../explain/run-report";
import { DEMANDS } from "../laws/demands";
import { missesRate, type RunOutcome } from "../run/outcome";
import { chooseBestSentences, type BestSentences } from "./best-sentence";
import { buildParts, LEAD_PART_BY_SOURCE, type BriefOptions, type PartName } from "./brief-parts";
import { indentLines, originLines } from "./failure-sections";
import { countRows, sentencesPart, shareRows, wholePart, type ReportPart } from "./terminal/rows";
import { WIDTH } from "./terminal/width";

export type { BriefOptions } from "./brief-parts";

/** A part asks for up to this many rows. It may ask again for more. */
type Claim = [part: PartName, rows: number];
type Parts = Record<PartName, ReportPart>;

const ALL = Infinity;
const NONE = 0;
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
    ["compared", violation.meanwhile === undefined ? NONE : OWED_ROWS],
    ["printed", 3],
    ["gap", ALL],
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
    ["compared", needsValues ? 4 : NONE],
    ["origin", ALL],
    ["stack", 2],
    ["narrative", 6],
    ["rule", 3],
    ["earlierLab", ALL],
    ["facts", 3],
    // A demand's sentence only repeats its title.
    ["what", law in DEMANDS ? NONE : 4],
    ["frame", USUAL_FRAME_ROWS],
  ];
}

/** Any rows that are left go to the details. */
function remainingClaims({ frame }: Parts): Claim[] {
  const whole = (...parts: PartName[]): Claim[] => parts.map((part) => [part, ALL]);
  return [
    ["facts", 6],
    ...whole("rule", "storm", "often", "compared"),
    ["evidence", 7],
    ["narrative", ALL],
    // Without a frame, the narrative's steps are the best that is left.
    ["steps", frame(ALL).length === 0 ? ALL : NONE],
    ...whole("warnings", "aboveFrame", "belowFrame", "frame", "steps", "prints", "test", "harm", "what", "facts"),
    ["stack", 4],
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
const LEADING_PARTS: readonly PartName[] = ["law", "what", "printed", "stack", "compared", "rule", "origin"];

/** A verdict ends with the mistake, or else with the law's sentence and place. A demand's title says it all. */
function partsOfVerdict({ run }: RunReport, origin: FirstBrokenRule | undefined): PartName[] {
  const last = origin !== undefined ? "origin" : run.violation!.law in DEMANDS ? "law" : "stack";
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
  if (verdict.origin !== undefined) replaced.origin = wholePart(earlierMistakeLines(report.failure, verdict), width);
  return [...layOut(report, options, rows - countRows(verdict.lines, width), replaced).values()].flat();
}
