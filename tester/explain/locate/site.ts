/**
 * Turns a suspect hit of a replay into a site: the file, function, line and values that a failure report prints as a
 * code frame (an excerpt of the submission with one marked line).
 */
import type { Branch } from "../../engine/runtime/program";
import type { AnnotatedHit, HitNote } from "../annotated-hit";
import { withConstantName } from "../replay/hit-lines";
import type { ProbedValue } from "../replay/probed";
import { conditionNote, type HitLine } from "../replay/ran-line";
import type { Recording } from "../replay/recording";
import { HIT_NOTES, describeWhen } from "../wording/hits";
import { namesIn, word } from "../wording/wording";

export interface Site {
  /** Relative to the submission's folder. */
  file: string;
  /** All lines of the file. */
  source: readonly string[];
  /** The enclosing function. Lines count from 1. */
  within: { name: string | undefined; first: number; last: number };
  /**
   * The marked line. Without a column, the marker covers the whole line, or its condition if the note is about that.
   */
  line: number;
  column?: number | undefined;
  /** The number of the event in whose turn the marked line ran. */
  n: number;
  /** The node and the time: `on S0 at 1.320 s`. */
  when: string;
  /** A fact about the marked line, such as "this was true". */
  note?: string | undefined;
  /** Set if the run has no evidence against the line. Its frame then has no marker. */
  isUnmarked?: boolean | undefined;
  /** Set if the marker is under a wait that holds the node up. */
  isWait?: boolean;
  /** Set if the code that matters ends at the marked line. */
  endsWindow?: boolean | undefined;
  isOfCondition?: boolean;
  /** Whether that condition was true. */
  isTrue?: boolean;
  /** The values that the marked line read. */
  values?: readonly ProbedValue[] | undefined;
  /** For a service: the lines that ran for one request. A frame shows them in place of those around `line`. */
  listing?: readonly HitLine[] | undefined;
}

/** The lines on each side that a frame may show outside of a function. */
const MARGIN = 3;

type SiteLine = Pick<Site, "file" | "source" | "within" | "line">;

/** Returns the last line with code of each branch, including the branches inside it. */
function lastLines(branches: readonly Branch[]): number[] {
  const lasts = branches.map(({ line, lines, moreLines = [] }) => Math.max(line, ...lines, ...moreLines));
  for (const [i, { within }] of [...branches.entries()].reverse())
    if (within !== undefined) lasts[within] = Math.max(lasts[within], lasts[i]);
  return lasts;
}

/**
 * Finds the innermost named function around a line. Returns undefined if the file may not be quoted.
 */
function findEnclosingPlace(
  { code: { branches = [] }, structure }: Recording,
  file: string,
  line: number,
): SiteLine | undefined {
  const source = structure.texts.get(file);
  if (source === undefined) return undefined;
  const lasts = lastLines(branches);
  const enclosing = branches
    .map((branch, i) => ({ ...branch, last: lasts[i] }))
    .filter((each) => each.kind === "function" && each.file === file && each.line <= line && line <= each.last);
  const innermost = enclosing.findLast(({ name }) => name !== undefined) ?? enclosing.at(0);
  if (innermost === undefined)
    return {
      file,
      source,
      line,
      within: { name: undefined, first: Math.max(1, line - MARGIN), last: Math.min(source.length, line + MARGIN) },
    };
  const indentOf = (number: number) => source[number - 1].search(/\S/);
  let { last } = innermost;
  // Include the closing brackets that follow the function's last statement.
  while (/^\s*[)\]}][\s)\]},;]*$/.test(source[last] ?? "") && indentOf(last + 1) >= indentOf(innermost.line)) last++;
  return { file, source, line, within: { name: innermost.name, first: innermost.line, last } };
}

/** Returns undefined if the hit's file may not be shown. */
export function buildSite(run: Recording, hit: AnnotatedHit): Site | undefined {
  const { turn, probe, column, isUnmarked, endsWindow } = hit;
  const place = findEnclosingPlace(run, probe.file, probe.line);
  const when = describeWhen(hit, namesIn(run.events));
  if (place !== undefined && hit.listing !== undefined) {
    const { lines, n } = hit.listing;
    const within = { ...place.within, name: undefined };
    const { values } = lines.find(({ file, line }) => file === place.file && line === place.line)!;
    return { ...place, within, n, when, isUnmarked, values, listing: lines };
  }
  const read = run.lines.valuesOf(turn, probe, run.lines.executionOf(hit));
  const values = read.map((each) => withConstantName(run, hit, each));
  const isWait = probe.kind === "wait" && !isUnmarked;
  return place && { ...place, n: turn.n, when, column, values, isUnmarked, isWait, endsWindow, ...buildNote(run, hit) };
}

/**
 * Returns the note beside the marked line: the locator's own, or else the outcome of the line's condition, such as
 * "this was true".
 */
function buildNote(run: Recording, annotated: AnnotatedHit): Pick<Site, "note" | "isOfCondition" | "isTrue"> {
  const wordNote = (note: HitNote) => word(HIT_NOTES, note, namesIn(run.events));
  if (annotated.note !== undefined) return { note: wordNote(annotated.note) };
  const tests = run.lines
    .executionOf(annotated)
    .filter(({ probe }) => probe.kind === "test" && probe.line === annotated.probe.line);
  const isDecided = tests.length > 0 && !["write", "call"].includes(annotated.probe.kind);
  // The line may also hold a body or a callback with conditions of its own. Those are in branches with higher numbers.
  const outermost = Math.min(...tests.map(({ probe }) => probe.within ?? -1));
  const lineTest = tests.findLast(({ probe }) => (probe.within ?? -1) === outermost);
  const outcome = lineTest?.result as "true" | "false";
  const earlier = run.lines
    .hitsOf(annotated.turn)
    .findLast((hit) => hit.probe === lineTest?.probe && hit.position < lineTest.position);
  const isLoop = run.structure.hasControl(annotated.probe, "loop");
  const note = isDecided ? conditionNote({ text: run.structure.textAt(annotated.probe), outcome }) : undefined;
  if (note === undefined) return {};
  const hasEnded = isLoop && outcome === "false" && earlier?.result === "true";
  return { note: hasEnded ? wordNote({ kind: "loop-ended" }) : note, isOfCondition: true, isTrue: outcome === "true" };
}
