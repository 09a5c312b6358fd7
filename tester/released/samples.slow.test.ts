/** Grades a release's class again in its own graded folder, as an instructor does after an upgrade. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { folderWith } from "../build/course-sources/course.fixture";
import { raftlab } from "../cli/command.fixture";
import { readGradesFile } from "../grade/folder/grades-file";
import { kitIdentity } from "../run/kit-identity";
import { sampled } from "../dev/sample.fixture";
import { isOlder } from "./older.fixture";
import { SALT } from "../grade/salt.fixture";

/** Leaves out the column `reason`, because a message may be reworded. */
function rowsOf(file: string): object[] {
  const rows = parse<Record<string, string>>(readFileSync(file, "utf8"), { columns: true, bom: true });
  return rows.map(({ reason: _, ...row }) => row);
}

const VERSIONS = ["0.5", "0.6", "0.7", "0.8", "0.9", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"].filter(isOlder);

// CI grades the oldest, which needs every conversion, and the newest.
sampled(test, VERSIONS.length - 1).each(VERSIONS)(
  "a graded folder from version %s gives the same grades and the same ledger",
  async (version) => {
    const stored = join(__dirname, "files", version);
    const submissions = folderWith(
      JSON.parse(readFileSync(join(stored, "class.json"), "utf8")) as Record<string, string>,
    );
    const copy = folderWith({});
    cpSync(stored, copy, { recursive: true });
    const out = join(copy, "graded");
    const { code, stdout } = await raftlab(["grade", submissions, "--out", out, "--salt", SALT, "--jobs", "1"]);
    expect({ code, stdout }).toEqual({ code: 2, stdout: expect.stringContaining("2 submissions graded") as string });
    for (const name of ["grades.csv", "ledger.csv"])
      expect(rowsOf(join(out, name))).toMatchObject(rowsOf(join(stored, "graded", name)));
    expect(readGradesFile(out).provenance?.kit).toMatchObject(kitIdentity());
  },
);
