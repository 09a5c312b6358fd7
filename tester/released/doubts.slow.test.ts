/** Version 0.9 withheld totals for many kinds of doubt. Only a late flag without a time still does. */
import { join } from "node:path";
import { raftlab } from "../cli/command.fixture";
import { filesIn, folderWith } from "../grade/folder/files.fixture";
import { readGradesFile } from "../grade/folder/grades-file";
import { hasTotal, type GradesFile } from "../grade/result";
import { sheetOf } from "../grade/sheet";
import { sampled } from "../dev/sample.fixture";
import { SALT } from "../grade/salt.fixture";

const { "class.json": CLASS, ...SAMPLE } = filesIn(join(__dirname, "files/0.9/with-doubts"));

function totalsIn(out: string): Record<string, number | undefined> {
  const { grades } = readGradesFile(out);
  return Object.fromEntries(
    grades.map((grade) => [grade.students![0].login!, hasTotal(grade) ? sheetOf(grade).earned : undefined]),
  );
}

test("the grades keep every field, and only the settled submission has a total", () => {
  const out = folderWith(SAMPLE);
  expect(readGradesFile(out).grades).toMatchObject((JSON.parse(SAMPLE["grades.json"]) as GradesFile).grades);
  expect(totalsIn(out)).toEqual({ bob: 2 });
});

sampled(test, 2).each([
  ["applying the adjustments", () => []],
  ["a regrade", () => [folderWith(JSON.parse(CLASS) as Record<string, string>), "--salt", SALT, "--jobs", "1"]],
])("%s releases and lists every total but the one that lacks a time", async (_, words) => {
  const out = folderWith(SAMPLE);
  const { stdout, stderr } = await raftlab(["grade", ...words(), "--out", out]);
  expect(totalsIn(out)).toEqual({ bob: 2, cyd: 4, dov: 2, eve: 1.8 });
  const released = (stdout + stderr).split("\n").filter((line) => line.includes("none →"));
  expect(released.map((line) => /Cyd|Dov|Eve/.exec(line)?.[0]).sort()).toEqual(["Cyd", "Dov", "Eve"]);
});
