/**
 * Formats the sections of a failure's report for the terminal. failure.ts puts them together as the full report, and
 * brief-failure.ts as the short one.
 *
 * The texts come ready-made in a `Failure`, whose `origin` is the first broken rule of the protocol. A `CodeContext`
 * adds what a replay with instrumentation found. `Shown` is text that has been escaped for a terminal.
 */
import type { ScenarioResult, SmallerRun } from "../run/result";
import { fitToWidth, WIDTH } from "./terminal/wrap";
import { cutShown, line, shown, shownLine, type Shown } from "../base/text/shown";
import type { Failure } from "../explain/run-report";
import { replayCommand } from "./run-commands";
import type { CodeContext } from "./code-context";
import { fitCodeFrame } from "./code-frame";
import type { Paint } from "./terminal/paint";
import { clipToRows, countRows } from "./terminal/rows";
import { frameIn, quoteStackFrame } from "./source-lines";
import { hasFrameAt } from "../engine/trace/stack-frame";

export interface FailureOptions {
  paint: Paint;
  /** The submission's folder, as the user typed it. */
  impl: string;
  /** The folder to quote source lines from, if the code that ran isn't in `impl`. */
  sources?: string | undefined;
  width?: number | undefined;
  /** The path of the run's HTML page, if one was written. */
  timeline?: string | undefined;
  /** A smaller run that also fails. */
  smaller?: SmallerRun | undefined;
  codeContext?: CodeContext | undefined;
  /** Set while the replay is still under way, whose frame will quote the line of an error. */
  willFrameError?: boolean | undefined;
  /** The most important one comes first. Each is shown whole or not at all. */
  warnings?: readonly Shown[] | undefined;
  /** Whether the course has a playground that can show the run. */
  isOnline?: boolean | undefined;
}

/** The number of lines to show from the end of the servers' output. The timeline has all of them. */
const LOGS_MAX = 8;
const LINE_MAX = 160;

const EMPTY = line``;

function itemLine(text: Shown, width: number): Shown {
  return fitToWidth(line`    ${cutShown(text, LINE_MAX)}`, width);
}

/** Returns a blank line followed by at most `rows` rows of text, or nothing if there is no text. */
export function textSection(lines: readonly Shown[], width: number, rows = Infinity): Shown[] {
  return lines.length === 0 ? [] : [EMPTY, ...clipToRows(lines, rows, width)];
}

export function indentLines(lines: readonly (Shown | undefined)[]): Shown[] {
  return lines.flatMap((each) => (each ? [line`  ${each}`] : []));
}

export function listSection(heading: Shown, items: readonly Shown[], paint: Paint, width: number): Shown[] {
  const lines = items.map((item) => paint.nodeName(itemLine(item, width)));
  return lines.length === 0 ? [] : [EMPTY, line`  ${heading}:`, ...lines];
}

/**
 * Lists the clients' operations that prove the violation (its `evidence`). If they don't fit in `rows`, it keeps those
 * whose event numbers (`evidenceAt`) are nearest to the cause. If they have no event numbers, it keeps lines from both
 * ends of the list.
 */
export function evidenceSection(
  { violation: { evidence = [], evidenceAt, n }, causeAt = n }: Failure,
  { paint, width = WIDTH }: FailureOptions,
  rows = Infinity,
): Shown[] {
  const distanceOf = (i: number): number =>
    evidenceAt === undefined ? Math.min(2 * i + 1, evidence.length - 1 - i) : Math.abs(evidenceAt[i] - causeAt);
  const nearestFirst = [...evidence.keys()].sort((a, b) => distanceOf(a) - distanceOf(b) || b - a);
  for (let count = evidence.length; count > 0; count--) {
    const nearestLines = evidence.filter((_, i) => nearestFirst.indexOf(i) < count);
    const extent = count === evidence.length ? line`an excerpt` : line`${count} of ${evidence.length} lines`;
    const section = listSection(line`What the clients did (${extent})`, nearestLines, paint, width);
    if (countRows(section, width) <= rows) return section;
  }
  return [];
}

/** Formats what happened. If the violation points to the student's code, a source line that has no frame is quoted. */
export function violationLines(
  violation: Failure["violation"],
  { impl, sources = impl, width = WIDTH, codeContext, willFrameError }: FailureOptions,
): { what: Shown; frames: Shown[]; compared: Shown[] } {
  const { what, frames } = violation;
  const site = codeContext?.site;
  const isFramed = site !== undefined && hasFrameAt(frames.slice(0, 1), site);
  const quoted = willFrameError || isFramed ? [] : quoteStackFrame(frames.at(0), sources, width);
  const places = frames.map((frame) => line`      ${frameIn(impl, frame)}`);
  return {
    what: line`  ${what}`,
    frames: places.toSpliced(1, 0, ...quoted),
    compared: comparedLines(violation),
  };
}

/**
 * Returns the "expected" and "got" lines. Two values may differ only in a part that was cut off; they would then look
 * equal, so neither is shown.
 */
function comparedLines({ expected, got, meanwhile }: Failure["violation"]): Shown[] {
  if (expected === got) return [];
  return [
    ...(expected.length > 0 ? [line`    expected  ${expected}`] : []),
    ...(got.length > 0 ? [line`    got       ${got}`] : []),
    ...(meanwhile === undefined ? [] : [line`  ${meanwhile}`]),
  ];
}

/** Reports a server that was busy for no reason, and quotes the source line responsible. */
export function stormLines({ storm }: Failure, { impl, sources = impl, width = WIDTH }: FailureOptions): Shown[] {
  if (storm === undefined) return [];
  const [place] = storm.frames;
  const lines =
    place === undefined ? [] : [line`      ${frameIn(impl, place)}`, ...quoteStackFrame(place, sources, width)];
  return [line`  ${storm.what}`, ...lines];
}

export function logSection(logs: readonly string[], paint: Paint, width = WIDTH, max = LOGS_MAX): Shown[] {
  const last = logs.slice(-max).map(shown);
  const extent = last.length < logs.length ? line`, the last ${last.length} of ${logs.length} lines` : "";
  return listSection(line`What the servers printed${extent}`, last, paint, width);
}

/** Returns a blank line followed by the advice on where to look, or nothing if there is none. */
export function adviceSection(failure: Pick<Failure, "often" | "earlierLab" | "readAgain">, width = Infinity) {
  return textSection(indentLines([failure.often, failure.earlierLab, failure.readAgain]), width);
}

/**
 * Returns the line that names the broken rule, and which layer (Raft or the service) is at fault. It is omitted if the
 * run is stuck at a lock and no rule is suspected, because the lock's location is more useful.
 */
export function ruleLine({ rule, origin }: Failure, { codeContext }: Pick<FailureOptions, "codeContext">): Shown {
  return codeContext?.isLocked && origin === undefined ? EMPTY : rule;
}

/** Returns the event that shows the first broken (or suspected) rule. */
export function originLines({ origin }: Failure): Shown[] {
  return origin?.addsInformation === true ? [line`    ${origin.at}  ${origin.what}.`] : [];
}

/**
 * Returns the sentences about who is stuck where or about a wrong reply, and then the facts of the trace. The sentences
 * about who votes and which servers are absent come right after the first one.
 */
export function collectFacts(
  { facts, voters, absent, otherMistake }: Failure,
  { codeContext }: Pick<FailureOptions, "codeContext">,
): Shown[] {
  const { stuck, observed, isLocked } = codeContext ?? {};
  const sentences = [...new Set([...(stuck ?? []), ...(observed ? [observed] : []), ...facts])];
  if (otherMistake !== undefined) sentences.splice(1, 0, otherMistake.remark);
  if (voters !== undefined) sentences.splice(1, 0, voters);
  // The sentences about a stuck run name the absent servers already, unless they are about a lock, or a reader of
  // applyCh that has stopped.
  const areAbsentNamed = stuck !== undefined && !isLocked;
  // Put the absent servers near the top: they qualify the first fact, and a small screen drops the last facts first.
  return absent === undefined || areAbsentNamed
    ? sentences
    : sentences.toSpliced(voters === undefined ? 1 : 2, 0, absent);
}

/** Returns the code frame, in at most `rows` rows. */
export function codeSection(
  { codeContext = {}, impl, paint, width = WIDTH }: FailureOptions,
  rows = Infinity,
): Shown[] {
  const { site, error } = codeContext;
  const missing = error === undefined ? [] : [line`  No code frame, because of an error in raftlab: ${error}`];
  return site ? fitCodeFrame(site, { impl, paint, width }, rows).rows : clipToRows(missing, rows, width);
}

export function replayLine(token: string, impl: string): Shown {
  return line`  Replay:    ${replayCommand(token, impl)}`;
}

/** Returns the line of a short report that says where the page is, if there can be one. */
export function pageLine(path: string | undefined, { traceExceeds }: Pick<ScenarioResult, "traceExceeds">) {
  if (path !== undefined) return line`Timeline: ${shownLine(path)}`;
  return traceExceeds === undefined ? undefined : line`Timeline: this run is long, so only the replay writes one.`;
}

/** Returns the line with the command that replays a smaller run that also fails. */
export function smallerLine({ token }: SmallerRun, impl: string): Shown {
  return line`  Smaller:   ${replayCommand(token, impl)}`;
}
