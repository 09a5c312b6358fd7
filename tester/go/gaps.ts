/**
 * Detects gaps: things that a student's course or laptop has but the kit lacks. A gap results in no grade, never in a
 * zero.
 */
import { posix } from "node:path";
import type { GoService } from "../submission/language-list";
import type { SubmittedFile } from "../submission/file-selection";
import { stripComments, parseHeader } from "./header";
import { OUTSIDE_MODULES } from "./packages";

/** The course's packages for which the kit has no stand-in, matched by path suffix. */
const OTHER_PACKAGES = /(^|\/)(models1?|porcupine|tester1\/\w+)$/;

/** Returns the message for a gap. `what` completes the sentence "raftlab …". */
export function gapSentence(what: string): string {
  return `raftlab ${what}, so there is no grade. This is a limitation of raftlab.`;
}

/** Whether this is one of the course's packages that the kit lacks. */
export function isCoursePackage(folder: string): boolean {
  return OTHER_PACKAGES.test(folder);
}

/**
 * The reason for giving no grade when a test fails after a warning that IDs taken from a global variable may repeat
 * (inside/realm/counters.go). The text goes into the grading platforms' files, so it quotes nothing from the run, whose
 * seed may be hidden.
 */
export const GLOBAL_IDS_GAP = gapSentence(
  "gives each client and server its own copy of the global variables. A test failed, which would be unfair if IDs come from a global",
);

/**
 * An optional exercise in the Go course: students change the shard tester to keep the configuration in a replicated
 * store.
 */
const EXTENDED_TESTER = { tester: "shardkv1/test.go", line: /\bMakeConfig\(.*\bkvraft/ };

function isExtended({ name, text }: SubmittedFile): boolean {
  return name.endsWith(EXTENDED_TESTER.tester) && EXTENDED_TESTER.line.test(stripComments(text));
}

/** Returns why a service can't be graded, if its packages were written for the extended tester. */
export function gapOfExtension(files: readonly SubmittedFile[], { classes }: GoService): string | undefined {
  const folder = posix.dirname(EXTENDED_TESTER.tester);
  const isAffected = Object.values(classes).some((each) => "package" in each && each.package.startsWith(folder));
  if (!isAffected || !files.some(isExtended)) return undefined;
  return `${EXTENDED_TESTER.tester} was changed to start a replicated store for the configuration. raftlab runs only the course's single-server store, so there is no grade. Restore that file and the controller from before that extension.`;
}

/** A name that the compiler reports as undefined. A member is written `Type.Member`. */
export interface UndefinedName {
  /** The name of an imported package, which is usually the last element of its path, or of the file's own package. */
  pkg: string;
  name: string;
}

const UNDEFINED = /^undefined: (?:(\w+)\.)?(\w+)/;
const NO_MEMBER = /\(type \*?(?:"?[\w/]*?(\w+)"?\.)?(\w+) has no (?:field or )?method (\w+)/;
const NO_FIELD = /^unknown field (\w+) in struct literal of type (?:"?[\w/]*?(\w+)"?\.)?(\w+)/;

/** Returns the name that a compiler error in this file reports as missing, if any. */
export function parseMissingName(error: string, source: string): UndefinedName | undefined {
  const header = parseHeader(source);
  const named = (alias: string | undefined, name: string): UndefinedName => {
    const path = header.imports.find((each) => each.alias === alias)?.path;
    if (path === undefined) return { pkg: alias ?? header.package, name };
    return { pkg: OUTSIDE_MODULES.get(path) ?? posix.basename(path), name };
  };
  const [plain, member, field] = [UNDEFINED, NO_MEMBER, NO_FIELD].map((pattern) => pattern.exec(error));
  if (plain !== null) return named(plain[1], plain[2]);
  if (member !== null) return named(member[1], `${member[2]}.${member[3]}`);
  return field === null ? undefined : named(field[2], `${field[3]}.${field[1]}`);
}
