/** The manual's pictures are edited by hand. Checks that each one is readable and appears on a page. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { kitRoot } from "../../base/kit-root";

const read = (...path: string[]): string => readFileSync(join(kitRoot(), ...path), "utf8");

const pictures = ["labs", "docs"].flatMap((folder) =>
  readdirSync(join(kitRoot(), folder), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".svg"))
    .map((file) => join(folder, file)),
);

test.each(pictures)("%s is used by a page next to it", (file) => {
  const pages = readdirSync(join(kitRoot(), dirname(file))).filter((name) => name.endsWith(".md"));
  expect(pages.some((page) => read(dirname(file), page).includes(`](${basename(file)})`))).toBe(true);
});

test.each(pictures)("%s has a description, a dark scheme and no text below 11 px", (file) => {
  const text = read(file);
  expect(text).toMatch(/<title id="title">.{10,}<\/title>\n<desc id="desc">.{100,}<\/desc>/);
  expect(text).toContain("@media (prefers-color-scheme:dark)");
  const sizes = [...text.matchAll(/font-size:(\d+)px/g)].map(([, size]) => Number(size));
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
});
