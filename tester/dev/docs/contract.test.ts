/** Checks that the table beside this file names a test for each guarantee in the students' interface. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";

const read = (file: string): string => readFileSync(join(kitRoot(), file), "utf8");

/** The guarantees in the students' interface, as `SECTION: LINE`. */
const promises = read("docs/students/interface.md")
  .split("\n## ")
  .slice(1)
  .flatMap((section) => [...section.matchAll(/^- (.+)$/gm)].map(([, line]) => `${section.split("\n")[0]}: ${line}`));

/** Each row's section, first words, test file and test title. */
const rows = [
  ...read("tester/dev/docs/contract-tests.md").matchAll(/^\| (.+?) +\| (.+?) … +\| `(.+?)` +\| (.+?) +\|$/gm),
].map(([, section, words, file, title]) => ({ promise: `${section}: ${words}`, file, title }));

test("each promise has a row, and each row a promise", () => {
  expect(promises.length).toBeGreaterThan(40);
  expect(promises.filter((each) => !rows.some(({ promise }) => each.startsWith(promise)))).toEqual([]);
  expect(rows.filter(({ promise }) => !promises.some((each) => each.startsWith(promise)))).toEqual([]);
});

test.each(rows)("$promise …: $title", ({ file, title }) => expect(read(file)).toContain(title));
