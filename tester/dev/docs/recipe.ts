/** A recipe of CONTRIBUTING.md: the files that it creates, and the changes that it makes to others. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** What one block of a recipe does to one file. */
interface Step {
  verb: "Create" | "Change";
  file: string;
  block: string;
}

/** The recipe under `### TITLE`. */
export function recipeIn(page: string, title: string): Step[] {
  const [, after = ""] = page.split(`\n### ${title}\n`);
  const section = after.split("\n### ")[0];
  return [...section.matchAll(/^(Create|Change) `([^`]+)`:\n\n```\w+\n([\s\S]*?)^```/gm)].map(
    ([, verb, file, block]) => ({ verb: verb as Step["verb"], file, block }),
  );
}

/** Follows a recipe in a copy of the kit. @throws Error where a file isn't as the recipe says */
export function follow(root: string, recipe: readonly Step[]): void {
  for (const { verb, file, block } of recipe) {
    const path = join(root, file);
    if (verb === "Change") writeFileSync(path, changed(readFileSync(path, "utf8"), block));
    else if (existsSync(path)) throw new Error(`${file} is there already`);
    else writeFileSync(path, block);
  }
}

/** New lines go after the last known line, and before there is one, to the top of the file. */
function changed(text: string, diff: string): string {
  const lines = text.split("\n");
  let at = 0;
  for (const each of diff.trimEnd().split("\n")) {
    const [sign, line] = [each[0], each.slice(1)];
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
