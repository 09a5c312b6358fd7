/** Each input that gives other points than those that count withholds the grade. One that gives the same doesn't. */
import { rmSync, writeFileSync } from "node:fs";
import { zipSync } from "fflate";
import { mergeFolders } from "../class/merge-folders";
import { noListener } from "../listener";
import { ADJUSTMENTS, ANN, courseWith, gradescopeExport, LATE, RAFT, TIMES, WORKSHEET } from "./course.fixture";

const exitOf = async (files: Record<string, string>) => (await courseWith(files).grade(LATE)).exitCode;
const GRADESCOPE = { ...gradescopeExport(["Ann A", "1", "ann"]), "class/submission_901/raft.ts": RAFT };

test.each([
  ["Approved", "2,no", "2,yes"],
  ["Approved (2A)", "2,no", ",no"],
  ["Extension time zone", "2026-12-09 18:00,America/Denver", "2,America/Denver"],
  ["Uploaded (-08:00)", "2,2026-12-09 20:00", "2,2026-12-09 12:00"],
  ["Decision", "2,rejected", "2,no"],
  ["In", "2,hours", "2,days"],
  ["Unit", "2,hours", "2,days"],
  ["Time zone", "2,America/Los_Angeles", "2,Europe/Berlin"],
  ["Resubmitted at", "2,2026-12-10 10:00", "2,2026-12-01 10:00"],
  ["Resubmitted at", "2,12/10/2026 10:00", "2,12/8/2026 10:00"],
  ["Slip days", ",2", "2,1"],
  ["Notes", "Tue 9 Dec 2026,", "Thu 9 Dec 2026,"],
])("a roster with a column %s withholds for %j, but not for %j", async (column, other, same) => {
  const roster = `login,submitted,extension,${column}\nann,2026-12-09 20:00,`;
  expect(await exitOf({ ...ANN, "roster.csv": roster + same })).toBe(0);
  const { grade, write, adjust } = courseWith({ ...ANN, "roster.csv": roster + other });
  expect((await grade(LATE)).exitCode).toBe(2);
  write({ "out/adjustments.csv": `${ADJUSTMENTS}ann,0,Checked` });
  expect(adjust()).toBe(0);
});

test.each([
  ["login,submitted,extension,Late days,Slip days left\nann,2026-12-09 20:00,,2,2", 0],
  ["login,submitted,extension,Due date,Approved\nann,2026-12-09 20:00,,2026-12-10,FALSE", 0],
  ["login,submitted (UTC),Time zone\nann,2026-12-07 20:00,America/Denver", 0],
  ["login,team\nann,0\nbob,0\ncy,1\ndi,1", 0],
  ["login,team\nann,Indivisible\nbob,Indivisible", 0],
  ["login,team,submitted,extension,Approved\nann,owls,2026-12-09 20:00,2,no\nbob,owls,,2,no", 2],
])("the roster %j exits with %d", async (roster, code) => {
  expect(await exitOf({ ...ANN, "roster.csv": roster })).toBe(code);
});

test.each([
  "login,Grade,extension,Approved\nann,,2,no",
  "login,Grade,Due date\nann,,2026-12-14\nbob,,2026-12-14\ncy,,",
])("beside a roster, the gradebook %j withholds", async (book) => {
  expect(await exitOf({ ...ANN, "roster.csv": TIMES, "book.csv": book })).toBe(2);
});

test("a deadline's weekday must fit its date", async () => {
  const { grade } = courseWith(ANN);
  await expect(grade({ due: "Fri 12/7/2026", dateOrder: "month-first" })).rejects.toThrow("another weekday");
  expect((await grade({ due: "Monday, 7 December 2026" })).exitCode).toBe(0);
});

test("a LATE flag needs a time if the roster has a column for it", async () => {
  expect(await exitOf({ "class/aann_LATE_1_90001_raft.ts": RAFT, "roster.csv": "login,submitted\nann," })).toBe(2);
});

test.each([
  ["08", 2],
  ["11", 0],
])("a second upload after a classmate's of the 10th, with a time of the %sth, exits with %d", async (day, code) => {
  const files = {
    "class/aann_LATE_1_90001_raft.ts": RAFT,
    "class/bbob_LATE_2_90002_raft.ts": RAFT,
    "class/aann_LATE_1_90003_raft-1.ts": `${RAFT};`,
    "roster.csv": `login,submitted\nann,2026-12-${day} 10:00\nbob,2026-12-10 10:00`,
  };
  expect(await exitOf(files)).toBe(code);
});

test.each([
  ["2026-12-12 10:00,7", 2],
  ["2026-12-09 18:00,7", 0],
  ["2026-12-12 10:00,", 0],
])("beside Gradescope's time of the 9th, the time and extension %s exit with %d", async (cells, code) => {
  expect(await exitOf({ ...GRADESCOPE, "roster.csv": `login,submitted,extension\nann,${cells}` })).toBe(code);
});

test("Gradescope's number is checked in an archive's name too", async () => {
  const { grade, at, warnings } = courseWith({ ...GRADESCOPE, "roster.csv": "login,Submission ID\nann,905" });
  rmSync(at("class/submission_901"), { recursive: true });
  writeFileSync(at("class/submission_901.zip"), zipSync({ "raft.ts": Buffer.from(RAFT) }));
  await grade();
  expect(warnings()).toContain("the table has 905");
});

test("a date without a time fits an upload early that day", async () => {
  const uploads = ["ann", "bob", "cy"].map((who) => [`class/Lab 2_${who}_attempt_2026-12-06-01-00-00_raft.ts`, RAFT]);
  const roster = "login,submitted\nann,2026-12-06\nbob,2026-12-06 01:00\ncy,2026-12-06 01:00";
  expect(await exitOf({ ...Object.fromEntries(uploads), "roster.csv": roster })).toBe(0);
});

test("a time is stale even if the deadline first comes with the new files", async () => {
  const { grade, write } = courseWith({ ...ANN, "roster.csv": TIMES });
  await grade();
  write({ "class/ann/raft.ts": `${RAFT};` });
  expect((await grade(LATE)).exitCode).toBe(2);
  write({ "roster.csv": TIMES.replace("-09", "-10") });
  expect((await grade()).exitCode).toBe(0);
});

test("a worksheet that loses a time withholds the grade, also as the roster", async () => {
  const row = `${WORKSHEET}\nParticipant 7,Ann A,,,,`;
  const { grade, write } = courseWith({ "class/Ann A/raft.ts": RAFT, "roster.csv": `${row}2026-12-06 10:00` });
  expect((await grade()).exitCode).toBe(0);
  write({ "roster.csv": `${row}-` });
  expect((await grade()).exitCode).toBe(2);
});

test.each([
  [0.2, 0.8, 2],
  [0.8, 0.2, 0],
])("files that earn %d, and come back after ones that earn %d, exit with %d", async (first, second, code) => {
  const { grade, write } = courseWith({});
  const codes = [];
  for (const share of [first, second, first]) {
    write({ "class/ann/raft.ts": `${RAFT} // earns ${share}` });
    codes.push((await grade({ seeds: 5 })).exitCode);
  }
  expect(codes).toEqual([0, 0, code]);
});

test("students' own due dates count even if most have one", async () => {
  const book = "login,Grade,Due date\nann,,2026-12-10 23:59\nbob,,2026-12-11 23:59\ncy,,2026-12-07 23:59";
  const { grade, imported } = courseWith({ ...ANN, "book.csv": book, "roster.csv": TIMES });
  await grade(LATE);
  expect(imported()).toContain("ann,1.5");
});

test.each<Record<string, string>>([{ "roster.csv": TIMES }, { "class/xyzzy/raft.ts": RAFT }])(
  "a bonus isn't the whole grade of a student whose work may exist: %j",
  async (files) => {
    const { grade, write, adjust, imported } = courseWith({ ...ANN, ...files });
    write({ "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Bonus` });
    expect([(await grade()).exitCode, adjust()]).toEqual([2, 2]);
    expect(imported()).not.toContain("bob");
    write({ "out/adjustments.csv": "student,total,reason\nbob,1,Bonus" });
    adjust();
    expect(imported()).toContain("bob,1");
  },
);

describe("a team that loses the member with the extension", () => {
  const alone = "login,team,submitted,extension\nann,owls,2026-12-09 10:00,\n";
  const files = { ...ANN, "roster.csv": `${alone}bob,owls,,1` };
  const match = ["ann=ann"];
  const split = { "roster.csv": `${alone}bob,,,1`, "class/bob/raft.ts": `${RAFT};` };

  test("stays in doubt if a new deadline happens to give the old days", async () => {
    const { grade, write } = courseWith(files);
    await grade(LATE);
    write(split);
    expect([(await grade({ match })).exitCode, (await grade({ due: "2026-12-08 23:59" })).exitCode]).toEqual([2, 2]);
    expect((await grade({ due: "2026-12-09 23:59" })).exitCode).toBe(0);
  });

  test("is in doubt after a merge of fresh shards", async () => {
    const { grade, write, at } = courseWith(files);
    const merge = async (shard: string) => {
      await grade({ ...LATE, ...(shard === "second" && { match }), out: at(shard) });
      return mergeFolders([at(shard)], { out: at("out") }, noListener);
    };
    expect(await merge("first")).toBe(0);
    write(split);
    expect([await merge("second"), await merge("second")]).toEqual([2, 2]);
  });
});

test("a note may start and end with a line break", async () => {
  expect(await exitOf({ ...ANN, "roster.csv": 'login,notes\nann,"\nill, excused\n"' })).toBe(0);
});
