/** Reads the mistakes that a program's `changes.json` lists, and finds the lines that hold each one. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { UsageError } from "../../../tester/base/usage-error";

interface Edit {
  file: string;
  find: string;
  replace: string;
}

interface Change {
  name: string;
  is: "right" | "wrong";
  lab: string;
  edits: Edit[];
}

export interface Place {
  file: string;
  line: number;
}

export interface Mistake {
  program: string;
  name: string;
  lab: string;
  /** The program's files with the mistake, by path. */
  files: Record<string, string>;
  /** The lines that hold the mistake. For missing code, these are the nearest lines of code on both sides. */
  places: Place[];
}

export const PROGRAMS = join(kitRoot(), "solutions-private", "programs", "frames");

/** Blank lines, comments, and lines of only brackets and `else`. */
export const NO_CODE = /^([\s()[\]{},;]|else)*(\/\/.*|\/?\*.*)?$/;

export function mistakesIn(folder: string): Mistake[] {
  const list = join(folder, "changes.json");
  if (!existsSync(list)) throw new UsageError(`${folder} has no changes.json.`);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) =>
    /\.(ts|go|mod)$/.test(path),
  );
  const correct = Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
  const changes = JSON.parse(readFileSync(list, "utf8")) as Change[];
  return changes.flatMap(({ name, is, lab, edits }) =>
    is === "wrong" ? { program: basename(resolve(folder)), name, lab, ...applyEdits(correct, edits) } : [],
  );
}

function applyEdits(correct: Record<string, string>, edits: readonly Edit[]): Pick<Mistake, "files" | "places"> {
  const files = { ...correct };
  let places: Place[] = [];
  for (const { file, find, replace } of edits) {
    if (!files[file]?.includes(find)) throw new UsageError(`${file} doesn't contain ${JSON.stringify(find)}.`);
    const text = files[file].replace(find, () => replace);
    const before = files[file].split("\n");
    const after = text.split("\n");
    const lines = changedLines(before, after);
    const moved = (place: Place): Place =>
      place.file === file && place.line > lines[0] ? { file, line: place.line + after.length - before.length } : place;
    places = [...places.map(moved), ...lines.map((line) => ({ file, line }))];
    files[file] = text;
  }
  return { files, places };
}

/** Returns the numbers of the lines of code that are new, or else those around the lines that are gone. */
export function changedLines(before: readonly string[], after: readonly string[]): number[] {
  const shorter = Math.min(before.length, after.length);
  let same = 0;
  let sameAtEnd = 0;
  while (same < shorter && before[same] === after[same]) same++;
  while (same + sameAtEnd < shorter && before.at(-1 - sameAtEnd) === after.at(-1 - sameAtEnd)) sameAtEnd++;
  const code = after.flatMap((text, i) => (NO_CODE.test(text) ? [] : i + 1));
  const added = code.filter((line) => line > same && line <= after.length - sameAtEnd);
  if (added.length > 0) return added;
  return [code.findLast((line) => line <= same), code.find((line) => line > same)].flatMap((line) => line ?? []);
}
