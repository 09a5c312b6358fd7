import { fillGradebook } from "../formats/gradebook.fixture";
import { gradeOf } from "../grade.fixture";
import { attribute, type Attributed } from "./attribution";
import type { LateRule } from "../time/deadline";
import { momentFrom } from "../time/parse-date";
import { Roster } from "../roster/roster";

const RULE: LateRule = { dueMs: momentFrom("2026-12-07 23:59")!, percentADay: 10 };
const on = (day: number): string => `2026-12-0${day} 10:00`;

interface TeamCase {
  late?: LateRule;
  platformDay?: number;
  hashes?: Record<string, string>;
  isIndividual?: boolean;
}

function gradeTeams(table: string, names: string[], options: TeamCase = {}): Attributed {
  const { late = RULE, platformDay, hashes = {}, isIndividual = false } = options;
  const roster = new Roster(table, { ...late, isIndividual, labs: { graded: ["2a"], all: ["2a", "2b"] } });
  const submittedAtMs = platformDay && momentFrom(on(platformDay));
  const held = names.map((name) => ({ name, path: name, isLate: false, submittedAtMs }));
  const grades = names.map((name) => gradeOf(name));
  return attribute(grades, held, { late, roster, hashes: new Map(Object.entries(hashes)) });
}

const ownersIn = ({ grades }: Attributed) =>
  grades.map(({ students = [] }) => students.map(({ login }) => login).join(""));

test("a team shares a member's submission and another member's extension, in the gradebook too", () => {
  const found = gradeTeams(`login,team,extension,submitted\na,Owls,3,\nb,owls,,${on(9)}\nc,,,`, ["b", "c"]);
  expect(ownersIn(found)).toEqual(["ba", "c"]);
  expect(found).toMatchObject({
    absent: [],
    shared: ['The team "Owls" gives the grade of b to a.'],
    disputes: [],
    unused: [],
    untimed: ["c"],
  });
  expect(fillGradebook("login,grade\na,\nb,\n", found.grades).csv).toBe("login,grade\na,20\nb,20\n");
});

test("a team with two different submissions isn't said to give a grade, or to have no effect", () => {
  const found = gradeTeams("login,team\na,owls\nb,owls", ["a", "b"]);
  expect(found.doubles).toHaveLength(2);
  expect(found).toMatchObject({ shared: [], unused: [] });
});

test.each([
  ["a team may be typed in several ways", "login,team\na,Team C\nb,teamＣ.\nc,Team C#", ["a"], ["ab"]],
  ["a lab part has its own teams", "login,Team (2B),Team (2A)\na,x,p\nb,x,q\nc,y,p", ["a"], ["ac"]],
  ["a lab part's team overrides the usual one", "login,Team,Lab 2A team\na,x,\nb,x,-\nc,y,x", ["a"], ["ac"]],
  ["a placeholder is no team", "login,team\na,n/a\nb,n/a", ["a"], ["a"]],
  ["Moodle's default group is no team", "login,group\na,Default group\nb,Default group", ["a"], ["a"]],
  ["a group that submits once is a team", "login,group\na,x\nb,x", ["a"], ["ab"]],
  [
    "groups are tutorials if half of them submit separately",
    "login,group\na,x\nb,x\nc,y\nd,y\ne,z",
    [..."abce"],
    [..."abce"],
  ],
  [
    "groups are teams if most of them submit once",
    "login,group\na,x\nb,x\nc,y\nd,y\ne,z\nf,z",
    [..."abce"],
    ["ab", "ba", "cd", "ef"],
  ],
  [
    "a large group is a tutorial, even with one submission",
    `login,group\n${[..."abcdefg"].join(",x\n")},x`,
    ["a"],
    ["a"],
  ],
  ["a team outranks a group", "login,group,team\na,x,y\nb,x,y\nc,x,\nd,x,", ["a", "c"], ["ab", "c"]],
  ["authors from two teams share with no one", "login,team\na,x\nb,x\nc,y\nd,y", ["a + c"], ["ac"]],
  ["an author without a team doesn't split one", "login,team\na,x\nb,x\nc,", ["c + a"], ["cab"]],
])("%s", (_what, table, names, owners) => expect(ownersIn(gradeTeams(table, names))).toEqual(owners));

test.each([
  ["login,section,team\na,Mon,1\nb,Tue,1", "a", "its members are in different sections"],
  ["login,section,team\na,Mon,owls\nb,Tue,owls", "owls", "the submission owls to a and b. But its members"],
  ["login,team\na,1\nb,1\nc,1\nd,1\ne,x\nf,x", "a", "it has 4 members, while a typical team has 2"],
  [`login,team\n${"abcdefg".replace(/./g, "$&,x\n")}`, "a", "it has 7 members"],
  ["login,section,team\na,Mon,1\nb,Tue,1", "a + b", undefined],
  ["login,team\na,x\nb,x\nc,x\ne,y\nf,y", "a", undefined],
])("in %j, the team of %s gets the objection %j", (table, name, words) => {
  expect(gradeTeams(table, [name]).doubtfulTeams).toEqual(words ? [expect.stringContaining(words)] : []);
});

const TRIO = "login,team\na,x\nb,x\nc,x";

test("an individual assignment has no teams", () => {
  expect(ownersIn(gradeTeams(TRIO, ["a"], { isIndividual: true }))).toEqual(["a"]);
});

test("a team with two submissions has no grade, unless they have the same files", () => {
  const double = { submissions: ["a", "b"], isByTeam: true };
  expect(gradeTeams(TRIO, ["a", "b"]).doubles).toMatchObject([double, double, double]);
  const same = gradeTeams(TRIO, ["a", "b"], { hashes: { a: "1", b: "1" } });
  expect([ownersIn(same), same.doubles]).toEqual([["ac", "b"], []]);
  expect(gradeTeams("login,id\na,1", ["a", "1"]).doubles).toMatchObject([{ isByTeam: false }]);
});

test("a teammate's open submission withholds the grade, even if its files look the same", () => {
  const held = [
    { name: "a", path: "a", isLate: false },
    { name: "b", path: "b", isLate: false, open: "A newer upload is damaged." },
  ];
  const hashes = new Map(held.map(({ name }) => [name, "1"]));
  expect(attribute([], held, { late: RULE, roster: new Roster(TRIO), hashes }).doubles).toHaveLength(3);
});

test("a doubtful submission may belong to the teammates of its candidates", () => {
  const table = "name,login,team\nKim Lee,a,x\nKim Lee,b,y\nAda Quill,c,x\nBo Marsh,d,y";
  const waiting = (name: string) =>
    gradeTeams(table, [name])
      .undecided.get(name)!
      .map(({ login }) => login)
      .join("");
  expect([waiting("Kim Lee"), waiting("c + Kim Lee")]).toEqual(["acbd", "bd"]);
});

test.each([
  [on(7), "", 9, undefined, ["a"]],
  [on(7), on(9), 9, undefined, ["a"]],
  [on(9), on(8), 7, 2, ["a"]],
  [on(9), "", 9, 2, []],
  ["", "", 9, 2, []],
])(
  "the roster's times %j and %j, with the platform's on day %d, give %s late days",
  (a, b, platformDay, days, disputed) => {
    const found = gradeTeams(`login,team,submitted\na,x,${a}\nb,x,${b}`, ["a"], { platformDay });
    expect([found.grades[0].lateness?.days, found.disputes.map((each) => each[0])]).toEqual([days, disputed]);
  },
);

test("a punctual time on the roster counts as known", () => {
  expect(gradeTeams(`login,submitted\na,${on(7)}`, ["a"]).untimed).toEqual([]);
});

test.each([
  ["login,extension\na,3", ["a"], '"extension", because the submission time is unknown: a.'],
  ["login,extension\na,0\nb,3", ["a"], '"extension", because no submission is matched to the student: b.'],
  [`login,id,submitted\na,1,${on(9)}`, ["a", "1"], '"submitted", because the student has several submissions: a.'],
  [`login,team,extension,submitted\na,x,1,${on(9)}\nb,x,3,`, ["a"], `"extension", because a teammate's is longer: a.`],
  [`login,team,submitted\na,x,${on(7)}\nb,x,${on(9)}`, ["a"], `"submitted", because a teammate's time counts: a.`],
  ["login,team,dialect\na,x,p\nb,x,q", ["b"], `"dialect", because a teammate's dialect counts: a.`],
  ["login,group\na,x\nb,x", ["a", "b"], '"team", because the students submit separately: a; b.'],
  [
    "login,extension (2A),extension (2B)\na,,3",
    ["a"],
    '"extension (2B)", because the column is for another lab part: a.',
  ],
])("the unused cells of %j are reported", (table, names, sentence) => {
  expect(gradeTeams(table, names).unused).toEqual([sentence]);
});

test("times without a deadline are reported", () => {
  expect(
    gradeTeams(`login,extension,submitted\na,3,${on(9)}\nb,-,-`, ["a"], { late: { percentADay: 0 } }).unused,
  ).toEqual([
    '"extension", because there is no deadline (--due): a.',
    '"submitted", because there is no deadline (--due): a.',
  ]);
});

test("overridden cells, cells without a student and other sheets are reported", () => {
  const layout = { mark: "", separator: ",", lineEnd: "\n", closing: "" };
  const cellsOf = (row: string) => row.split(",").map((text) => ({ text, quoted: false }));
  const sheet = (name: string, ...rows: string[]) => ({
    name,
    layout,
    rows: rows.map((row, i) => ({ number: i + 1, cells: cellsOf(row) })),
  });
  const students = sheet("Class", "login,extension,due,team", `a,3,${on(9)},`, `b,,${on(6)},`, ",,,owls");
  const { summary, cautions } = new Roster([students, sheet("Late", "a,3 days"), sheet("Empty")], RULE);
  expect([...summary, ...cautions]).toEqual(
    expect.arrayContaining([
      'Sheets ignored, because they have no column "name", "id" or "login": "Late".',
      'Cells ignored, because their rows have no student: "owls".',
      '"due" has no effect where an extension overrides it: row 2 (a).',
      `"due" has no effect where it is earlier than the class's deadline: row 3 (b).`,
    ]),
  );
});

test("teammates who hand in the same files share an extension, but each copy has its own time", () => {
  const table = `login,team,extension,submitted\na,x,,${on(8)}\nb,x,1,${on(9)}`;
  const { grades } = gradeTeams(table, ["a", "b"], { hashes: { a: "same", b: "same" } });
  expect(grades.map(({ lateness }) => lateness?.days)).toEqual([undefined, 1]);
});

test("a group of six can be a team, but a group of seven can't", () => {
  const ownersAmong = (logins: string): string[] =>
    ownersIn(gradeTeams(`login,group\n${logins.replace(/./g, "$&,x\n")}`, ["a"]));
  expect([ownersAmong("abcdef"), ownersAmong("abcdefg")]).toEqual([["abcdef"], ["a"]]);
});

test.each([
  ["Team (2A),Team (2B)", "grade these lab parts separately"],
  ["Team (2A),Team (3A)", "none for Lab 2B"],
  ["Team (votes),Team (log)", "name the lab part in each"],
])("the columns %s don't give the teams for Labs 2A and 2B", (header, advice) => {
  expect(() => new Roster(`login,${header}\na,x,y`, { labs: { graded: ["2a", "2b"], all: [] } })).toThrow(advice);
});

test.each(["2a", "2b,2c"])("a gradebook uses the teams of the lab parts %s", (labs) => {
  const { csv } = fillGradebook("login,Team (3A),Team (Lab 2),grade\na,owls,,\nb,,owls,\n", [gradeOf("owls")], {
    parts: labs.split(","),
  });
  expect(csv).toMatch(/grade\nb,.*,20\n$/);
});

test("a hunt's gradebook may have other teams for each lab part", () => {
  const options = { parts: ["2a", "2b"], hunt: "key.json" };
  expect(fillGradebook("login,Team (2A),Team (2B),grade\na,x,y,\n", [gradeOf("a")], options).filled).toBe(1);
});

test.each(["login,Raft,Points available\nowls,,50\n", "login,Lab 2A team,Raft\na,owls,\n"])(
  "a complaint fills in the folder's copy as it would the export %j",
  (book) => {
    const fill = (text: string, grades = [gradeOf("owls")]) =>
      fillGradebook(text, grades, { parts: ["2a"], gradebookColumn: "Raft" });
    expect(fill(fill(book, []).whole).csv).toBe(fill(book).csv);
    expect(fill(book).filled).toBe(1);
  },
);

test.each([
  [8, 7],
  [7, 8],
])("a third member gets the punctual one of two copies from days %d and %d", (a, b) => {
  const table = `login,team,submitted\na,x,${on(a)}\nb,x,${on(b)}\nc,x,`;
  const { grades, copies } = gradeTeams(table, ["a", "b"], { hashes: { a: "same", b: "same" } });
  expect(grades.filter(({ students }) => students!.length === 2)).toEqual([
    expect.not.objectContaining({ lateness: expect.anything() }),
  ]);
  expect(copies).toEqual(["a", "b"]);
});

test("a third member's time makes neither of two copies late", () => {
  const table = `login,team,submitted\na,x,${on(7)}\nb,x,${on(7)}\nc,x,${on(9)}`;
  const { grades, unused } = gradeTeams(table, ["a", "b"], { hashes: { a: "same", b: "same" } });
  expect(grades.map(({ lateness }) => lateness)).toEqual([undefined, undefined]);
  expect(unused).toEqual([`"submitted", because a teammate's time counts: c.`]);
});
