/**
 * Lists the declarations in the course's handed-out Go files that the tests rely on. If a student has changed one, the
 * build restores the original and warns.
 *
 * The editions differ, so a file's text doesn't show whether a student has changed it. The build compares a constant by
 * its value, and a function by its operators, values, branches and library calls.
 */
import { posix } from "node:path";
import type { BuildWarning } from "../engine/runtime/program";
import type { SubmittedFile } from "../submission/file-selection";
import type { Mention } from "./file-summary";
import { GIVEN_FILES, PERSISTER_FILE, TESTER_FOLDER } from "./packages";
import { SKELETONS } from "./skeletons/skeletons";

export const PERSISTER_READS = ["ReadRaftState", "ReadSnapshot", "RaftStateSize", "SnapshotSize"];

/** In the kit's version of a file, this comment lists the names to compare. The rest is the student's to change. */
const RELIED_ON = /^\/\/ The tests rely on: (.*)\.$/m;

/** Returns the kit's version of a file, and the names to compare, if it is one of the course's. */
export function originalOf(
  { name }: SubmittedFile,
  kitFile: (path: string) => string,
): { text: string; names: readonly string[] } | undefined {
  if (posix.basename(name) === PERSISTER_FILE) {
    const methods = [...SKELETONS.flatMap(({ persister }) => persister?.saves ?? []), ...PERSISTER_READS];
    const names = methods.map((method) => `Persister.${method}`);
    return { text: kitFile(`${TESTER_FOLDER}/${PERSISTER_FILE}`), names };
  }
  const given = [...GIVEN_FILES].find(([folder]) => `/${posix.dirname(name)}`.endsWith(`/${folder}`));
  const text = given === undefined ? "" : kitFile(given[1]);
  const names = RELIED_ON.exec(text)?.[1].split(", ");
  return names && { text, names };
}

/** Tells the student which declarations of a file the build has restored. */
export function restoredWarnings(file: string, restored: readonly Mention[]): BuildWarning[] {
  return restored.map(({ text: name, line }) => ({
    file,
    line,
    text: `warning: ${name} came with the course, and you changed it. The tests use the course's version.`,
  }));
}
