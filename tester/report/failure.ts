/**
 * Puts together the full report of a failed run for the terminal: the violated law, its cause, what led to it, the
 * student's code, and the commands that replay the run. failure-sections.ts formats most of the sections.
 *
 * `Shown` is text that has been escaped for a terminal, and the `line` template makes one line of it.
 */
import { line, paragraph, shownLine, type Shown } from "../base/text/shown";
import type { Failure, RunReport } from "../explain/run-report";
import type { RunOutcome } from "../run/outcome";
import { describeAudit } from "./audit-note";
import { chooseBestSentences } from "./best-sentence";
import {
  adviceSection,
  codeSection,
  collectFacts,
  evidenceSection,
  indentLines,
  listSection,
  logSection,
  originLines,
  replayLine,
  ruleLine,
  smallerLine,
  stormLines,
  textSection,
  violationLines,
  type FailureOptions,
} from "./failure-sections";
import { describeHarm } from "./harm-note";
import { renderNarrativeLines, renderStepLines } from "./narrative/narrative-text";
import { linkCommand } from "./run-commands";
import { WIDTH, fitToWidth } from "./terminal/wrap";

/** The most rows for the sentence that is repeated below the code. */
const REMINDER_ROWS = 3;

const BLANK = line``;

/** Returns the full report. It starts with a blank line, and has no trailing newline. */
export function renderFailure(report: RunReport, options: FailureOptions): Shown {
  return paragraph([...failureLines(report, options), BLANK, ...commandLines(report.run.token, options)]);
}

/** Returns the report of a run that has no token to replay. */
export function renderFailureWithoutCommands(report: RunReport, options: FailureOptions): Shown {
  return paragraph(failureLines(report, options));
}

/** Lists the sections in order. Each starts with a blank line, unless it is empty. */
function failureLines({ run, failure }: RunReport, options: FailureOptions): Shown[] {
  if (failure === undefined) return [];
  const { paint, warnings = [], width = WIDTH } = options;
  const { what, frames, compared } = violationLines(failure.violation, options);
  return [
    BLANK,
    paint.strong(fitToWidth(line`  ${failure.title}`, width)),
    fitToWidth(line`    ${failure.place}`, width),
    textSection([what, ...frames, ...compared], width),
    // A server that flooded the run with requests.
    textSection(stormLines(failure, options), width),
    // For an extra run: the faults that the tester added, and whether the failure costs points.
    textSection(indentLines([describeAudit(run), describeHarm(run)]), width),
    textSection(causeLines(failure, options), width),
    // The clients' operations. This list can be long, so it comes after the cause.
    evidenceSection(failure, options),
    narrativeSection(failure, options),
    listSection(line`At the end`, failure.waiting, paint, width),
    // The messages and the saved state that the tester can't read.
    listSection(line`Not seen`, failure.hidden, paint, width),
    logSection(failure.logs, paint, width),
    afterBlankLine(codeSection(options)),
    textSection(reminderLines(run, failure, options), width, REMINDER_ROWS),
    afterBlankLine(warnings.map(paint.doubt)),
    adviceSection(failure, width),
  ].flat();
}

function afterBlankLine(lines: readonly Shown[]): Shown[] {
  return lines.length === 0 ? [] : [BLANK, ...lines];
}

/** Returns the first broken rule, the event that broke it, and the facts that no other section states. */
function causeLines(failure: Failure, options: FailureOptions): Shown[] {
  const narrated = options.codeContext?.narrative?.steps.map(({ text }) => text) ?? [];
  const saidElsewhere = [failure.violation.what, ...narrated].join(" ");
  const facts = collectFacts(failure, options).filter((fact) => !saidElsewhere.includes(fact));
  return [...indentLines([ruleLine(failure, options)]), ...originLines(failure), ...indentLines(facts)];
}

/**
 * Lists what led to the failure: a counterexample's whole run, or else the numbered steps. The run's last events stand
 * in for fewer than two steps, and follow steps that say little.
 */
function narrativeSection(failure: Failure, { codeContext = {}, paint, width = WIDTH }: FailureOptions): Shown[] {
  const { narrative, tell } = codeContext;
  if (narrative !== undefined) return [BLANK, line`  The whole run:`, ...renderNarrativeLines(narrative, width)];
  const { steps = [], isSparse } = tell?.() ?? {};
  const lastEvents = listSection(line`Last events`, failure.before, paint, width);
  if (steps.length < 2) return lastEvents;
  return [BLANK, line`  What led to this:`, ...renderStepLines(steps, width), ...(isSparse ? lastEvents : [])];
}

/** Repeats the best sentence if there is a code frame, which may scroll it off a small terminal. */
function reminderLines(run: RunOutcome, failure: Failure, { codeContext }: FailureOptions): Shown[] {
  if (codeContext?.site === undefined) return [];
  const { source, sentences } = chooseBestSentences({ run, failure }, codeContext);
  // A rule's sentence has no period of its own.
  return [line`  In short: ${sentences[0]}${source === "rule" ? "." : ""}`];
}

/** Commands are never wrapped, because users copy them. */
function commandLines(token: string, { impl, smaller, isOnline, timeline }: FailureOptions): Shown[] {
  const lines = [replayLine(token, impl)];
  if (smaller !== undefined) lines.push(smallerLine(smaller, impl));
  if (isOnline) lines.push(line`  Browser:   ${linkCommand(token, impl)}`);
  if (timeline !== undefined) lines.push(line`  Timeline:  ${shownLine(timeline)}`);
  return lines;
}
