/** Generates the types of raftlab/kit and raftlab/testing, for editors in a handout that lacks the tester's sources. */
import { join, posix } from "node:path";
import ts from "typescript";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import type { Release } from "../course-sources/release";
import { collectImportClosure, importsOf } from "../sources";

const ENTRIES = ["tester/kit.ts", "tester/cli/own/testing.ts"];

/**
 * With `noResolve`, the program has only the listed files, so no inferred type can reveal the course's labs or
 * settings.
 */
const OPTIONS: ts.CompilerOptions = {
  declaration: true,
  emitDeclarationOnly: true,
  noCheck: true,
  noResolve: true,
  strict: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.Preserve,
  lib: ["lib.es2023.d.ts"],
  types: [],
  newLine: ts.NewLineKind.LineFeed,
};

function emitDeclaration(program: ts.Program, path: string): string {
  const texts: string[] = [];
  program.emit(program.getSourceFile(path), (_, text) => texts.push(text));
  if (texts.length !== 1) throw new Error(`TypeScript can't write the declarations of ${path}`);
  return texts[0];
}

/** Returns a `.d.ts` for each tester file that these types need, keyed by path. */
export function generateDeclarations({ root }: Release): Map<string, string> {
  // One file at a time would be faster, but would lose inferred types, such as those of a trace's events.
  const sources = [...collectImportClosure(root, ENTRIES, undefined, "tester/")].map((file) => join(root, file));
  const program = ts.createProgram(sources, OPTIONS);
  const declarations = new Map<string, string>();
  const files = new Set(ENTRIES);
  // Files that are added to the set during the loop are visited too.
  for (const file of files) {
    const text = emitDeclaration(program, join(root, file));
    declarations.set(file.replace(/\.ts$/, ".d.ts"), text);
    for (const imported of importsOf(text).filter((name) => name.startsWith("."))) {
      const path = `${posix.join(posix.dirname(file), imported)}.ts`;
      if (path.startsWith("tester/") && !DECLARATIONS.some((shipped) => shipped === path)) files.add(path);
    }
  }
  return declarations;
}
