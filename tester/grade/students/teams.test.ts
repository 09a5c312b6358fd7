import { fillGradebook } from "../formats/gradebook.fixture";
import { gradeOf } from "../grade.fixture";
import { attributeGrades, type Attributed } from "./attribution";
import type { LateRule } from "../time/deadline";
import { parseMoment } from "../time/parse-date";
import { Roster } from "../roster/roster";

const RULE: LateRule = { dueMs: parseMoment("2026-12-07 23:59")!, percentADay: 10 };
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
  const submittedAtMs = platformDay && parseMoment(on(platformDay));
  const held = names.map((name) => ({ name, path: name, isLate: false, submittedAtMs }));
  const grades = names.map((name) => gradeOf(name));
  return attributeGrades(grades, held, { late, roster, hashes: new Map(Object.entries(hashes)) });
}

const ownersIn = ({ grades }: Attributed) =>
  grades.map(({ students = [] }) => students.map(({ login }) => login).join(""));

test("a team shares a member's submission and another member's extension, in the gradebook too", () => {
  const found = gradeTeams(`login,team,extension,submitted\na,Owls,3,\nb,owls,,${on(9)}\nc,,,`, ["b", "c"]);
  expect(ownersIn(found)).toEqual(["ba", "c"]);
  expect(found).toMatchObject({
    absent: [],
    sharingTeams: ["Owls"],
    untimed: ["c"],
  });
  expect(fillGradebook("login,grade\na,\nb,\n", found.grades).csv).toBe("login,grade\na,20\nb,20\n");
});

test.each([
  ["a team may be typed in several ways", "login,team\na,Team C\nb,teamＣ.\nc,Team C#", ["a"], ["ab"]],
  ["a lab part has its own teams", "login,Team (2B),Team (2A)\na,x,p\nb,x,q\nc,y,p", ["a"], ["ac"]],
  ["a lab part's team overrides the usual one", "login,Team,Lab 2A team\na,x,\nb,x,-\nc,y,x", ["a"], ["ac"]],
  ["a team's name may start like a placeholder", "login,team\na,Member of Raft\nb,Member of Raft", ["a"], ["ab"]],
  ["a team may span sections", "login,section,team\na,Mon,1\nb,Tue,1", ["a"], ["ab"]],
  ["a team may be larger than the others", "login,team\na,1\nb,1\nc,1\nd,1\ne,x\nf,x", ["a"], ["abcd"]],
  ["a team may have seven members", `login,team\n${"abcdefg".replace(/./g, "$&,x\n")}`, ["a"], ["abcdefg"]],
  ["a submission may be named after its team", "login,team\na,owls\nb,owls", ["owls"], ["ab"]],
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
  expect(attributeGrades([], held, { late: RULE, roster: new Roster(TRIO), hashes }).doubles).toHaveLength(3);
});

test.each([
  [on(7), "", 9, undefined, "counts as on time, but is 2 days late by the download"],
  [on(7), on(9), 9, undefined, "counts as on time, but is 2 days late by the download"],
  [on(9), on(8), 7, 2, "counts as 2 days late, but is on time by the download"],
  [on(9), "", 9, 2, undefined],
  ["", "", 9, 2, undefined],
])(
  "the roster's times %j and %j, with the platform's on day %d, give %s late days",
  (a, b, platformDay, days, dispute) => {
    const found = gradeTeams(`login,team,submitted\na,x,${a}\nb,x,${b}`, ["a"], { platformDay });
    expect([found.grades[0].lateness?.days, found.grades[0].timeDispute]).toEqual([days, dispute]);
  },
);

test("a punctual time on the roster counts as known", () => {
  expect(gradeTeams(`login,submitted\na,${on(7)}`, ["a"]).untimed).toEqual([]);
});

test.each([
  ["an extension without a time", "login,extension\na,3", undefined],
  ["the longest extension", `login,team,extension,submitted\na,x,1,${on(9)}\nb,x,3,`, undefined],
  ["the latest time", `login,team,submitted\na,x,${on(7)}\nb,x,${on(9)}`, 2],
  ["a classmate's extension", `login,extension,submitted\na,0,${on(9)}\nb,3,`, 2],
  ["another part's extension", `login,extension (2A),extension (2B),submitted\na,,3,${on(9)}`, 2],
])("with %s in %j, the late days are %s", (_what, table, days) => {
  expect(gradeTeams(table, ["a"]).grades[0].lateness?.days).toBe(days);
});

test("times without a deadline are reported", () => {
  const labs = { graded: ["2a"], all: ["2a"] };
  expect(new Roster(`login,extension,submitted\na,3,${on(9)}\nb,-,-`, { labs }).cautions).toEqual([
    'These columns look like times or extensions, but have no effect without --due: "extension", "submitted".',
  ]);
});

test("cells without a student and other sheets are reported", () => {
  const layout = { mark: "", separator: ",", lineEnd: "\n", closing: "" };
  const cellsOf = (row: string) => row.split(",").map((text) => ({ text, quoted: false }));
  const sheet = (name: string, ...rows: string[]) => ({
    name,
    layout,
    rows: rows.map((row, i) => ({ number: i + 1, cells: cellsOf(row) })),
  });
  const students = sheet("Class", "login,team", "a,", ",owls");
  const { summary, cautions } = new Roster([students, sheet("Late", "a,3 days"), sheet("Empty")], RULE);
  expect([...summary, ...cautions]).toEqual(
    expect.arrayContaining([
      'Sheets ignored, because they have no column "name", "id" or "login": "Late".',
      'Cells ignored, because their rows have no student: "owls".',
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
  ["Team (2A),Team (3A)", '"Team (2A)" and another lab part differ'],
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
  const { grades, attempts } = gradeTeams(table, ["a", "b"], { hashes: { a: "same", b: "same" } });
  expect(grades.filter(({ students }) => students!.length === 2)).toEqual([
    expect.not.objectContaining({ lateness: expect.anything() }),
  ]);
  const [punctual, other] = a < b ? "ab" : "ba";
  expect(attempts.get("c")).toMatchObject([{ name: punctual, matchedBy: "teammate", copies: [other] }]);
});

test("a third member's time makes neither of two copies late", () => {
  const table = `login,team,submitted\na,x,${on(7)}\nb,x,${on(7)}\nc,x,${on(9)}`;
  const { grades } = gradeTeams(table, ["a", "b"], { hashes: { a: "same", b: "same" } });
  expect(grades.map(({ lateness }) => lateness)).toEqual([undefined, undefined]);
});
