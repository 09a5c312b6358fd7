import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { kitRoot } from "../../base/kit-root";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { readGradesFile, hasGrades } from "../folder/grades-file";
import { noListener } from "../listener";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import { mergeFolders } from "./merge-folders";
import { inheritOptions } from "../folder/inheritance";
import { readEarlierGrading } from "../folder/graded-folder";
import { LocalExecutor } from "../execute/local";

// Other suites test the control run, which would take most of this one's time.
LocalExecutor.prototype.check = () => Promise.resolve();

const SAMPLES = join(kitRoot(), "tester/released/files");
const FOLDERS = readdirSync(SAMPLES)
  .flatMap((release) => [`${release}/graded`, `${release}/shard-1`])
  .filter((folder) => hasGrades(join(SAMPLES, folder)));

/** The copy has no class folder, roster or salt. */
const copyOf = (sample: string): string => folderWith(filesIn(join(SAMPLES, sample)));

/** Returns what the command says. */
function adjust(out: string, options: Partial<Parameters<typeof adjustClass>[0]> = {}): string {
  const hear = jest.fn();
  adjustClass({ out, env: {}, ...options }, { ...noListener, note: hear, result: hear });
  return hear.mock.calls.join("\n");
}

function pointsIn(out: string): string[] {
  const rows = parse<{ points: string }>(filesIn(out)["grades.csv"] ?? "", { bom: true, columns: true });
  return rows.map(({ points }) => points);
}

test.each(FOLDERS)("in %s, a row changes one grade, and removing it restores the published ones", (sample) => {
  const out = copyOf(sample);
  const stored = readGradesFile(out);
  const published = pointsIn(out);
  const [{ submission }, ...others] = stored.grades;
  const table = filesIn(out)["adjustments.csv"] ?? "student,add,reason\n";
  put(out, { "adjustments.csv": `${table}${submission},1,Complaint\n` });
  const listed = adjust(out).match(/^ {2}.* → .*/gm);
  expect(listed).toEqual([expect.stringMatching(new RegExp(`${submission}.* adjustment: \\+1, "Complaint"$`))]);
  expect(readGradesFile(out).grades.slice(1)).toEqual(others);
  expect(filesIn(out)[`students/${submission}/index.html`]).toContain("Complaint");
  put(out, { "adjustments.csv": table });
  expect(adjust(out)).toContain('adjustment removed: +1, "Complaint"');
  const restored = readGradesFile(out);
  // A command rewrites what is published, without the copy of the submission's hash that version 0.9 kept there.
  for (const row of stored.students ?? []) delete row.published?.hash;
  expect({ ...restored, students: stored.students && restored.students }).toEqual(stored);
  expect(pointsIn(out).slice(0, published.length)).toEqual(published);
});

test("a total settles an open submission until it is removed, and other pages and timelines stay", () => {
  const out = copyOf("0.7/graded");
  const sent = { "students/ada/index.html": "sent", "students/ada/timelines/2a-initial-election-1.html": "drawn" };
  put(out, { ...sent, "adjustments.csv": "student,total,reason\nCyd Orr,4,By hand" });
  expect(adjust(out)).toContain('Cyd Orr (cyd)  none → 4  adjustment: total 4, "By hand"; no longer open');
  put(out, { "adjustments.csv": "" });
  expect(adjust(out)).toContain(
    'Cyd Orr (cyd)  4 → none  adjustment removed: total 4, "By hand"; the submission is open',
  );
  expect(filesIn(out)).toMatchObject(sent);
});

test.each([
  ["0.5", "1.8"],
  ["0.7", "18"],
])("a gradebook is scaled as in release %s, until it is graded again", (release, points) => {
  const out = copyOf(`${release}/graded`);
  const course = folderWith({ "book.csv": "Student,SIS Login ID,Raft (41)\nPoints Possible,,50\nAda Lee,ada,\n" });
  adjust(out, { gradebook: join(course, "book.csv") });
  expect(filesIn(out)["gradebook.csv"]).toContain(`ada,${points}\n`);
});

test("an option that would change other grades is refused, and so is a folder without grades", () => {
  expect(() => adjust(copyOf("0.7/graded"), { latePenalty: 0 })).toThrow("--late-penalty needs the folder");
  expect(() => adjust(folderWith())).toThrow("has no grades yet");
});

describe("a class whose download and roster are gone", () => {
  const BOOK = "Student,SIS Login ID,Raft (41)\nPoints Possible,,3\nAda Lee,ada,\nBo Ek,bo,\n";
  const CLASS = {
    "class/ada/raft.py": "",
    "roster.csv": "name,login,email\nAda Lee,ada,lee@x.edu\nBo Ek,bo,ek@x.edu",
    "book.csv": BOOK,
  };
  const rows = (text: string) => ({ "adjustments.csv": `student,add,reason\n${text}` });

  async function grade(files: Record<string, string>, out = folderWith(), listener = noListener): Promise<string> {
    const root = folderWith(files);
    await gradeClass(
      join(root, "class"),
      {
        out,
        labs: ["2a/lone-server"],
        seeds: 1,
        ...("roster.csv" in files && { roster: join(root, "roster.csv") }),
        gradebook: join(root, "book.csv"),
        jobs: 1,
        timeoutMs: 600_000,
        confined: { confinement: UNCONFINED },
        env: {},
      },
      listener,
    );
    for (const name of readdirSync(root)) rmSync(join(root, name), { recursive: true });
    return out;
  }

  test("a row may name a student by her email address", async () => {
    const out = await grade(CLASS);
    put(out, rows("lee@x.edu,1,Complaint"));
    expect(adjust(out)).toContain("0 → 1");
  });

  test("a student who submitted nothing has points until her row is removed", async () => {
    const out = await grade(CLASS);
    const published = filesIn(out);
    put(out, rows("ek@x.edu,2,Oral exam"));
    expect(adjust(out)).toContain('Bo Ek (bo)  none → 2  adjustment: +2, "Oral exam"');
    expect(filesIn(out)["gradebook.csv"]).toContain("bo,2\n");
    expect(filesIn(out)["students/no-submission-bo/index.html"]).toContain("Oral exam");
    expect(adjust(out)).toContain("No grade changes.");
    const merged = folderWith();
    mergeFolders([await grade(CLASS, out)], { out: merged }, noListener);
    expect(pointsIn(merged)).toEqual(["0", "2"]);
    put(out, rows(""));
    expect(adjust(out)).toContain('Bo Ek (bo)  2 → none  no submission; adjustment removed: +2, "Oral exam"');
    expect(filesIn(out)["grades.csv"]).toBe(published["grades.csv"]);
    expect(filesIn(out)["gradebook.csv"]).toBe(`${published["gradebook.csv"]}Bo Ek,bo,\n`);
  });

  test("a complaint says if it read no export, and a new export keeps an excuse", async () => {
    const out = await grade(CLASS);
    expect(adjust(out)).toContain("No export was read");
    const gradebook = join(folderWith({ "book.csv": BOOK.replace("ada,", "ada,EX") }), "book.csv");
    const said = adjust(out, { gradebook });
    expect(said).toContain("Ada Lee (ada)  0 → 0  note: gradebook: left out: excused");
    expect(filesIn(out)["gradebook.csv"]).not.toContain("ada");
    expect(said).not.toContain("No export was read");
  });

  test("a regrade lists the change, and says where the new pages are", async () => {
    const out = await grade(CLASS);
    put(out, rows("ada,1,Complaint"));
    const hear = jest.fn();
    await grade(CLASS, out, { ...noListener, note: hear, result: hear });
    expect(hear).toHaveBeenCalledWith('  Ada Lee (ada)  0 → 1  adjustment: +1, "Complaint"');
    expect(hear).toHaveBeenCalledWith(`Send the listed students their pages again: ${join(out, "students")}`);
  });

  test("a match can't be corrected, since it also decides lateness and the cells that are filled in", async () => {
    const out = await grade(CLASS);
    expect(() => adjust(out, { match: ["ada=bo"] })).toThrow("needs the folder of submissions");
  });

  test("a folder that inherits from this one takes an absent student's new row", async () => {
    const out = await grade(CLASS);
    put(out, rows("bo,2,Oral exam"));
    const { carried } = inheritOptions(
      out,
      readEarlierGrading(out, noListener),
      { out: folderWith() },
      noListener,
    )!.memory!;
    expect([...carried!.values()]).toMatchObject([[{ points: 2, reason: "Oral exam" }]]);
  });

  test("Gradescope's email address still finds the gradebook's row", async () => {
    const out = await grade({
      "class/submission_5/raft.py": "",
      "class/submission_metadata.yml": "submission_5:\n  :submitters:\n  - :name: Addy\n    :email: lee@x.edu\n",
      "book.csv": BOOK.replace("ada", "lee@x.edu"),
    });
    put(out, rows("Addy_5,1,Complaint"));
    adjust(out);
    expect(filesIn(out)["gradebook.csv"]).toContain("lee@x.edu,1\n");
  });
});
