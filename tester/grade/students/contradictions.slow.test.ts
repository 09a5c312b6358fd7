/** If two sources contradict each other about a student, the command stops or withholds her grade, and names her. */
import { rmSync } from "node:fs";
import { objectionToUpload } from "../class/lone-submission";
import { mergeFolders } from "../class/merge-folders";
import { filesIn } from "../folder/files.fixture";
import { noListener } from "../listener";
import { isWithheld } from "../result";
import {
  BOOK,
  LATE,
  earning,
  RAFT,
  ADJUSTMENTS,
  courseWith,
  WORKSHEET,
  GRANTED,
  gradescopeExport,
  ANN,
  BOTH,
  TIMES,
  PAIR,
  SWAP,
  TEAM,
  worksheetWith,
} from "./course.fixture";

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
  expect(filesIn(at("out"))["gradebook.csv"]).toContain("ann,2.5");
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

describe.each<[string, Record<string, string>, string[]]>([
  ["on time by the time of Bob B", { ...BOTH, "roster.csv": TIMES }, SWAP],
  [
    "the time in the row of Ann A (ann) may be that of",
    { ...ANN, "class/work/raft.ts": RAFT, "roster.csv": TIMES },
    ["ann=", "work=ann"],
  ],
  [
    "2 days late by the gradebook",
    {
      "class/Ann A/raft.ts": RAFT,
      "roster.csv": "name,submitted,extension\nAnn A,2026-12-09 10:00,3\n",
      "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,Submitted,,,2026-12-09 10:00\n`,
    },
    [],
  ],
  ["may have an extension: Bob B", { ...PAIR, "roster.csv": "login\nann\n" }, []],
  [
    "may have an extension: Bob B",
    { ...PAIR, "roster.csv": "login\nann\n", "book.csv": BOOK.replace("Bob B,2,bob,\n", "") },
    [],
  ],
  [
    "may have an extension: Bob B",
    {
      "class/Team 1/raft.ts": RAFT,
      "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,,Team 1,,\nParticipant 8,Bob B,${GRANTED},Team 1,,\n`,
      "roster.csv": "name,team,submitted\nAnn A,Team 1,2026-12-09 10:00\n",
    },
    [],
  ],
  ["its times differ", { "class/aann_1_90001_raft.ts": RAFT, "roster.csv": TIMES }, []],
  [
    "it has a LATE flag",
    { "class/aann_LATE_1_90001_raft.ts": RAFT, "roster.csv": TIMES.replace("2026-12-09 10:00", "") },
    [],
  ],
])("doubt %# about the late days, %s,", (words, files, match) => {
  test("withholds the grade until a row with 0 points confirms them", async () => {
    const { grade, adjust, write, warnings, imported } = courseWith(files);
    const { exitCode, graded } = await grade({ ...LATE, match });
    expect([exitCode, adjust()]).toEqual([2, 2]);
    expect(warnings()).toContain(words);
    expect(imported()).not.toContain("Ann A");
    const rows = graded!.grades.map(({ submission }) => `${submission},0,Checked\n`);
    write({ "out/adjustments.csv": `submission,add,reason\n${rows.join("")}` });
    expect([adjust(), (await grade()).exitCode]).toEqual([0, 0]);
    expect(imported()).toContain("Ann A");
  });

  test("withholds nothing without a penalty", async () => {
    expect((await courseWith(files).grade({ ...LATE, latePenalty: 0, match })).exitCode).toBe(0);
  });
});

test.each([
  [TIMES, ["ann=ann"]],
  [TIMES.replace("12-09", "12-05"), SWAP],
])("match %# changes no late days, so it withholds nothing", async (roster, match) => {
  expect((await courseWith({ ...BOTH, "roster.csv": roster }).grade({ ...LATE, match })).exitCode).toBe(0);
});

test("a settled doubt stays settled if its sentence changes, but not if its late days do", async () => {
  const { grade, write } = courseWith({ ...BOTH, "roster.csv": TIMES });
  expect((await grade({ ...LATE, match: SWAP })).exitCode).toBe(2);
  write({ "out/adjustments.csv": "submission,add,reason\nann,0,Checked\nbob,0,Checked" });
  expect((await grade()).exitCode).toBe(0);
  write({ "book.csv": BOOK.replace("Ann A", "Ann Smith") });
  expect((await grade()).exitCode).toBe(0);
  write({ "roster.csv": TIMES.replace("12-09", "12-10") });
  expect((await grade()).graded!.grades.map(isWithheld)).toEqual([true, true]);
});

test("a row with 0 points doesn't confirm a later doubt", async () => {
  const { grade, write } = courseWith({
    "class/aann_1_90001_raft.ts": RAFT,
    "roster.csv": "login\nann\nbob\n",
    "out/adjustments.csv": `${ADJUSTMENTS}ann,0,Rejected`,
  });
  expect((await grade(LATE)).exitCode).toBe(0);
  write({ "roster.csv": TIMES });
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
});

test.each([
  ["time", { "roster.csv": TIMES }, { "roster.csv": TIMES.replace("12-09", "12-10") }],
  [
    "total",
    { "out/adjustments.csv": "student,total,reason\nann,1,Old" },
    { "out/adjustments.csv": "student,total,reason\nann,1,New" },
  ],
])("new files have no grade while they have their old %s", async (_, old, renewed) => {
  const { grade, write } = courseWith({ ...ANN, ...old });
  await grade(LATE);
  write({ "class/ann/raft.ts": `${RAFT};` });
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
  write(renewed);
  expect((await grade()).exitCode).toBe(0);
});

test.each(["ann,no partner,A\nbob,no partner,A", "ann,(working alone),\nbob,(working alone),"])(
  "the team in %j has no grade until a match confirms it",
  async (rows) => {
    const { grade, warnings, imported } = courseWith({ ...ANN, "roster.csv": `login,team,section\n${rows}` });
    expect((await grade()).exitCode).toBe(2);
    expect(warnings()).toMatch(/to Bob B \(bob\)\. But .* --match \S*ann=ann\+bob/);
    expect(imported()).not.toContain("bob");
    await grade({ match: ["ann=ann+bob"] });
    expect((await grade()).exitCode).toBe(0);
    expect(imported()).toContain("bob,1.5");
  },
);

test.each([
  ["starter/raft.ts", "raft.ts"],
  ["raft.ts", "raft_2a.ts"],
])("%s is graded, and the other Raft in %s is named", async (main, other) => {
  const { at, grade, warnings } = courseWith({ [`class/ann/${main}`]: RAFT, [`class/ann/${other}`]: `${RAFT};` });
  const { exitCode, graded } = await grade();
  const note = `${other} holds another Raft, which was not graded.`;
  expect([exitCode, objectionToUpload(at("class/ann"), undefined, noListener)]).toEqual([0, undefined]);
  expect(graded!.grades[0].notes).toContain(note);
  expect(warnings()).toContain(`ann: ${note}`);
});

test("withdrawn points stay if they may be a colleague's", async () => {
  const { grade, write, warnings, imported } = courseWith({ ...BOTH, "roster.csv": "login\nann\nbob\n" });
  await grade();
  write({ "roster.csv": "login\nann\n", "book.csv": BOOK.replace("bob,", "bob,1.5") });
  expect((await grade({ match: ["bob="] })).exitCode).toBe(2);
  expect(imported()).not.toContain("bob");
  expect(warnings()).toMatch(/Bob B \(bob\) .* or a colleague/);
  write({ "book.csv": BOOK.replace("Bob B,2,bob,\n", "") });
  expect((await grade()).exitCode).toBe(0);
});

test("a student who has moved to another section gets no cell that would erase her new grade", async () => {
  const { grade, write, warnings, imported } = courseWith({ ...BOTH, "roster.csv": "login\nann\nbob\n" });
  await grade();
  write({ "roster.csv": "login\nann\n" });
  await grade({ match: ["bob="] });
  expect(imported()).not.toContain("bob");
  expect(warnings()).toMatch(/Bob B \(bob\) .* remove it on the platform/);
});

test.each([
  ["2026-12-06", 0],
  ["2026-12-09", 2],
])("a teammate's discarded upload of %s gives the exit code %i", async (day, exitCode) => {
  const roster = `login,team,submitted\nann,owls,2026-12-07 10:00\nbob,owls,${day} 10:00\n`;
  const { grade } = courseWith({ ...BOTH, "roster.csv": roster });
  expect(await grade({ ...LATE, match: ["bob="] })).toMatchObject({ exitCode });
});

test("a column that also names an elective is reported as a guess", async () => {
  const { grade, warnings } = courseWith({ ...ANN, "book.csv": BOOK.replace("Raft", "Lab 2A + 4A") });
  await grade();
  expect(warnings()).toContain("is the right column");
});

test("naming a lab part doesn't confirm the points that were given for no submission", async () => {
  const { grade, write } = courseWith({ ...ANN, "out/adjustments.csv": `${ADJUSTMENTS}bob,2,Emailed` });
  await grade();
  write({ ...BOTH, "out/adjustments.csv": "student,add,reason,lab\nbob,2,Emailed,2A" });
  expect((await grade()).exitCode).toBe(2);
});

test.each([
  ["owls", "foxes", 2],
  ["owls", "Default group", 2],
  ["Monday", "Tuesday", 0],
])("teammates whom the export has in %s and %s give the exit code %i", async (ann, bob, exitCode) => {
  const { grade } = courseWith({ ...ANN, ...TEAM, "book.csv": `Username,Group,Grade\nann,${ann},\nbob,${bob},\n` });
  expect(await grade()).toMatchObject({ exitCode });
});

test.each([
  ["34:01:00", 2],
  ["00:00:00", 0],
])("a late student whom Gradescope finds on time, beside one who is %s late, gives %i", async (span, exitCode) => {
  const roster = `login,submitted,Lateness (H:M:S)\nann,2026-12-09 10:00,00:00:00\nbob,2026-12-09 10:00,${span}`;
  const { grade, warnings, imported } = courseWith({ ...BOTH, "roster.csv": roster });
  expect(await grade(LATE)).toMatchObject({ exitCode });
  expect(warnings()).toContain("row 2 (ann)");
  expect(imported()).toContain("bob,1.2");
});

test("a column of slip days that doesn't count is reported", async () => {
  const { grade, warnings } = courseWith({ ...ANN, "roster.csv": "login,extension,Slip days\nann,,2\nbob,,0" });
  await grade(LATE);
  expect(warnings()).toContain("but has no effect: row 2 (ann).");
});

test("a bad cell doesn't cost a classmate her extension", async () => {
  const book = "Username,Grade,extension\nann,,3\nbob,,soon\n";
  await expect(courseWith({ ...BOTH, "roster.csv": TIMES, "book.csv": book }).grade(LATE)).rejects.toThrow("soon");
});

test("a range in a roster's header includes its middle", async () => {
  const { grade, imported } = courseWith({ ...ANN, "roster.csv": "login,Team,Team (2A-2C)\nann,x,owls\nbob,y,owls" });
  await grade({ labs: ["2b/basic-agreement"] });
  expect(imported()).toContain("bob,1.5");
});

test.each([
  ["time", "ann,owls,,\n", "bob,owls,2026-12-09 10:00,\n"],
  ["extension", "ann,owls,2026-12-09 10:00,\n", "bob,owls,,2\n"],
])("a team that loses a member's %s waits until the roster has it again", async (what, ann, bob) => {
  const rosterOf = (rows: string) => ({ "roster.csv": `login,team,submitted,extension\n${rows}` });
  const { grade, adjust, write, warnings } = courseWith({ ...ANN, ...rosterOf(ann + bob) });
  await grade(LATE);
  write({ ...rosterOf(ann), "book.csv": BOOK.replace("Bob B,2,bob,\n", "") });
  expect([(await grade()).exitCode, (await grade()).exitCode, adjust()]).toEqual([2, 2, 2]);
  expect(warnings()).toContain("with Bob B (bob) on the team");
  write(rosterOf(`ann,owls,2026-12-09 10:00,${what === "time" ? "" : 2}`));
  expect((await grade()).exitCode).toBe(0);
});

test.each<[string, Record<string, string>]>([
  [
    "the download is out of date",
    {
      "class/Ann A_7_assignsubmission_file/raft.ts": RAFT,
      "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,No submission,,,`,
    },
  ],
  [
    "that of Bob B (bob) is late",
    { ...ANN, "class/bob/raft.ts": RAFT, "roster.csv": "login,team,submitted\nann,owls,\nbob,owls,2026-12-09 10:00" },
  ],
])("work without a time isn't taken to be on time: %s", async (words, files) => {
  const { grade, warnings } = courseWith(files);
  expect((await grade(LATE)).exitCode).toBe(2);
  expect(warnings()).toContain(words);
});

test.each([
  ["Ann Kay", "ann@example.org", 2],
  ["Ann Ames", "ann@example.org", 0],
])("the author %s, %s, with an unknown id gives the exit code %i", async (name, email, exitCode) => {
  const { grade } = courseWith({
    "class/submission_901/raft.ts": RAFT,
    "class/submission_metadata.yml": `submission_901:\n  :submitters:\n  - :name: ${name}\n    :sid: '9'\n    :email: ${email}\n`,
    "book.csv": BOOK.replace("Ann A", "Ann Ames"),
  });
  expect(await grade()).toMatchObject({ exitCode });
});

test("a repeated adjustment, and a total above the maximum, get a warning", async () => {
  const { grade, warnings } = courseWith({ ...ANN, "out/adjustments.csv": `${ADJUSTMENTS}ann,1,Bonus\nAnn A,1,Bonus` });
  await grade();
  expect(warnings()).toMatch(/above the maximum[^]*same adjustment twice/);
});

test.each<[string, string, Record<string, string>, string[]]>([
  ["for no submission", "student,total,reason\nbob,0,Old", BOTH, []],
  ["for no submission", "student,add,reason\nbob,2,Old", BOTH, []],
  ["now reaches Ann A (ann) and Bob B (bob)", "student,add,reason\nann,-1,Old", TEAM, []],
  ["now reaches Bob B (bob)", "submission,add,reason\nann,-1,Old", {}, ["ann=bob"]],
])("adjustment %# needs a new reason once its files or students change: %s", async (words, table, changed, match) => {
  const { grade, adjust, write, warnings } = courseWith({
    ...ANN,
    "roster.csv": "login\nann\nbob\n",
    "out/adjustments.csv": table,
  });
  expect((await grade()).exitCode).toBe(0);
  write(changed);
  expect([(await grade({ match })).exitCode, adjust(), (await grade()).exitCode]).toEqual([2, 2, 2]);
  expect(warnings()).toContain(words);
  write({ "out/adjustments.csv": table.replace("Old", "New") });
  expect([adjust(), (await grade()).exitCode]).toEqual([0, 0]);
});

test("a total for no submission doesn't pass to work that first had to wait for a match", async () => {
  const { grade, write, warnings } = courseWith({ ...ANN, "out/adjustments.csv": "student,total,reason\nbob,0,Old" });
  await grade();
  write({ "class/bob-or-not/raft.ts": RAFT });
  expect((await grade()).graded!.absent![0].open).toBeDefined();
  expect((await grade({ match: ["bob-or-not=bob"] })).exitCode).toBe(2);
  expect(warnings()).toContain("for no submission");
});

test.each([
  ["out/adjustments.csv", "login,Last name,add,reason\nann,B,1,x", "doesn't fit Ann A", ",B", ",A"],
  ["out/adjustments.csv", "login,Last name,add,reason\nann,Young,1,x", "doesn't fit Ann A", "Young", "A"],
  ["out/adjustments.csv", "login,First name,add,reason\nann,Bob,1,x", "doesn't fit Ann A", "Bob", "Nancy"],
  ["out/adjustments.csv", "login,First name,Last name,add,reason\nann,Cy,Young,1,x", "doesn't fit Ann A", "Cy", "Ann"],
  ["out/adjustments.csv", "login,task,add,reason\nann,Lab 2B,1,x", "not a graded lab part", "2B", "2A"],
  ["out/adjustments.csv", "login,add (%),reason\nann,1,x", "enter points", "%", "points"],
  ["roster.csv", "login,lab,extension\nann,2B,3", "is not Lab 2A", "2B", "2A"],
  ["roster.csv", "login,extension (%)\nann,3", "unit that isn't supported", "%", "days"],
])("%s with %j stops the command", async (file, text, words, wrong, right) => {
  const { grade, write } = courseWith({ ...ANN, [file]: text });
  await expect(grade(LATE)).rejects.toThrow(words);
  write({ [file]: text.replace(wrong, right) });
  expect((await grade(LATE)).exitCode).toBe(0);
});

test("files in a folder with a classmate's name need a match", async () => {
  const { grade } = courseWith({ "class/ann/bob/raft.ts": RAFT, "class/bob/bob/raft.ts": RAFT });
  expect([(await grade()).exitCode, (await grade({ match: ["ann=ann"] })).exitCode]).toEqual([2, 0]);
});

test.each([
  ["raft.ts", RAFT, 2],
  ["starter/raft.ts", RAFT, 2],
  ["raft.ts", 'export { Raft } from "./aann_1_90001_raft";', 0],
])("a platform's upload beside %s with %j gives exit code %d", async (main, text, code) => {
  const { grade } = courseWith({ [`class/ann/${main}`]: text, "class/ann/aann_1_90001_raft.ts": `${RAFT};` });
  expect((await grade()).exitCode).toBe(code);
});

test("a roster's time overrides Gradescope's, unless a match has moved the submission", async () => {
  const { grade, warnings, imported } = courseWith({
    ...gradescopeExport(["Ann A", "", "ann"]),
    "class/submission_901/raft.ts": RAFT,
    "roster.csv": TIMES.replace("12-09", "12-05"),
  });
  const { exitCode, graded } = await grade(LATE);
  const [{ submission }] = graded!.grades;
  expect([exitCode, (await grade({ match: [`${submission}=ann`] })).exitCode]).toEqual([0, 0]);
  expect(imported()).toContain("ann,1.5");
  expect((await grade({ match: [`${submission}=bob`] })).exitCode).toBe(2);
  expect(warnings()).toContain("its times differ");
});

test.each([
  ["Owls", 0],
  ["Foxes", 2],
])("an owl's folder with the group %s gives the exit code %i", async (group, exitCode) => {
  const book = `${WORKSHEET}\nParticipant 7,Ann A,,Owls,,\nParticipant 8,Bob B,,Foxes,,`;
  const { grade } = courseWith({ [`class/${group}-Ann A_7_assignsubmission_file/raft.ts`]: RAFT, "book.csv": book });
  expect(await grade()).toMatchObject({ exitCode });
});

test.each([
  ["Extension (2A)", "3,none", 1.2],
  ["Extension (2A)", "3,-", 1.5],
  ["Due date", "1,2026-12-10", 1.5],
  ["Due date", "3,2026-12-08", 1.5],
])("an extension beside %s, as in %s, gives %d points", async (header, cells, points) => {
  const roster = `login,submitted,Extension,${header},Approved\nann,2026-12-09 10:00,${cells},yes`;
  const { grade, imported, warnings } = courseWith({ ...ANN, "roster.csv": roster });
  await grade(LATE);
  expect(imported()).toContain(`ann,${points}`);
  expect(warnings()).toContain("as its own cell says");
});

test("a tutorial in a folder's name isn't taken for the team with its number", async () => {
  const { grade } = courseWith({
    "class/Group 1-Ann A_7_assignsubmission_file/raft.ts": RAFT,
    "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,,Group 1,,\nParticipant 8,Bob B,,Group 2,,`,
    "roster.csv": "name,team\nAnn A,Team 5\nBob B,Team 1",
  });
  expect((await grade()).exitCode).toBe(0);
});

test("a team that the export has dissolved shares no grade", async () => {
  const { grade } = courseWith({
    ...ANN,
    "roster.csv": "login,team\nann,hawks\nbob,hawks\ncy,owls\ndee,foxes",
    "book.csv": "Username,Group,Grade\nann,owls,\nbob,foxes,\ncy,owls,\ndee,foxes,",
  });
  expect((await grade()).exitCode).toBe(2);
});

test("an extension that may be another assignment's is reported", async () => {
  const { grade, warnings } = courseWith({ ...ANN, "roster.csv": "login,Extension (midterm)\nann,2" });
  await grade(LATE);
  expect(warnings()).toContain("counts for this assignment: row 2 (ann)");
});

test("a late teammate's missing copy doesn't make a punctual one late", async () => {
  const roster = "login,team,submitted\nann,owls,2026-12-06 10:00\nbob,owls,2026-12-09 10:00";
  const { at, grade, imported } = courseWith({ ...ANN, "class/bob/raft.ts": RAFT, "roster.csv": roster });
  await grade(LATE);
  rmSync(at("class/bob"), { recursive: true });
  expect((await grade()).exitCode).toBe(2);
  expect(imported()).not.toContain("ann");
  expect((await grade({ due: "2026-12-08 23:59" })).exitCode).toBe(2);
});

test("an unknown column of deadlines stops the command", async () => {
  const { grade } = courseWith({ ...ANN, "roster.csv": "login,New deadline\nann,2026-12-10\nbob," });
  await expect(grade(LATE)).rejects.toThrow("may contain extensions");
});

test.each([
  ["tutorial", "1A", "1B"],
  ["Lab", "Lab 01", "Lab 02"],
  ["Lab", "2B", "9F"],
])("a column %s with %s and %s lists sections", async (header, one, other) => {
  const { grade } = courseWith({ ...ANN, "roster.csv": `login,${header},extension\nann,${one},3\nbob,${other},` });
  expect((await grade(LATE)).exitCode).toBe(0);
});

test("an outdated total that an older release counted still counts, until the files change again", async () => {
  const { at, grade, adjust, write } = courseWith({ ...ANN, "out/adjustments.csv": "student,total,reason\nann,1,Old" });
  await grade();
  write({ "class/ann/raft.ts": `${RAFT};` });
  await grade();
  const stored: unknown = JSON.parse(filesIn(at("out"))["grades.json"]);
  write({ "out/grades.json": JSON.stringify(stored, (key, value: unknown) => (key === "doubts" ? undefined : value)) });
  expect([adjust(), (await grade()).exitCode]).toEqual([0, 0]);
  write({ "class/ann/raft.ts": `${RAFT};;` });
  expect((await grade()).exitCode).toBe(2);
});

test.each(["Total (before)", "Total (points)"])("a column %s is ignored beside an amount", async (header) => {
  const { grade, imported } = courseWith({
    ...ANN,
    "out/adjustments.csv": `student,${header},add,reason\nann,1.5,1,x`,
  });
  await grade();
  expect(imported()).toContain("ann,2.5");
});

test("a lab part's own extension overrides the general one", async () => {
  const { grade } = courseWith({
    ...ANN,
    "roster.csv": "login,submitted,extension,Extension (2A)\nann,2026-12-09 10:00,3,1",
  });
  expect((await grade(LATE)).graded!.grades[0].lateness?.days).toBe(1);
});

test.each(["still looking", "no partner found", "I don't have a partner"])(
  "the remark %j makes no team",
  async (cell) => {
    const { grade } = courseWith({ ...ANN, "roster.csv": `login,team\nann,${cell}\nbob,${cell}` });
    expect((await grade()).exitCode).toBe(2);
  },
);

test("an adjustment may spell a team in another way", async () => {
  const adjustments = "login,team,add,reason\nann,Team 3,1,Bonus";
  const { grade } = courseWith({ ...ANN, "roster.csv": "login,team\nann,team3", "out/adjustments.csv": adjustments });
  expect((await grade()).exitCode).toBe(0);
});

test("an adjustment with a classmate's team stops the command", async () => {
  const { grade } = courseWith({
    ...ANN,
    "roster.csv": "login,team\nann,3\nbob,4",
    "out/adjustments.csv": "login,team,add,reason\nann,Team 4,1,Bonus",
  });
  await expect(grade()).rejects.toThrow("doesn't fit Ann A");
});

test("a new adjustment goes to the student who has its name now", async () => {
  const { grade, write, imported } = courseWith(BOTH);
  await grade();
  write({
    "book.csv": BOOK.replace("Ann A", "Ann Smith").replace("Bob B", "Ann A"),
    "out/adjustments.csv": `${ADJUSTMENTS}Ann A,1,Bonus`,
  });
  await grade();
  expect(imported()).toContain("bob,2.5");
});

test("a roster's row that fits two namesakes isn't counted as a third student", async () => {
  const { grade } = courseWith({
    ...ANN,
    "roster.csv": "name\nWei Li",
    "book.csv": BOOK.replace(/Ann A|Bob B/g, "Wei Li"),
    "out/adjustments.csv": `${ADJUSTMENTS}Wei Li,1,Bonus`,
  });
  const words = "1 student on the roster and 2 in the gradebook";
  await expect(grade()).rejects.toThrow(words);
  await expect(grade({ match: ["ann=Wei Li"] })).rejects.toThrow(words);
});

describe("the table's rules", () => {
  test.each(["ann", "ann@example.org", "Ann A"])("the identifier %s outranks a GitHub username", async (identifier) => {
    const roster = `github_username,roster_identifier\nbob,${identifier}`;
    const { grade, imported } = courseWith({ "class/raft-bob/raft.ts": RAFT, "roster.csv": roster });
    for (const options of [{}, { match: ["raft-bob=ann"] }]) {
      expect((await grade(options)).exitCode).toBe(0);
      expect(imported()).toContain("ann,1.5");
      expect(imported()).not.toContain("bob");
    }
  });

  test.each([
    ["coder,ann\nbob,zed", false],
    ["coder,ann\nbob,", true],
    ["ann,S1\nbob,S2", true],
  ])("with the rows %j, a GitHub username counts as a login: %s", async (rows, isFilled) => {
    const roster = `github_username,roster_identifier\n${rows}`;
    const { grade, imported } = courseWith({ "class/raft-bob/raft.ts": RAFT, "roster.csv": roster });
    await grade();
    expect(imported().includes("bob,1.5")).toBe(isFilled);
  });

  describe.each([
    ["identifier", "ann"],
    ["identifier", "ann@example.org"],
    ["email", "ann@example.org"],
  ])("if the %s %s joins the tables, a GitHub username that is a login", (header, ann) => {
    const roster = `github_username,${header},submitted\ncoder,${ann},\nbob,zed@example.org,2026-12-09 10:00`;
    const files = { "class/raft-bob/raft.ts": RAFT, "roster.csv": roster };

    test.each([
      ["2", ["bob,1.2"]],
      ["zed@example.org", []],
    ])("waits for a match: %s", async (who, cells) => {
      const { grade, imported, warnings } = courseWith(files);
      expect((await grade(LATE)).exitCode).toBe(2);
      expect(imported()).not.toContain("bob");
      expect(warnings()).toContain(`raft-bob=${who}`);
      for (const options of [{ match: [`raft-bob=${who}`] }, {}]) {
        expect((await grade(options)).exitCode).toBe(0);
        expect(imported().match(/bob,[\d.]+/g) ?? []).toEqual(cells);
      }
    });

    test("keeps the row that an older version published", async () => {
      const { at, grade, write, imported, makeOlder } = courseWith({ ...files, "class/raft-coder/raft.ts": RAFT });
      await grade({ match: ["raft-bob=2"] });
      makeOlder();
      // That version needed no match, and took no names from the gradebook.
      for (const name of ["grades.json", "grading.json"]) {
        const stored: unknown = JSON.parse(filesIn(at("out"))[name].replace(/Ann A|Bob B/g, ""));
        write({
          [`out/${name}`]: JSON.stringify(stored, (key, value: unknown) => (key === "match" ? undefined : value)),
        });
      }
      expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([0, 0]);
      expect(imported()).toContain("bob,1.5");
    });
  });

  test.each(["11", "raft-11"])("%s stays with its published owner, until the teams change", async (name) => {
    const { grade, write, imported } = courseWith({
      [`class/${name}/raft.ts`]: RAFT,
      "roster.csv": "id,login,team\n11,ann,12\n12,bob,11",
    });
    await grade({ match: [`${name}=ann`] });
    expect((await grade({ forget: ["match"] })).exitCode).toBe(0);
    expect(imported()).toContain("ann,1.5");
    write({ "roster.csv": "id,login,team\n11,ann,13\n12,bob,11" });
    await expect(grade()).rejects.toThrow("would lose that submission");
  });

  test.each(["Lab 6A", "Lab 6", "Lab 6 Part A"])(
    "an elective that isn't graded leaves the column %s",
    async (title) => {
      const { grade, imported, warnings } = courseWith({ ...ANN, "book.csv": BOOK.replace("Raft", title) });
      expect((await grade()).exitCode).toBe(0);
      expect(imported()).toContain("ann,1.5");
      expect(warnings()).toContain("is the right column");
    },
  );

  describe.each(["this", "an older"])("after a merge by %s version, another", (version) => {
    async function mergedCourse() {
      const course = courseWith({ ...BOTH, "roster.csv": "login\nann\nbob" });
      const shards = ["one", "two"].map(course.at);
      const merge = () => mergeFolders(shards, { out: course.at("out") }, noListener);
      for (const [i, out] of shards.entries()) await course.grade({ out, shard: { number: i + 1, of: 2 } });
      merge();
      if (version !== "this") course.makeOlder();
      return { ...course, shards, merge };
    }
    const resubmitted = { "class/bob/raft.ts": `${RAFT};;;` };

    test.each(["withdrawn", "removed", "resubmitted"])("doesn't bring back what was %s", async (how) => {
      const { at, grade, write, merge } = await mergedCourse();
      if (how === "removed") rmSync(at("class/bob"), { recursive: true });
      if (how === "resubmitted") write(resubmitted);
      await grade(how === "resubmitted" ? {} : { match: ["bob="] });
      expect(merge).toThrow(/would undo.*bob/);
    });

    test("takes the shards' regrade", async () => {
      const { grade, write, merge, shards } = await mergedCourse();
      await grade();
      write(resubmitted);
      for (const out of shards) await grade({ out });
      expect(merge()).toBe(0);
    });
  });

  test("one member of a team can be adjusted with a copy of its submission", async () => {
    const { grade, write, imported } = courseWith({
      "class/ann/raft.ts": RAFT,
      "roster.csv": "login,team\nann,owls\nbob,owls",
    });
    await grade();
    write({
      "class/copy/raft.ts": RAFT,
      "roster.csv": "login,team\nann,owls\nbob,",
      "out/adjustments.csv": "student,total,reason\ncopy,0,Absent",
    });
    expect((await grade({ match: ["copy=bob", "ann=ann"] })).exitCode).toBe(0);
    expect(imported()).toMatch(/ann,1.5[^]*bob,0/);
  });

  test.each(["", "@example.org"])("namesakes with swapped ids stop the command: ann%s", async (domain) => {
    const roster = `name,id,login\nAnn A,2,ann${domain}\nAnn A,1,bob${domain}`;
    const book = BOOK.replace("Bob B", "Ann A").replace(",ID,", ",SIS User ID,");
    const { grade } = courseWith({ ...ANN, "book.csv": book, "roster.csv": roster });
    await expect(grade()).rejects.toThrow("the id that the gradebook gives Ann A (bob)");
  });

  test.each(["", "raft-"])("%s11 is open if it may be a team or an id, until other names tell", async (start) => {
    const roster = "id,login,team\n11,ann,12\n12,bob,11\n13,cy,";
    const { grade, write, imported } = courseWith({ [`class/${start}11/raft.ts`]: RAFT, "roster.csv": roster });
    expect((await grade()).exitCode).toBe(2);
    expect(imported()).not.toContain("1.5");
    write({ [`class/${start}13/raft.ts`]: RAFT });
    await grade();
    expect(imported()).toContain("ann,1.5");
  });

  const roster = "login,submitted,extension\nann,2026-12-09 10:00,\nbob,2026-12-06 10:00,";
  test.each<[string, Record<string, string>]>([
    ['the grade of "ann"', { "roster.csv": roster.replace("10:00,", "10:00,2") }],
    ['the grade of "bob"', { "class/bob/raft.ts": `${RAFT};`, "roster.csv": roster.replace("12-06", "12-07") }],
    ["the gradebook's row of Bob B", { "new.csv": BOOK.replace("bob,", "bob,EX") }],
  ])("a second merge doesn't undo %s", async (words, changed) => {
    const files = { "class/ann/raft.ts": RAFT, "class/bob/raft.ts": RAFT, "roster.csv": roster, "new.csv": BOOK };
    const { at, write, grade } = courseWith(files);
    const shards = [at("one"), at("two")];
    const merge = () => mergeFolders(shards, { out: at("out") }, noListener);
    for (const [i, out] of shards.entries()) await grade({ ...LATE, out, shard: { number: i + 1, of: 2 } });
    merge();
    await grade();
    expect(merge()).toBe(0);
    write(changed);
    await grade({ gradebook: at("new.csv") });
    expect(merge).toThrow(words);
    for (const out of shards) await grade({ out, gradebook: at("new.csv") });
    expect(merge()).toBe(0);
  });

  test("the warning about a newer time for full points stands until it is answered", async () => {
    earning.share = 1;
    const { grade, adjust, write, warnings } = courseWith(worksheetWith("", 5));
    await grade(LATE);
    write(worksheetWith("", 7));
    for (const command of [grade, grade, adjust]) {
      await command();
      expect(warnings()).toContain("a newer time");
    }
    write({ "out/adjustments.csv": `${ADJUSTMENTS}Ann A,0,Checked` });
    for (const command of [adjust, grade]) {
      await command();
      expect(warnings()).not.toContain("a newer time");
    }
  });

  test("an adjustment must name its lab part once another is added", async () => {
    const { grade, adjust, write, imported } = courseWith({
      "class/ann/raft.ts": RAFT,
      "class/bob/raft.ts": RAFT,
      "book.csv": "Student,ID,SIS Login ID,Lab 2A (1),Lab 2B (2)\nPoints Possible,,,3,20\nAnn A,1,ann,,\nBob B,2,bob,,",
      "out/adjustments.csv": "student,add,total,reason\nann,1,,Regrade",
    });
    await grade();
    const [before] = /ann,[\d.]+/.exec(imported())!;
    const both = { labs: ["2a/lone-server", "2b/basic-agreement"], runAll: true };
    await expect(grade(both)).rejects.toThrow("An adjustment of Ann A (ann) was made when");
    write({ "out/adjustments.csv": "student,add,lab,reason\nann,1,2A,Regrade" });
    const { graded } = await grade(both);
    expect(graded!.grades[0].notes).toContain("The instructor added 1 point in Lab 2A: Regrade.");
    expect(adjust()).toBe(0);
    expect(imported()).toContain(`${before},10`);
  });

  test("a student who is graded without a submission isn't called rejected", async () => {
    const { at, grade, warnings } = courseWith({
      "class/ann/raft.ts": RAFT,
      "out/adjustments.csv": "student,total,reason\nbob,1,Oral exam",
    });
    await grade();
    const { "grades.csv": table, "students/no-submission-bob/index.html": page } = filesIn(at("out"));
    expect(page).toContain("Nothing was submitted.");
    expect(table + page + warnings()).not.toMatch(/rejected/i);
  });
});
