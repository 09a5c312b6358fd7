/** The kit's files that stand in for the course's inside a package that the build compiles with the submission. */
import type { SubmittedFile } from "../taken";
import { declarationsIn } from "./declarations";
import { persisterChanges } from "./persister";
import { changed, replaced } from "./rewrite";
import { tokensOf } from "./tokens";

/** The name of each file that the kit adds ends in this. */
export const ADDED = "raftlab.go";

/** A package, and what the submission has in it. */
export interface CoursePackage {
  folder: string;
  name: string;
  /** The names that the submission's files declare there. */
  declared: ReadonlySet<string>;
}

export function declaredIn(files: readonly SubmittedFile[]): Set<string> {
  return new Set(files.flatMap(({ text }) => declarationsIn(tokensOf(text)).map(({ name }) => name)));
}

export class CourseFiles {
  /** All words of the submission. */
  private readonly words = new Set<string>();

  /** `kitFile` returns the text of a file in the kit's module, by its path. */
  constructor(
    files: readonly SubmittedFile[],
    private readonly kitFile: (path: string) => string,
  ) {
    this.noteWords(files);
  }

  /** These files may use the course's names, too. */
  noteWords(files: readonly SubmittedFile[]): void {
    for (const { text } of files) for (const token of tokensOf(text)) this.words.add(token.text);
  }

  /** Returns the kit's persister, unless the submission has its own. In 2020 it shares its slices with the caller. */
  persister(into: CoursePackage, is2020: boolean): SubmittedFile[] {
    if (into.declared.has("Persister")) return [];
    const source = this.kitFile("tester1/persister.go").replace("raftlabShares = false", `raftlabShares = ${is2020}`);
    return [added(into, "persister", source, (name) => !into.declared.has(name))];
  }

  /** Returns the kit's copy of one of the course's packages, with the prefix by which it must import the others. */
  standIn(folder: string, path: string, prefix: string): SubmittedFile {
    const text = this.kitFile(path).replace(/"raftlab\//g, `"${prefix}`);
    return { name: `${folder}/stand-in-${ADDED}`, text: `//go:build go1.21\n\n${text}` };
  }

  /** Returns the rest of the package tester1. */
  tester(into: CoursePackage): SubmittedFile[] {
    const isWanted = (name: string): boolean => !into.declared.has(name);
    return ["annotations", "names", "clients"].map((file) =>
      added(into, file, this.kitFile(`tester1/${file}.go`), isWanted),
    );
  }

  /** Returns those of the course's other names in a package that the submission uses and doesn't declare. */
  names(into: CoursePackage, of: string): SubmittedFile[] {
    const source = this.kitFile(`${of}/names.go`);
    const isWanted = (name: string): boolean => this.words.has(name) && !into.declared.has(name);
    const isNeeded = declarationsIn(tokensOf(source)).some(({ name }) => isWanted(name));
    return isNeeded ? [added(into, "names", source, isWanted)] : [];
  }
}

/** A declaration that isn't wanted gets the blank name, so the file still uses all its imports. */
function added(into: CoursePackage, file: string, source: string, isWanted: (name: string) => boolean): SubmittedFile {
  const renamed = `//go:build go1.21\n\n${source.replace(/^package \w+/m, `package ${into.name}`)}`;
  const tokens = tokensOf(renamed);
  const blanks = declarationsIn(tokens).flatMap(({ name, token }) => (isWanted(name) ? [] : replaced(token, "_")));
  return { name: `${into.folder}/${file}-${ADDED}`, text: changed(renamed, [...blanks, ...persisterChanges(tokens)]) };
}
