/** Tells where the kit lacks something that a student's course or laptop has. Such a gap is nobody's zero: there is no grade. */
import { posix } from "node:path";
import type { SubmittedFile } from "../taken";
import type { GoService } from "./service-table";
import { aliasOf, importsOf, packageOf, tokensOf } from "./tokens";

/** The course's packages for which the kit has no stand-in, by the last step of their paths. */
const OTHER_PACKAGES = /(^|\/)(models1?|porcupine|tester1\/\w+)$/;

/** Returns the sentence for a gap. `what` completes "raftlab …". */
export function gapSentence(what: string): string {
  return `raftlab ${what}, so there is no grade. This is a limitation of raftlab: tell your instructor.`;
}

export function isCoursePackage(folder: string): boolean {
  return OTHER_PACKAGES.test(folder);
}

/** The edition of 2020 leaves snapshots to Lab 3, so its Raft has no interface for them. */
export function lacksSnapshots(raft: readonly SubmittedFile[]): boolean {
  const has = (pattern: RegExp): boolean => raft.some(({ text }) => pattern.test(text));
  return !has(/"6\.5840\/|\/tester1"/) && !(has(/\)\s*Snapshot\s*\(/) && has(/\bSnapshotValid\b/));
}

/** The course suggests an extension: its tester of the shards starts a replicated store in place of the single one. */
const EXTENDED = {
  tester: "shardkv1/test.go",
  line: /^.*\bMakeConfig\(.*\bkvraft.*$/m,
  witness: "shardkv1/extended.txt",
};

/** Returns a file with the line that shows this extension, if `path` is that tester and has the line. The tester itself isn't taken. */
export function extensionIn(path: string, source: string): SubmittedFile | undefined {
  if (!path.endsWith(EXTENDED.tester)) return undefined;
  const line = EXTENDED.line.exec(source.replace(/\/\*[^]*?\*\/|\/\/.*/g, ""))?.[0];
  return line === undefined ? undefined : { name: path.replace(EXTENDED.tester, EXTENDED.witness), text: line.trim() };
}

/** Returns why a service has no grade, if it is built of the packages that were written for the extended tester. */
export function gapOfExtension(files: readonly SubmittedFile[], { classes }: GoService): string | undefined {
  const folder = posix.dirname(EXTENDED.tester);
  const isAffected = Object.values(classes).some((each) => "package" in each && each.package.startsWith(folder));
  if (!isAffected || !files.some(({ name }) => name.endsWith(EXTENDED.witness))) return undefined;
  return `${EXTENDED.tester} was changed to start a replicated store for the configuration. raftlab runs only the course's single-server store, so there is no grade. Use the version from before that extension.`;
}

/** A name that the compiler misses. A member is written `Type.Member`. */
export interface Missing {
  /** The last step of the package's path, or the name of the file's own package. */
  pkg: string;
  name: string;
}

const UNDEFINED = /^undefined: (?:(\w+)\.)?(\w+)/;
const NO_MEMBER = /\(type \*?(?:"?[\w/]*?(\w+)"?\.)?(\w+) has no (?:field or )?method (\w+)/;
const NO_FIELD = /^unknown field (\w+) in struct literal of type (?:"?[\w/]*?(\w+)"?\.)?(\w+)/;

/** Returns the name that one of the compiler's errors in this file misses, if it misses one. */
export function missingIn(error: string, source: string): Missing | undefined {
  const tokens = tokensOf(source.replace(/^\ufeff/, ""));
  const named = (alias: string | undefined, name: string): Missing => {
    const path = importsOf(tokens).find((each) => aliasOf(tokens, each) === alias);
    return { pkg: path === undefined ? (alias ?? packageOf(tokens)) : posix.basename(path.text.slice(1, -1)), name };
  };
  const [plain, member, field] = [UNDEFINED, NO_MEMBER, NO_FIELD].map((pattern) => pattern.exec(error));
  if (plain !== null) return named(plain[1], plain[2]);
  if (member !== null) return named(member[1], `${member[2]}.${member[3]}`);
  return field === null ? undefined : named(field[2], `${field[3]}.${field[1]}`);
}
