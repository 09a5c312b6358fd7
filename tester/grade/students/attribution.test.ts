import { FixedOffsetZone } from "luxon";
import { attribute } from "./attribution";
import { gradeOf, labWith, testWith } from "../grade.fixture";
import { gradesCsv } from "../formats/grades-csv";
import { momentFrom } from "../time/parse-date";
import { Roster } from "../roster/roster";
import { sheetOf } from "../sheet";

const RULE = { dueMs: momentFrom("2026-12-07 23:59")!, percentADay: 10 };
const ROSTER = new Roster(`name,id,login,section,extension
Ada Lovelace,201,al1,A,
Grace Hopper,202,gh2,A,
Alan Turing,203,at3,B,3
Edsger Dijkstra,204,ed4,B,
`);
const makeSubmission = (name: string, time?: string) => ({
  name,
  path: name,
  isLate: false,
  submittedAtMs: time === undefined ? undefined : momentFrom(time)!,
});
const CLASS = [
  makeSubmission("al1", "2026-12-09 12:00"),
  makeSubmission("Grace Hopper_202 + Alan Turing_203", "2026-12-09 12:00"),
  makeSubmission("mallory"),
];

test("each grade lists its students, and a group gets the latest deadline of its members", () => {
  const grades = CLASS.map(({ name }) => gradeOf(name, [labWith([testWith()])]));
  const { grades: found, absent, strangers } = attribute(grades, CLASS, { late: RULE, roster: ROSTER });
  expect(found.map(({ students }) => students?.map(({ login }) => login))).toEqual([
    ["al1"],
    ["gh2", "at3"],
    undefined,
  ]);
  expect(found.map(({ lateness }) => lateness)).toEqual([{ days: 2, percent: 20 }, undefined, undefined]);
  expect(found.map((grade) => sheetOf(grade).earned)).toEqual([16, 20, 20]);
  expect(found[0].notes).toEqual(["The submission was 2 days late, which costs 20% of its points."]);
  expect([absent?.map(({ login }) => login), strangers]).toEqual([["ed4"], ["mallory"]]);
  expect(
    gradesCsv(found, absent)
      .split("\n")
      .map((line) => line.split(",").slice(0, 8).join()),
  ).toEqual([
    "submission,name,id,login,section,days late,status,points",
    "al1,Ada Lovelace,201,al1,A,2,graded,16",
    "Grace Hopper_202 + Alan Turing_203,Grace Hopper + Alan Turing,202 + 203,gh2 + at3,A + B,,graded,20",
    "mallory,,,,,,graded,20",
    ",Edsger Dijkstra,204,ed4,B,,nothing handed in,",
    "",
  ]);
});

test("without a roster, the platform's submission time is used and nothing else changes", () => {
  const grades = CLASS.map(({ name }) => gradeOf(name));
  const found = attribute(grades, CLASS, { late: RULE });
  expect(found).toMatchObject({ absent: undefined, strangers: [], guesses: [], unused: [], untimed: ["mallory"] });
  expect(found.grades[2]).toStrictEqual(grades[2]);
  expect(found.grades[1].lateness).toEqual({ days: 2, percent: 20 });
});

test("a lab part may count for more or less than its points", () => {
  const labs = [labWith([testWith()]), labWith([testWith({ earned: 0, verdict: "fail" })], { lab: "2b" })];
  const weighed = (worth: Record<string, number>) =>
    attribute([gradeOf("mallory", labs)], CLASS, { late: RULE, worth }).grades[0];
  expect(sheetOf(weighed({ "2a": 50, "2b": 20 }))).toMatchObject({ earned: 10, points: 14 });
  expect(weighed({ "2a": 100 })).toEqual(gradeOf("mallory", labs));
});

test("a student with two submissions is reported in every shard", () => {
  const both = [makeSubmission("al1"), makeSubmission("Ada Lovelace")];
  const { grades, doubles, untimed } = attribute([gradeOf("al1")], both, { late: RULE, roster: ROSTER });
  expect(doubles).toMatchObject([{ student: { login: "al1" }, submissions: ["al1", "Ada Lovelace"] }]);
  expect(grades[0].students).toMatchObject([{ login: "al1", submissions: 2 }]);
  expect(grades[0].notes).toEqual([
    "Ada Lovelace has 2 submissions, and gets no grade until the instructor chooses one.",
  ]);
  expect(gradesCsv(grades)).toContain("al1,Ada Lovelace,201,al1,A,several submissions,,20,");
  expect(untimed).toEqual(["al1", "Ada Lovelace"]);
});

test("submission times for students and teams are read from Moodle's worksheet", () => {
  const worksheet = `Identifier,Full name,Group,Last modified (submission),Last modified (grade)
Participant 1,Ada Lovelace,Kites,"Monday, 7 December 2026, 9:00 PM",-
Participant 2,Alan Turing,Kites,"Wednesday, 9 December 2026, 1:15 AM",-
Participant 3,Kim Lee,Swifts,-,-
`;
  const roster = new Roster(worksheet, RULE);
  const { grades, absent } = attribute([gradeOf("Kites_3")], [makeSubmission("Kites_3")], { late: RULE, roster });
  expect(grades[0]).toMatchObject({
    lateness: { days: 2 },
    students: [{ name: "Ada Lovelace" }, { name: "Alan Turing" }],
  });
  expect(absent).toMatchObject([{ name: "Kim Lee" }]);
});

test.each(["Grace Hopper_202 + Alan Turing_203", "Alan Turing_203 + Grace Hopper_202"])(
  "the late team %s is measured from its longest extension",
  (team) => {
    const { grades } = attribute([gradeOf(team)], [makeSubmission(team, "2026-12-12 12:00")], {
      late: RULE,
      roster: ROSTER,
    });
    expect(grades[0].lateness).toEqual({ days: 2, percent: 20 });
  },
);

test("a time more than 300 days from the deadline is reported, and without a deadline no time is", () => {
  const dated = [-301, -300, 0, 300, 301].map((days) => ({
    ...makeSubmission(`${days}`),
    submittedAtMs: RULE.dueMs + days * 86_400_000,
  }));
  const all = [...dated, makeSubmission("undated")];
  expect(attribute([], all, { late: RULE }).remote).toEqual(["-301", "301"]);
  expect(attribute([], all, { late: { percentADay: 0 } })).toMatchObject({ remote: [], untimed: [] });
});

test("a name that two students share goes to neither, and the instructor is asked", () => {
  const roster = new Roster("name,id,login\nKim Lee,5,kl5\nKim Lee,6,kl6\nAda Quill,7,aq7\n");
  const found = attribute([], [makeSubmission("Kim Lee"), makeSubmission("aq7"), makeSubmission("mallory")], {
    late: RULE,
    roster,
  });
  expect([...found.undecided]).toMatchObject([["Kim Lee", [{ id: "5" }, { id: "6" }]]]);
  expect(found.guesses.join()).toContain('--match "Kim Lee=');
  expect(found.doubles).toEqual([]);
});

test("the instructor is warned of a match that overrules a login, but not of one that settles a guess", () => {
  const guessesFor = (name: string) =>
    attribute([], [{ ...makeSubmission(name), confirmed: "gh2" }], { late: RULE, roster: ROSTER }).guesses;
  expect(guessesFor("al1")).toEqual([expect.stringContaining("is named after Ada Lovelace")]);
  expect(guessesFor("mallory")).toEqual([]);
});

test("a --match that overrules the platform's own id is reported", () => {
  const work = {
    ...makeSubmission("work"),
    confirmed: "gh2",
    submitters: [{ name: "Ada Lovelace", id: "201", login: "" }],
  };
  const { guesses } = attribute([], [work], { late: RULE, roster: ROSTER });
  expect(guesses).toEqual([expect.stringMatching(/Grace Hopper.*Ada Lovelace|Ada Lovelace.*Grace Hopper/)]);
});

test("a pair keeps its known member while the other one is in doubt", () => {
  const roster = new Roster("name,id\nAda Lovelace,201\nKim Lee,5\nKim Lee,6\n");
  const { undecided, absent } = attribute([], [makeSubmission("Ada Lovelace_201 + Kim Lee")], { late: RULE, roster });
  expect([undecided.size, absent?.map(({ id }) => id)]).toEqual([1, ["5", "6"]]);
});

test.each(["2026-12-08 12:00", "2026-12-12 12:00"])("the roster's time replaces the platform's (%s)", (time) => {
  const roster = new Roster("login,submitted\nal1,2026-12-10 12:00\n", RULE);
  const { grades } = attribute([gradeOf("al1")], [makeSubmission("al1", time)], { late: RULE, roster });
  expect(grades[0].lateness?.days).toBe(3);
});

test("a grade records the submission's time and the student's own deadline, in the class's zone", () => {
  const late = { dueMs: Date.parse("2026-12-08T07:59:00Z"), percentADay: 10, zone: FixedOffsetZone.instance(-480) };
  const handedIn = [makeSubmission("at3", "2026-12-11 12:00 Z"), makeSubmission("al1", "2026-12-01 12:00 Z")];
  const grades = handedIn.map(({ name }) => gradeOf(name));
  expect(attribute(grades, handedIn, { late, roster: ROSTER }).grades.map(({ times }) => times)).toEqual([
    { submitted: "2026-12-11T04:00:00-08:00", due: "2026-12-10T23:59:00-08:00" },
    { submitted: "2026-12-01T04:00:00-08:00", due: "2026-12-07T23:59:00-08:00" },
  ]);
});

test.each([
  ["2026-12-07 12:00", ["al1: on time by the roster, late by the download."]],
  ["2026-12-09 12:00", []],
])("Canvas's LATE flag is compared with the class's deadline, not with an extension (%s)", (time, disputes) => {
  const roster = new Roster(`login,extension,submitted\nal1,5,${time}\n`, RULE);
  expect(attribute([], [{ ...makeSubmission("al1"), isLate: true }], { late: RULE, roster }).disputes).toEqual(
    disputes,
  );
});

test("a dispute names the download if its time counts", () => {
  const roster = new Roster("login,submitted\nal1,\n", RULE);
  const work = { ...makeSubmission("al1", "2026-12-01 12:00"), gradebookMs: RULE.dueMs + 3_600_000 };
  expect(attribute([], [work], { late: RULE, roster }).disputes).toEqual([
    "al1: on time by the download, 1 day late by the gradebook.",
  ]);
  expect(attribute([], [{ ...work, isLate: true }], { late: RULE, roster }).disputes).toEqual([
    "al1: on time by the download, late by its LATE flag.",
  ]);
});
