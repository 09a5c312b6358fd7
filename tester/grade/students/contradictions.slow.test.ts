/** If two sources contradict each other about a student, the command stops or warns, and names her. */
import { join } from "node:path";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { adjustClass } from "../class/adjust-class";
import { gradeClass } from "../class/grade-class";
import { mergeFolders } from "../class/merge-folders";
import type { GradeOptions } from "../class/resolve-options";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { noListener } from "../listener";

const BOOK = "Student,ID,SIS Login ID,Raft (41)\nPoints Possible,,,3\nAnn A,1,ann,\nBob B,2,bob,\n";
const LATE = { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty: 10 };
const USUAL = { labs: ["2a/lone-server"], seeds: 1, env: {}, jobs: 1, timeoutMs: 600_000 };

/** The submissions are in a language that the kit doesn't know, so nothing runs. */
function courseWith(files: Record<string, string>) {
  const root = folderWith({ "book.csv": BOOK, ...files });
  const at = (name: string): string => join(root, name);
  const tables = { gradebook: at("book.csv"), ...("roster.csv" in files && { roster: at("roster.csv") }) };
  const usual = { ...USUAL, ...tables, out: at("out"), confined: { confinement: UNCONFINED } };
  return {
    at,
    write: (changed: Record<string, string>) => put(root, changed),
    grade: (options: Partial<GradeOptions> = {}) => gradeClass(at("class"), { ...usual, ...options }, noListener),
    adjust: (options: Partial<GradeOptions> = {}) => adjustClass({ out: at("out"), env: {}, ...options }, noListener),
    warnings: () => /<section id="attention">.*?<\/section>/s.exec(filesIn(at("out"))["report.html"])![0],
  };
}

describe("a merge", () => {
  const roster = "login,team,submitted,extension\nann,,2026-12-09 10:00,\nbob,,2026-12-09 10:00,\n";
  const files = { "class/ann/raft.py": "", "class/bob/raft.py": "other", "roster.csv": roster };
  const excused = { "book.csv": BOOK.replace("bob,", "bob,EX") };

  test.each<[string, Record<string, string>, string[] | undefined]>([
    ["Ann A (ann) has another extension", { "roster.csv": roster.replace("10:00,", "10:00,2") }, undefined],
    ["Ann A (ann) has another submission time", { "roster.csv": roster.replace("12-09", "12-06") }, undefined],
    ["Ann A (ann) has another row in the roster", { "roster.csv": roster.replace("ann,", "ann,owls") }, undefined],
    ["Bob B (bob) has another row in the gradebook", excused, undefined],
    ["two lists eve", { "roster.csv": `${roster}eve,,,\n` }, undefined],
    ["Ann A (ann) has another submission;", {}, ["ann=bob", "bob=ann"]],
  ])("refuses shards in either order, and says: %s", async (words, changed, match) => {
    const { at, write, grade } = courseWith(files);
    await grade({ ...LATE, out: at("one"), shard: { number: 1, of: 2 } });
    write(changed);
    await grade({ ...LATE, out: at("two"), shard: { number: 2, of: 2 }, ...(match && { match }) });
    const merge = (...shards: string[]) => mergeFolders(shards.map(at), { out: at("out") }, noListener);
    expect(() => merge("one", "two")).toThrow(words);
    expect(() => merge("two", "one")).toThrow(words);
    await grade({ out: at("one"), ...(match && { match }) });
    expect(() => merge("one", "two")).not.toThrow();
  });

  test("refuses a shard that alone was adjusted with a new export", async () => {
    const { at, write, grade, adjust } = courseWith(files);
    for (const [i, out] of ["one", "two"].entries()) await grade({ out: at(out), shard: { number: i + 1, of: 2 } });
    write(excused);
    adjust({ out: at("two"), gradebook: at("book.csv") });
    expect(() => mergeFolders([at("one"), at("two")], { out: at("out") }, noListener)).toThrow("Bob B (bob) has");
  });
});

test("a name without accents means both students whose names differ only in their accents", async () => {
  const { grade } = courseWith({
    "class/ann/raft.py": "",
    "book.csv": BOOK.replace("Ann A", "José García").replace("Bob B", "Jose Garcia"),
    "out/adjustments.csv": "student,add,reason\nJose Garcia,1,Bonus",
  });
  await expect(grade()).rejects.toThrow("matches 2 students");
});

test("an unchanged adjustment doesn't pass to the student who has its name now", async () => {
  const { at, write, grade, adjust } = courseWith({
    "class/ann/raft.py": "",
    "class/bob/raft.py": "other",
    "out/adjustments.csv": "student,add,reason\nAnn A,1,Bonus",
  });
  await grade();
  write({ "book.csv": BOOK.replace("Ann A", "Ann Smith").replace("Bob B", "Ann A") });
  const words = "used to mean Ann Smith (ann), but now means Ann A (bob)";
  await expect(grade()).rejects.toThrow(words);
  expect(() => adjust({ gradebook: at("book.csv") })).toThrow(words);
  write({ "out/adjustments.csv": "student,add,reason\nann,1,Bonus" });
  await grade();
  expect(filesIn(at("out"))["gradebook.csv"]).toContain("ann,1");
});

describe("a match that moves a submission", () => {
  const files = {
    "class/ann/raft.py": "",
    "class/work/raft.py": "other",
    "roster.csv": "login,submitted\nann,2026-12-09 10:00\nbob,2026-12-06 10:00\n",
  };

  test("names each time that stays behind, and each that it brings in", async () => {
    const { grade, warnings } = courseWith(files);
    await grade({ ...LATE, match: ["ann=bob", "work=ann"] });
    expect(warnings()).toMatch(/work\S* gets the time in the row of Ann A \(ann\), which may be the time of \S*ann/);
    expect(warnings()).toMatch(/ann\S* gets the time in the row of Bob B \(bob\), only because of a match/);
    expect(warnings()).toMatch(/ann\S* doesn\S*t get the time in the row of Ann A \(ann\)/);
  });

  test("raises no doubt if it only confirms the name", async () => {
    const { grade, warnings } = courseWith(files);
    await grade({ ...LATE, match: ["ann=ann", "work="] });
    expect(warnings()).not.toContain("the time in the row");
  });
});

test.each([
  ["work=ann", ["ann"]],
  ["work=ann+bob", ["ann", "bob"]],
])("a saved match doesn't outlast its team, until %s settles it", async (match, logins) => {
  const { write, grade } = courseWith({ "class/work/raft.py": "", "roster.csv": "login,team\nann,owls\nbob,owls\n" });
  await grade({ match: ["work=ann+bob"] });
  write({ "roster.csv": "login,team\nann,owls\nbob,\n" });
  await expect(grade()).rejects.toThrow("The team of Bob B (bob) has changed");
  await grade({ match: [match] });
  const { graded } = await grade();
  expect(graded!.grades[0].students!.map(({ login }) => login)).toEqual(logins);
});

const WORKSHEET = "Identifier,Full name,Status,Group,Grade,Last modified (submission)";
const GRANTED = "Submitted for grading - Extension granted until: 2026-12-10 23:59";

test("an extension that a newer export lacks is named each time that it counts", async () => {
  const sheetWith = (status: string): string => `${WORKSHEET}\nParticipant 7,Ann A,${status},,,2026-12-09 10:00\n`;
  const sheet = sheetWith(GRANTED);
  const { write, grade, warnings } = courseWith({ "class/Ann A/raft.py": "", "roster.csv": sheet, "book.csv": sheet });
  await grade(LATE);
  expect(warnings()).not.toContain("the gradebook has none");
  write({ "book.csv": sheetWith("Submitted for grading") });
  await grade();
  await grade();
  expect(warnings()).toContain("although the gradebook has none: Ann A");
});

function gradescopeExport(...submitters: [name: string, id: string, email: string][]): Record<string, string> {
  const authors = submitters.map(
    ([name, id, email]) => `  - :name: ${name}\n    :sid: "${id}"\n    :email: ${email}\n`,
  );
  return {
    "class/submission_901/raft.py": "",
    "class/submission_metadata.yml": `---\nsubmission_901:\n  :submitters:\n${authors.join("")}  :created_at: 2026-12-09 10:00:00.000000000 Z\n`,
  };
}

describe("a late team's member outside the roster is named", () => {
  test.each([
    ["the download and the gradebook list", BOOK],
    ["only the download lists", BOOK.replace("Bob B,2,bob,\n", "")],
  ])("if %s him", async (_, book) => {
    const download = gradescopeExport(["Ann A", "", "ann"], ["Bob B", "", "bob"]);
    const { grade, warnings } = courseWith({ ...download, "book.csv": book, "roster.csv": "login\nann\n" });
    await grade(LATE);
    expect(warnings()).toMatch(/is late for Ann A \(ann\), but may lack an extension .* roster: Bob B/);
  });

  test("if only the gradebook puts him on the team", async () => {
    const { grade, warnings } = courseWith({
      "class/Team 1/raft.py": "",
      "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,,Team 1,,\nParticipant 8,Bob B,${GRANTED},Team 1,,\n`,
      "roster.csv": "name,team,submitted\nAnn A,Team 1,2026-12-09 10:00\n",
    });
    await grade(LATE);
    expect(warnings()).toMatch(/is late for Ann A.*, but may lack an extension .* roster: Bob B/);
  });
});

test.each(["kim1", "kim1@example.edu"])(
  "a submission with the id of a namesake of %s goes to neither",
  async (login) => {
    const { grade } = courseWith({
      ...gradescopeExport(["Kim Lee", "202", "kim1@example.edu"]),
      "book.csv": `Student,ID,SIS User ID,SIS Login ID,Raft (41)\nKim Lee,1,201,${login},\nKim Lee,2,202,kim2,\n`,
    });
    const { graded } = await grade();
    expect(graded!.grades[0].students).toBeUndefined();
    expect(graded!.ledger!.find(({ state }) => state === "open")!.reason).toMatch(/may belong to .*kim1.* or .*kim2/);
  },
);
