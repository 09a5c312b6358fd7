/** Every reader of a graded folder gets today's form, with the totals that the folder's release has published. */
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { folderWith } from "../build/course-sources/course.fixture";
import { mergeFolders } from "../grade/commands/merge-folders";
import { readGradesFile } from "../grade/folder/grades-file";
import { noListener } from "../grade/listener";
import { gradesFileSchema, hasTotal, type GradesFile } from "../grade/result";
import { sheetOf } from "../grade/sheet";

const FILES = join(__dirname, "files");
const FOLDERS = readdirSync(FILES, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith("grades.json"))
  .map((path) => dirname(path));

function totalsOf({ grades }: GradesFile): (number | undefined)[] {
  return grades.map((grade) => (hasTotal(grade) ? sheetOf(grade).earned : undefined));
}

test.each(FOLDERS)("%s keeps its totals, lists its students, and needs no second upgrade", (folder) => {
  const stored = JSON.parse(readFileSync(join(FILES, folder, "grades.json"), "utf8")) as GradesFile;
  const file = readGradesFile(join(FILES, folder));
  expect(totalsOf(file)).toEqual(totalsOf(stored));
  const owned = file.students?.flatMap(({ submissions }) => submissions.map(({ name }) => name)) ?? [];
  const known = stored.grades.filter(({ students, isAbsent }) => students !== undefined && !isAbsent);
  expect(owned).toEqual(expect.arrayContaining(known.map(({ submission }) => submission)));
  expect(readGradesFile(folderWith({ "grades.json": JSON.stringify(gradesFileSchema.parse(file)) }))).toEqual(file);
});

test.each([
  ["0.5", true],
  ["0.7", undefined],
])("merged shards of version %s keep the scale of their gradebook", (version, unscaled) => {
  const copy = folderWith({});
  cpSync(join(FILES, version), copy, { recursive: true });
  const out = join(copy, "merged");
  mergeFolders([join(copy, "shard-1"), join(copy, "shard-2")], { out }, noListener);
  expect((JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as GradesFile).unscaled).toBe(unscaled);
});
