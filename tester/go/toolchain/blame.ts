/**
 * Parses the Go compiler's errors, and decides whether the student or the kit caused them. An error that the kit caused
 * is a gap: the submission then gets no grade instead of a zero.
 */
import { KIT_FILE_SUFFIX } from "../course-files";
import { isCourseName } from "../course-names";
import { gapSentence, parseMissingName } from "../gaps";
import { parseHeader } from "../header";
import { OUTSIDE_MODULES, RAFT_FOLDERS } from "../packages";
import { isSubstitute } from "../../submission/substitute-file";
import type { Problem } from "../../submission/compiler/problem";
import type { SubmittedFile } from "../../submission/file-selection";

export interface FailedBuild {
  files: readonly SubmittedFile[];
  hasOwnPersister?: boolean;
  /** See `GoPlan`. */
  testerNames?: readonly string[];
  /** Whether Go's package syscall has this name on Linux. */
  isOnLinux(name: string): boolean;
}

/** Parses the compiler's output, whose paths are relative to the submission's folder. */
export function parseErrors(output: string): Problem[] {
  return output
    .trim()
    .split(/\r?\n(?!\t)/)
    .map((error) => {
      const [, path, line, column = "1", message] =
        /^[/\\]?(.+?\.go):(\d+)(?::(\d+))?(?:\[.*?\])?: ([^]*)/.exec(error) ?? [];
      const text = (message ?? error).replace(/\s*\n\s*/g, "; ").replace(/RaftlabCall(?:(\()".*?", \d+, )?/g, "Call$1");
      if (path === undefined) return { text };
      return { file: path.replaceAll("\\", "/"), line: Number(line), column: Number(column), text };
    });
}

/** Whether the error is in a file that the kit added. */
function isInKitFile({ file }: Problem): boolean {
  return file?.endsWith(KIT_FILE_SUFFIX) ?? false;
}

/** Returns the message for the first error that is the kit's fault, if any. */
export function findGapMessage(errors: readonly Problem[], build: FailedBuild): string | undefined {
  const mismatch = errors.map((error) => describeSubstituteMismatch(error, build)).find((each) => each !== undefined);
  if (mismatch !== undefined)
    return `The course's Raft doesn't build with this code (${mismatch}), so there is no grade.`;
  const gap = errors.map((error) => describeGap(error, build)).find((each) => each !== undefined);
  return gap && gapSentence(gap);
}

/**
 * Describes a mismatch between the submission and the course's Raft, which the grader has substituted for the
 * student's. That Raft is secret, and the compiler's message may quote it, so only a name is reported.
 */
function describeSubstituteMismatch({ file, line, text }: Problem, { files }: FailedBuild): string | undefined {
  const source = files.find(({ name }) => name === file)?.text;
  if (source === undefined || !files.some((each) => isSubstitute(each.text))) return undefined;
  const missing = parseMissingName(text, source);
  if (!isSubstitute(source) && !RAFT_FOLDERS.includes(missing?.pkg ?? "")) return undefined;
  const name = missing?.name ?? /\(missing method (\w+)\)/.exec(text)?.[1];
  return name === undefined ? `an error at ${file}:${line}` : `${file}:${line} needs ${name}, which is missing`;
}

/** If the kit caused this error, returns the reason, which completes the sentence "raftlab …". */
function describeGap(error: Problem, build: FailedBuild): string | undefined {
  const { file, line, text } = error;
  const unbuilt = /^could not import (\S+)/.exec(text)?.[1];
  if (unbuilt !== undefined && build.testerNames?.includes(unbuilt))
    return `lacks the course's package ${unbuilt}, which ${file}:${line} imports`;
  if (unbuilt !== undefined) return `can't build the package ${unbuilt} here`;
  const duplicate = /^(?:method )?(\S+) (?:redeclared|already declared)/.exec(text)?.[1];
  if (duplicate !== undefined && (isInKitFile(error) || text.includes(KIT_FILE_SUFFIX)))
    return `also declares ${duplicate}, which conflicts with this code`;
  return describeMissingName(error, build);
}

function describeMissingName(
  { file, line, text }: Problem,
  { files, hasOwnPersister, testerNames, isOnLinux }: FailedBuild,
): string | undefined {
  const source = files.find(({ name }) => name === file)?.text;
  const { pkg, name } = (source === undefined ? undefined : parseMissingName(text, source)) ?? {};
  if (pkg === undefined || name === undefined) return undefined;
  // The build used the student's own persister, so the name is missing on their laptop too.
  if (name.startsWith("Persister.") && hasOwnPersister) return undefined;
  const missing = `lacks ${pkg}.${name}, which ${file}:${line} uses`;
  if ([...OUTSIDE_MODULES.values()].includes(pkg)) return `${missing}, although the real module may have it`;
  if (isCourseName(pkg, name)) return `${missing} and the course provides`;
  if (pkg === parseHeader(source!).package && testerNames?.includes(name)) return `${missing} and the tests declare`;
  return pkg === "syscall" && isOnLinux(name) ? `${missing} and Linux provides` : undefined;
}

/** Returns an error's text without the import paths that the build has made up. */
export function plainText({ text }: Problem): string {
  return text.replace(/"?\b(submission|raftlab)\/(\w+\/)*/g, (found) => (found[0] === '"' ? '"' : ""));
}

/**
 * Formats the errors for the student. Errors in the kit's files are shown only if the student's own files have none.
 */
export function formatProblems(errors: readonly Problem[]): Problem[] {
  const own = errors.filter((error) => error.file !== undefined && !isInKitFile(error));
  return (own.length > 0 ? own : errors).map((error) => {
    const text = plainText(error);
    if (error.file === undefined) return { text: `Go can't build this code: ${text}` };
    return isInKitFile(error) ? { text: `The code doesn't have the course's interface: ${text}` } : { ...error, text };
  });
}
