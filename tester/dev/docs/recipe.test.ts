/** Checks that the recipes fit today's files. recipe.long.test.ts builds and runs what they add. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { changed, recipeIn } from "./recipe";

const read = (file: string): string => readFileSync(join(kitRoot(), file), "utf8");
const changes = recipeIn(read("docs/internals/changing-the-kit.md")).filter(({ verb }) => verb === "Change");

test.each(changes)("the change of $file applies", ({ file, block }) => {
  expect(changed(read(file), block)).not.toBe(read(file));
});

test("a change replaces lines, adds after the last known one, and refuses a line that isn't there", () => {
  expect(changed("a\nb\nc", "+top\n a\n-b\n+B\n")).toBe("top\na\nB\nc");
  expect(() => changed("a", " b\n+c\n")).toThrow(`there is no line "b"`);
});
