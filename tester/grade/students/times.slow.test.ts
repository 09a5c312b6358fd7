/** Which time and which extension count, what the list of changes says about them, and when a roster is unreadable. */
import {
  ADJUSTMENTS,
  ANN,
  BOTH,
  courseWith,
  gradescopeExport,
  GRANTED,
  LATE,
  RAFT,
  SWAP,
  TIMES,
  WORKSHEET,
  worksheetWith,
} from "./course.fixture";
import { cellsIn, expectCase, type ClassCase } from "./stories.fixture";

const LATE_UPLOAD = { "class/aann_LATE_1_90001_raft.ts": RAFT };
const GRADESCOPE = { ...gradescopeExport(["Ann A", "", "ann"]), "class/submission_901/raft.ts": RAFT };
const WAIVED = { "out/adjustments.csv": `${ADJUSTMENTS}ann,0,Checked` };
const bookWith = (columns: string, rows: string) => ({
  ...ANN,
  "roster.csv": TIMES,
  "book.csv": `login,Grade,${columns}\n${rows}`,
});

describe("work that the platform flags as late", () => {
  test.each<ClassCase>([
    [
      "has no grade without a time",
      [LATE_UPLOAD],
      ["exit 2: no cells", "Ann A (ann)  none  flagged as late, without a time", "Bob B (bob)  none  no submission"],
    ],
    [
      "has none with an empty cell for its time",
      [{ ...LATE_UPLOAD, "roster.csv": "login,submitted\nann," }],
      ["exit 2: no cells", "Ann A (ann)  none  flagged as late, without a time"],
    ],
    [
      "needs no time without a penalty",
      [{ ...LATE_UPLOAD, latePenalty: 0 }],
      ["exit 0: ann 1.5", "Ann A (ann)  1.5  flagged as late", "Bob B (bob)  none  no submission"],
    ],
    [
      "gets its grade with its time",
      [LATE_UPLOAD, { "roster.csv": TIMES }],
      ["exit 0: ann 1.2", "Ann A (ann)  none → 1.2  time: now 2 days late; no longer withheld"],
    ],
    [
      "gets it without a penalty if a row adds 0 points",
      [LATE_UPLOAD, { ...WAIVED, command: "adjust" }],
      [
        "exit 0: ann 1.5",
        'Ann A (ann)  none → 1.5  adjustment: +0, "Checked"; no longer withheld; note: the adjustment waives the late penalty',
      ],
    ],
    [
      "is on time if its time says so",
      [worksheetWith(" - 3 hours late", 7)],
      [
        "exit 0: Ann A 1.5",
        'Ann A (Participant 7)  1.5  note: gets "Ann A" by a guess, because the name is the same; note: counts as on time, but the platform shows it as 1 day late',
      ],
    ],
    [
      "is as late as its time says",
      [worksheetWith(" - 10 hours late", 8)],
      [
        "exit 0: Ann A 1.35",
        'Ann A (Participant 7)  1.35  1 day late; note: gets "Ann A" by a guess, because the name is the same',
      ],
    ],
  ])("%s", expectCase);
});

describe("the roster's time counts", () => {
  test.each<ClassCase>([
    [
      "against an upload without Canvas's flag",
      [{ "class/aann_1_90001_raft.ts": RAFT, "roster.csv": TIMES }],
      [
        "exit 0: ann 1.2",
        "Ann A (ann)  1.2  2 days late; note: counts as 2 days late, but is on time by the download",
        "Bob B (bob)  none  no submission",
      ],
    ],
    [
      "against Gradescope's",
      [{ ...GRADESCOPE, "roster.csv": TIMES.replace("12-09", "12-05") }],
      [
        "exit 0: ann 1.5",
        "Ann A (ann)  1.5  note: counts as on time, but is 2 days late by the download",
        "Bob B (bob)  none  no submission",
      ],
    ],
    [
      "without a note if an extension covers both",
      [{ ...GRADESCOPE, "roster.csv": "login,submitted,extension\nann,2026-12-12 10:00,7" }],
      ["exit 0: ann 1.5", "Ann A (ann)  1.5  extension: until 2026-12-14 23:59", "Bob B (bob)  none  no submission"],
    ],
    [
      "against the date in a file's name",
      [{ "class/Raft_ann_attempt_2026-12-01-10-00-00_raft.ts": RAFT, "roster.csv": TIMES }],
      [
        "exit 0: ann 1.2",
        "Ann A (ann)  1.2  2 days late; note: counts as 2 days late, but is on time by the download",
        "Bob B (bob)  none  no submission",
      ],
    ],
    [
      "against an earlier one in the gradebook",
      [bookWith("submitted", "ann,,2026-12-06 10:00")],
      [
        "exit 0: ann 1.2",
        "ann  1.2  2 days late; note: counts as 2 days late, but is on time by the gradebook",
        "bob  none  no submission",
      ],
    ],
    [
      "against a later one beside an ambiguous due date",
      [bookWith("submitted,Due date", "ann,,2026-12-12 10:00,12/7/2026 23:59")],
      [
        "exit 0: ann 1.2",
        "ann  1.2  2 days late; note: counts as 2 days late, but is 5 days late by the gradebook",
        "bob  none  no submission",
      ],
    ],
    [
      "against Gradescope's lateness",
      [{ ...ANN, "roster.csv": "login,submitted,Lateness (H:M:S)\nann,2026-12-09 10:00,00:00:00" }],
      [
        "exit 0: ann 1.2",
        "Ann A (ann)  1.2  2 days late; note: counts as 2 days late, but the platform shows it as on time",
        "Bob B (bob)  none  no submission",
      ],
    ],
    [
      "against the order of classmates' uploads",
      [
        {
          "class/bbob_LATE_2_90002_raft.ts": RAFT,
          "class/aann_LATE_1_90003_raft.ts": RAFT,
          "roster.csv": "login,submitted\nann,2026-12-08 10:00\nbob,2026-12-10 10:00",
        },
      ],
      ["exit 0: ann 1.35, bob 1.05", "Ann A (ann)  1.35  1 day late", "Bob B (bob)  1.05  3 days late"],
    ],
    [
      "for whoever a match names",
      [{ ...BOTH, "roster.csv": TIMES }, { match: SWAP }],
      [
        "exit 0: ann 1.2, bob 1.5",
        'Ann A (ann)  1.2 → 1.2  new files in "bob"; note: the same time as before',
        'Bob B (bob)  1.5 → 1.5  new files in "ann"; note: the same time as before',
      ],
    ],
    [
      "for a submission that replaces hers",
      [{ ...ANN, "class/work/raft.ts": RAFT, "roster.csv": TIMES, match: ["ann=", "work=ann"] }],
      ["exit 0: ann 1.2", "Ann A (ann)  1.2  2 days late", "Bob B (bob)  none  no submission"],
    ],
  ])("%s", expectCase);
});

describe("an extension", () => {
  const sheetWith = (status: string) => `${WORKSHEET}\nParticipant 7,Ann A,${status},,,2026-12-09 10:00\n`;
  const granted = { "class/Ann A/raft.ts": RAFT, "book.csv": sheetWith(GRANTED) };
  const ended = { "book.csv": sheetWith("Submitted for grading - 1 day 10 hours late") };

  test.each<ClassCase>([
    [
      "ends if a newer export lacks it",
      [granted, ended],
      ["exit 0: Ann A 1.2", "Ann A (Participant 7)  1.5 → 1.2  extension: now 2 days late"],
    ],
    [
      "stays while the roster has it",
      [{ ...granted, "roster.csv": sheetWith(GRANTED) }, ended],
      [
        "exit 0: Ann A 1.5",
        "Ann A (Participant 7)  1.5 → 1.5  note: counts as on time, but the platform shows it as 2 days late",
      ],
    ],
    [
      "counts in the gradebook, whatever another column says",
      [bookWith("extension,Approved", "ann,,2,no")],
      ["exit 0: ann 1.5", "ann  1.5  extension: until 2026-12-09 23:59", "bob  none  no submission"],
    ],
    [
      "is a due date that is later than a classmate's",
      [bookWith("Due date", "ann,,2026-12-10 23:59\nbob,,2026-12-11 23:59\ncy,,2026-12-07 23:59")],
      [
        "exit 0: ann 1.5",
        "ann  1.5  extension: until 2026-12-10 23:59",
        "bob  none  no submission; extension: until 2026-12-11 23:59",
      ],
    ],
    [
      "is a due date that a classmate lacks",
      [bookWith("Due date", "ann,,2026-12-14\nbob,,2026-12-14\ncy,,")],
      [
        "exit 0: ann 1.5",
        "ann  1.5  extension: until 2026-12-14 23:59",
        "bob  none  no submission; extension: until 2026-12-14 23:59",
      ],
    ],
    [
      "isn't a due date that everyone has",
      [bookWith("Due date", "ann,,2026-12-10 23:59\nbob,,2026-12-10 23:59")],
      ["exit 0: ann 1.2", "ann  1.2  2 days late", "bob  none  no submission"],
    ],
    [
      "adds to an adjustment that stood for it",
      [
        { ...ANN, "roster.csv": TIMES, "out/adjustments.csv": `${ADJUSTMENTS}ann,0.3,Waived` },
        { "roster.csv": "login,submitted,extension\nann,2026-12-09 10:00,3" },
      ],
      ["exit 0: ann 1.8", "Ann A (ann)  1.5 → 1.8  extension: now on time"],
    ],
  ])("%s", expectCase);
});

test.each<[string, string, number, boolean]>([
  ["extension,Approved", "2,no", 1.5, false],
  ["extension,Decision", "2,rejected", 1.5, false],
  ["extension,Unit", "2,hours", 1.5, false],
  ["extension,lab", "3,2B", 1.5, false],
  ["extension,Time zone", "2,America/Los_Angeles", 1.5, false],
  ["extension,Extension time zone", "2026-12-09 18:00,America/Denver", 1.35, false],
  ["extension,Uploaded (-08:00)", "2,2026-12-09 20:00", 1.5, true],
  ["extension,Resubmitted at", "2,2026-12-10 10:00", 1.5, true],
  ["extension,Slip days", ",2", 1.2, true],
  ["New deadline", "2026-12-10", 1.2, true],
  ["Extension (midterm)", "2", 1.5, false],
  ["extension", "Tue 9 Dec 2026", 1.5, false],
  ["extension,Extension (2A)", "3,none", 1.2, false],
  ["extension,Extension (2A)", "3,-", 1.5, false],
  ["extension,Extension (2A)", "3,1", 1.35, false],
  ["extension,Due date", "1,2026-12-10", 1.5, false],
  ["extension,Due date", "3,2026-12-08", 1.5, false],
  ["extension,Due date", "2,extended", 1.5, false],
])(
  "two days late, the columns %s with %s give %d points, and a line as unused: %s",
  async (columns, cells, points, isUnused) => {
    const { grade, imported, listed, warnings } = courseWith({
      ...ANN,
      "roster.csv": `login,submitted,${columns}\nann,2026-12-09 20:00,${cells}`,
    });
    const { exitCode } = await grade(LATE);
    expect([exitCode, cellsIn(imported()), warnings().includes(columns.split(",").at(-1)!)]).toEqual([
      0,
      `ann ${points}`,
      isUnused,
    ]);
    expect(listed()[0]).toMatch(/^Ann A \(ann\) .*(late|extension)/);
  },
);

test("a deadline's weekday is ignored", async () => {
  const { grade, imported } = courseWith({ ...ANN, "roster.csv": TIMES });
  await grade({ ...LATE, due: "Fri 12/7/2026", dateOrder: "month-first" });
  expect(cellsIn(imported())).toBe("ann 1.2");
});

test.each([
  ["Bob van B,202\nname,id\nAnn A,201", "above the header"],
  ["bob,owls\nlogin,team\nann,owls", "above the header"],
  ['login,notes,team\nann,",owls\nbob,",owls', "lone quotation mark"],
  ["login,extension (%)\nann,3", "unit that isn't supported"],
])("the roster %j stops the command", async (roster, words) => {
  await expect(courseWith({ ...ANN, "roster.csv": roster }).grade(LATE)).rejects.toThrow(words);
});

test("a bad cell doesn't cost a classmate her extension", async () => {
  const book = "Username,Grade,extension\nann,,3\nbob,,soon\n";
  const { grade, write, imported } = courseWith({ ...BOTH, "roster.csv": TIMES, "book.csv": book });
  await grade(LATE);
  expect(imported()).toContain("ann,1.5");
  write({ "book.csv": book.replace("3", "soon") });
  expect((await grade(LATE)).exitCode).toBe(2);
  expect(cellsIn(imported())).toBe("bob 1.5");
});

test.each([
  ["tutorial", "1A", "1B"],
  ["Lab", "Lab 01", "Lab 02"],
  ["Lab", "2B", "9F"],
])("a column %s with %s and %s lists sections", async (header, one, other) => {
  const { grade } = courseWith({ ...ANN, "roster.csv": `login,${header},extension\nann,${one},3\nbob,${other},` });
  expect((await grade({ ...LATE, latePenalty: 0 })).exitCode).toBe(0);
});

test("a note may start and end with a line break", async () => {
  const { grade } = courseWith({ ...ANN, "roster.csv": 'login,notes\nann,"\nill, excused\n"' });
  expect((await grade({ ...LATE, latePenalty: 0 })).exitCode).toBe(0);
});
