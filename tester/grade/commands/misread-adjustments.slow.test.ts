import { writeFileSync } from "node:fs";
import { readGradesFile } from "../folder/grades-file";
import { hasTotal } from "../result";
import { ADJUSTMENTS, BOTH, courseWith } from "../students/course.fixture";

/** Ann's name is Łucja. As Latin-1, this text has the bytes of Windows-1250. */
const LEGACY_ROSTER = Buffer.from("name,login\n£ucja A,ann\nBob B,bob\n", "latin1");

test("an adjustment for a name that the roster's code page hides withholds her grade, in every command", async () => {
  const course = courseWith({ ...BOTH, "roster.csv": "" });
  const withheld = (): string[] =>
    readGradesFile(course.at("out")).grades.flatMap((grade) => (hasTotal(grade) ? [] : grade.submission));
  writeFileSync(course.at("roster.csv"), LEGACY_ROSTER);
  await course.grade({ out: course.at("shard") });
  course.write({ "out/adjustments.csv": `${ADJUSTMENTS}Łucja A,-1,Style\n` });
  for (const command of [() => course.merge("shard"), course.adjust, course.grade]) {
    await command();
    expect(withheld()).toEqual(["ann"]);
    expect(course.said()).toContain("save that file in UTF-8");
  }

  course.write({ "roster.csv": "name,login\nŁucja A,ann\nBob B,bob\n" });
  await course.grade();
  expect(withheld()).toEqual([]);
  course.write({ "out/adjustments.csv": `${ADJUSTMENTS}Zoë,-1,Style\n` });
  course.adjust();
  expect(withheld()).toEqual([]);
});

test("a name that has never matched anybody stays an error, and doesn't pass for a student who has left", async () => {
  const course = courseWith({ ...BOTH, "out/adjustments.csv": `${ADJUSTMENTS}zed,-1,Style\n` });
  await course.grade();
  expect([course.adjust(), course.said()]).toEqual([2, expect.stringContaining('"zed" matches no submission')]);
});
