/** A run that failed, as a terminal shows it. */
import type { Contrast, Smaller } from "../run/result";
import { fitted } from "./terminal/fitted";
import { cutShown, line, paragraph, shown, shownLine, type Shown } from "../base/text/shown";
import { secondsOf } from "../engine/trace/event";
import type { Account, Failure } from "../explain/account";
import { linkCommand, replayCommand } from "./run-commands";
import type { RanEvent } from "./branches/lines-that-ran";
import { RAN_LINES_MAX, ranLines } from "./ran-lines";
import { auditNote } from "./audit-note";
import { contrastLines } from "./contrast";
import type { Paint } from "./terminal/paint";
import { quotedFrom, withPaths } from "./source-lines";
import { WIDTH } from "./terminal/width";

/** What the text of a failure depends on, apart from the run. */
export interface FailureOptions {
  paint: Paint;
  /** The submission's folder, as it was given. */
  impl: string;
  /** The folder with the code that ran, where that isn't `impl`: lines of it are quoted. */
  sources?: string | undefined;
  /** Columns of what it is printed on; 80 if absent. */
  width?: number | undefined;
  /** File that shows the whole run, where there is one. */
  timeline?: string | undefined;
  /** A smaller run that fails in the same way, where there is one. */
  smaller?: Smaller | undefined;
  /** The nearest run that passes, where there is one. */
  contrast?: Contrast | undefined;
  /** The lines that ran where the rule was broken. */
  ran?: readonly RanEvent[] | undefined;
  /** The course has a playground that can show the run. */
  isOnline?: boolean | undefined;
}

/** Most lines that are shown of what the servers printed: the last ones. The timeline has them all. */
const LOGS_MAX = 8;
/** Longest line that is shown whole. */
const LINE_MAX = 160;

/** Nothing, as a line. */
const EMPTY = line``;

/** One line of a section. */
export function itemLine(text: Shown, width: number): Shown {
  return fitted(line`    ${cutShown(text, LINE_MAX)}`, width);
}

/** Lines under a heading, with a blank line before it; nothing where there are none. */
function section(heading: Shown, lines: readonly Shown[], width: number, paint: Paint["speaker"] = (text) => text) {
  if (lines.length === 0) return [];
  const told = lines.map((text) => paint(itemLine(text, width)));
  return [EMPTY, line`  ${heading}`, ...told];
}

/** What was seen. Where the student's own code is named, its line stands below. */
export function violationLines(
  violation: Failure["violation"],
  { impl, sources = impl, width = WIDTH }: FailureOptions,
): { what: Shown; frames: Shown[]; compared: Shown[] } {
  const { what, expected, got, frames } = violation;
  const quoted = quotedFrom(frames[0] ?? what, sources, width);
  const [first, ...others] = frames.map((frame) => line`      ${withPaths(frame, impl)}`);
  return {
    what: line`  ${withPaths(what, impl)}`,
    frames: [...(first === undefined ? [] : [first]), ...quoted, ...others],
    compared: [
      ...(expected.length > 0 ? [line`    expected  ${expected}`] : []),
      ...(got.length > 0 ? [line`    got       ${got}`] : []),
    ],
  };
}

/** Who was busy without a reason, and in which line. */
export function stormLines({ storm }: Failure, { impl, sources = impl, width = WIDTH }: FailureOptions): Shown[] {
  if (storm === undefined) return [];
  const [place] = storm.frames;
  const lines =
    place === undefined ? [] : [line`      ${withPaths(place, impl)}`, ...quotedFrom(place, sources, width)];
  return [line`  ${storm.what}`, ...lines];
}

/** What the servers printed, the last `max` lines of it. */
export function logSection(logs: readonly string[], paint: Paint, width = WIDTH, max = LOGS_MAX): Shown[] {
  const last = logs.slice(-max).map(shown);
  const extent = last.length < logs.length ? line`, the last ${last.length} of ${logs.length} lines` : "";
  return section(line`What the servers printed${extent}:`, last, width, paint.speaker);
}

/** What a likely cause is, and where to read on: together, with a blank line before them. */
export function adviceSection({ often, readAgain }: Pick<Failure, "often" | "readAgain">): Shown[] {
  const lines = [often, readAgain].filter((text) => text.length > 0).map((text) => line`  ${text}`);
  return lines.length === 0 ? [] : [EMPTY, ...lines];
}

/** The rule that was broken first, or may have been, and the event that shows it. */
export function causeLines({ rule, origin }: Failure): Shown[] {
  const event = origin?.isNews === true ? [line`    ${origin.at}  ${origin.what}.`] : [];
  return [...(rule.length === 0 ? [] : [line`  ${rule}`]), ...event];
}

/** The events that led to the failure, and their heading. */
export function storyOf({ story, before }: Failure): [Shown, readonly Shown[]] {
  if (story.length === 0) return [line`Last events:`, before];
  return [line`What led to this:`, story.map(({ atUs, text }) => line`${secondsOf(atUs)}  ${text}`)];
}

function failureLines(failure: Failure, audit: Shown | undefined, options: FailureOptions): Shown[] {
  const { paint, width = WIDTH } = options;
  const { title, place, facts, waiting, hidden, logs } = failure;
  const { evidence = [] } = failure.violation;
  const { what, frames, compared } = violationLines(failure.violation, options);
  const fit = (text: Shown): Shown => fitted(text, width);
  const apart = (lines: readonly Shown[]): Shown[] => (lines.length === 0 ? [] : [EMPTY, ...lines.map(fit)]);
  return [
    EMPTY,
    paint.strong(fit(line`  ${title}`)),
    fit(line`    ${place}`),
    ...apart([what, ...frames, ...compared]),
    ...apart(stormLines(failure, options)),
    ...apart(audit === undefined ? [] : [line`  ${audit}`]),
    ...apart([...causeLines(failure), ...facts.map((fact) => line`  ${fact}`)]),
    ...ranLines(options.ran ?? [], { ...options, width, maxLines: RAN_LINES_MAX }),
    // These can be many: the rule stands before them.
    ...section(line`What the clients did:`, evidence, width),
    ...section(...storyOf(failure), width, paint.speaker),
    ...section(line`At the end:`, waiting, width, paint.speaker),
    ...section(line`Not seen:`, hidden, width),
    ...logSection(logs, paint, width),
    ...adviceSection(failure).map(fit),
  ];
}

/** The runs that a failure has been compared with. */
export function comparedLines({ failure }: Account, options: FailureOptions): Shown[] {
  const { impl, smaller, contrast, width = WIDTH } = options;
  // Where the cause is certain, the run that passes is on the page.
  const isContrasted = contrast !== undefined && failure?.origin?.isCertain !== true;
  return [
    ...(isContrasted ? contrastLines(contrast, impl, width) : []),
    ...(smaller === undefined ? [] : [line`  Smaller:   ${replayCommand(smaller.token, impl)}`]),
  ];
}

/**
 * A failed run, for people: law → when and who → what, expected and got → the rule broken first → the few events
 * that led to it → what was printed → one likely cause, and what to read again → replay → timeline. A blank line before it, none after it, no new line at the end.
 */
export function failureText(account: Account, options: FailureOptions): Shown {
  const { run, failure } = account;
  const { impl, timeline, isOnline } = options;
  const lines = failure === undefined ? [] : failureLines(failure, auditNote(run), options);
  // A command is never divided: somebody wants to copy it.
  lines.push(EMPTY, line`  Replay:    ${replayCommand(run.token, impl)}`);
  lines.push(...comparedLines(account, options));
  if (isOnline) lines.push(line`  Browser:   ${linkCommand(run.token, impl)}`);
  if (timeline !== undefined) lines.push(line`  Timeline:  ${shownLine(timeline)}`);
  return paragraph(lines);
}
