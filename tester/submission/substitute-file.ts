/**
 * A substitute file is one that the grader puts into a submission in place of the student's own. Its source must never
 * be shown. It starts with a marker, so that every process and machine that receives the files can recognize it.
 *
 * `--replica` substitutes the course's Raft in this way, so the journal, the queue and the timelines need no special
 * case.
 */
import { foldName } from "./file-name";
import type { SubmittedFile } from "./file-selection";
import { byName } from "../base/sort-by";

/** The marker shares the file's first line, so that line numbers don't change. Stored files have this text. */
const MARK = "/* raftlab: lent by the course */ ";

/** Matches the list of public members after the marker. Copies from older gradings have no list. */
const MEMBERS = /^\/\* public: ([\w$(), ]*) \*\//;

/**
 * The course's file, and its class's public members: `start()` is a method, `me` a field, and `static X` a static
 * field.
 */
export interface SubstituteFile extends SubmittedFile {
  members: readonly string[];
}

/** The replica that a course supplies to its students' services. */
export interface SubstituteReplica {
  /** The replica's name in messages, where it follows "the course's". */
  title: string;
  /** The replica's path in a bundle, and its files there. */
  bundled: { path: string; files: SubmittedFile[] };
  /**
   * Returns a submission's files with this replica in place of its own, or undefined if its protocol, language or
   * edition differs.
   */
  into(files: readonly SubmittedFile[]): SubmittedFile[] | undefined;
}

export function asSubstitute(text: string): string {
  return MARK + text.replace(/^\ufeff/, "");
}

export function isSubstitute(text: string): boolean {
  return text.startsWith(MARK);
}

/**
 * Blanks out a marker that a student has pasted, which would exempt the file's threads from stalls (injected delays).
 * Lines and columns stay the same.
 */
export function withoutPastedMarker(file: SubmittedFile): SubmittedFile {
  const text = file.text.replace(/^\ufeff+/, "");
  return isSubstitute(text) ? { ...file, text: text.slice(MARK.length).padStart(text.length) } : file;
}

/** Returns the files with `substitute` in place of the file of that name, sorted by name. */
export function withSubstitute(files: readonly SubmittedFile[], substitute: SubstituteFile): SubmittedFile[] {
  const others = files.filter(({ name }) => foldName(name) !== substitute.name);
  const head = `${MARK}/* public: ${substitute.members.join(",")} */ `;
  const marked = { name: substitute.name, text: head + substitute.text.replace(/^\ufeff/, "") };
  return [...others, marked].sort(byName);
}

/** Wraps a function that the service assigns to a field, so that it doesn't receive the course's object as `this`. */
const UNBOUND = 'typeof value === "function" ? (...args) => value(...args) : value';

function forwardMember(member: string): string {
  const [, modifier = "", name, call] = /^(static )?([\w$]+)(\(\))?$/.exec(member) ?? [];
  if (name === undefined) return "";
  const inner = `${modifier === "" ? "this.#inner" : "Inner"}.${name}`;
  if (call !== undefined) return `${modifier}${name}(...args) { return ${inner}(...args); }`;
  return `${modifier}get ${name}() { return ${inner}; } ${modifier}set ${name}(value) { ${inner} = ${UNBOUND}; }`;
}

/**
 * Returns the module that the student's files import in place of a substitute file, or undefined for any other file.
 * Its class exposes only the public members, because TypeScript's `private` isn't enforced at run time.
 */
export function buildFacade({ name, text }: SubmittedFile, className: string): string | undefined {
  const members = isSubstitute(text) ? MEMBERS.exec(text.slice(MARK.length))?.[1] : undefined;
  if (members === undefined) return undefined;
  const from = JSON.stringify(`./${name}`);
  return `import { ${className} as Inner } from ${from};
export * from ${from};
export class ${className} {
  #inner;
  constructor(...args) { this.#inner = new Inner(...args); }
  ${members.split(",").map(forwardMember).join("\n")}
}`;
}
