/**
 * How the grader reports to its caller. Nothing in grade/ prints directly. A sentence is one line, and may quote a
 * submission or a table, so a listener escapes all of it with `shownLine` before anyone sees it.
 */
import { noProgress, type Progress } from "../report/terminal/progress";
import type { Unit } from "./result";
import { shown } from "../base/text/shown";

export interface Listener {
  /** Reports an outcome, such as the number of grades, a missing grade, or the path of an output file. */
  result: (sentence: string) => void;
  /** Reports a minor detail, such as what was read, ignored or replaced. */
  note: (sentence: string) => void;
  /** Keeps a warning for the class report. Use it through {@link warning} or {@link warnOf}. */
  keep?: (caution: Caution) => void;
  /** Called when a long step starts. The step reports its progress to the returned object. */
  progress(what: "lab parts" | "previews" | "timelines"): Progress;
  /** Called when a lab part has been graded. `done` includes the parts that were already in the journal. */
  graded(unit: Unit, done: number, total: number): void;
}

export const noListener: Listener = {
  result: () => undefined,
  note: () => undefined,
  progress: () => noProgress,
  graded: () => undefined,
};

/** Returns a listener for warnings: whatever it is told also appears in the class report. */
export function warning(listener: Listener): Listener {
  const { keep, ...plain } = listener;
  const asWarning = (tell: Listener["note"]) => (sentence: string) => {
    keep?.([sentence]);
    tell(sentence);
  };
  return { ...plain, result: asWarning(listener.result), note: asWarning(listener.note) };
}

/** A warning, followed by its details. */
export type Caution = readonly string[];

/** Returns a listener that adds each warning to `cautions`. */
export function keeping(cautions: Caution[], listener: Listener): Listener {
  return { ...listener, keep: (caution) => void cautions.push(caution) };
}

/**
 * Returns a listener that leaves out the remarks of the last command. A heading is repeated above a new detail.
 *
 * @param keys collects a key for each remark. The next command passes these keys as `old`.
 */
export function withoutRepeats(old: readonly string[] = [], keys: string[], listener: Listener): Listener {
  const oldKeys = new Set(old);
  let heading = { text: "", isTold: true };
  const filtered = (tell: Listener["note"]) => (text: string) => {
    const isDetail = text.startsWith(" ");
    if (!isDetail) heading = { text, isTold: false };
    // Neither a heading's count nor the working directory makes a detail new.
    const key = (isDetail ? heading.text.replace(/\d+ \w+\.$/, "") + text : text).replace(/\S*[/\\]/g, "");
    keys.push(key);
    if (oldKeys.has(key)) return;
    if (!heading.isTold) tell(heading.text);
    if (isDetail) tell(text);
    heading.isTold = true;
  };
  return { ...listener, note: filtered(listener.note), result: filtered(listener.result) };
}

/** Warns of something, with its details indented below it. */
export function warnOf(caution: Caution, listener: Listener, kind: "note" | "result" = "result"): void {
  listener.keep?.(caution);
  for (const [i, sentence] of caution.entries()) listener[kind](i === 0 ? sentence : `  ${sentence}`);
}

/** Warns of the sentences under a heading, unless there are none. */
export function warnOfAll(heading: string, sentences: readonly string[], listener: Listener): void {
  if (sentences.length > 0) warnOf([heading, ...sentences], listener, "note");
}

/** Reports indented sentences under a heading, unless there are none. */
export function tellSummary(heading: string, summary: readonly string[], tell: Listener["note"]): void {
  if (summary.length > 0) tell(heading);
  for (const sentence of summary) tell(`  ${sentence}`);
}

/** A course with defaults before 0.6 keeps its numbers, even where two routes differ. Each such place says so. */
export function noteOlderDefaults(difference: string, listener: Listener): void {
  listener.note(`${difference} With defaults = "0.6" in raftlab.config.ts, they agree.`);
}

/** Notes a text that may have several lines, such as an error of the machine. */
export function tellLines(text: string | undefined, listener: Listener): void {
  if (text !== undefined) for (const each of shown(text).split("\n")) listener.note(each);
}

/** Returns `heading: list.` as a sentence, or no sentence if the list is empty. */
export function listUnder(heading: string, list: string): string[] {
  return list === "" ? [] : [`${heading}: ${list}.`];
}

/** Reports a list under its heading, unless it is empty. */
export function tellList(tell: Listener["note"], heading: string, list: string): void {
  for (const sentence of listUnder(heading, list)) tell(sentence);
}
