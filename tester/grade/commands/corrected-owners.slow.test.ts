/** After any correction, a grade is in the cells of its owners and in no others, or else it is withheld. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { stringify } from "csv-stringify/sync";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { filesIn, folderWith, put } from "../folder/files.fixture";
import { readGradesFile } from "../folder/grades-file";
import { noListener } from "../listener";
import { Hearing } from "../students/listed.fixture";
import { adjustClass } from "./adjust-class";
import { gradeClass } from "./grade-class";
import type { GradeOptions } from "../class/resolve-options";
import { mergeFolders } from "./merge-folders";
import { LocalExecutor } from "../execute/local";

// Other suites test the control run, which would take most of this one's time.
LocalExecutor.prototype.check = () => Promise.resolve();

const BOOK = "Student,SIS Login ID,Raft (41)\nPoints Possible,,3\nAnn A,ann,\nBob B,bob,\nCyd C,cyd,\n";
const ROSTER = "name,login,team\nAnn A,ann,\nBob B,bob,\nCyd C,cyd,\n";
const ADJUSTMENTS = "student,add,reason\nwork,2,By hand\n";

const ERASED = "no submission; note: gradebook: the cell is empty, and an import erases what Canvas has there";
const MOVED = [
  `Ann A (ann)  2 → none  ${ERASED}`,
  'Bob B (bob)  none → 2  submission: "work"; adjustment: +2, "By hand"',
];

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
  const usual = { out, gradebook, roster: join(root, "roster.csv"), labs: ["2a/lone-server"], seeds: 1, env: {} };
  const machine = { jobs: 1, timeoutMs: 600_000, confined: { confinement: UNCONFINED } };
  /** Returns what the platform has after an import. A row of the file replaces the last cell of the same student. */
  const imported = (folder = out): string => {
    const rows = parse(filesIn(folder)["gradebook.csv"]);
    const cellOf = (row: string[]) => rows.find(([name]) => name === row[0])?.at(-1) ?? row.at(-1);
    return stringify(parse(filesIn(root)["book.csv"]).map((row) => [...row.slice(0, -1), cellOf(row)]));
  };
  const heard: Hearing[] = [];
  const hear = (folder = out): Hearing => heard[heard.push(new Hearing(folder)) - 1];
  return {
    root,
    gradebook,
    imported,
    grade: async (options: Partial<GradeOptions> = {}) => {
      const hearing = hear(options.out);
      return hearing.checked(
        await gradeClass(join(root, "class"), { ...usual, ...machine, ...options }, hearing.listener),
      );
    },
    adjust: (options: Partial<GradeOptions> = {}) => {
      const hearing = hear(options.out);
      return hearing.checked(adjustClass({ out, env: {}, ...options }, hearing.listener));
    },
    importAndExport: () => put(root, { "book.csv": imported() }),
    cells: () => imported().match(/\w+,[\d.]+$/gm),
    said: () => heard.flatMap(({ said }) => said).join("\n"),
    listed: () => heard.at(-1)!.listed,
  };
}

test("points that a match gave to one student leave her cell if another match takes them away", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual(["bob,2"]);
  expect(course.listed()).toEqual(MOVED);
});

test("a folder that takes over from another one empties the same cells", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  const out = join(course.root, "new");
  const options = { out, compare: join(course.root, "out"), match: ["work=bob"] };
  await course.grade(options);
  expect(course.imported(out)).toBe(BOOK.replace("bob,", "bob,2"));
  expect(course.listed()).toEqual(MOVED);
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
  await course.grade({ roster: undefined!, match: ["bob=ann"] });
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

test("correcting a wrong match empties its cell", async () => {
  const course = courseWith({ "class/bob/raft.py": "" });
  await course.grade({ roster: undefined!, match: ["bob=ann"] });
  course.importAndExport();
  expect((await course.grade({ roster: undefined!, forget: ["match"] })).exitCode).toBe(2);
  expect(course.said()).toContain("withdraw the old grade with --match bob=bob");
  await course.grade({ roster: undefined!, match: ["bob=bob"] });
  expect(course.cells()).toEqual(["bob,0"]);
});

test("lost points leave their cell, although the export is older than their import", async () => {
  const course = courseWith({ "out/adjustments.csv": `${ADJUSTMENTS}cyd,1,Oral exam` });
  const rowsIn = () => filesIn(join(course.root, "out"))["gradebook.csv"].match(/[a-z]{3},\d*$/gm);
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "out/adjustments.csv": ADJUSTMENTS });
  await course.grade({ match: ["work=bob"] });
  expect(rowsIn()).toEqual(["ann,", "bob,2", "cyd,"]);
});

test.each([
  ["work", { roster: undefined! }],
  ["Kites", { match: ["work=Kites"] }],
])("a complaint reaches the team %s, which only a column of the Canvas export names", async (team, options) => {
  const header = "Student,SIS Login ID,Section,Team,Raft (41)\nPoints Possible,,,,3\n";
  const course = courseWith({ "book.csv": `${header}Ann A,ann,A,${team},\nBob B,bob,A,${team},\n` });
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

test.each([
  [{}, ["bob,2"], ERASED],
  [{ gradebookStudent: "Student" }, ["ann,2", "bob,2"], "remove it by hand"],
])("lost points leave a renamed student's cell if the roster still finds her: %j", async (options, cells, words) => {
  const course = courseWith();
  await course.grade({ ...options, match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("Ann A,ann,", "Ann Smith,ann,2") });
  course.adjust({ gradebook: course.gradebook });
  expect((await course.grade({ match: ["work=bob"] })).exitCode).toBe(0);
  expect(course.listed()[0]).toContain(words);
  expect(course.cells()).toEqual(cells);
});

test("a student's new name is no change to her cell", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("Ann A", "Ann Smith") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toEqual(["ann,2"]);
  expect(course.listed()).toEqual([]);
});

test("points move between two students who have the same login", async () => {
  const course = courseWith({ "book.csv": "name,login,id,grade\nAnn A,guest,1001,\nBob B,guest,1002,\n" });
  await course.grade({ roster: undefined!, gradebookColumn: "grade", match: ["work=1001"] });
  course.importAndExport();
  await course.grade({ roster: undefined!, match: ["work=1002"] });
  expect(course.cells()).toEqual(["1002,2"]);
});

test.each([
  ["takes Ann off the team", "", "Team 1", 'Ann A (ann) has no grade, because "Team 1" now belongs to Bob B (bob)'],
  ["has no teams", "", "", 'Bob B (bob) has no grade, because "Team 1" now belongs to nobody'],
])("without a roster, an export that %s withholds a grade", async (_, ann, bob, sentence) => {
  const header = "Student,Team,SIS Login ID,Raft (41)\nPoints Possible,,,3\n";
  const course = courseWith({ "class/Team 1/raft.py": "other" });
  for (const team of ["Team 1", "Team1"]) {
    put(course.root, { "book.csv": `${header}Ann A,${team},ann,\nBob B,Team 1,bob,\n` });
    await course.grade({ roster: undefined! });
    expect(course.cells()).toEqual(["ann,0", "bob,0"]);
  }
  put(course.root, { "book.csv": `${header}Ann A,${ann},ann,0\nBob B,${bob},bob,0\n` });
  expect((await course.grade({ roster: undefined! })).exitCode).toBe(2);
  expect(course.said()).toContain(sentence);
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
  expect(course.said()).not.toMatch(/withdrawn|erases/);
});

test("a merge withdraws the grade that a shard has left", async () => {
  const { root, grade } = courseWith({ "class/cyd/raft.py": "other" });
  const shards = ["one", "two"].map((name) => join(root, name));
  for (const match of ["work=ann", "work=bob"])
    for (const [i, out] of shards.entries()) await grade({ out, shard: { number: i + 1, of: 2 }, match: [match] });
  const hearing = new Hearing(join(root, "merged"));
  mergeFolders(shards, { out: join(root, "merged") }, hearing.listener);
  expect(hearing.listed).toEqual([`Ann A (ann)  none  ${ERASED}`]);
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
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  course.adjust({ gradebook: join(course.root, "section.csv") });
  await course.grade({ gradebook: join(course.root, "section.csv") });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toContain("ann,2");
});

test("a TA's file has only her roster's students and those of a match, even with the whole download", async () => {
  const files = { "class/bob/raft.py": "", "class/cyd/raft.py": "", "roster.csv": "login\nann" };
  const course = courseWith(files);
  await course.grade({ match: ["work=ann", "bob=bob"] });
  expect(filesIn(join(course.root, "out"))["gradebook.csv"].match(/^\w+/gm)).toEqual([
    "Student",
    "Points",
    "Ann",
    "Bob",
  ]);
  expect(course.said()).toContain("aren't on the roster: Bob B; Cyd C.");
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

test("a cell stays if its owner is named in another way, or gets a login", async () => {
  const course = courseWith({ "roster.csv": "name,id\nAnnie Z,1001\n" });
  await course.grade({ match: ["work=1001"] });
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "roster.csv": "name,id,login\nAnnie Z,1001,az\n" });
  await course.grade({ match: ["work=Annie Z"] });
  course.importAndExport();
  await course.grade();
  expect(course.cells()).toEqual(["ann,2"]);
});

test("a grade that was entered on the platform stays", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  put(course.root, { "book.csv": BOOK.replace("ann,", "ann,1") });
  await course.grade({ match: ["work=bob"] });
  expect(course.cells()).toEqual(["ann,1", "bob,2"]);
  expect(course.listed()[0]).toBe("Ann A (ann)  2 → none  no submission; note: gradebook: the cell keeps its 1 point");
});

test("a lost submission changes no cell until its grade is withdrawn, and a new one of that name counts", async () => {
  const course = courseWith({ "class/cyd/raft.py": "other" });
  await course.grade({ match: ["work=ann"] });
  course.importAndExport();
  renameSync(join(course.root, "class/cyd"), join(course.root, "aside"));
  for (const command of [course.grade, course.grade, async () => ({ exitCode: course.adjust() })]) {
    expect((await command()).exitCode).toBe(2);
    expect(course.cells()).toEqual(["ann,2", "cyd,0"]);
  }
  expect(course.said()).toContain(
    '"cyd" is gone. Put it back or download it again, or withdraw the old grade with --match cyd=',
  );
  await course.grade({ match: ["cyd="] });
  expect(course.cells()).toEqual(["ann,2"]);
  renameSync(join(course.root, "aside"), join(course.root, "class/cyd"));
  await course.grade();
  expect(course.cells()).toEqual(["ann,2", "cyd,0"]);
});

test("the report has the lab, the date and a stray submission, after a complaint too", async () => {
  const course = courseWith({ "class/Bob B/raft.py": "other" });
  for (const command of [course.grade, course.adjust]) {
    await command();
    const [section] = /<section id="attention">.*?<\/section>/s.exec(filesIn(join(course.root, "out"))["report.html"])!;
    expect(section).toMatch(/<h2>.* Lab 2A, as of \d+ \w+ 20\d\d<.*No student: 1.*>work</s);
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

test("a match for an unknown student is refused", async () => {
  const { grade } = courseWith();
  await expect(grade({ match: ["work=kim"] })).rejects.toThrow('no student matches "kim"');
});

test("a saved match covers a new teammate", async () => {
  const course = courseWith({ "roster.csv": ROSTER.replace(/(ann|bob),/g, "$&work") });
  await course.grade({ match: ["work=ann+bob"] });
  put(course.root, { "roster.csv": ROSTER.replace(/,$/gm, ",work") });
  await course.grade();
  expect(course.cells()).toEqual(["ann,2", "bob,2", "cyd,2"]);
});

test("a complaint can't forget a match, and isn't blocked by one whose student has left", async () => {
  const course = courseWith();
  await course.grade({ match: ["work=ann"] });
  expect(() => course.adjust({ forget: ["match"] })).toThrow("needs the folder of submissions");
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

test("a complaint names the box without which Moodle skips a new grade", async () => {
  const course = courseWith({ "book.csv": "Identifier,Full name,Grade,Maximum Grade\nParticipant 7,Ann A,,3\n" });
  await course.grade({ match: ["work=ann"] });

  put(course.root, { "out/adjustments.csv": `${ADJUSTMENTS}work,1,Complaint` });
  course.adjust();
  expect(course.said()).toContain("modified more recently");
});

const NO_ADJUSTMENTS = { "out/adjustments.csv": "student,add,reason\n" };
const NO_BOOK = { gradebook: undefined! };

/** Returns each submission's students in the last grades. */
function ownersIn({ graded }: Awaited<ReturnType<Course["grade"]>>): string[] {
  return graded!.grades.flatMap(({ submission, students = [] }) =>
    students.map(({ login }) => `${submission}=${login}`),
  );
}

test.each([
  ["Ann Smith,7001,smith", "ann=smith"],
  ["Ann Lee,7001,lee", "ann=lee"],
  ["Ann Smith,7001,ann", "ann=ann"],
  ["Dov Tal,7002,dov", "ann=ann"],
])("a roster that changes to %j doesn't stop the command", async (after, owner) => {
  const course = courseWith({ "class/ann/raft.py": "other", "roster.csv": "name,id,login\nAnn Lee,7001,ann" });
  await course.grade(NO_BOOK);
  put(course.root, { "roster.csv": `name,id,login\n${after}` });
  expect(ownersIn(await course.grade(NO_BOOK))).toEqual([owner]);
});

test("an adjustment follows a student to her new login", async () => {
  const course = courseWith({ "out/adjustments.csv": "student,add,reason\nal,2,Bonus" });
  for (const login of ["al", "smith"]) {
    put(course.root, { "roster.csv": `name,id,login\nAnn A,1,${login}` });
    await course.grade({ ...NO_BOOK, match: ["work=1"] });
  }
  expect(course.listed()).toEqual([]);
  expect(filesIn(join(course.root, "out"))["grades.csv"]).toContain("Bonus");
});

test("a withdrawn cell isn't emptied again while the export shows it empty", async () => {
  const course = courseWith();
  const hasAnn = (): boolean => filesIn(join(course.root, "out"))["gradebook.csv"].includes("ann,");
  await course.grade({ match: ["work=ann"] });
  await course.grade({ match: ["work=bob"] });
  expect(hasAnn()).toBe(true);
  for (const command of [course.adjust, course.grade, course.adjust]) {
    await command();
    expect(hasAnn()).toBe(false);
  }
});

test("a complaint gives no cell to a submission that the grading matched to nobody, and so couldn't time", async () => {
  const header = "name,login,submitted,grade\n";
  const course = courseWith({ ...NO_ADJUSTMENTS, "book.csv": `${header}Bob B,bob,,\n` });
  await course.grade({ roster: undefined!, due: "2026-12-07 23:59", latePenalty: 10 });
  put(course.root, { "book.csv": `${header}Ann A,work,2026-12-09 10:00,\n` });
  course.adjust({ gradebook: course.gradebook });
  expect(course.cells()).toBeNull();
  expect(course.said()).toContain("add the class folder");
});

test("a complaint adds no row for namesakes who have no id", async () => {
  const course = courseWith({ "roster.csv": "name,team\nKim Lee,work\nKim Lee,other\n" });
  const rowsIn = () => readGradesFile(join(course.root, "out")).students!.map(({ key, listedBy }) => [key, listedBy]);
  await course.grade();
  const before = rowsIn();
  course.adjust();
  expect(rowsIn()).toEqual(before);
});

test("a match stops if its word means both a student and another team", async () => {
  const course = courseWith({ "roster.csv": ROSTER.replace("bob,", "bob,ann") });
  await expect(course.grade({ match: ["work=ann"] })).rejects.toThrow("is both a team and Ann A (ann)");
});

describe("an extension in Moodle's worksheet", () => {
  const status = '"Submitted for grading - Extension granted until: Thursday, 10 December 2026, 11:59 PM"';
  const book = `Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)
Participant 7,Ann A,ann,${status},,3,"Wednesday, 9 December 2026, 2:00 AM"\n`;
  const late = { due: "2026-12-07 23:59", timeZone: "UTC", latePenalty: 10, match: ["work=ann"] };
  const daysLateWith = async (course: Course, extension: string) => {
    put(course.root, { "roster.csv": `name,login,submitted,extension\nAnn A,ann,2026-12-09 02:00,${extension}` });
    return (await course.grade(late)).graded!.grades[0].lateness?.days;
  };

  test("counts, and a shorter one on the roster doesn't end it", async () => {
    const course = courseWith({ "book.csv": book });
    expect(await daysLateWith(course, "")).toBeUndefined();
    for (const extension of ["1 day", "2026-12-08 10:00"])
      expect(await daysLateWith(course, extension)).toBeUndefined();
  });

  test("isn't implied by a later due date, if there is a roster", async () => {
    const course = courseWith({ "book.csv": book.replace("Status", "Due date").replace(status, "2026-12-12 12:00") });
    expect(await daysLateWith(course, "")).toBe(2);
  });

  test("is read in a zone that the command names", async () => {
    const course = courseWith({ "book.csv": book });
    await course.grade({ ...late, roster: undefined! });
    expect(course.said()).toContain("Times without a zone are read in UTC.");
    expect(course.said()).not.toMatch(/Columns ignored:.*Status/);
  });
});
