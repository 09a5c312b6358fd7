import { join } from "node:path";
import { confinementFrom } from "../../run/sandbox/choose-confinement";
import { gradeClass } from "../class/grade-class";
import { folderWith } from "../folder/files.fixture";
import { noListener } from "../listener";
import { Roster } from "../roster/roster";
import { ledgerOf, type Ledger } from "../stages/ledger";
import { listDownload } from "./download";
import { write, zipOf, type Files } from "./downloads.fixture";

const CODE = "export class Raft {}";
const ZIP = zipOf({ "raft.ts": CODE });
const ROSTER = new Roster("name,id,login\nKim Lee,5014,kim\nAda Byron,5015,ada");
const CLASS = { "leekim_5014_90001_raft.ts": CODE, "byronada_5015_90002_raft.ts": CODE };

function ledgerFor(files: Files, roster: Roster | undefined): Ledger {
  const folder = folderWith();
  write(folder, files);
  const matches = { all: undefined, typed: undefined, typedForGradebook: undefined };
  return ledgerOf(
    listDownload(folder),
    { roster, matches, gradebook: { file: undefined }, protocol: "raft" },
    noListener,
  );
}

function openIn(files: Files, roster: Roster | undefined): string[] {
  return ledgerFor(files, roster)
    .submissions.filter(({ open }) => open !== undefined)
    .map(({ name }) => name);
}

describe.each([
  ["with", ROSTER],
  ["without", undefined],
])("%s a roster", (_, roster) => {
  test("an older attempt doesn't stand in for one in a second download", () => {
    expect(openIn({ ...CLASS, "late/leekim_LATE_5014_90009_lab.zip": ZIP }, roster)).toEqual(["late", "leekim_5014"]);
  });

  test("a second download is found in subfolders", () => {
    const late = { "late/monday/submissions/leekim_LATE_5014_90009_lab.zip": ZIP };
    expect(openIn({ ...CLASS, ...late }, roster)).toEqual(["late", "leekim_5014"]);
  });

  test("a download that is still packed is not taken for one submission", () => {
    const { rows, waiting } = ledgerFor({ "submissions.zip": zipOf(CLASS) }, roster);
    expect(rows).toMatchObject([{ state: "open", reason: expect.stringContaining("holds a download from Canvas") }]);
    expect(waiting.size).toBe(roster?.students.length ?? 0);
  });

  test("a student's folder may hold that student's upload", () => {
    expect(openIn({ "kim/leekim_5014_90009_lab.zip": ZIP }, roster)).toEqual([]);
  });

  test("the names inside an upload can't withhold a classmate's grade", () => {
    expect(openIn({ ...CLASS, "leekim_5014_90009_lab.zip": zipOf(CLASS) }, roster)).toEqual(["leekim_5014"]);
  });
});

test("the command doesn't say that the students in a packed download submitted nothing", async () => {
  const course = folderWith({ "class.csv": "name,id\nKim Lee,5014\nBo Ek,5016" });
  write(course, { "class/all.zip": zipOf(CLASS) });
  const [folder, out, roster] = ["class", "grades", "class.csv"].map((name) => join(course, name));
  const options = { out, roster, labs: ["2a"], jobs: 1, timeoutMs: 60_000, confined: confinementFrom("none"), env: {} };
  const result = jest.fn();
  await gradeClass(folder, options, { ...noListener, result });
  expect(result).toHaveBeenCalledWith("1 student submitted nothing: Bo Ek.");
});
