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
  /** If set, it receives each notice as an object, instead of its lines. Use it through {@link emitNotice}. */
  take?: (notice: Notice) => void;
  /** Called when a long task starts. The task reports its progress to the returned object. */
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

/** A message for the instructor. */
export interface Notice {
  stream: "result" | "note";
  text: string;
  /** They are indented below the text. */
  details?: readonly string[];
  /** Set if it also appears in the class report. */
  isWarning?: boolean;
  /** Used instead of the text to recognize the same notice in a later command. Set it if the text contains a path. */
  key?: string;
  /** Used instead of the key to recognize repeated details. Set it if the text contains a count that may change. */
  topic?: string;
}

/** A warning, followed by its details. */
export type Caution = readonly string[];

export function emitNotice(notice: Notice, listener: Listener): void {
  if (listener.take !== undefined) return listener.take(notice);
  const { stream, text, details = [] } = notice;
  for (const line of [text, ...details.map((detail) => `  ${detail}`)]) listener[stream](line);
}

/** Returns a listener that passes every message to `take`, and its progress to `base`. */
export function listenerFor(take: (notice: Notice) => void, base: Listener = noListener): Listener {
  return {
    ...base,
    take,
    result: (text) => take({ stream: "result", text }),
    note: (text) => take({ stream: "note", text }),
  };
}

/** Returns a listener for warnings: its messages also appear in the class report. */
export function warning(listener: Listener): Listener {
  return listenerFor((notice) => emitNotice({ ...notice, isWarning: true }, listener), listener);
}

/** Warns of something, with its details indented below it. */
export function warnOf([text, ...details]: Caution, listener: Listener): void {
  emitNotice({ stream: "result", text, details, isWarning: true }, listener);
}

/** Warns of the sentences under a heading, unless there are none. */
export function warnOfAll(text: string, details: readonly string[], listener: Listener): void {
  noteSummary({ text, details, isWarning: true }, listener);
}

/** Notes indented sentences under a heading, unless there are none. */
export function noteSummary(notice: Omit<Notice, "stream">, listener: Listener): void {
  if (notice.details?.length) emitNotice({ ...notice, stream: "note" }, listener);
}

/** Notes a text that may have several lines, such as an error of the machine. */
export function noteLines(text: string | undefined, listener: Listener): void {
  if (text !== undefined) for (const each of shown(text).split("\n")) listener.note(each);
}

/** Returns `heading: list.` as a sentence, or no sentence if the list is empty. */
export function listUnder(heading: string, list: string): string[] {
  return list === "" ? [] : [`${heading}: ${list}.`];
}

/** Reports a list under its heading, unless it is empty. */
export function reportList(report: Listener["note"], heading: string, list: string): void {
  for (const sentence of listUnder(heading, list)) report(sentence);
}
