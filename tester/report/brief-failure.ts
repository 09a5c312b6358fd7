/**
 * Fits the report of a failed run into a given number of terminal rows: the violated law, the cause and one code
 * excerpt, called the frame. If no cause is known, it shows the last steps of the run's narrative.
 *
 * The report is made of named parts. Each is a function that returns as much of its text as fits in a number of rows.
 * `buildParts` lists them in the order in which they are printed, and `listClaims` in the order in which they get rows.
 * `replay` and the timeline show what didn't fit.
 */
import { line, shown, shownLine, type Shown } from "../base/text/shown";
import type { Failure, RunReport } from "../explain/run-report";
import { DEMANDS } from "../laws/demands";
import { isOwnError } from "../run/order/simplicity";
import { missesRate } from "../run/outcome";
import { describeAudit } from "./audit-note";
import { chooseBestSentences, type BestSentences } from "./best-sentence";
import type { CodeContext } from "./code-context";
import {
  codeSection,
  evidenceSection,
  collectFacts,
  indentLines,
  originLines,
  ruleLine,
  stormLines,
  violationLines,
  type FailureOptions,
} from "./failure";
import { describeHarm } from "./harm-note";
import { isStepListRun } from "./narrative/listed-run";
import { renderStepLines, renderNarrativeLines } from "./narrative/narrative-text";
import type { NarrativeStep } from "./narrative/step";
import {
  clipToRows,
  leadingPart,
  countRows,
  sentencesPart,
  shareRows,
  wholePart,
  type ReportPart,
} from "./terminal/rows";
import { WIDTH } from "./terminal/width";
import { describeTest } from "./test-note";

export interface BriefOptions extends FailureOptions {
  /** A warning that names a `todo` stub that is still in the student's code. */
  gap?: readonly Shown[] | undefined;
  /** Lines with a command to try, and the line that names the timeline. They aren't wrapped. */
  offers?: readonly Shown[] | undefined;
  page?: Shown | undefined;
  /** The command that searches for a counterexample. It is offered if there is no cause, and a row is left. */
  shrinkOffer?: Shown | undefined;
}

/**
 * When one of these demands (progress that a scenario requires) fails, the report means little without the limit and
 * the measured value.
 */
const MEASURED_DEMANDS: readonly string[] = ["traffic", "state-size", "snapshot-size", "operation-speed", "own"];

function isMeasured(run: RunReport["run"]): boolean {
  return MEASURED_DEMANDS.includes(run.violation!.law) || missesRate(run);
}

/**
 * The lead is the part that holds the best sentences (see best-sentence.ts). This maps their source to that part's
 * name.
 */
const LEAD_PART_BY_SOURCE = { law: "what", rule: "origin", stalls: "facts", facts: "facts" } as const;

/** The most rows for a breach that the monitor of progress found: what was owed, what came, and what lasted. */
const OWED_ROWS = 7;

/**
 * The most rows that the best sentences get before the code excerpt gets any. Sentences about stalls (delayed threads)
 * are longer.
 */
const LEAD_ROWS = 6;
const STALLS_ROWS = 9;

/** Selecting the narrative's steps is slow, so it is skipped if fewer rows than this are left. */
const STEPS_ROWS_MIN = 3;

/** The rows of a frame with three lines of code, and with about ten. */
const SHORT_FRAME_ROWS = 6;
const USUAL_FRAME_ROWS = 12;

/**
 * Wraps the part that holds the cause, so that it is clipped instead of dropped if even its first sentence doesn't fit.
 */
function clipInsteadOfDropping(part: ReportPart, width: number): ReportPart {
  return (rows) => (part(rows).length > 0 ? part(rows) : clipToRows(part(Infinity), rows, width));
}

function lastOutputLines({ lastPrint }: RunReport["run"]): Shown[] {
  return lastPrint === undefined ? [] : [line`  Last output, at ${shown(lastPrint)}`];
}

/**
 * Whether the report shows a rule that was certainly broken, an error in the student's code, or a marked line of code.
 */
function hasCause(run: RunReport["run"], { origin }: Failure, { site }: CodeContext = {}): boolean {
  return origin?.isCertain === true || isOwnError(run) || (site !== undefined && !site.isUnmarked);
}

/**
 * Returns a part with as many of the narrative's last steps as fit. It is empty for a counterexample, which is printed
 * in full instead.
 */
function lastStepsPart({ violation }: Failure, { codeContext, width = WIDTH }: BriefOptions): ReportPart {
  return (rows) => {
    if (rows < STEPS_ROWS_MIN || codeContext?.narrative !== undefined) return [];
    const { steps: allSteps = [], textsWithout } = codeContext?.tell?.() ?? {};
    // Drop a step that only repeats the violation's message, as the step at the end of a wait does.
    const isNews = ({ text }: NarrativeStep): boolean => text !== violation.what;
    // One step alone either repeats the failure, or seems to be its cause, so at least two remain.
    for (let skipped = 0; skipped < allSteps.filter(isNews).length - 1; skipped++) {
      const texts = textsWithout?.(skipped);
      const steps = allSteps.map((step, i) => ({ ...step, text: texts?.[i] ?? step.text })).filter(isNews);
      const lines = [line`  What led to this:`, ...renderStepLines(steps, width, skipped)];
      if (countRows(lines, width) <= rows) return lines;
    }
    return [];
  };
}

/**
 * Returns the parts that say what failed.
 *
 * `test`: what the test or its audit did. `law`: the heading. `what`: the violation's message. `printed`: the code's
 * last output. `stack`: the stack trace. `compared`: the expected and actual values. `harm`: whether a failure in an
 * extra run costs points. `evidence`: the clients' operations.
 */
function lawParts(run: RunReport["run"], failure: Failure, options: FailureOptions) {
  const { paint, width = WIDTH } = options;
  const { violation, title, place } = failure;
  const { what, frames, compared } = violationLines(violation, options);
  // The paper's section and the servers aren't worth a second row.
  const name = shownLine(violation.title);
  const longHeadings = [title, name].map((each) => line`  Broken law: ${each}, ${place}`);
  const shortHeading = line`  Broken law: ${name}, ${shownLine(place.split(",")[0])}`;
  const heading = wholePart([longHeadings.find((each) => each.length <= width) ?? shortHeading], width);
  return {
    test: wholePart(isStepListRun(run) ? [] : indentLines([describeAudit(run) ?? describeTest(run)]), width),
    law: (rows: number) => heading(rows).map(paint.strong),
    what: sentencesPart([what], width),
    printed: (rows: number) => clipToRows(lastOutputLines(run), rows, width),
    stack: leadingPart(frames, width),
    compared: wholePart(compared, width),
    harm: wholePart(indentLines([describeHarm(run)]), width),
    // The section starts with a blank line, which this report drops.
    evidence: (rows: number) => evidenceSection(failure, options, rows + 1).slice(1),
  };
}

/**
 * Returns the parts that say why it failed.
 *
 * `narrative`: the whole narrative of a counterexample. `rule`: the name of the first broken rule of the protocol.
 * `origin`: the event that broke it. `earlierLab`: the lab that teaches it. `facts`: observations from the trace.
 * `storm`: a server that flooded the run with timers or requests. `often`: common causes. The rest are warnings.
 */
function causeParts(failure: Failure, best: BestSentences, options: BriefOptions) {
  const { codeContext, gap = [], warnings = [], paint, width = WIDTH } = options;
  const leadsWithFact = LEAD_PART_BY_SOURCE[best.source] === "facts";
  const facts = new Set([...(leadsWithFact ? best.sentences : []), ...collectFacts(failure, options)]);
  facts.delete(failure.violation.what);
  const warningPart = (texts: readonly Shown[]) => (rows: number) => leadingPart(texts, width)(rows).map(paint.doubt);
  return {
    narrative: wholePart(
      codeContext?.narrative === undefined ? [] : renderNarrativeLines(codeContext.narrative, width),
      width,
    ),
    rule: wholePart(indentLines([ruleLine(failure, options)]), width),
    origin: sentencesPart(originLines(failure), width),
    earlierLab: wholePart(indentLines([failure.earlierLab ?? line``]), width),
    facts: sentencesPart(indentLines([...facts]), width, leadsWithFact ? 1 : 0),
    storm: leadingPart(stormLines(failure, options), width),
    often: wholePart(indentLines([failure.often]), width),
    gap: warningPart(gap),
    firstWarning: warningPart(warnings.slice(0, 1)),
    warnings: warningPart(warnings.slice(1)),
  };
}

/** Returns the parts in the order in which they are printed. */
function buildParts(run: RunReport["run"], failure: Failure, best: BestSentences, options: BriefOptions) {
  const { codeContext, offers = [], page, shrinkOffer, width = WIDTH } = options;
  const isExplained = hasCause(run, failure, codeContext);
  return {
    ...lawParts(run, failure, options),
    ...causeParts(failure, best, options),
    steps: isExplained ? () => [] : lastStepsPart(failure, options),
    // The blank lines around the code excerpt are parts too, so that a full screen can do without them.
    aboveFrame: () => (codeContext?.site === undefined ? [] : [line``]),
    frame: (rows: number) => codeSection(options, rows),
    belowFrame: () => [line``],
    prints: wholePart(failure.logs.length === 0 ? [] : [line`The replay shows what your servers printed.`], width),
    page: () => (page === undefined ? [] : [page]),
    shrinkOffer: () => (isExplained || shrinkOffer === undefined ? [] : [shrinkOffer]),
    offers: () => offers,
  };
}

type Parts = ReturnType<typeof buildParts>;
/** A part's request for rows. Without a number, the part may take all that are left. */
type Claim = [part: keyof Parts, rows?: number | undefined];

/** Returns the parts' claims, most important first. A part that appears again may grow if rows are left. */
function listClaims(
  run: RunReport["run"],
  { violation: { law, meanwhile } }: Failure,
  { source, sentences }: BestSentences,
  { frame }: Parts,
  width: number,
): Claim[] {
  const measured: Claim[] = isMeasured(run) || source === "law" ? [["compared", 4]] : [];
  // The other facts are in the same part as the best sentences. Limit the first claim to the best sentences, so that
  // the code excerpt gets its rows before the other facts.
  // If not even one of them fits, the length is 0, and the claim falls back to the maximum.
  const factRows = sentencesPart(indentLines(sentences), width)(LEAD_ROWS).length || LEAD_ROWS;
  return [
    ["law"],
    [LEAD_PART_BY_SOURCE[source], source === "stalls" ? STALLS_ROWS : source === "facts" ? factRows : LEAD_ROWS],
    ["compared", meanwhile === undefined ? 0 : OWED_ROWS],
    ["printed", 3],
    ["gap"],
    ["firstWarning"],
    // Some excerpts, such as a listing of the lines that ran, can't be shown in so few rows. They claim the usual
    // height at once.
    ["frame", frame(SHORT_FRAME_ROWS).length > 0 ? SHORT_FRAME_ROWS : USUAL_FRAME_ROWS],
    ["page"],
    ["offers"],
    // This failure costs points only because several extra runs repeated it, so the explanation gets its rows early.
    ...(run.harm === "repeated" ? [["harm"] satisfies Claim] : []),
    ...measured,
    ["origin"],
    ["stack", 2],
    ["narrative", 6],
    ["rule", 3],
    ["earlierLab"],
    ["facts", 3],
    // A demand's sentence only repeats its title.
    ["what", law in DEMANDS ? 0 : 4],
    ["frame", USUAL_FRAME_ROWS],
    ["facts", 6],
    ["rule"],
    ["storm"],
    ["often"],
    ["compared"],
    ["evidence", 7],
    ["narrative"],
    // The narrative's steps get rows this early only if there is no code excerpt.
    ["steps", frame(Infinity).length === 0 ? undefined : 0],
    ["warnings"],
    ["aboveFrame"],
    ["belowFrame"],
    ["frame"],
    ["steps"],
    ["prints"],
    ["test"],
    ["harm"],
    ["what"],
    ["facts"],
    ["stack", 4],
    ["evidence"],
    ["shrinkOffer"],
  ];
}

/** Returns at most `rows` rows. */
export function renderBriefFailure({ run, failure }: RunReport, options: BriefOptions, rows: number): Shown[] {
  if (failure === undefined) return [];
  const best = chooseBestSentences({ run, failure }, options.codeContext);
  const parts = buildParts(run, failure, best, options);
  const { width = WIDTH } = options;
  const lead = LEAD_PART_BY_SOURCE[best.source];
  parts[lead] = clipInsteadOfDropping(parts[lead], width);
  const claims = listClaims(run, failure, best, parts, width).map(
    ([name, maxRows = rows]) => [parts[name], maxRows] as const,
  );
  return shareRows(Object.values(parts), claims, rows, width);
}
