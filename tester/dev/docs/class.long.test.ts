/** Runs the commands of the other instructors' pages, in the course that start.md leaves. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { blocksOf, BUG, course, describeStartPage, readInCourse, run, tablesOf } from "./class.fixture";
import type { ShellBlock } from "./shell-block";

describeStartPage();

const blocksIn = (page: string): ShellBlock[] => blocksOf(page, "class.long.test.ts");
const [replayOfFiles, ...upgrade] = blocksIn("complaints-and-upgrades.md");
const others = [...["rosters.md", "dialects-and-hunts.md", "platforms.md", "grading.md"].flatMap(blocksIn), ...upgrade];

test("a replay of the student's own files shows the hash that was graded", () => {
  const printed = run(replayOfFiles, 1);
  expect(printed).toContain(BUG);
  const [, hash] = /^submission +(\w{12})/m.exec(printed)!;
  expect(readInCourse("grades/grades.csv")).toContain(hash);
});

test.each(others)("$commands", (block) => {
  writeFileSync(join(course, "class.csv"), tablesOf("rosters.md")[0]);
  run(block);
});
