/** A download or an export that is out of date gives no grade to the students whom that concerns. */
import { rmSync } from "node:fs";
import { LATE, RAFT, ADJUSTMENTS, courseWith, WORKSHEET, GRANTED, ANN, PAIR, worksheetWith } from "./course.fixture";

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

describe("with a column for each assignment,", () => {
  const header = "Username,Lab 2A [Total Pts: 3 Score] |1,Lab 2B [Total Pts: 3 Score] |2";
  const uploadTo = (title: string) => `class/${title}_ann_attempt_2026-12-06-21-12-05_raft.ts`;

  test.each([
    ["Needs Grading,", 2],
    [",Needs Grading", 0],
  ])("an absent student's cells %s give the exit code %i", async (cells, exitCode) => {
    const book = `${header}\nann,Needs Grading,\nbob,${cells}\n`;
    const { grade, warnings } = courseWith({ [uploadTo("Lab 2A")]: RAFT, "book.csv": book });
    expect(await grade()).toMatchObject({ exitCode });
    expect(warnings()).not.toContain("had Needs Grading");
  });

  test.each([
    ["Exempt,Needs Grading", 2],
    ["Exempt,Exempt", 0],
  ])("with both parts graded, an absent student's cells %s give the exit code %i", async (cells, exitCode) => {
    const { grade } = courseWith({ ...ANN, "book.csv": `${header}\nann,,\nbob,${cells}\n` });
    expect(await grade({ labs: ["2a/lone-server", "2b/lone-server"], runAll: true })).toMatchObject({ exitCode });
  });

  test("a new export shows the attempts that the download lacks", async () => {
    const { at, grade, adjust, write, imported, warnings } = courseWith({
      [uploadTo("Lab 2A")]: RAFT,
      "book.csv": `${header}\nann,Needs Grading,\nbob,,\n`,
    });
    await grade();
    write({ "book.csv": `${header}\nann,Needs Grading(1.50),\nbob,Needs Grading,\n` });
    expect(adjust({ gradebook: at("book.csv") })).toBe(2);
    expect(warnings()).toMatch(/the download lacks[^]*bob/);
    await grade();
    expect(imported()).not.toContain("ann");
    for (const login of ["ann", "bob"]) write({ [`class/Lab 2A_${login}_attempt_2026-12-07-10-00-00_raft.ts`]: RAFT });
    expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([0, 0]);
    expect(imported()).toContain("ann,1.5");
  });

  test.each(["Needs Grading", "Needs Grading(1.50)"])("a withdrawn grade is emptied from %s", async (cell) => {
    const { grade, imported } = courseWith({ ...ANN, "book.csv": `${header}\nann,${cell},\n` });
    await grade();
    await grade({ match: ["ann="] });
    expect(imported()).toMatch(/^ann,$/m);
  });

  test.each([[[uploadTo("Lab 2B")]], [["class/lab-2b-ann/raft.ts", "class/lab-2b-bob/raft.ts"]]])(
    "another assignment's download needs a confirmation: %s",
    async (paths) => {
      const uploads = Object.fromEntries(paths.map((path) => [path, RAFT]));
      const { grade, warnings } = courseWith({ ...uploads, "book.csv": `${header}\nann,,\nbob,,\n` });
      await expect(grade()).rejects.toThrow("You are grading Lab 2A, but");
      expect(await grade({ gradebookColumn: header.split(",")[1] })).toMatchObject({ exitCode: 0 });
      expect(warnings()).toContain("You are grading Lab 2A, but");
    },
  );
});

test("a worksheet's status counts beside a roster, even without a deadline", async () => {
  const book = `${WORKSHEET}\nParticipant 7,Ann A,,,,\nParticipant 8,Bob B,Submitted for grading,,,\n`;
  const { grade } = courseWith({ "class/Ann A/raft.ts": RAFT, "book.csv": book, "roster.csv": "name\nAnn A\nBob B" });
  expect((await grade()).exitCode).toBe(2);
});

test.each([
  ["Submitted for grading", ""],
  ["Zur Bewertung abgegeben", "2026-12-09 10:00"],
])("an older zero doesn't hide work that is now %s", async (status, time) => {
  const book = `${WORKSHEET}\nParticipant 7,Ann A,,,,\nParticipant 8,Bob B,`;
  const zero = (reason: string) => ({ "out/adjustments.csv": `student,total,reason\nBob B,0,${reason}` });
  const { grade, adjust, write } = courseWith({
    "class/Ann A/raft.ts": RAFT,
    "book.csv": `${book},,,`,
    ...zero("Absent"),
  });
  expect((await grade()).exitCode).toBe(0);
  write({ "book.csv": `${book}${status},,,${time}` });
  expect([(await grade()).exitCode, adjust()]).toEqual([2, 2]);
  write(zero("Too late"));
  expect([adjust(), (await grade()).exitCode]).toEqual([0, 0]);
});

test("an older version's total for work that the download lacks still counts", async () => {
  const book = `${WORKSHEET}\nParticipant 7,Ann A,,,,\nParticipant 8,Bob B,`;
  const { grade, write, makeOlder } = courseWith({
    "class/Ann A/raft.ts": RAFT,
    "book.csv": `${book},,,`,
    "out/adjustments.csv": "student,total,reason\nBob B,2,By hand",
  });
  await grade();
  makeOlder();
  write({ "book.csv": `${book}Submitted for grading,,,` });
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([0, 0]);
});

test.each([
  ["but the files are the same", worksheetWith("", 5), worksheetWith("", 9)],
  ["an older attempt", { "class/aann_1_90020_raft.ts": RAFT }, { "class/aann_1_90001_raft.ts": `${RAFT};` }],
])("a grade waits for a row with 0 points: %s", async (words, first, second) => {
  const { at, grade, adjust, write, warnings } = courseWith(first);
  expect((await grade(LATE)).exitCode).toBe(0);
  rmSync(at("class"), { recursive: true });
  write(second);
  expect([(await grade()).exitCode, adjust(), (await grade()).exitCode]).toEqual([2, 2, 2]);
  expect(warnings()).toContain(words);
  write({ "out/adjustments.csv": `${ADJUSTMENTS}Ann A,0,Checked` });
  expect([adjust(), (await grade()).exitCode]).toEqual([0, 0]);
});

test("a student whom the download lacks, although she has submitted, needs a decision", async () => {
  const files = worksheetWith("", 5);
  files["book.csv"] += "Participant 8,Bob B,Submitted for grading,,,\n";
  const { grade, adjust, write, warnings, imported } = courseWith(files);
  expect([(await grade()).exitCode, adjust()]).toEqual([2, 2]);
  expect(warnings()).toMatch(/the download lacks[^]*Bob B/);
  write({ "out/adjustments.csv": "student,add,reason\nBob B,1,Bonus" });
  expect([adjust(), (await grade()).exitCode]).toEqual([2, 2]);
  expect(imported()).not.toContain("Bob B");
  write({ "out/adjustments.csv": "student,total,reason\nBob B,0,No code" });
  expect(adjust()).toBe(0);
});

test.each<[string, Record<string, string>]>([
  ["aann_1.* has a LATE flag", { "class/aann_LATE_1_90001_raft.ts": RAFT }],
  ["different sections", { ...ANN, "roster.csv": "login,team,section\nann,owls,A\nbob,owls,B" }],
  ["may be a remark", { ...ANN, "roster.csv": "login,team\nann,owls\nbob,owls\ncy,T1\ndi,T2" }],
  ["No Quorum", { ...ANN, "roster.csv": "login,team\nann,No Quorum\nbob,No Quorum" }],
  ["Ann A.* counts as on time, but is 1 day late by its status", worksheetWith(" - 3 hours late", 7)],
  ["2 days late by its status", worksheetWith(" - 1 day 2 hours late", 8)],
])("consistent inputs only warn: %s", async (words, files) => {
  const { grade, warnings, imported } = courseWith(files);
  expect((await grade(LATE)).exitCode).toBe(0);
  expect(warnings()).toMatch(new RegExp(words));
  expect(imported()).toContain("Ann A");
});

test("a newer time withholds a grade that another attempt could raise, even if both are on time", async () => {
  const { grade, write, warnings } = courseWith(worksheetWith("", 5));
  await grade();
  write(worksheetWith("", 7));
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
  expect(warnings()).toContain("a newer submission time");
  write({ "class/Ann A/raft.ts": `${RAFT};` });
  expect((await grade()).exitCode).toBe(0);
});

test.each([
  ["01 20:00", 0],
  ["07 20:00", 2],
  ["09 20:00", 2],
])("an upload of 1 December with the time %s gives the exit code %i", async (time, exitCode) => {
  const upload = { "class/Raft_ann_attempt_2026-12-01-10-00-00_raft.ts": RAFT };
  const { grade } = courseWith({ ...upload, "roster.csv": `login,submitted\nann,2026-12-${time}` });
  expect(await grade({ ...LATE, latePenalty: 0 })).toMatchObject({ exitCode });
});

test("a time that catches up with new files is no doubt, but each later one is", async () => {
  const { grade, write } = courseWith(worksheetWith("", 4));
  const exitCodeOn = async (day: number) => {
    write({ "book.csv": worksheetWith("", day)["book.csv"] });
    return (await grade()).exitCode;
  };
  await grade();
  write({ "class/Ann A/raft.ts": `${RAFT};` });
  expect([await exitCodeOn(4), await exitCodeOn(4), await exitCodeOn(5), await exitCodeOn(6)]).toEqual([0, 0, 0, 2]);
  write({ "out/adjustments.csv": `${ADJUSTMENTS}Ann A,0,Checked` });
  expect([await exitCodeOn(6), await exitCodeOn(7)]).toEqual([0, 2]);
});

test.each([
  ["raft (1).ts", `${RAFT};`, 2],
  ["raft-1.ts", `${RAFT};`, 2],
  ["raft (1).ts", RAFT, 0],
])("%s with the number of raft.ts and the text %s gives the exit code %i", async (file, text, exitCode) => {
  const { grade } = courseWith({ "class/aann_1_90001_raft.ts": RAFT, [`class/aann_1_90001_${file}`]: text });
  expect(await grade()).toMatchObject({ exitCode });
});

test("an older download with its own worksheet replaces no newer attempt", async () => {
  const { grade, write, warnings } = courseWith(worksheetWith("", 7));
  await grade();
  write({ ...worksheetWith("", 5), "class/Ann A/raft.ts": `${RAFT};` });
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
  expect(warnings()).toContain("an older attempt");
  write(worksheetWith("", 7));
  expect((await grade()).exitCode).toBe(0);
});

test("a download that catches up with a late time settles the doubt", async () => {
  const { grade, write, imported } = courseWith(worksheetWith("", 5));
  await grade(LATE);
  write(worksheetWith("", 9));
  expect((await grade()).exitCode).toBe(2);
  write({ "class/Ann A/raft.ts": `${RAFT};` });
  expect((await grade()).exitCode).toBe(0);
  expect(imported()).toContain("1.2");
});

test.each([
  ["A5 B7 A7 B7", [0, 0, 2, 0]],
  ["A5 B6 A7 C7", [0, 0, 2, 0]],
  ["B9 B5 B5 B9", [0, 2, 2, 0]],
  ["B9 A5 B5 B9", [0, 2, 2, 0]],
  ["A5 B5 B9 B9", [0, 2, 0, 0]],
])("the files and days %s give the exit codes %j", async (steps, expected) => {
  const { grade, write } = courseWith({});
  const exitCodes = [];
  for (const [files, day] of steps.split(" ")) {
    write({ ...worksheetWith("", Number(day)), "class/Ann A/raft.ts": `${RAFT} // ${files}` });
    exitCodes.push((await grade(LATE)).exitCode);
  }
  expect(exitCodes).toEqual(expected);
});

test("every attempt before the graded one is older", async () => {
  const { at, grade, write } = courseWith({});
  const exitCodes = [];
  for (const order of [90003, 90001, 90002, 90003]) {
    rmSync(at("class"), { recursive: true, force: true });
    write({ [`class/aann_1_${order}_raft.ts`]: `${RAFT} // ${order}` });
    exitCodes.push((await grade()).exitCode);
  }
  expect(exitCodes).toEqual([0, 2, 2, 0]);
});

test("an older time can't hide a penalty that is new", async () => {
  const { grade, write } = courseWith(worksheetWith("", 9));
  await grade();
  write(worksheetWith("", 5));
  expect([(await grade()).exitCode, (await grade(LATE)).exitCode]).toEqual([0, 2]);
});

test("files of unknown age can't lower a grade", async () => {
  const { grade, write } = courseWith(worksheetWith("", 5));
  const exitCodes = [];
  for (const share of [0.2, 0.8, 0.4, 0.8]) {
    write({ "class/Ann A/raft.ts": `${RAFT} // earns ${share}` });
    exitCodes.push((await grade({ seeds: 5 })).exitCode);
  }
  expect(exitCodes).toEqual([0, 0, 2, 0]);
});

test("a new teammate doesn't hide a newer time", async () => {
  const { grade, write } = courseWith({ ...worksheetWith("", 5), "roster.csv": "name,team\nAnn A,owls\nBob B," });
  await grade();
  write({ ...worksheetWith("", 7), "roster.csv": "name,team\nAnn A,owls\nBob B,owls" });
  expect((await grade()).exitCode).toBe(2);
});

test("the time may catch up with a new upload of the same files", async () => {
  const { grade, write } = courseWith({});
  for (const [order, day] of ["15", "25", "26"]) {
    const book = `Student,ID,SIS Login ID,Submitted,Raft (41)\nAnn A,1,ann,2026-12-0${day} 10:00,`;
    write({ [`class/aann_1_9000${order}_raft.ts`]: RAFT, "book.csv": book });
    expect((await grade(LATE)).exitCode).toBe(0);
  }
});

test.each([
  ["Graded,901", 0],
  ["Graded,905", 2],
  ["Graded,880", 2],
  ["Missing,", 2],
])("a partner in submission 901 whose row says %s gives the exit code %i", async (cells, exitCode) => {
  const roster = `login,Status,Submission ID\nann,Graded,901\nbob,${cells}`;
  const { grade, write } = courseWith({ ...PAIR, "roster.csv": roster });
  expect(await grade()).toMatchObject({ exitCode });
  write({ "out/adjustments.csv": `${ADJUSTMENTS}submission_901,0,Checked` });
  expect((await grade()).exitCode).toBe(0);
});

test("the only late student may have an extension on Gradescope", async () => {
  const roster = "login,submitted,Lateness (H:M:S)\nann,2026-12-09 10:00,00:00:00";
  expect((await courseWith({ ...ANN, "roster.csv": roster }).grade(LATE)).exitCode).toBe(2);
});

test("an export without her submission warns at first, and withholds once it has had one", async () => {
  const none = { "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,No submission,,,-` };
  const { grade, write, warnings } = courseWith({ ...worksheetWith("", 5), ...none });
  expect((await grade()).exitCode).toBe(0);
  expect(warnings()).toContain("shows no submission");
  write(worksheetWith("", 5));
  expect((await grade()).exitCode).toBe(0);
  write(none);
  expect([(await grade()).exitCode, (await grade()).exitCode]).toEqual([2, 2]);
});

test.each([
  ["raft.ts", 2],
  ["report.pdf", 0],
])("a newer receipt for a missing %s gives the exit code %i", async (file, exitCode) => {
  const attempt = "Raft_ann_attempt_2026-12-07-10-00-00";
  const { grade } = courseWith({
    "class/Raft_ann_attempt_2026-12-06-10-00-00_raft.ts": RAFT,
    [`class/${attempt}.txt`]: `Files:\r\n\tOriginal filename: ${file}\r\n\tFilename: ${attempt}_${file}\r\n`,
  });
  expect(await grade()).toMatchObject({ exitCode });
});

test.each([
  [801, 0],
  [951, 2],
])("submissions 901 and 902, with a table that starts at %i, give the exit code %i", async (first, exitCode) => {
  const entries = ["ann", "bob"].map((login, i) => `submission_${901 + i}:\n  :submitters:\n  - :email: ${login}\n`);
  const { grade } = courseWith({
    "class/submission_901/raft.ts": RAFT,
    "class/submission_902/raft.ts": RAFT,
    "class/submission_metadata.yml": entries.join(""),
    "roster.csv": `login,Submission ID\nann,${first}\nbob,${first + 1}`,
  });
  expect(await grade()).toMatchObject({ exitCode });
});

test.each([
  ["10:00", "UTC"],
  ["10:00:33", "Europe/Berlin"],
])("new files still have their old time as %s in %s", async (time, timeZone) => {
  const { grade, write } = courseWith({ ...ANN, "roster.csv": "login,submitted\nann,2026-12-06 10:00:33" });
  await grade(LATE);
  write({ "class/ann/raft.ts": `${RAFT};`, "roster.csv": `login,submitted\nann,2026-12-06 ${time}` });
  expect((await grade({ timeZone })).exitCode).toBe(2);
});

test.each([
  ["02:12", 0],
  ["23:41", 2],
])("if classmates' times fit their files, %s for an upload at 01:12 gives the exit code %i", async (time, exitCode) => {
  const uploads = ["ann", "bob", "cy"].map((login) => [
    `class/Raft_${login}_attempt_2026-12-07-01-12-00_raft.ts`,
    RAFT,
  ]);
  const roster = `login,submitted\nann,2026-12-07 ${time}\nbob,2026-12-07 01:12\ncy,2026-12-07 01:12`;
  const { grade } = courseWith({ ...Object.fromEntries(uploads), "roster.csv": roster });
  expect(await grade(LATE)).toMatchObject({ exitCode });
});

test("a confirmation erases no deduction from another folder", async () => {
  const deduction = `${ADJUSTMENTS}Ann A,-1,Copied\n`;
  const { at, grade, adjust, write } = courseWith({ ...worksheetWith("", 5), "old/adjustments.csv": deduction });
  await grade({ out: at("old") });
  write(worksheetWith("", 7));
  expect((await grade({ compare: at("old") })).exitCode).toBe(2);
  write({ "out/adjustments.csv": `${ADJUSTMENTS}Ann A,0,Checked` });
  expect(adjust).toThrow("copy those into the table");
  write({ "out/adjustments.csv": `${deduction}Ann A,0,Checked` });
  expect(adjust()).toBe(0);
});

test("an export's times are compared even if the name of their zone is ambiguous", async () => {
  const { grade, write } = courseWith(ANN);
  const exitCodes = [];
  for (const day of [5, 6]) {
    write({ "book.csv": `login,Grade,submitted\nann,,2026-12-0${day} 10:00 CST` });
    exitCodes.push((await grade({ ...LATE, timeZone: "America/Chicago" })).exitCode);
  }
  expect(exitCodes).toEqual([0, 2]);
});
