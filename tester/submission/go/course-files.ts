/** Provides the kit's replacements for the course's files, which are compiled into the submission's packages. */
import type { SubmittedFile } from "../taken";
import { declarationsIn } from "./declarations";
import { persisterChanges } from "./persister";
import { changed, replaced } from "./rewrite";
import { tokensOf } from "./tokens";

/** The suffix of every file name that the kit adds. */
export const ADDED = "raftlab.go";

/** One of the course's packages, and the names that the submission declares in it. */
export interface CoursePackage {
  folder: string;
  name: string;
  declared: ReadonlySet<string>;
}

export function declaredIn(files: readonly SubmittedFile[]): Set<string> {
  return new Set(files.flatMap(({ text }) => declarationsIn(tokensOf(text)).map(({ name }) => name)));
}

export class CourseFiles {
  /** Every token that appears in the submission. */
  private readonly words = new Set<string>();

  /** @param kitFile returns the source of a file in the kit's Go module, given its path */
  constructor(
    files: readonly SubmittedFile[],
    private readonly kitFile: (path: string) => string,
  ) {
    this.noteWords(files);
  }

  /** Records the tokens of these files, which may also use the course's names. */
  noteWords(files: readonly SubmittedFile[]): void {
    for (const { text } of files) for (const token of tokensOf(text)) this.words.add(token.text);
  }

  /** Returns the kit's persister, unless the submission has its own. The 2020 version shares its slices with the caller. */
  persister(into: CoursePackage, is2020: boolean): SubmittedFile[] {
    if (into.declared.has("Persister")) return [];
    const source = this.kitFile("tester1/persister.go").replace("raftlabShares = false", `raftlabShares = ${is2020}`);
    return [added(into, "persister", source, (name) => !into.declared.has(name))];
  }

  /** Returns the kit's copy of a course package, rewritten to import the other packages with `prefix`. */
  standIn(folder: string, path: string, prefix: string): SubmittedFile {
    const text = this.kitFile(path).replace(/"raftlab\//g, `"${prefix}`);
    return { name: `${folder}/stand-in-${ADDED}`, text: `//go:build go1.21\n\n${text}` };
  }

  /** Returns the files of package tester1, except for the persister. */
  tester(into: CoursePackage): SubmittedFile[] {
    const isWanted = (name: string): boolean => !into.declared.has(name);
    return ["annotations", "names", "clients"].map((file) =>
      added(into, file, this.kitFile(`tester1/${file}.go`), isWanted),
    );
  }

  /** Returns a file with those declarations from the package's names.go that the submission uses but lacks. */
  names(into: CoursePackage, of: string): SubmittedFile[] {
    const source = this.kitFile(`${of}/names.go`);
    const isWanted = (name: string): boolean => this.words.has(name) && !into.declared.has(name);
    const isNeeded = declarationsIn(tokensOf(source)).some(({ name }) => isWanted(name));
    return isNeeded ? [added(into, "names", source, isWanted)] : [];
  }
}

/** Builds a file to add. Unwanted declarations are renamed to `_` rather than removed, so that all imports stay in use. */
function added(into: CoursePackage, file: string, source: string, isWanted: (name: string) => boolean): SubmittedFile {
  const renamed = `//go:build go1.21\n\n${source.replace(/^package \w+/m, `package ${into.name}`)}`;
  const tokens = tokensOf(renamed);
  const blanks = declarationsIn(tokens).flatMap(({ name, token }) => (isWanted(name) ? [] : replaced(token, "_")));
  return { name: `${into.folder}/${file}-${ADDED}`, text: changed(renamed, [...blanks, ...persisterChanges(tokens)]) };
}
