import { join } from "node:path";
import { chooseConfinement } from "../../run/sandbox/choose-confinement";
import { gradeClass } from "../commands/grade-class";
import { folderWith } from "../folder/files.fixture";
import { noListener } from "../listener";
import { Roster } from "../roster/roster";
import { buildLedger, type Ledger } from "../stages/ledger";
import { listDownload } from "./download";
import { write, zipOf, type DownloadFiles } from "./downloads.fixture";
import { NoticeLog } from "../notices";

const CODE = "export class Raft {}";
const ZIP = zipOf({ "raft.ts": CODE });
const ROSTER = new Roster("name,id,login\nKim Lee,5014,kim\nAda Byron,5015,ada");
const CLASS = { "leekim_5014_90001_raft.ts": CODE, "byronada_5015_90002_raft.ts": CODE };

function ledgerFor(files: DownloadFiles, roster: Roster | undefined, listener = noListener): Ledger {
  const folder = folderWith();
  write(folder, files);

  return new NoticeLog(listener).accept(buildLedger(listDownload(folder), { roster, options: {} }));
}

function openIn(files: DownloadFiles, roster: Roster | undefined): string[] {
  return ledgerFor(files, roster)
    .submissions.filter(({ open }) => open !== undefined)
    .map(({ name }) => name);
}

/** Returns an export from Gradescope with one submission by each of these students. */
function exportOf(start: string, number: number, people: readonly [name: string, id: number][]): DownloadFiles {
  const entries = people.map(
    ([name, id], i) =>
      `submission_${number + i}:\n  :submitters:\n  - :name: ${name}\n    :sid: '${id}'\n  :created_at: 2026-12-0${number / 100} 10:00:00 Z\n`,
  );
  const files = people.map((_, i) => [`${start}submission_${number + i}/raft.ts`, `${CODE} // ${number}`]);
  return { ...Object.fromEntries(files), [`${start}submission_metadata.yml`]: entries.join("") };
}

const KIM: [string, number] = ["Kim Lee", 5014];
const EXPORT = exportOf("", 100, [KIM, ["Ada Byron", 5015]]);
const REPOSITORIES = { "raft-labs-kim/starter/raft.ts": CODE, "raft-labs-ada/starter/raft.ts": CODE };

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

  test.each([
    ["late", exportOf("late/", 200, [KIM])],
    ["late", exportOf("late/assignment_7_export/", 200, [KIM])],
    ["submissions", { "submissions.zip": zipOf(exportOf("assignment_7_export/", 200, [KIM])) }],
  ])("a second export from Gradescope in %s withholds its students' grades (%#)", (name, files) => {
    expect(openIn({ ...EXPORT, ...files }, roster)).toEqual(["Kim Lee_5014", name]);
  });

  test("a second export without usable metadata may be anyone's", () => {
    const late = { "late/submission_200/raft.ts": CODE, "late/submission_metadata.yml": "[" };
    expect(openIn({ ...EXPORT, ...late }, roster)).toEqual(["Ada Byron_5015", "Kim Lee_5014", "late"]);
  });

  test("two exports are merged once they lie side by side", () => {
    const { "submission_metadata.yml": metadata, ...late } = exportOf("", 200, [KIM]);
    const { rows } = ledgerFor({ ...EXPORT, ...late, "submission_metadata-2.yml": metadata }, roster);
    expect(rows.slice(0, 3).map(({ state }) => state)).toEqual(["replaced", "graded", "graded"]);
  });

  test.each([
    ["late", { "late/raft-labs-kim/starter/raft.ts": CODE, "late/clone.sh": "" }],
    ["late", { "late/raft-labs-submissions/raft-labs-kim/raft.ts": CODE }],
    ["late", { "late/raft-labs-kim-main.zip": ZIP }],
    ["late", { "late.zip": zipOf({ "kim/raft.ts": CODE }) }],
    ["raft-labs-12-09-2026", { "raft-labs-12-09-2026/kim/raft.ts": CODE }],
  ])("repositories that were cloned again into %s withhold their students' grades (%#)", (name, files) => {
    expect(openIn({ ...REPOSITORIES, ...files }, roster)).toEqual([name, "raft-labs-kim"]);
  });

  test("a folder of repositories is not one submission", () => {
    expect(openIn({ "raft-labs-submissions/raft-labs-bo/raft.ts": CODE }, roster)).toEqual(["raft-labs-submissions"]);
  });

  test.each([
    { "raft-labs-bo/raft-labs-bo-main/raft.ts": CODE },
    { "bo/raft-labs-bo/raft.ts": CODE },
    { "bo/lab2/raft.ts": CODE, "lab2.zip": ZIP },
    { "raft-labs-bo/starter/raft.ts": CODE, "raft-labs-bo/kim/notes.ts": "" },
  ])("the folders inside one submission withhold nothing (%#)", (files) => {
    expect(openIn({ ...REPOSITORIES, ...(files as DownloadFiles) }, roster)).toEqual([]);
  });

  test.each([
    ["late", { "late/ivo/raft.ts": CODE }],
    ["late", { "late/ivo/raft.ts": CODE, "late/eva/raft.ts": CODE }],
    ["late", { "late/ivo_lab2.zip": ZIP }],
    ["late", { "late/lab2/7001/raft.ts": CODE }],
    ["late", { "late/brandtivo_LATE_5016_90009_raft.ts": CODE }],
    ["Lab 2A resubmissions", { "Lab 2A resubmissions.zip": zipOf({ "ivo/raft.ts": CODE }) }],
    ["section-b", { "section-b/ivo/raft.ts": CODE }],
  ])("%s is no student, even if nothing else knows its students (%#)", (name, files) => {
    expect(openIn({ ...REPOSITORIES, ...files }, roster)).toEqual([name]);
  });

  test("any other folder that may be a student's is listed", () => {
    const note = jest.fn();
    const paths = ["monday/ivo", "bo/bo-final", "cy/my-raft-lab2", "di/src", "di/figures", "ed-late/6.824"];
    paths.push("flo/src/github.com/cmu440/raft", "gus/src/kvraft");
    const files = Object.fromEntries(paths.map((path) => [`${path}/raft.ts`, CODE]));
    const { rows } = ledgerFor(files, roster, { ...noListener, note });
    expect(rows.filter(({ state }) => state !== "graded")).toEqual([]);
    expect(note.mock.calls).toEqual([[expect.stringContaining("around them: monday/ivo. ")]]);
  });

  test.each([[["late/raft.ts"]], [["late/ivo.ts", "late/eva.ts"]], [["late/ivo/raft.ts", "late/eva.ts"]]])(
    "a folder of late work with the loose files %j is named",
    (paths) => {
      const note = jest.fn();
      const files = Object.fromEntries(paths.map((path) => [path, CODE]));
      ledgerFor({ ...REPOSITORIES, ...files }, roster, { ...noListener, note });
      expect(note.mock.calls).toEqual([[expect.stringMatching(/^late is graded as one submission/)]]);
    },
  );

  test("a student's folder may hold that student's upload", () => {
    expect(openIn({ "kim/leekim_5014_90009_lab.zip": ZIP }, roster)).toEqual([]);
  });

  test("the names inside an upload can't withhold a classmate's grade", () => {
    expect(openIn({ ...CLASS, "leekim_5014_90009_lab.zip": zipOf(CLASS) }, roster)).toEqual(["leekim_5014"]);
  });
});

test("two exports that disagree about a submission stop the command", () => {
  const metadata = exportOf("", 100, [["Bo Ek", 5016]])["submission_metadata.yml"];
  expect(() => ledgerFor({ ...EXPORT, "submission_metadata (1).yml": metadata }, ROSTER)).toThrow(
    "Keep only the newest",
  );
});

test("the command doesn't say that the students in a packed download submitted nothing", async () => {
  const course = folderWith({ "class.csv": "name,id\nKim Lee,5014\nBo Ek,5016" });
  write(course, { "class/all.zip": zipOf(CLASS), "class/late/.keep": "" });
  const [folder, out, roster] = ["class", "grades", "class.csv"].map((name) => join(course, name));
  const options = {
    out,
    roster,
    labs: ["2a"],
    jobs: 1,
    timeoutMs: 600_000,
    confined: chooseConfinement("none"),
    env: {},
  };
  const result = jest.fn();
  await gradeClass(folder, options, { ...noListener, result });
  expect(result).toHaveBeenCalledWith("  Kim Lee (5014)  none  a submission that may be this student's is open");
  expect(result).toHaveBeenCalledWith("  Bo Ek (5016)    none  no submission");
});

test("an empty folder for late work is no submission, unless a student has its name", () => {
  const files = { "late/.DS_Store": "", "late/monday/.keep": "", "ivo/.keep": "" };
  const namesWith = (roster?: Roster): string[] => ledgerFor(files, roster).submissions.map(({ name }) => name);
  expect([namesWith(), namesWith(ROSTER)]).toEqual([["ivo"], ["ivo"]]);
  expect(namesWith(new Roster("login\nlate"))).toEqual(["ivo", "late"]);
});
