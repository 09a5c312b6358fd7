/**
 * Fits a failure report into a given number of rows. A terminal scrolls, so the report ends with what matters most: the
 * diagnosis and the code. `replay` and the timeline show everything that is left out.
 */
import { joined, line, type Shown } from "../base/text/shown";
import type { Failure, RunReport } from "../explain/run-report";
import { auditNote } from "./audit-note";
import { bestSentences } from "./best-sentence";
import {
  causeLines,
  codeSection,
  factsOf,
  indentLines,
  sharedParts,
  stormLines,
  textPart,
  violationLines,
  type FailureOptions,
} from "./failure";
import { printsPart, keyEventsPart } from "./brief-key-events";
import { clipToRows, rowsOf, shareRows, type ReportPart } from "./terminal/rows";
import { WIDTH } from "./terminal/width";
import { testNote } from "./test-note";

const EMPTY = line``;
/** The failure of these demands means little without the limit and the measured value. */
const MEASURED_DEMANDS: readonly string[] = ["traffic", "state-size", "snapshot-size", "operation-speed"];

/** Like {@link textPart}, but keeps the last of `lines`, and clips the others instead. */
function textWithEnding(lines: readonly Shown[], width: number): ReportPart {
  const ending = clipToRows(lines.slice(-1), Infinity, width);
  return (rows) => [...textPart(lines.slice(0, -1), width)(rows - ending.length), ...ending];
}

/** Returns the section that describes the violation. `leastRows` is its height without the optional details. */
export function lawPart(
  { title, place, violation }: Failure,
  options: FailureOptions,
): { law: ReportPart; leastRows: number } {
  const { paint, width = WIDTH } = options;
  const heading = clipToRows([line`  Broken law: ${title}, ${place}`], 3, width);
  const { what, frames, compared } = violationLines(violation, options);
  const ownLine = frames.slice(0, 2);
  const callers = frames.slice(2);
  const details = clipToRows(compared, Infinity, width);
  const detailRows = MEASURED_DEMANDS.includes(violation.law) ? details.length : 0;
  const law: ReportPart = (rows) => {
    const room = rows - 1 - heading.length;
    // Clip a long message, so that the student's source line still fits.
    const own = clipToRows(ownLine, room - 1, width);
    const isDropped = room < 2 && own.length === 0 && rowsOf([what], width) > room;
    const seen = isDropped ? [] : [...clipToRows([what], room - own.length, width), ...own];
    const comparison = seen.length + details.length <= room ? details : [];
    const stack = clipToRows(callers, room - seen.length - comparison.length, width);
    return [EMPTY, ...heading.map(paint.strong), ...seen, ...stack, ...comparison];
  };
  return {
    law,
    leastRows:
      1 + heading.length + clipToRows([what], 3, width).length + clipToRows(ownLine, 7, width).length + detailRows,
  };
}

/** Removes a section's blank line, so that it continues the section before it. */
function attachToPrevious(part: ReportPart): ReportPart {
  return (rows) => part(rows + 1).slice(1);
}

/** Returns the sections that explain a failure. `best` has its best sentences, and the others have the rest. */
function explanationParts(
  run: RunReport["run"],
  failure: Failure,
  options: FailureOptions,
): Record<"best" | "law" | "rule" | "facts", ReportPart> & { lawRows: number; isLong: boolean } {
  const { width = WIDTH } = options;
  const { source, sentences } = bestSentences({ run, failure }, options.codeContext);
  const otherFacts = indentLines(factsOf(failure, options).filter((fact) => !sentences.includes(fact)));
  const facts = textPart([...otherFacts, ...stormLines(failure, options)], width);
  const { law, leastRows: lawRows } = lawPart(failure, options);
  const parts = { law, rule: textPart(causeLines(failure), width), facts, lawRows, isLong: source === "stalls" };
  if (source === "law" || source === "rule") return { ...parts, best: parts[source], [source]: () => [] };
  const best =
    source === "stalls"
      ? textWithEnding(indentLines(sentences), width)
      : textPart(indentLines([joined(sentences, " ")]), width);
  return { ...parts, best };
}

/** The diagnosis gets this many rows before the code gets any. */
const DIAGNOSIS_ROWS = 4;
/** The rows that a frame needs for its heading, its marker and 12 lines of code. */
const FRAME_ROWS = 14;
/** A description of stalls makes sense only as a whole, so it may leave the frame as few rows as this. */
const SHORT_FRAME_ROWS = 7;
/** A frame with fewer rows than this needs the row of the blank line above it. */
const SPACED_FRAME_ROWS = 17;

/** Returns the code in at most `rows` rows. */
function codeLines(options: FailureOptions, rows: number): Shown[] {
  const spaced = codeSection(options, rows);
  const tight = codeSection(options, rows + 1).slice(1);
  return rows > SPACED_FRAME_ROWS || spaced.length > tight.length ? spaced : tight;
}

/** Returns the end of the report, which is a blank line and at most `rows` rows: the diagnosis, and then the code. */
export function briefEnding({ run, failure }: RunReport, options: FailureOptions, rows: number): Shown[] {
  if (failure === undefined) return [];
  const { best, isLong } = explanationParts(run, failure, options);
  const forCode = Math.min(codeLines(options, Infinity).length, isLong ? SHORT_FRAME_ROWS : FRAME_ROWS);
  const diagnosis = best(1 + Math.max(rows - forCode, Math.min(rows, DIAGNOSIS_ROWS)));
  return [...diagnosis, ...codeLines(options, rows + 1 - diagnosis.length)];
}

/**
 * Returns the rest of the report in at most `rows` rows. The sections that matter more are closer to its end.
 *
 * @param commands lines that users copy. They are never cut.
 */
export function briefBackground(
  { run, failure }: RunReport,
  options: FailureOptions,
  rows: number,
  commands: readonly Shown[] = [],
): Shown[] {
  if (failure === undefined) return [...commands];
  const { width = WIDTH } = options;
  const { law, lawRows, rule, facts } = explanationParts(run, failure, options);
  const test = attachToPrevious(textPart(indentLines([testNote(run), auditNote(run)]), width));
  const keyEvents = keyEventsPart(failure, options);
  const prints = printsPart(failure, options);
  const unexplained = failure.facts.length > 0 ? { ...failure, waiting: [] } : failure;
  const { evidence, waiting, hidden, advice } = sharedParts(unexplained, options);
  const copied: ReportPart = () => commands;
  const parts = [test, keyEvents, prints, waiting, hidden, copied, advice, evidence, law, rule, facts];
  const claims = [
    [copied, Infinity],
    [law, lawRows],
    [test, 5],
    [rule, 6],
    [keyEvents, 5],
    [evidence, 6],
    [facts, 5],
    [keyEvents, 7],
    [law, Math.max(lawRows, 10)],
    [evidence, 10],
    [advice, 6],
    [keyEvents, 10],
    ...parts.map((part) => [part, rows] as const),
  ] as const;
  return shareRows(parts, claims, rows, width);
}
