import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { loadEsm } from "./esm.fixture";
import { kitRoot } from "../../base/kit-root";
import { gradeOf, paragraphsOf } from "./readability";

const { syllable } = loadEsm<{ syllable: (text: string) => number }>("syllable");

const GRADE_MOST = 9;
/** In text shorter than this, one long word such as "operation" would dominate the grade level. */
const WORDS_LEAST = 20;

const read = (page: string): string => readFileSync(join(kitRoot(), page), "utf8");
const pagesIn = (folder: string): string[] =>
  readdirSync(join(kitRoot(), folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".md"))
    .map((name) => `${folder}/${name}`);

const PAGES = ["README.md", "tester/build/handout/README.md", ...pagesIn("labs"), ...pagesIn("docs/students")];

test.each(PAGES)(`each paragraph of %s has a reading grade level of at most ${GRADE_MOST}`, (page) => {
  const paragraphs = paragraphsOf(read(page));
  expect(paragraphs.length).toBeGreaterThan(5);
  const long = paragraphs.filter((paragraph) => paragraph.split(" ").length >= WORDS_LEAST);
  expect(long.filter((paragraph) => gradeOf(paragraph, syllable) > GRADE_MOST)).toEqual([]);
});

test.each(PAGES)("%s has English quotation marks", (page) => expect(read(page)).not.toMatch(/[«»]/));

test("a plain sentence has a low reading level, and an academic one has a high level", () => {
  expect(gradeOf("The cat sat on the mat. Then it slept.", syllable)).toBeLessThan(2);
  const learned = "Notwithstanding considerable heterogeneity, implementations invariably necessitate reconciliation.";
  expect(gradeOf(learned, syllable)).toBeGreaterThan(20);
});

test("code, tables and headings aren't prose", () => {
  const page = "# A\n\nSee [a.md](a.md) and `x y z`.\n\n- One.\n- Two.\n\n| a |\n\n```sh\nmake\n```\n";
  expect(paragraphsOf(page)).toEqual(["See Code and Code.", "One.", "Two."]);
});
