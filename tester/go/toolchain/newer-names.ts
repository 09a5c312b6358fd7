/**
 * Decides whether a compile error is the student's mistake, which earns 0, or comes from a name or a syntax that may
 * exist in a newer Go than the installed one, which gives no grade.
 *
 * An unknown library name is a mistake if it is one letter off a known one, such as `fmt.Printn`. Other compile errors
 * are mistakes unless they match the table of new syntax below. If go.mod names a Go that is newer than both the
 * compiler and that table, any error that may be new syntax gives no grade.
 *
 * About one in ten of Go's new names looks like a typo, so this file lists those too. They give no grade, and neither
 * does a typo that happens to be a name in MIT's tester. Extend both lists with each release of Go.
 */
import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { distance } from "fastest-levenshtein";
import { isFolder } from "../../base/disk";
import { KitGap, MachineError, type KitError } from "../../base/fault";
import type { Problem } from "../../submission/compiler/problem";
import type { SubmittedFile } from "../../submission/file-selection";
import type { Use } from "../plan";
import { isPublicPath, type Toolchain } from "./toolchain";

/**
 * The names that Go 1.25 and 1.26 add, and that look like typos of older ones. Go lists its additions in its `api`
 * folder.
 */
const LOOKALIKES =
  /^(reflect\.(Type|Value)\.(Fields|Methods)|reflect\.Type\.(Ins|Outs)|(fs|fstest\.MapFS)\.Lstat|types\.FieldVar|unicode\.(Cn|LC))$/;

/**
 * The language's additions since Go 1.24, each with the error that an older compiler gives for it. The use of promoted
 * fields in struct literals isn't listed, because the adapter detects it.
 */
const SYNTAX = [
  { since: 26, name: "new with a value", error: /is not a type/, code: /\bnew\(/ },
  {
    since: 26,
    name: "a constraint that refers to its own type",
    error: /^invalid recursive type/,
    code: /\w\[\w+ \w+\[/,
  },
  { since: 27, name: "a generic method", error: /method must have no type parameters/, code: /./ },
  { since: 27, name: "type inference in this place", error: /generic function \S+ without instantiation/, code: /./ },
];

/** The newest Go whose additions are in the table. */
const MINOR_KNOWN = Math.max(...SYNTAX.map(({ since }) => since));

/** Errors that no new syntax explains. Names in the library are judged separately. */
const MISTAKE = /^undefined: |^missing return|(declared|imported( as \S+)?) and not used|^too many errors/;

/**
 * If go.mod names a Go that is newer than both the compiler and the table, returns the first error that may be valid
 * code in that Go.
 */
export function findUnknownSyntax(
  errors: readonly Problem[],
  language: number | undefined,
  { minor }: Pick<Toolchain, "minor">,
): Use | undefined {
  if (language === undefined || language <= Math.max(minor, MINOR_KNOWN)) return undefined;
  const { file, line = 0, text } = errors.find((error) => !MISTAKE.test(error.text)) ?? {};
  return file === undefined ? undefined : { file, line, name: `what may be a feature of Go 1.${language} (${text})` };
}

/** Returns the first of these errors that a newer Go may accept. */
export function findNewerSyntax(
  errors: readonly Problem[],
  files: readonly SubmittedFile[],
  { minor }: Pick<Toolchain, "minor">,
): Use | undefined {
  for (const { file = "", line = 0, text } of errors) {
    const source = files.find(({ name }) => name === file)?.text.split("\n")[line - 1] ?? "";
    const found = SYNTAX.find(({ since, error, code }) => minor < since && error.test(text) && code.test(source));
    if (found !== undefined) return { file, line, name: found.name };
  }
  return undefined;
}

/** Whether two names, ignoring case, differ by at most one missing, extra or wrong letter, or by two swapped ones. */
function isTypo(name: string, known: string): boolean {
  const typed = name.toLowerCase();
  const meant = known.toLowerCase();
  if (Math.abs(typed.length - meant.length) > 1) return false;
  const swappedAt = (i: number): string => meant.slice(0, i) + meant.charAt(i + 1) + meant[i] + meant.slice(i + 2);
  return distance(typed, meant) <= 1 || [...meant].some((_, i) => swappedAt(i) === typed);
}

/**
 * Whether an unknown name such as `sync.WaitGroup.Go` may exist in a newer Go, and is not just a typo. `known` lists
 * the members that its package or type does have.
 */
export function mayBeNewer({ name, known }: { name: string; known: readonly string[] }): boolean {
  return LOOKALIKES.test(name) || !known.some((each) => isTypo(name.split(".").at(-1)!, each));
}

/**
 * Whether a newer Go may have this package. Its parent folder must exist in the standard library, and its name must not
 * look like a mistake, such as `fmtt`, or `rand` for `math/rand`.
 */
export function mayBecomeStandard({ root }: Pick<Toolchain, "root">, path: string): boolean {
  const parent = join(root, "src", path, "..");
  const name = posix.basename(path);
  if (!isPublicPath(path) || !isFolder(parent)) return false;
  const siblings = readdirSync(parent).filter(isPublicPath);
  // A number makes a new version, as in math/rand/v2 and crypto/sha3.
  const isVersionOf = (known: string): boolean => /\d$/.test(name) && /\d$/.test(known) && name !== known;
  return !siblings.some((each) => !isVersionOf(each) && (isTypo(name, each) || existsSync(join(parent, each, name))));
}

/**
 * Returns the error for code that may compile on the student's machine. Another attempt helps only if the course's Go
 * is newer.
 *
 * @param course the version that the course has recorded, such as `1.26.3`
 */
export function missingFeatureError(
  { file, line, name }: Use,
  { version, minor }: Pick<Toolchain, "version" | "minor">,
  course: string | undefined,
): KitError {
  const lacks = (go: string): string => `${file}:${line} uses ${name}, which ${go} doesn't have, so there is no grade`;
  const installed = `this machine's ${version}`;
  if (Number(course?.split(".")[1]) > minor)
    return new MachineError(`${lacks(installed)} yet. Install the course's Go ${course}, and run the command again.`);
  return new KitGap(
    `${lacks(course === undefined ? installed : `the course's Go ${course}`)}. The code must avoid this feature.`,
  );
}
