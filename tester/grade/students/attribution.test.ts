import { FixedOffsetZone } from "luxon";
import { attributeGrades } from "./attribution";
import { gradeOf, labWith, testWith } from "../grade.fixture";
import { gradesCsv } from "../formats/grades-csv";
import { parseMoment } from "../time/parse-date";
import { Roster } from "../roster/roster";
import { isWithheld } from "../result";
import { sheetOf } from "../sheet";

const RULE = { dueMs: parseMoment("2026-12-07 23:59")!, percentADay: 10 };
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
  submittedAtMs: time === undefined ? undefined : parseMoment(time)!,
});
const CLASS = [
  makeSubmission("al1", "2026-12-09 12:00"),
  makeSubmission("Grace Hopper_202 + Alan Turing_203", "2026-12-09 12:00"),
  makeSubmission("mallory"),
];

const FREE = { ...RULE, percentADay: 0 };

test("each grade lists its students, and a group gets the latest deadline of its members", () => {
  const grades = CLASS.map(({ name }) => gradeOf(name, [labWith([testWith()])]));
  const { grades: found, absent, strangers } = attributeGrades(grades, CLASS, { late: RULE, roster: ROSTER });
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
  const found = attributeGrades(grades, CLASS, { late: RULE });
  expect(found).toMatchObject({ absent: undefined, strangers: [], untimed: ["mallory"] });
  expect(found.grades[2]).toStrictEqual(grades[2]);
  expect(found.grades[1].lateness).toEqual({ days: 2, percent: 20 });
});

test("a lab part may count for more or less than its points", () => {
  const labs = [labWith([testWith()]), labWith([testWith({ earned: 0, verdict: "fail" })], { lab: "2b" })];
  const weighed = (worth: Record<string, number>) =>
    attributeGrades([gradeOf("mallory", labs)], CLASS, { late: RULE, worth }).grades[0];
  expect(sheetOf(weighed({ "2a": 50, "2b": 20 }))).toMatchObject({ earned: 10, points: 14 });
  expect(weighed({ "2a": 100 })).toEqual(gradeOf("mallory", labs));
});

test("a student with two submissions is reported in every shard", () => {
  const both = [makeSubmission("al1"), makeSubmission("Ada Lovelace")];
  const { grades, doubles, untimed } = attributeGrades([gradeOf("al1")], both, { late: FREE, roster: ROSTER });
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
  const { grades, absent } = attributeGrades([gradeOf("Kites_3")], [makeSubmission("Kites_3")], { late: RULE, roster });
  expect(grades[0]).toMatchObject({
    lateness: { days: 2 },
    students: [{ name: "Ada Lovelace" }, { name: "Alan Turing" }],
  });
  expect(absent).toMatchObject([{ name: "Kim Lee" }]);
});

test.each(["Grace Hopper_202 + Alan Turing_203", "Alan Turing_203 + Grace Hopper_202"])(
  "the late team %s is measured from its longest extension",
  (team) => {
    const { grades } = attributeGrades([gradeOf(team)], [makeSubmission(team, "2026-12-12 12:00")], {
      late: RULE,
      roster: ROSTER,
    });
    expect(grades[0].lateness).toEqual({ days: 2, percent: 20 });
  },
);

test("work without a time is reported only if there is a deadline", () => {
  const undated = [makeSubmission("undated")];
  expect([FREE, { percentADay: 0 }].map((late) => attributeGrades([], undated, { late }).untimed)).toEqual([
    ["undated"],
    [],
  ]);
});

test("a name that two students share goes to neither, and the instructor is asked", () => {
  const roster = new Roster("name,id,login\nKim Lee,5,kl5\nKim Lee,6,kl6\nAda Quill,7,aq7\n");
  const found = attributeGrades([], [makeSubmission("Kim Lee"), makeSubmission("aq7"), makeSubmission("mallory")], {
    late: RULE,
    roster,
  });
  expect(Object.fromEntries(found.undecided)).toEqual({
    "Kim Lee": [
      '"Kim Lee" goes to nobody, because 2 students match it equally well.',
      'If it belongs to Kim Lee, add --match "Kim Lee=kl5"',
      'If it belongs to Kim Lee, add --match "Kim Lee=kl6"',
    ],
  });
  expect(found.doubles).toEqual([]);
});

test.each([
  ["a login", makeSubmission("al1")],
  ["an unknown name", makeSubmission("mallory")],
  [
    "the platform's own id",
    { ...makeSubmission("work"), submitters: [{ name: "Ada Lovelace", id: "201", login: "" }] },
  ],
])("a --match overrules %s", (_what, work) => {
  const found = attributeGrades([gradeOf(work.name)], [{ ...work, confirmed: "gh2" }], { late: RULE, roster: ROSTER });
  expect(found.grades[0].students).toMatchObject([{ login: "gh2" }]);
  expect([...found.attempts.values()]).toMatchObject([[{ name: work.name, matchedBy: "match" }]]);
});

test("a pair keeps its known member while the other one is in doubt", () => {
  const roster = new Roster("name,id\nAda Lovelace,201\nKim Lee,5\nKim Lee,6\n");
  const { undecided, absent } = attributeGrades([], [makeSubmission("Ada Lovelace_201 + Kim Lee")], {
    late: RULE,
    roster,
  });
  expect([undecided.size, absent?.map(({ id }) => id)]).toEqual([1, ["5", "6"]]);
});

test.each(["2026-12-08 12:00", "2026-12-12 12:00"])("the roster's time replaces the platform's (%s)", (time) => {
  const roster = new Roster("login,submitted\nal1,2026-12-10 12:00\n", RULE);
  const { grades } = attributeGrades([gradeOf("al1")], [makeSubmission("al1", time)], { late: RULE, roster });
  expect(grades[0].lateness?.days).toBe(3);
});

test("a grade records the submission's time and the student's own deadline, in the class's zone", () => {
  const late = { dueMs: Date.parse("2026-12-08T07:59:00Z"), percentADay: 10, zone: FixedOffsetZone.instance(-480) };
  const handedIn = [makeSubmission("at3", "2026-12-11 12:00 Z"), makeSubmission("al1", "2026-12-01 12:00 Z")];
  const grades = handedIn.map(({ name }) => gradeOf(name));
  expect(attributeGrades(grades, handedIn, { late, roster: ROSTER }).grades.map(({ times }) => times)).toEqual([
    { submitted: "2026-12-11T04:00:00-08:00", due: "2026-12-10T23:59:00-08:00" },
    { submitted: "2026-12-01T04:00:00-08:00", due: "2026-12-07T23:59:00-08:00" },
  ]);
});

test.each([
  ["2026-12-07 12:00", "counts as on time, but the platform flags it as late"],
  ["2026-12-09 12:00", undefined],
])("Canvas's LATE flag is compared with the class's deadline, not with an extension (%s)", (time, dispute) => {
  const roster = new Roster(`login,extension,submitted\nal1,5,${time}\n`, RULE);
  const { grades } = attributeGrades([gradeOf("al1")], [{ ...makeSubmission("al1"), isLate: true }], {
    late: RULE,
    roster,
  });
  expect([sheetOf(grades[0]).earned, grades[0].timeDispute]).toEqual([20, dispute]);
});

test("the download's time outranks the gradebook's, which only gets a note", () => {
  const listed = new Roster("login,submitted\nal1,\n", RULE);
  Object.assign(listed.students[0], { exportedAtMs: RULE.dueMs + 3_600_000 });
  const work = makeSubmission("al1", "2026-12-01 12:00");
  const [grade] = attributeGrades([gradeOf("al1")], [work], { late: RULE, roster: listed }).grades;
  expect([sheetOf(grade).earned, grade.timeDispute]).toEqual([
    20,
    "counts as on time, but is 1 day late by the gradebook",
  ]);
});

test.each([
  [10, true],
  [0, false],
])("with a penalty of %d%%, flagged work without a time is withheld: %s", (percentADay, expected) => {
  const late = { ...RULE, percentADay };
  const { grades } = attributeGrades([gradeOf("al1")], [{ ...makeSubmission("al1"), isLate: true }], {
    late,
    roster: ROSTER,
  });
  expect(isWithheld(grades[0])).toBe(expected);
});
