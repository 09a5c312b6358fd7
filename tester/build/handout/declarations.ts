/** Generates the types of raftlab/kit and raftlab/testing, for a handout's editors and a course's type check. */
import { join, posix } from "node:path";
import type ts from "typescript";
import { readText } from "../../base/read-text";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { loadTypeScript } from "../load-typescript";
import { Precomputed } from "../precomputed";
import { collectImportClosure, importsOf } from "../sources";

const ENTRIES = ["tester/kit.ts", "tester/cli/own/testing.ts"];

/**
 * With `noResolve`, the program has only the listed files, so no inferred type can reveal the course's labs or
 * settings.
 */
const OPTIONS = {
  declaration: true,
  emitDeclarationOnly: true,
  noCheck: true,
  noResolve: true,
  strict: true,
  target: "es2022",
  module: "preserve",
  lib: ["es2023"],
  types: [],
  newLine: "lf",
};

function emitDeclaration(program: ts.Program, path: string): string {
  const texts: string[] = [];
  program.emit(program.getSourceFile(path), (_, text) => texts.push(text));
  if (texts.length !== 1) throw new Error(`TypeScript can't write the declarations of ${path}`);
  return texts[0];
}

const known = new Precomputed<[path: string, text: string][]>("declarations");

/** Returns a `.d.ts` for each tester file that these types need, keyed by path. */
export function generateDeclarations(root: string): Map<string, string> {
  const sources = [...collectImportClosure(root, ENTRIES, undefined, ["tester/"])];
  const input = JSON.stringify([DECLARATIONS, sources.map((file) => [file, readText(root, file)])]);
  return new Map(known.get(input) ?? known.set(input, [...emitAll(root, sources)]));
}

function emitAll(root: string, sources: readonly string[]): Map<string, string> {
  const { createProgram, convertCompilerOptionsFromJson } = loadTypeScript();
  // One file at a time would be faster, but would lose inferred types, such as those of a trace's events.
  const paths = sources.map((file) => join(root, file));
  const program = createProgram(paths, convertCompilerOptionsFromJson(OPTIONS, root).options);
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
