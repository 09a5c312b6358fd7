/**
 * The named parts of a failure's short report, in the order in which they are printed. Each is a function that returns
 * as much of its text as fits in a number of rows. brief-failure.ts decides how many rows each one gets.
 */
import { line, shown, shownLine, type Shown } from "../base/text/shown";
import type { Failure, RunReport } from "../explain/run-report";
import { isOwnError } from "../run/order/simplicity";
import { describeAudit } from "./audit-note";
import type { BestSentences } from "./best-sentence";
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
} from "./failure-sections";
import { describeHarm } from "./harm-note";
import { renderStepLines, renderNarrativeLines } from "./narrative/narrative-text";
import type { NarrativeStep } from "./narrative/step";
import { clipToRows, leadingPart, countRows, sentencesPart, wholePart, type ReportPart } from "./terminal/rows";
import { WIDTH } from "./terminal/wrap";
import { describeTest } from "./test-note";
import { isStepListRun } from "./narrative/whole-run";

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
 * The lead is the part that holds the best sentences (see best-sentence.ts). This maps their source to that part's
 * name.
 */
export const LEAD_PART_BY_SOURCE = { law: "sentence", rule: "mistake", stalls: "facts", facts: "facts" } as const;

/** Selecting the narrative's steps is slow, so it is skipped if fewer rows than this are left. */
const STEPS_ROWS_MIN = 3;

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
 * `law`: the heading. `sentence`: the violation's message. `lastOutput`: the code's last output. `stack`: the stack
 * trace. `values`: the expected and actual values. `test`: what the test or its audit did. `harm`: whether a failure in
 * an extra run costs points. `evidence`: the clients' operations.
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
    law: (rows: number) => heading(rows).map(paint.strong),
    sentence: sentencesPart([what], width),
    lastOutput: (rows: number) => clipToRows(lastOutputLines(run), rows, width),
    stack: leadingPart(frames, width),
    values: wholePart(compared, width),
    test: wholePart(isStepListRun(run) ? [] : indentLines([describeAudit(run) ?? describeTest(run)]), width),
    harm: wholePart(indentLines([describeHarm(run)]), width),
    // The section starts with a blank line, which this report drops.
    evidence: (rows: number) => evidenceSection(failure, options, rows + 1).slice(1),
  };
}

/**
 * Returns the parts that say why it failed.
 *
 * `narrative`: the whole narrative of a counterexample. `rule`: the name of the first broken rule of the protocol.
 * `mistake`: the event that broke it. `earlierLab`: the lab that teaches it. `facts`: observations from the trace.
 * `flood`: a server that flooded the run with timers or requests. `usualCauses`: common causes. The rest are warnings.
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
    mistake: sentencesPart(originLines(failure), width),
    earlierLab: wholePart(indentLines([failure.earlierLab]), width),
    facts: sentencesPart(indentLines([...facts]), width, leadsWithFact ? 1 : 0),
    flood: leadingPart(stormLines(failure, options), width),
    usualCauses: wholePart(indentLines([failure.often]), width),
    todo: warningPart(gap),
    firstWarning: warningPart(warnings.slice(0, 1)),
    warnings: warningPart(warnings.slice(1)),
  };
}

/** Returns the parts in the order in which they are printed. */
export function buildParts(run: RunReport["run"], failure: Failure, best: BestSentences, options: BriefOptions) {
  const { codeContext, offers = [], page, shrinkOffer, width = WIDTH } = options;
  const isExplained = hasCause(run, failure, codeContext);
  const parts = {
    ...lawParts(run, failure, options),
    ...causeParts(failure, best, options),
    lastSteps: isExplained ? () => [] : lastStepsPart(failure, options),
    // The blank lines around the code excerpt are parts too, so that a full screen can do without them.
    aboveFrame: () => (codeContext?.site === undefined ? [] : [line``]),
    frame: (rows: number) => codeSection(options, rows),
    belowFrame: () => [line``],
    printsNote: wholePart(failure.logs.length === 0 ? [] : [line`The replay shows what your servers printed.`], width),
    page: () => (page === undefined ? [] : [page]),
    shrinkOffer: () => (isExplained || shrinkOffer === undefined ? [] : [shrinkOffer]),
    offers: () => offers,
  };
  const lead = LEAD_PART_BY_SOURCE[best.source];
  parts[lead] = clipInsteadOfDropping(parts[lead], width);
  return parts;
}

export type PartName = keyof ReturnType<typeof buildParts>;
