/**
 * Parses a recipe, a how-to page of the docs that tells the reader to create and change files, and applies it to a copy
 * of the kit, so that a test can check that it works.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

interface RecipeStep {
  verb: "Create" | "Change";
  file: string;
  block: string;
}

/** Returns the steps of a page: each is a line "Create `FILE`:" or "Change `FILE`:", and the block after it. */
export function parseRecipe(page: string): RecipeStep[] {
  return [...page.matchAll(/^(Create|Change) `([^`]+)`:\n\n```\w+\n([\s\S]*?)^```/gm)].map(([, verb, file, block]) => ({
    verb: verb as RecipeStep["verb"],
    file,
    block,
  }));
}

/** Returns the examples of a page that name their file in the first line, as steps. */
export function examplesIn(page: string): RecipeStep[] {
  return [...page.matchAll(/^```ts\n(\/\/ (labs\/\S+)\n[\s\S]*?)^```/gm)].map(([, block, file]) => ({
    verb: "Create",
    file,
    block,
  }));
}

/** Applies a recipe to a copy of the kit. @throws Error if a file doesn't match what the recipe expects */
export function follow(root: string, recipe: readonly RecipeStep[]): void {
  for (const { verb, file, block } of recipe) {
    const path = join(root, file);
    mkdirSync(dirname(path), { recursive: true });
    if (verb === "Change") writeFileSync(path, applyDiff(readFileSync(path, "utf8"), block));
    else if (existsSync(path)) throw new Error(`${file} already exists`);
    else writeFileSync(path, block);
  }
}

/** Applies a diff. Added lines go after the last matched line, or at the top of the file if none has matched yet. */
function applyDiff(text: string, diff: string): string {
  const lines = text.split("\n");
  let at = 0;
  for (const each of diff.trimEnd().split("\n")) {
    const sign = each[0];
    const line = each.slice(1);
    if (sign === "+") lines.splice(at++, 0, line);
    else {
      const found = lines.indexOf(line, at);
      if (found < 0) throw new Error(`there is no line "${line}"`);
      if (sign === "-") lines.splice(found, 1);
      at = sign === "-" ? found : found + 1;
    }
  }
  return lines.join("\n");
}
