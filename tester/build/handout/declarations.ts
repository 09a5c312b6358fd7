/** Generates the types of raftlab/kit and raftlab/testing, for editors in a handout that lacks the tester's sources. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import ts from "typescript";
import { OUTPUTS } from "../../base/outputs";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import type { Release } from "../course/release";
import { importsOf } from "../sources";

const ENTRIES = ["tester/kit.ts", OUTPUTS["testing.js"].entry];

/** Matches side-effect imports, which contribute no types and would pull in the course's labs. */
const FOR_EFFECTS = new RegExp('^import ".*";\\n', "gm");

/** Returns a `.d.ts` for each tester file that these types need, keyed by path. Each file is processed in isolation. */
export function declarationsOf({ root }: Release): Map<string, string> {
  const declarations = new Map<string, string>();
  const files = new Set(ENTRIES);
  // Files that are added to the set during the loop are visited too.
  for (const file of files) {
    const source = readFileSync(join(root, file), "utf8");
    const { outputText } = ts.transpileDeclaration(source, {
      fileName: file,
      compilerOptions: { strict: true, newLine: ts.NewLineKind.LineFeed },
    });
    const text = outputText.replace(FOR_EFFECTS, "");
    declarations.set(file.replace(/\.ts$/, ".d.ts"), text);
    for (const imported of importsOf(text).filter((name) => name.startsWith("."))) {
      const path = `${posix.join(posix.dirname(file), imported)}.ts`;
      if (path.startsWith("tester/") && !DECLARATIONS.some((shipped) => shipped === path)) files.add(path);
    }
  }
  return declarations;
}
