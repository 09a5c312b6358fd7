/** Who shares a submission, and with which time and extension, as the teams change. */
import {
  ADJUSTMENTS,
  ANN,
  BOOK,
  BOTH,
  courseWith,
  gradescopeExport,
  GRANTED,
  PAIR,
  RAFT,
  TEAM,
  WORKSHEET,
} from "./course.fixture";
import { BETTER, cellsIn, expectCase, WORSE, type ClassCase } from "./stories.fixture";

const rosterOf = (...rows: string[]) => ({ "roster.csv": ["login,team,submitted,extension", ...rows].join("\n") });
const PUNCTUAL = "2026-12-06 10:00";
const TARDY = "2026-12-09 10:00";
const WITHOUT_BOB = { "book.csv": BOOK.replace("Bob B,2,bob,\n", "") };
const COPIES = { ...ANN, "class/bob/raft.ts": RAFT };
const BOB_IS_LATE = rosterOf(`ann,owls,${PUNCTUAL},`, `bob,owls,${TARDY},`);

test.each<[string, boolean]>([
  ["no partner", false],
  ["(working alone)", true],
  ["still looking", true],
  ["I don't have a partner", true],
  ["dropped", true],
  ["0", true],
  ["Sin grupo", true],
  ["same as above", true],
  ["No Quorum", true],
  ["Indivisible", true],
])("the cell %j makes a team, which the command names: %s", async (cell, isTeam) => {
  const { grade, imported, said } = courseWith({ ...ANN, "roster.csv": `login,team\nann,${cell}\nbob,${cell}` });
  const { exitCode } = await grade();
  expect([exitCode, cellsIn(imported()), said().includes(cell)]).toEqual([
    0,
    isTeam ? "ann 1.5, bob 1.5" : "ann 1.5",
    isTeam,
  ]);
});

describe("a team", () => {
  const extended = { ...ANN, ...rosterOf(`ann,owls,${TARDY},`, "bob,owls,,2") };
  const split = { ...rosterOf(`ann,owls,${TARDY},`, "bob,,,2"), "class/bob/raft.ts": `${RAFT};` };
  const sheet = `${WORKSHEET}\nParticipant 7,Ann A,,Team 1,,\nParticipant 8,Bob B,${GRANTED},Team 1,,\n`;

  test.each<ClassCase>([
    [
      "may span sections",
      [{ ...ANN, "roster.csv": "login,team,section\nann,owls,A\nbob,owls,B" }],
      ["exit 0: ann 1.5, bob 1.5"],
    ],
    [
      "is the roster's, whatever the export's groups are",
      [{ ...ANN, ...TEAM, "book.csv": "Username,Group,Grade\nann,owls,\nbob,foxes,\n" }],
      ["exit 0: ann 1.5, bob 1.5"],
    ],
    [
      "gets a member's later time, although her status shows no submission",
      [
        {
          ...ANN,
          "roster.csv": `login,team,submitted,status\nann,owls,${PUNCTUAL},Submitted\nbob,owls,${TARDY},No submission`,
        },
      ],
      ["exit 0: ann 1.2, bob 1.2", "Ann A (ann)  1.2  2 days late", "Bob B (bob)  1.2  2 days late"],
    ],
    [
      "gets the time of a member whose upload is discarded",
      [{ ...BOTH, ...BOB_IS_LATE, match: ["bob="] }],
      ["exit 0: ann 1.2, bob 1.2", "Ann A (ann)  1.2  2 days late", "Bob B (bob)  1.2  2 days late"],
    ],
    [
      "has no grade with two different submissions",
      [{ ...BOTH, ...BOB_IS_LATE }],
      ["exit 2: no cells", "Ann A (ann)  none  2 submissions", "Bob B (bob)  none  2 submissions"],
    ],
    [
      "gets the later time once one of them is removed",
      [{ ...BOTH, ...BOB_IS_LATE }, { gone: "class/bob" }],
      [
        "exit 0: ann 1.2, bob 1.2",
        'Ann A (ann)  none → 1.2  submission: "ann"; 2 days late',
        'Bob B (bob)  none → 1.2  submission: "ann"; 2 days late',
      ],
    ],
    [
      "loses the time of a member who drops",
      [
        { ...ANN, ...BOB_IS_LATE },
        { ...rosterOf(`ann,owls,${PUNCTUAL},`), ...WITHOUT_BOB },
      ],
      [
        "exit 0: ann 1.5",
        "Ann A (ann)  1.2 → 1.5  time: now on time; team: now alone",
        "Bob B (bob)  1.2 → none  no longer in the class",
      ],
    ],
    [
      "loses the extension of a member who drops",
      [extended, { ...rosterOf(`ann,owls,${TARDY},`), ...WITHOUT_BOB }],
      [
        "exit 0: ann 1.2",
        "Ann A (ann)  1.5 → 1.2  extension: now 2 days late; team: now alone",
        "Bob B (bob)  1.5 → none  no longer in the class",
      ],
    ],
    [
      "loses the extension of a member who now works alone",
      [extended, split],
      [
        "exit 0: ann 1.2, bob 1.5",
        "Ann A (ann)  1.5 → 1.2  extension: now 2 days late; team: now alone",
        'Bob B (bob)  1.5 → 1.5  new files in "bob"',
      ],
    ],
    [
      "loses it in a merge of new shards too",
      [
        { ...extended, command: "merge" },
        { ...split, command: "merge" },
      ],
      [
        "exit 0: ann 1.2, bob 1.5",
        "Ann A (ann)  1.5 → 1.2  extension: now 2 days late; team: now alone",
        'Bob B (bob)  1.5 → 1.5  new files in "bob"',
      ],
    ],
    [
      "has an author who isn't on the roster",
      [{ ...PAIR, "roster.csv": "login\nann\n" }],
      [
        "exit 0: ann 1.2",
        "Ann A (ann)  1.2  2 days late",
        "Bob B (bob)  1.2  2 days late; note: gradebook: left out: not on the roster",
      ],
    ],
    [
      "has a member with an extension who isn't on the roster",
      [
        {
          "class/Team 1/raft.ts": RAFT,
          "book.csv": sheet,
          "roster.csv": `name,team,submitted\nAnn A,Team 1,${TARDY}\n`,
        },
      ],
      [
        "exit 0: Ann A 1.2",
        "Ann A  1.2  2 days late; note: gets the gradebook's row of Ann A (Participant 7) by a guess, because the name is the same",
      ],
    ],
    [
      "that a match names outlasts the roster's",
      [
        { "class/work/raft.ts": RAFT, ...TEAM, match: ["work=ann+bob"] },
        { "roster.csv": "login,team\nann,owls\nbob,\n" },
      ],
      ["exit 0: ann 1.5, bob 1.5"],
    ],
    [
      "that a match names follows its uploader",
      [
        { "class/owls_1_90001_raft.ts": WORSE, match: ["owls_1=ann+bob"] },
        { gone: "class", "class/larks_1_90002_raft.ts": BETTER },
      ],
      [
        "exit 0: ann 2.4, bob 2.4",
        'Ann A (ann)  0.6 → 2.4  new files in "larks_1"',
        'Bob B (bob)  0.6 → 2.4  new files in "larks_1"',
      ],
    ],
  ])("%s", expectCase);
});

describe("copies of the same files", () => {
  const copies = { ...COPIES, ...BOB_IS_LATE };
  const traded = { "book.csv": BOOK.replace("1,ann", "1,bob").replace("2,bob", "2,ann") };
  const trio = (annsTime: string) => ({
    ...rosterOf(`ann,owls,${annsTime},`, `bob,owls,${TARDY},`, "cy,owls,,"),
    "book.csv": `${BOOK}Cy C,3,cy,\n`,
  });

  test.each<ClassCase>([
    [
      "keep their own times",
      [{ ...COPIES, ...rosterOf("ann,owls,,", `bob,owls,${TARDY},`) }],
      ["exit 0: ann 1.5, bob 1.2", "Bob B (bob)  1.2  2 days late"],
    ],
    [
      "share the later time once one is removed",
      [copies, { gone: "class/bob" }],
      [
        "exit 0: ann 1.2, bob 1.2",
        "Ann A (ann)  1.5 → 1.2  time: now 2 days late; team: now 2 students",
        'Bob B (bob)  1.2 → 1.2  submission: now "ann"',
      ],
    ],
    [
      "end a penalty once the second arrives",
      [{ ...ANN, ...BOB_IS_LATE }, COPIES],
      [
        "exit 0: ann 1.5, bob 1.2",
        "Ann A (ann)  1.2 → 1.5  time: now on time; team: now alone",
        'Bob B (bob)  1.2 → 1.2  submission: now "bob"',
      ],
    ],
    [
      "give a third member the least late one",
      [{ ...COPIES, ...trio(PUNCTUAL) }, trio("2026-12-11 10:00")],
      [
        "exit 0: ann 0.9, bob 1.2, cy 1.2",
        "Ann A (ann)  1.5 → 0.9  time: now 4 days late; team: now alone",
        'Cy C (cy)  1.5 → 1.2  submission: now "bob"; time: now 2 days late',
        "Bob B (bob)  1.2 → 1.2  team: now 2 students",
      ],
    ],
    [
      "keep their own adjustments",
      [{ ...COPIES, ...trio(TARDY), "out/adjustments.csv": `${ADJUSTMENTS}Bob B,1,Report` }],
      [
        "exit 0: ann 1.2, bob 2.2, cy 1.2",
        "For everyone with a grade: 2 days late.",
        'Bob B (bob)  2.2  adjustment: +1, "Report"',
      ],
    ],
    [
      "lose the extension of an author who leaves the team",
      [
        { ...COPIES, ...rosterOf(`ann,owls,${TARDY},`, `bob,owls,${TARDY},5`) },
        rosterOf(`ann,owls,${TARDY},`, `bob,,${TARDY},5`),
      ],
      ["exit 0: ann 1.2, bob 1.5", "Ann A (ann)  1.5 → 1.2  extension: now 2 days late"],
    ],
    [
      "go to the present holders of their logins",
      [copies, traded],
      [
        "exit 0: bob 1.2, ann 1.5",
        'Ann A (bob)  1.5 → 1.2  submission: now "bob"; time: now 2 days late',
        'Bob B (ann)  1.2 → 1.5  submission: now "ann"; time: now on time',
      ],
    ],
    [
      "go to them in a merge of new shards too",
      [
        { ...copies, command: "merge" },
        { ...traded, command: "merge" },
      ],
      [
        "exit 0: bob 1.2, ann 1.5",
        'Ann A (bob)  1.5 → 1.2  submission: now "bob"; time: now 2 days late',
        'Bob B (ann)  1.2 → 1.5  submission: now "ann"; time: now on time',
      ],
    ],
  ])("%s", expectCase);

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
});

describe("a co-author", () => {
  const pairWith = (name: string) => ({
    ...PAIR,
    ...gradescopeExport(["Ann A", "", "ann"], [name, "", "x@example.org"]),
  });

  test.each<ClassCase>([
    [
      "who may be a classmate makes only that classmate wait",
      [pairWith("Bob Other")],
      [
        "exit 2: ann 1.2",
        "Ann A (ann)  1.2  2 days late",
        "Bob B (bob)  none  a submission that may be this student's is open",
      ],
    ],
    [
      "is left out by a match",
      [pairWith("Bob Other"), { match: ["Ann A_901 + Bob Other_901=ann"] }],
      ["exit 0: ann 1.2", "Bob B (bob)  none  no submission"],
    ],
    [
      "who matches nobody holds up no grade",
      [{ ...pairWith("Zed Zo"), "out/adjustments.csv": `${ADJUSTMENTS}bob,1,Bonus` }],
      [
        "exit 0: ann 1.2, bob 1",
        'Ann A (ann)  1.2  2 days late; note: gets "Ann A_901 + Zed Zo_901" by a guess, because its author Zed Zo (x@example.org) matches no student',
        'Bob B (bob)  1  no submission; adjustment: +1, "Bonus"',
      ],
    ],
  ])("%s", expectCase);
});

test.each(["owls", "larks"])("a member of the %s who uploads for two teams needs a match", async (team) => {
  const uploads = { "class/owls_1_90001_raft.ts": RAFT, "class/larks_1_90002_raft.ts": `${RAFT};` };
  const roster = `login,team\nann,${team}\nbob,owls\ncy,larks`;
  const { grade } = courseWith({ ...uploads, "roster.csv": roster, "book.csv": `${BOOK}Cy C,3,cy,` });
  expect((await grade()).exitCode).toBe(2);
});

test.each([
  ["Owls", 0],
  ["Foxes", 2],
])("an owl's folder with the group %s gives the exit code %i", async (group, exitCode) => {
  const book = `${WORKSHEET}\nParticipant 7,Ann A,,Owls,,\nParticipant 8,Bob B,,Foxes,,`;
  const { grade } = courseWith({ [`class/${group}-Ann A_7_assignsubmission_file/raft.ts`]: RAFT, "book.csv": book });
  expect(await grade()).toMatchObject({ exitCode });
});

test("a tutorial in a folder's name isn't taken for the team with its number", async () => {
  const { grade } = courseWith({
    "class/Group 1-Ann A_7_assignsubmission_file/raft.ts": RAFT,
    "book.csv": `${WORKSHEET}\nParticipant 7,Ann A,,Group 1,,\nParticipant 8,Bob B,,Group 2,,`,
    "roster.csv": "name,team\nAnn A,Team 5\nBob B,Team 1",
  });
  expect((await grade()).exitCode).toBe(0);
});

test("a range in a roster's header includes its middle", async () => {
  const { grade, imported } = courseWith({ ...ANN, "roster.csv": "login,Team,Team (2A-2C)\nann,x,owls\nbob,y,owls" });
  await grade({ labs: ["2b/basic-agreement"] });
  expect(imported()).toContain("bob,1.5");
});
