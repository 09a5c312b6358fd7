/** After any correction, a grade is in the cells of its owners and in no others, or else the command stops. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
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
  return {
    root,
    gradebook,
    grade: (options: Partial<GradeOptions> = {}) =>
      gradeClass(join(root, "class"), { ...usual, ...machine, ...options }, listener),
    adjust: (options: Partial<GradeOptions> = {}) => adjustClass({ out, env: {}, ...options }, listener),
    importAndExport: () => put(root, { "book.csv": filesIn(out)["gradebook.csv"] }),
    cells: () => filesIn(out)["gradebook.csv"]?.match(/\w+,[\d.]+$/gm),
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
  await course.grade({ out, compare: join(course.root, "out"), match: ["work=bob"] });
  expect(filesIn(out)["gradebook.csv"]).toBe(BOOK.replace("bob,", "bob,2"));
});

test("a merged folder empties the same cells as its shards", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  await course.grade({ match: ["work=bob"] });
  const out = join(course.root, "merged");
  mergeFolders([join(course.root, "out")], { out }, noListener);
  expect(filesIn(out)["gradebook.csv"]).toBe(BOOK.replace("bob,", "bob,2"));
});

test("a first merge takes no grade away", async () => {
  const course = courseWith({ "class/bob/raft.py": "", "book.csv": BOOK.replace("bob,", "bob,0") });
  await course.grade({ roster: undefined!, gradebookMatch: ["bob=ann"] });
  const out = join(course.root, "merged");
  mergeFolders([join(course.root, "out")], { out }, noListener);
  expect(filesIn(out)["gradebook.csv"]).toContain("bob,0");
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

test("forgetting a wrong match empties its cell, in whatever order the exports are read", async () => {
  const course = courseWith({ "class/bob/raft.py": "" });
  await course.grade({ roster: undefined!, gradebookMatch: ["bob=ann"] });
  course.importAndExport();
  await course.grade({ roster: undefined!, forget: ["gradebookMatch"] });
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
  const imported = filesIn(join(course.root, "out"))["gradebook.csv"];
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
  ["it was unmatched", ({ grade }) => grade({ forget: ["match"] })],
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
  ["takes Ann off the team", "", "Team 1", ["bob,0"]],
  ["spells her team differently", "Team1", "Team 1", ["ann,0", "bob,0"]],
  ["has no teams", "", "", ["ann,0", "bob,0"]],
])("without a roster, a team's points follow an export that %s", async (_, ann, bob, cells) => {
  const header = "Student,Team,SIS Login ID,Raft (41)\nPoints Possible,,,3\n";
  const book = `${header}Ann A,Team 1,ann,\nBob B,Team 1,bob,\n`;
  const course = courseWith({ "class/Team 1/raft.py": "other", "book.csv": book });
  await course.grade({ roster: undefined! });
  put(course.root, { "book.csv": `${header}Ann A,${ann},ann,0\nBob B,${bob},bob,0\n` });
  await course.grade({ roster: undefined! });
  expect(course.cells()).toEqual(cells);
});

test("a merge that lacks a shard leaves the points from that shard's adjustments", async () => {
  const { root, grade, adjust } = courseWith({
    "class/bob/raft.py": "other",
    "two/adjustments.csv": "student,add,reason\ncyd,1,Oral exam",
    "book.csv": BOOK.replace("cyd,", "cyd,1"),
  });
  const [out, ...shards] = ["merged", "one", "two"].map((name) => join(root, name));
  for (const [i, shard] of shards.entries()) await grade({ out: shard, shard: { number: i + 1, of: 2 } });
  mergeFolders(shards, { out }, noListener);
  mergeFolders([shards[0]], { out, allowMissing: true }, noListener);
  adjust({ out });
  expect(filesIn(out)["gradebook.csv"]).toContain("cyd,1");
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

test("a merge withdraws the grade that a shard has left, and says so once", async () => {
  const { root, grade } = courseWith({ "class/cyd/raft.py": "other" });
  const shards = ["one", "two"].map((name) => join(root, name));
  for (const match of ["work=ann", "work=bob"])
    for (const [i, out] of shards.entries()) await grade({ out, shard: { number: i + 1, of: 2 }, match: [match] });
  const result = jest.fn();
  for (let i = 0; i < 2; i++) mergeFolders(shards, { out: join(root, "merged") }, { ...noListener, result });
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
  for (const path of ["class/work", "out/adjustments.csv"]) rmSync(join(course.root, path), { recursive: true });
  await course.grade({ forget: ["adjustments"], gradebook: join(course.root, "section.csv") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toContain("ann,2");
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

test("a grade that was entered on the platform stays, and so does that of a missing submission", async () => {
  const course = courseWith({ "class/cyd/raft.py": "" });
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("ann,", "ann,1").replace("cyd,", "cyd,0.00") });
  rmSync(join(course.root, "class/cyd"), { recursive: true });
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual(["ann,1", "bob,2", "cyd,0.00"]);
  expect(course.said()).not.toContain("The cell of Cyd");
  expect(course.said()).toContain("Ann A has no submission, so the cell is unchanged. It still has 1 point.");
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
  await expect(grade({ match: ["work=ann"], gradebookMatch: ["work=bob"] })).rejects.toThrow("name the same student");
  await expect(grade({ gradebookMatch: ["work=kim"] })).rejects.toThrow('no student matches "kim" in the gradebook');
});

test("a team's saved match must be given again after the team has changed", async () => {
  const course = courseWith({ "roster.csv": ROSTER.replace(/(ann|bob),/g, "$&work") });
  await course.grade({ gradebookMatch: ["work=ann+bob"] });
  put(course.root, { "roster.csv": ROSTER.replace(/,$/gm, ",work") });
  await expect(course.grade()).rejects.toThrow("and Cyd C (cyd), so the saved --gradebook-match is out of date");
  await course.grade({ gradebookMatch: ["work=ann+bob+cyd"] });
  expect(course.cells()).toEqual(["ann,2", "bob,2", "cyd,2"]);
});

test("a complaint can't forget a match, and isn't blocked by one whose student has left", async () => {
  const course = courseWith();
  await course.grade({ gradebookMatch: ["work=ann"] });
  expect(() => course.adjust({ forget: ["gradebook"] })).toThrow("needs the folder of submissions");
  put(course.root, { "book.csv": BOOK.replace("Ann A,ann,\n", "") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.said()).toContain("work matches no student in the gradebook");
});

test("the next assignment's export is reported by a regrade, and never read by a complaint", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("Raft (41)", "Paxos (42)") });
  await course.grade();
  expect(course.said()).toContain('The column was "Raft (41)", and is now "Paxos (42)".');
  rmSync(join(course.root, "out/gradebook.csv"));
  course.adjust();
  expect(course.cells()).toBeUndefined();
  expect(course.said()).toContain("To get a file to import");
});

test("a complaint says that Moodle needs a new worksheet", async () => {
  const course = courseWith({ "book.csv": "Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ann A,,3\n" });
  await course.grade({ match: ["work=ann"] });
  expect(course.said()).not.toContain("Moodle skips");
  put(course.root, { "out/adjustments.csv": `${ADJUSTMENTS}work,1,Complaint` });
  course.adjust();
  expect(course.said()).toContain("Moodle skips");
});
