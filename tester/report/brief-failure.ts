/** Fits a failure report into a given number of rows: the test, what went wrong, the events before, and the code. */
import { counted } from "../base/text/counted";
import { line, shownLine, type Shown } from "../base/text/shown";
import type { RunReport, Failure } from "../explain/run-report";
import { auditNote } from "./audit-note";
import { causeLines, codeSection, itemLine, stormLines, violationLines, type FailureOptions } from "./failure";
import { storyPart } from "./brief-story";
import { replayCommand } from "./run-commands";
import { clipped, rowsOf, shared, type Part } from "./terminal/rows";
import { WIDTH } from "./terminal/width";
import { testNote } from "./test-note";

const EMPTY = line``;

/** Returns a section of the report that shows a blank line, and then as many of `lines` as fit. */
function text(lines: readonly Shown[], width: number): Part {
  return (rows) => (lines.length === 0 || rows < 2 ? [] : [EMPTY, ...clipped(lines, rows - 1, width)]);
}

/** Returns a section of the report that shows a blank line, and then all of `lines`. If they don't all fit, it is dropped. */
function whole(lines: readonly (Shown | undefined)[], width: number): Part {
  const indented = lines.flatMap((each) => (each === undefined || each.length === 0 ? [] : [line`  ${each}`]));
  return () => text(indented, width)(Infinity);
}

/** Like {@link text}, but keeps the last of `lines`, and clips the others instead. */
function textWithEnding(lines: readonly Shown[], width: number): Part {
  const ending = clipped(lines.slice(-1), Infinity, width);
  return (rows) => [...text(lines.slice(0, -1), width)(rows - ending.length), ...ending];
}

/** Returns a section that lists items under a heading. If they don't all fit, a count replaces the items in the middle. */
function list(heading: Shown, items: readonly Shown[], options: FailureOptions): Part {
  const { paint, width = WIDTH } = options;
  const lines = items.map((item) => paint.speaker(itemLine(item, width)));
  const keeping = (count: number): Shown[] => {
    if (count === lines.length) return lines;
    const firsts = Math.ceil((count - 1) / 3);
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
    const isDropped = room < 2 && own.length === 0 && rowsOf([what], width) > room;
    const seen = isDropped ? [] : [...clipped([what], room - own.length, width), ...own];
    const details = clipped(compared, Infinity, width);
    const comparison = seen.length + details.length <= room ? details : [];
    const stack = clipped(callers, room - seen.length - comparison.length, width);
    return [EMPTY, ...heading.map(paint.strong), ...seen, ...stack, ...comparison];
  };
  return { law, leastRows: 1 + heading.length + clipped([what], 3, width).length + clipped(ownLine, 7, width).length };
}

/** Removes a section's blank line, so that it continues the section before it. */
function attached(part: Part): Part {
  return (rows) => part(rows + 1).slice(1);
}

/** The cause is a certain diagnosis, or else the story of the stalls, or else the facts. */
function causeParts(
  failure: NonNullable<RunReport["failure"]>,
  blamesStalls: boolean,
  options: FailureOptions,
): Record<"cause" | "moreFacts" | "guess", Part> {
  const { width = WIDTH } = options;
  const isCertain = failure.origin?.isCertain === true;
  const [seen, storm] = [failure.facts.map((fact) => line`  ${fact}`), stormLines(failure, options)];
  const facts = blamesStalls ? storm : [...seen, ...storm];
  const cause = blamesStalls ? textWithEnding(seen, width) : text(isCertain ? causeLines(failure) : facts, width);
  const moreFacts = text(isCertain || blamesStalls ? facts : [], width);
  const guess = attached(text(isCertain ? [] : causeLines(failure), width));
  return { cause, moreFacts, guess };
}

/** Returns the failure report in at most `rows` rows. `replay` and the timeline show everything that is left out. */
export function briefFailure({ run, failure }: RunReport, options: FailureOptions, rows: number): Shown[] {
  if (failure === undefined) return [];
  const { width = WIDTH } = options;
  const blamesStalls = run.stalls !== undefined && failure.origin === undefined;
  const { cause, moreFacts, guess } = causeParts(failure, blamesStalls, options);
  const notes = [testNote(run), auditNote(run)].flatMap((note) => (note === undefined ? [] : [line`  ${note}`]));
  const test = attached(text(notes, width));
  const { law: lawAlone, leastRows } = lawPart(failure, options);
  // An error thrown by the student's code explains itself, so it comes first.
  const isThrown = failure.violation.frames.length > 0;
  const isConsequence = !isThrown && failure.origin?.isCertain === true && failure.origin.isNews;
  const law = isConsequence ? attached(lawAlone) : lawAlone;
  const code: Part = (rows) => codeSection(options, rows);
  const evidence = list(line`What the clients did:`, failure.violation.evidence ?? [], options);
  const story = storyPart(failure, options);
  const waiting = list(line`At the end:`, failure.facts.length > 0 ? [] : failure.waiting, options);
  const hidden = list(line`Not seen:`, failure.hidden, options);
  const advice = whole([failure.often, failure.readAgain], width);
  const top = isThrown ? [law, cause] : [cause, law];
  const parts = [test, ...top, moreFacts, guess, evidence, story, waiting, hidden, code, advice];
  const claims = [
    [law, isConsequence ? 3 : leastRows],
    [cause, blamesStalls ? rows : 8],
    [test, 5],
    [guess, 6],
    [code, 10],
    [story, 5],
    [code, 15],
    [evidence, 6],
    [story, 6],
    [moreFacts, 5],
    [law, Math.max(leastRows, 10)],
    [code, 18],
    [evidence, 10],
    [advice, 6],
    [story, 10],
    ...parts.map((part) => [part, rows] as const),
  ] as const;
  return shared(parts, claims, rows, width);
}

/** The maximum number of rows for a command or a path. We never insert line breaks into them, because users copy them. */
const COPIED_ROWS = 4;

/** Returns the replay command and the timeline's path. Both show the full failure. */
export function briefFoot(
  token: string,
  { impl, timeline, width = WIDTH }: FailureOptions,
): Record<"replay" | "page", Shown[]> {
  const fits = (text: Shown): boolean => rowsOf([text], width) <= COPIED_ROWS;
  const [replay, shortReplay] = [impl, "FOLDER"].map((folder) => line`  Replay:    ${replayCommand(token, folder)}`);
  const page = timeline === undefined ? [] : [line`  Timeline:  ${shownLine(timeline)}`];
  return { replay: [EMPTY, fits(replay) ? replay : shortReplay], page: page.filter(fits) };
}
