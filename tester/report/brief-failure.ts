/** Fits a failure report into a given number of rows: the cause first, then as much of the rest as fits. */
import { counted } from "../base/text/counted";
import { line, shown, shownLine, type Shown } from "../base/text/shown";
import type { Account, Failure } from "../explain/account";
import { auditNote } from "./audit-note";
import { causeLines, itemLine, storyOf, stormLines, violationLines, type FailureOptions } from "./failure";
import { RAN_LINES_MAX, ranLines } from "./ran-lines";
import { replayCommand } from "./run-commands";
import { clipped, rowsOf, shared, type Part } from "./terminal/rows";
import { WIDTH } from "./terminal/width";

const EMPTY = line``;

/** Returns a section of the report that shows a blank line, and then as many of `lines` as fit. */
function text(lines: readonly Shown[], width: number): Part {
  return (rows) => (lines.length === 0 || rows < 2 ? [] : [EMPTY, ...clipped(lines, rows - 1, width)]);
}

/** Returns a section of the report that shows a blank line, and then all of `lines`. If they don't all fit, it is dropped. */
function whole(lines: readonly (Shown | undefined)[], width: number): Part {
  const told = lines.flatMap((each) => (each === undefined || each.length === 0 ? [] : [line`  ${each}`]));
  return () => text(told, width)(Infinity);
}

/** Like {@link text}, but keeps the last of `lines`, and clips the others instead. */
function textWithEnding(lines: readonly Shown[], width: number): Part {
  const ending = clipped(lines.slice(-1), Infinity, width);
  return (rows) => [...text(lines.slice(0, -1), width)(rows - ending.length), ...ending];
}

/** Returns a section that lists items under a heading. If they don't all fit, a count replaces the items in the middle. */
function list(heading: Shown, items: readonly Shown[], options: FailureOptions, firstShare = 1 / 3): Part {
  const { paint, width = WIDTH } = options;
  const lines = items.map((item) => paint.speaker(itemLine(item, width)));
  const keeping = (count: number): Shown[] => {
    if (count === lines.length) return lines;
    const firsts = Math.ceil((count - 1) * firstShare);
    const gap = paint.faint(line`    … ${counted(lines.length - count, "more line")}`);
    return [...lines.slice(0, firsts), gap, ...lines.slice(firsts - count)];
  };
  return (rows) => {
    for (let count = Math.min(lines.length, rows); count > 0; count--) {
      const kept = [EMPTY, line`  ${heading}`, ...keeping(count)];
      if (rowsOf(kept, width) <= rows) return kept;
    }
    return [];
  };
}

/** Returns the section that describes the violation. `leastRows` is its height without the details. */
function lawPart({ title, place, violation }: Failure, options: FailureOptions): { law: Part; leastRows: number } {
  const { paint, width = WIDTH } = options;
  const heading = clipped([line`  Broken law: ${title}, ${place}`], 3, width);
  const { what, frames, compared } = violationLines(violation, options);
  const [ownLine, callers] = [frames.slice(0, 2), frames.slice(2)];
  const law: Part = (rows) => {
    const room = rows - 1 - heading.length;
    // Clip a long message, so that the student's source line still fits.
    const own = clipped(ownLine, room - 1, width);
    const seen = [...clipped([what], room - own.length, width), ...own];
    const details = clipped(compared, Infinity, width);
    const comparison = seen.length + details.length <= room ? details : [];
    const stack = clipped(callers, room - seen.length - comparison.length, width);
    return [EMPTY, ...heading.map(paint.strong), ...seen, ...stack, ...comparison];
  };
  return { law, leastRows: 1 + heading.length + clipped([what], 3, width).length + clipped(ownLine, 7, width).length };
}

/** The list of the student's lines that ran is left out if it would get fewer rows than this. */
const RAN_ROWS_MIN = 5;

function ranPart({ ran = [], width = WIDTH, impl, paint }: FailureOptions): Part {
  return (rows) => {
    const lines = rows < RAN_ROWS_MIN ? [] : ranLines(ran, { impl, paint, width, maxLines: rows - 1 });
    return lines.length === 0 ? [] : [EMPTY, ...lines];
  };
}

/** The cause is a certain diagnosis, or else the story of the stalls, or else the facts. */
function causeParts(
  failure: NonNullable<Account["failure"]>,
  blamesStalls: boolean,
  options: FailureOptions,
): Record<"cause" | "moreFacts" | "guess", Part> {
  const { width = WIDTH } = options;
  const isCertain = failure.origin?.isCertain === true;
  const [seen, storm] = [failure.facts.map((fact) => line`  ${fact}`), stormLines(failure, options)];
  const facts = blamesStalls ? storm : [...seen, ...storm];
  const cause = blamesStalls ? textWithEnding(seen, width) : text(isCertain ? causeLines(failure) : facts, width);
  const moreFacts = text(isCertain || blamesStalls ? facts : [], width);
  const guess = text(isCertain ? [] : causeLines(failure), width);
  return { cause, moreFacts, guess };
}

/** Returns the failure report in at most `rows` rows. `replay` and the timeline show everything that is left out. */
export function briefFailure({ run, failure }: Account, options: FailureOptions, rows: number): Shown[] {
  if (failure === undefined) return [];
  const { width = WIDTH } = options;
  const blamesStalls = run.stalls !== undefined && failure.origin === undefined;
  const { cause, moreFacts, guess } = causeParts(failure, blamesStalls, options);
  const note = auditNote(run);
  // The note may not fit, so the law's heading also mentions the audit.
  const place = note === undefined ? failure.place : line`${failure.place}, during an audit`;
  const { law, leastRows } = lawPart({ ...failure, place }, options);
  const ran = ranPart(options);
  const audit = whole([note], width);
  const evidence = list(line`What the clients did:`, failure.violation.evidence ?? [], options);
  const story = list(...storyOf(failure), options);
  const waiting = list(line`At the end:`, failure.facts.length > 0 ? [] : failure.waiting, options);
  const hidden = list(line`Not seen:`, failure.hidden, options);
  const logs = list(line`What the servers printed:`, failure.logs.map(shown), options, 0);
  const advice = whole([failure.often, failure.readAgain], width);
  // An error thrown by the student's code explains itself, so it comes first.
  const top = failure.violation.frames.length > 0 ? [law, cause] : [cause, law];
  const parts = [...top, moreFacts, guess, ran, audit, evidence, story, waiting, hidden, logs, advice];
  const claims = [
    [law, leastRows],
    [cause, blamesStalls ? rows : 10],
    [guess, 7],
    [ran, 1 + RAN_LINES_MAX],
    [moreFacts, 5],
    [law, Math.max(leastRows, 10)],
    [evidence, 10],
    [audit, rows],
    [story, 9],
    [logs, 5],
    [waiting, 7],
    [advice, 6],
    [evidence, rows],
    [story, rows],
    [law, rows],
    [logs, 10],
    [waiting, rows],
    [hidden, rows],
  ] as const;
  // A scrolling page has no row limit, so it shows every section in full. Only the list of lines that ran keeps its limit.
  const unlimited = rows === Infinity ? parts.filter((part) => part !== ran).map((part) => [part, rows] as const) : [];
  // Drop the first blank line, which would follow the heading.
  return shared(parts, [...claims, ...unlimited], rows + 1, width).slice(1);
}

/** The maximum number of rows for a command or a path. We never insert line breaks into them, because users copy them. */
const COPIED_ROWS = 4;

/** Returns the replay command and the timeline's path. Both show the full failure. */
export function briefFoot(token: string, { impl, timeline, width = WIDTH }: FailureOptions): Shown[] {
  const fits = (text: Shown): boolean => rowsOf([text], width) <= COPIED_ROWS;
  const [replay, shortReplay] = [impl, "FOLDER"].map((folder) => line`  Replay:    ${replayCommand(token, folder)}`);
  const page = timeline === undefined ? [] : [line`  Timeline:  ${shownLine(timeline)}`];
  return [EMPTY, fits(replay) ? replay : shortReplay, ...page.filter(fits)];
}
