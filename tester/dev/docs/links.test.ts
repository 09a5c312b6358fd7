import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sourcesUnder } from "../import-rules";
import { kitRoot } from "../../base/kit-root";
import { citationsIn, deadLinks, linksOf, pagesOf } from "./links.fixture";

const root = kitRoot();
const read = (file: string): string => readFileSync(join(root, file), "utf8");

test.each(pagesOf(root))("%s links to pages and sections that exist", (page) => {
  expect(deadLinks(root, linksOf(page, read(page)))).toEqual([]);
});

test("sources cite pages and sections that exist", () => {
  const own = ["tester", "labs", "starter", "solutions-private/tools", "solutions-private/programs/mutants"];
  const files = own.flatMap((folder) => sourcesUnder(root, folder));
  // Skip this file, which mentions nonexistent pages, and ignore pages in `hidden/`, which other tests create.
  const dead = files
    .filter((file) => file !== "tester/dev/docs/links.test.ts")
    .flatMap((file) => deadLinks(root, citationsIn(read(file))).map((end) => `${file}: ${end}`));
  expect(dead.filter((end) => !end.includes("/hidden/"))).toEqual([]);
});

test("a missing page or section is detected", () => {
  const text =
    "See DESIGN.md, docs/internals/determinism.md#time and docs/internals/determinism.md#clocks; not notes.md.";
  expect(deadLinks(root, citationsIn(text))).toEqual(["DESIGN.md", "docs/internals/determinism.md#clocks"]);
  expect(deadLinks(root, linksOf("docs/reference/json.md", "[a](systems.md) [b](truth.md) [c](#nowhere)"))).toEqual([
    "docs/reference/truth.md",
    "docs/reference/json.md#nowhere",
  ]);
});
