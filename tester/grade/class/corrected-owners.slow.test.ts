/** After any correction, a grade is in the cells of its owners and in no others, or else the command stops. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { noListener } from "../listener";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "./resolve-options";
import { mergeFolders } from "./merge-folders";

const BOOK = "Student,SIS Login ID,Raft (41)\nPoints Possible,,3\nAnn A,ann,\nBob B,bob,\nCyd C,cyd,\n";
const ROSTER = "name,login,team\nAnn A,ann,\nBob B,bob,\nCyd C,cyd,\n";
const ADJUSTMENTS = "student,add,reason\nwork,2,By hand\n";

/** Returns a course whose only submission, "work", has 2 points. */
function courseWith(files: Record<string, string> = {}) {
  const root = folderWith({
    "class/work/raft.py": "",
    "out/adjustments.csv": ADJUSTMENTS,
    "roster.csv": ROSTER,
    "book.csv": BOOK,
    ...files,
  });
  const out = join(root, "out");
  const gradebook = join(root, "book.csv");
  const hear = jest.fn();
  const listener = { ...noListener, note: hear, result: hear };
  const usual = { out, gradebook, roster: join(root, "roster.csv"), labs: ["2a/lone-server"], seeds: 1, env: {} };
  const machine = { jobs: 1, timeoutMs: 600_000, confined: { confinement: UNCONFINED } };
  /** Returns what the platform has after an import. A row of the file replaces the last cell of the same student. */
  const imported = (folder = out): string => {
    const rows = parse(filesIn(folder)["gradebook.csv"]);
    const cellOf = (row: string[]) => rows.find(([name]) => name === row[0])?.at(-1) ?? row.at(-1);
    return stringify(parse(filesIn(root)["book.csv"]).map((row) => [...row.slice(0, -1), cellOf(row)]));
  };
  return {
    root,
    gradebook,
    imported,
    grade: (options: Partial<GradeOptions> = {}) =>
      gradeClass(join(root, "class"), { ...usual, ...machine, ...options }, listener),
    adjust: (options: Partial<GradeOptions> = {}) => adjustClass({ out, env: {}, ...options }, listener),
    importAndExport: () => put(root, { "book.csv": imported() }),
    cells: () => imported().match(/\w+,[\d.]+$/gm),
    said: () => hear.mock.calls.join("\n"),
  };
}

test.each([
  ["match", "match"],
  ["gradebookMatch", "gradebookMatch"],
  ["gradebookMatch", "match"],
])("points that %s gave to one student leave her cell if %s gives them to another", async (first, second) => {
  const course = courseWith();
  await course.grade({ [first]: ["work=ann"] });
  course.importAndExport();
  await course.grade({ [second]: ["work=bob"] });
  expect(course.cells()).toEqual(["bob,2"]);
  expect(course.said()).toContain("Ann A (ann) no longer has a grade");
  course.adjust();
  await course.grade();
  expect(course.cells()).toEqual(["bob,2"]);
});

test("a folder that takes over from another one empties the same cells", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  const out = join(course.root, "new");
  const options = { out, compare: join(course.root, "out"), match: ["work=bob"] };
  await expect(course.grade(options)).rejects.toThrow("where it belonged to Ann A (ann)");
  put(out, { "adjustments.csv": ADJUSTMENTS });
  await course.grade(options);
  expect(course.imported(out)).toBe(BOOK.replace("bob,", "bob,2"));
});

test("a merged folder empties the same cells as its shards", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  await course.grade({ match: ["work=bob"] });
  const out = join(course.root, "merged");
  mergeFolders([join(course.root, "out")], { out }, noListener);
  expect(course.imported(out)).toBe(BOOK.replace("bob,", "bob,2"));
});

test("a first merge takes no grade away", async () => {
  const course = courseWith({ "class/bob/raft.py": "", "book.csv": BOOK.replace("bob,", "bob,0") });
  await course.grade({ roster: undefined!, gradebookMatch: ["bob=ann"] });
  const out = join(course.root, "merged");
  mergeFolders([join(course.root, "out")], { out }, noListener);
  expect(course.imported(out)).toContain("bob,0");
});

test("an open submission's cell is emptied if its total is replaced by added points", async () => {
  const course = courseWith({
    "class/bob.zip": "damaged",
    "out/adjustments.csv": "student,total,reason\nbob,3,By hand",
  });
  await course.grade({ match: ["work=ann"] });
  expect(course.cells()).toContain("bob,3");
  put(course.root, { "out/adjustments.csv": "student,add,reason\nbob,1,Bonus" });
  course.adjust();
  expect(course.cells()).toEqual(["ann,0"]);
});

test("correcting a wrong match empties its cell, in whatever order the exports are read", async () => {
  const course = courseWith({ "class/bob/raft.py": "" });
  await course.grade({ roster: undefined!, gradebookMatch: ["bob=ann"] });
  course.importAndExport();
  await expect(course.grade({ roster: undefined!, forget: ["match"] })).rejects.toThrow("add --match bob=bob");
  await course.grade({ roster: undefined!, match: ["bob=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
  for (const book of [BOOK, BOOK.replace("ann,", "ann,0")]) {
    put(course.root, { "book.csv": book });
    course.adjust({ gradebook: course.gradebook });
  }
  expect(course.cells()).toEqual(["bob,0"]);
});

test("lost points leave a later export, although the export at the time was older than their import", async () => {
  const course = courseWith({ "out/adjustments.csv": `${ADJUSTMENTS}cyd,1,Oral exam` });
  await course.grade({ match: ["work=ann"] });
  const imported = course.imported();
  put(course.root, { "out/adjustments.csv": ADJUSTMENTS });
  course.adjust();
  await course.grade({ match: ["work=bob"] });
  put(course.root, { "book.csv": imported });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toEqual(["bob,2"]);
});

test.each([
  ["work", { roster: undefined! }],
  ["Kites", { gradebookMatch: ["work=Kites"] }],
])("a complaint reaches the team %s, which only a column of the Canvas export names", async (team, options) => {
  const header = "Student,SIS Login ID,Section,Team,Raft (41)\nPoints Possible,,,,3\n";
  const course = courseWith({ "book.csv": `${header}Ann A,ann,A,${team},\nBob B,bob,B,${team},\n` });
  await course.grade(options);
  put(course.root, { "out/adjustments.csv": `${ADJUSTMENTS}work,1,Complaint` });
  course.adjust();
  expect(course.cells()).toEqual([`${team},3`, `${team},3`]);
});

type Course = ReturnType<typeof courseWith>;

test.each<[string, (course: Course) => unknown]>([
  [
    "its points have changed",
    ({ root, adjust }) => {
      put(root, { "out/adjustments.csv": `${ADJUSTMENTS}work,1,Complaint` });
      adjust();
    },
  ],
  ["it was given to nobody", ({ grade }) => grade({ match: ["work="] })],
  [
    "it has moved without a gradebook",
    ({ grade }) => grade({ gradebook: undefined!, forget: ["gradebook"], match: ["work=bob"] }),
  ],
])("an imported grade leaves the wrong cell although %s in between", async (_, between) => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  await between(course);
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual([expect.stringMatching(/^bob,/)]);
});

test("the points of a replaced attempt go with those of the next one", async () => {
  const course = courseWith({ "out/adjustments.csv": "student,add,reason\n" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  renameSync(join(course.root, "class/work"), join(course.root, "class/again"));
  await course.grade({ match: ["again=ann"], forget: ["match"] });
  await course.grade({ match: ["again=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
});

test("a replaced attempt's total that was set by hand goes with the next attempt too", async () => {
  const course = courseWith({ "out/adjustments.csv": "student,total,reason\nwork,3,By hand" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  renameSync(join(course.root, "class/work"), join(course.root, "class/again"));
  put(course.root, { "out/adjustments.csv": "student,total,reason\n" });
  await course.grade({ match: ["again=ann"], forget: ["match"] });
  await course.grade({ match: ["again=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
});

test.each([{}, { gradebookStudent: "Student" }])(
  "lost points leave a renamed student's cell, with %j",
  async (options) => {
    const course = courseWith();
    await course.grade({ ...options, match: ["work=ann"] });
    await course.grade({ match: ["work=bob"] });
    put(course.root, { "book.csv": BOOK.replace("Ann A,ann,", "Ann Smith,ann,2") });
    course.adjust({ gradebook: course.gradebook });
    expect(course.cells()).toEqual(["bob,2"]);
  },
);

test("a student's new name is no change to her cell", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("Ann A", "Ann Smith") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toEqual(["ann,2"]);
  expect(course.said()).not.toContain("The cell of");
});

test("points move between two students who have the same login", async () => {
  const course = courseWith({ "book.csv": "name,login,id,grade\nAnn A,guest,1001,\nBob B,guest,1002,\n" });
  await course.grade({ roster: undefined!, gradebookColumn: "grade", gradebookMatch: ["work=1001"] });
  course.importAndExport();
  await course.grade({ roster: undefined!, gradebookMatch: ["work=1002"] });
  expect(course.cells()).toEqual(["1002,2"]);
});

test.each([
  ["takes Ann off the team", "", "Team 1", 'Ann A (ann): "Team 1" now belongs to Bob B (bob)'],
  ["has no teams", "", "", 'Bob B (bob): "Team 1" now belongs to nobody'],
])("without a roster, an export that %s stops the command", async (_, ann, bob, sentence) => {
  const header = "Student,Team,SIS Login ID,Raft (41)\nPoints Possible,,,3\n";
  const course = courseWith({ "class/Team 1/raft.py": "other" });
  for (const team of ["Team 1", "Team1"]) {
    put(course.root, { "book.csv": `${header}Ann A,${team},ann,\nBob B,Team 1,bob,\n` });
    await course.grade({ roster: undefined! });
    expect(course.cells()).toEqual(["ann,0", "bob,0"]);
  }
  put(course.root, { "book.csv": `${header}Ann A,${ann},ann,0\nBob B,${bob},bob,0\n` });
  await expect(course.grade({ roster: undefined! })).rejects.toThrow(sentence);
  await course.grade({ roster: undefined!, match: ["Team 1=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
});

test("a merge that lacks a shard leaves the points from that shard's adjustments", async () => {
  const { root, grade, adjust, imported } = courseWith({
    "class/bob/raft.py": "other",
    "two/adjustments.csv": "student,add,reason\ncyd,1,Oral exam",
    "book.csv": BOOK.replace("cyd,", "cyd,1"),
  });
  const [out, ...shards] = ["merged", "one", "two"].map((name) => join(root, name));
  for (const [i, shard] of shards.entries()) await grade({ out: shard, shard: { number: i + 1, of: 2 } });
  mergeFolders(shards, { out }, noListener);
  mergeFolders([shards[0]], { out, allowMissing: true }, noListener);
  adjust({ out });
  expect(imported(out)).toContain("cyd,1");
});

test("the points of a replaced attempt go with the next one, even if that is in another shard", async () => {
  const { root, grade } = courseWith({ "class/cyd/raft.py": "other", "book.csv": BOOK.replace("ann,", "ann,0") });
  const [merged, ...shards] = ["merged", "one", "two"].map((name) => join(root, name));
  const gradeAndMerge = async (match: string) => {
    for (const [i, out] of shards.entries())
      await grade({ out, shard: { number: i + 1, of: 2 }, match: [match], forget: ["match"] });
    mergeFolders(shards, { out: merged }, noListener);
  };
  await gradeAndMerge("work=ann");
  renameSync(join(root, "class/work"), join(root, "class/again"));
  await gradeAndMerge("again=ann");
  await gradeAndMerge("again=bob");
  expect(filesIn(merged)["gradebook.csv"]).toContain("ann,\n");
});

test("a removed adjustment leaves the gradebook of a merge that lacks a shard", async () => {
  const { root, grade, adjust } = courseWith({ "class/bob/raft.py": "other" });
  const [shard, out] = ["one", "merged"].map((name) => join(root, name));
  await grade({ out: shard, shard: { number: 1, of: 2 }, match: ["work=ann"] });
  mergeFolders([shard], { out, allowMissing: true }, noListener);
  const cells = ["cyd,1,Oral exam", ""].map((row) => {
    put(out, { "adjustments.csv": `student,add,reason\n${row}` });
    adjust({ out });
    return /cyd,.*/.exec(filesIn(out)["gradebook.csv"])![0];
  });
  expect(cells).toEqual(["cyd,1", "cyd,"]);
});

test("a shard leaves a former owner's cell, because another shard may have her grade", async () => {
  const course = courseWith({ "class/other/raft.py": "other" });
  const shard = { number: 1, of: 2 };
  await course.grade({ shard, match: ["work=ann", "other=bob"] });
  course.importAndExport();
  await course.grade({ shard, match: ["work=bob", "other=ann"] });
  expect(course.cells()).toHaveLength(2);
  expect(course.said()).not.toMatch(/no longer has a grade|has no submission, so/);
});

test("a merge withdraws the grade that a shard has left", async () => {
  const { root, grade } = courseWith({ "class/cyd/raft.py": "other" });
  const shards = ["one", "two"].map((name) => join(root, name));
  for (const match of ["work=ann", "work=bob"])
    for (const [i, out] of shards.entries()) await grade({ out, shard: { number: i + 1, of: 2 }, match: [match] });
  const result = jest.fn();
  mergeFolders(shards, { out: join(root, "merged") }, { ...noListener, result });
  expect(result.mock.calls.join().match(/\(\w+\) no longer/g)).toEqual(["(ann) no longer"]);
});

test("removing the total of an open submission leaves the points that its tests had earned", async () => {
  const course = courseWith({ "class/bob/raft.py": "other" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  rmSync(join(course.root, "class/bob"), { recursive: true });
  put(course.root, { "class/bob.zip": "damaged", "out/adjustments.csv": "student,total,reason\nbob,3,By hand" });
  await course.grade();
  put(course.root, { "out/adjustments.csv": ADJUSTMENTS });
  await course.grade();
  expect(course.cells()).toEqual(["ann,2", "bob,0"]);
});

test("the export of another section takes no grade away", async () => {
  const course = courseWith({ "class/cyd/raft.py": "other", "section.csv": BOOK.replace("Ann A,ann,\n", "") });
  await course.grade({ gradebookMatch: ["work=ann"] });
  course.importAndExport();
  course.adjust({ gradebook: join(course.root, "section.csv") });
  await course.grade({ gradebook: join(course.root, "section.csv") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toContain("ann,2");
});

test("a TA's roster keeps the other section out of her file, even with the whole download", async () => {
  const book = "Student,SIS Login ID,Section,Raft (41)\nAnn A,ann,A,\nBob B,bob,A,\nCyd C,cyd,B,\n";
  const files = { "class/bob/raft.py": "", "class/cyd/raft.py": "", "roster.csv": "login\nann", "book.csv": book };
  const course = courseWith(files);
  await course.grade({ match: ["work=ann"] });
  expect(filesIn(join(course.root, "out"))["gradebook.csv"].match(/^\w+/gm)).toEqual(["Student", "Ann", "Bob"]);
  expect(course.said()).toContain("Cyd C is in a section that the roster doesn't cover");
});

test("a second merge names the options that it replaces", async () => {
  const course = courseWith({ "newer.csv": BOOK });
  await course.grade({ match: ["work=ann"] });
  const out = join(course.root, "merged");
  const note = jest.fn();
  const merge = () => mergeFolders([join(course.root, "out")], { out }, { ...noListener, note });
  merge();
  merge();
  expect(note.mock.calls.join()).not.toContain("replace");
  course.adjust({ out, gradebook: join(course.root, "newer.csv") });
  merge();
  expect(note.mock.calls.join()).toContain("replace this folder's own: --gradebook");
});

test("points leave their old cell even if the new owner has another submission", async () => {
  const course = courseWith({ "class/bob/raft.py": "other" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
});

test("a cell stays if its owner is named in another way, gets a login, or loses her gradebook match", async () => {
  const course = courseWith({ "roster.csv": "name,id\nAnnie Z,1001\n" });
  await course.grade({ match: ["work=1001"], gradebookMatch: ["work=ann"] });
  put(course.root, { "roster.csv": "name,id,login\nAnnie Z,1001,az\n" });
  await course.grade({ match: ["work=Annie Z"] });
  course.importAndExport();
  await course.grade({ forget: ["gradebookMatch"] });
  expect(course.cells()).toEqual(["ann,2"]);
});

test("a grade that was entered on the platform stays", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("ann,", "ann,1") });
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual(["ann,1", "bob,2"]);
  expect(course.said()).toContain(
    "Ann A has no submission, and is left out of the file to import. The cell still has 1",
  );
});

test("a lost submission changes nothing until its grade is withdrawn, and a new one of that name counts", async () => {
  const course = courseWith({ "class/cyd/raft.py": "other" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  const published = filesIn(join(course.root, "out"));
  renameSync(join(course.root, "class/cyd"), join(course.root, "aside"));
  await expect(course.grade()).rejects.toThrow('Cyd C (cyd): "cyd" is gone. To withdraw that grade, add --match cyd=');
  expect(filesIn(join(course.root, "out"))).toEqual(published);
  await course.grade({ match: ["cyd="] });
  expect(course.cells()).toEqual(["ann,2"]);
  renameSync(join(course.root, "aside"), join(course.root, "class/cyd"));
  await course.grade();
  expect(course.cells()).toEqual(["ann,2", "cyd,0"]);
});

test("a match that overrules a login must be repeated for new files", async () => {
  const course = courseWith({ "class/cyd/raft.py": "" });
  await course.grade({ match: ["cyd=bob"] });
  put(course.root, { "class/cyd/raft.ts": "export class Raft {" });
  await expect(course.grade()).rejects.toThrow("If they belong to Cyd C (cyd), add --match cyd=cyd");
});

test("the report's first section has the lab, the date, a stray submission and the warnings, after a complaint too", async () => {
  const course = courseWith({ "class/Bob B/raft.py": "other" });
  for (const command of [course.grade, course.adjust]) {
    await command();
    const [section] = /<section id="attention">.*?<\/section>/s.exec(filesIn(join(course.root, "out"))["report.html"])!;
    expect(section).toMatch(
      /<h2>.* Lab 2A, as of \d+ \w+ 20\d\d<.*No student: 1.*>work<.*goes to Bob B.*Cyd C has no/s,
    );
  }
});

test("an absent student's points leave a new export once her row is removed", async () => {
  const course = courseWith({ "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Oral exam` });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  put(course.root, { "out/adjustments.csv": ADJUSTMENTS });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toEqual(["ann,2"]);
});

test("matches that contradict each other or the gradebook are refused", async () => {
  const { grade } = courseWith();
  await expect(grade({ match: ["work=ann"], gradebookMatch: ["work=bob"] })).rejects.toThrow("only the right one");
  await expect(grade({ gradebookMatch: ["work=kim"] })).rejects.toThrow('no student matches "kim"');
});

test("a saved match covers a new teammate", async () => {
  const course = courseWith({ "roster.csv": ROSTER.replace(/(ann|bob),/g, "$&work") });
  await course.grade({ gradebookMatch: ["work=ann+bob"] });
  put(course.root, { "roster.csv": ROSTER.replace(/,$/gm, ",work") });
  await course.grade();
  expect(course.cells()).toEqual(["ann,2", "bob,2", "cyd,2"]);
});

test("teammates' copies need the same adjustments if a third member could get either", async () => {
  const files = { "class/ann/raft.py": "", "class/bob/raft.py": "", "roster.csv": ROSTER.replace(/,$/gm, ",owls") };
  const course = courseWith({ ...files, "out/adjustments.csv": "student,add,reason\nbob,1,Report" });
  await expect(course.grade()).rejects.toThrow("each could count for Cyd C (cyd)");
});

test("a complaint can't forget a match, and isn't blocked by one whose student has left", async () => {
  const course = courseWith();
  await course.grade({ gradebookMatch: ["work=ann"] });
  expect(() => course.adjust({ forget: ["gradebook"] })).toThrow("needs the folder of submissions");
  put(course.root, { "book.csv": BOOK.replace("Ann A,ann,\n", "") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.said()).toContain('1 student has no row: "Ann A (ann)"');
});

test("the next assignment's export is reported by a regrade, and never read by a complaint", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("Raft (41)", "Paxos (42)") });
  await course.grade();
  expect(course.said()).toContain('The column was "Raft (41)", and is now "Paxos (42)".');
  put(course.root, { "book.csv": BOOK.replace("Raft (41)", "Quiz (43)") });
  course.adjust();
  expect(filesIn(join(course.root, "out"))["gradebook.csv"]).toContain("Paxos (42)");
});

test("a complaint says that Moodle needs a new worksheet", async () => {
  const course = courseWith({ "book.csv": "Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ann A,,3\n" });
  await course.grade({ match: ["work=ann"] });
  expect(course.said()).not.toContain("Moodle skips");
  put(course.root, { "out/adjustments.csv": `${ADJUSTMENTS}work,1,Complaint` });
  course.adjust();
  expect(course.said()).toContain("Moodle skips");
});
