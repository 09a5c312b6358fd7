/** Runs the commands of the other instructors' pages, in the course that start.md leaves. */
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { blocksOf, course, describeStartPage, readInCourse, run, tablesOf } from "./class.fixture";
import type { ShellBlock } from "./shell-block";

describeStartPage();

const blocksIn = (page: string): ShellBlock[] => blocksOf(page, "class.long.test.ts");
const PAGES = ["rosters.md", "dialects-and-hunts.md", "platforms.md", "grading.md", "complaints-and-upgrades.md"];
const others = PAGES.flatMap(blocksIn);

describe("tas.md", () => {
  const [replay] = blocksOf("tas.md", "class.e2e.test.ts");
  const [fixed] = blocksIn("tas.md");

  test("a verbose replay shows the hash that was graded", () => {
    const printed = run({ ...replay, commands: [`${replay.commands[0]} --verbose`] }, 1);
    const [, hash] = /^submission +(\w{12})/m.exec(printed)!;
    expect(readInCourse("grades/grades.csv")).toContain(hash);
  });

  test("a fix is compared with the graded files", () => {
    cpSync(join(course, "grades/submissions/grace"), join(course, "grades/fixes/grace"), { recursive: true });
    expect(run(fixed, 1)).toContain("The code is the same as when it failed.");
    cpSync(join(kitRoot(), "solutions-private/reference/raft.ts"), join(course, "grades/fixes/grace/raft.ts"));
    expect(run(fixed)).toContain("Fixed.");
  });
});

test.each(others)("$commands", (block) => {
  writeFileSync(join(course, "class.csv"), tablesOf("rosters.md")[0]);
  run(block);
});
