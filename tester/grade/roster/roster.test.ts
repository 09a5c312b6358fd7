import { matchSubmission } from "../students/match/owners";
import { Roster } from "./roster";
import { MOODLE } from "../platforms/moodle/moodle";

const OWN = `name,id,login,section,extension
Ada Lovelace,201,al1,A,
"Hopper-Murray, Grace",202,gh2,A,2 days
علي حسن,203,ah3,B,
Kim Lee,204,kl4,B,
Kim Lee,205,kl5,B,
`;

/** Returns the logins, or else the names, of a submission's authors. */
const ownersIn = (text: string, submission: string): string[] =>
  matchSubmission(new Roster(text).directory, submission).owners.map(({ login, name }) => login || name);

test.each([
  ["al1", ["al1"]],
  ["AL1", ["al1"]],
  ["201", ["al1"]],
  ["00201", ["al1"]],
  ["anon_201", []],
  ["Ada Lovelace", ["al1"]],
  ["lovelaceada_5012", ["al1"]],
  ["hopper-murraygrace_5013", ["gh2"]],
  ["علي حسن_40214", ["ah3"]],
  // The id 203 is another student's, Ali's.
  ["Ada Lovelace_203", []],
  ["Kim Lee_205", ["kl5"]],
  ["Kim Lee_5019", []],
  ["Kim Lee", []],
  ["raft-labs-gh2", ["gh2"]],
  ["Ada Lovelace_201 + Kim Lee_204", ["al1", "kl4"]],
  ["mallory", []],
])("the submission %j belongs to %j", (submission, owners) => expect(ownersIn(OWN, submission)).toEqual(owners));

test("all of a student's fields are read from a row", () => {
  expect(new Roster(OWN).students[1]).toMatchObject({
    name: "Hopper-Murray, Grace",
    id: "202",
    login: "gh2",
    section: "A",
    extension: "2 days",
  });
});

const TABLES: [platform: string, table: string, submission: string][] = [
  [
    "Canvas's gradebook with split names",
    `LastName,FirstName,ID,SIS Login ID,Raft (17)\n    Points Possible,,,,100\nLovelace,Ada,5012,al1,\nStudent,Test,99,x7f,\n`,
    "lovelaceada_5012",
  ],
  ["a table with E-Mail", "Student ID,Last name,First name,E-Mail\n201,Lovelace,Ada,al1\n", "al1"],
  ["a German table", "NAME;VORNAME;Matrikel-Nr.;Benutzername\nLovelace;Ada;201;al1\n", "Ada Lovelace"],
  [
    "Moodle's French worksheet",
    `Identifiant,"Nom complet","Adresse de courriel",Note\n"Participant 40213","Ada Lovelace",al1,\n`,
    "Participant_40213",
  ],
  [
    "Canvas's gradebook",
    `Student,ID,SIS User ID,SIS Login ID,Section,Raft (17)\n    Points Possible,,,,,100\n"Lovelace, Ada",5012,u12,al1,A,\n"Student, Test",99,,x7f,A,\n`,
    "lovelaceada_5012",
  ],
  [
    "Moodle's grading worksheet",
    `Identifier,"Full name","Email address",Status,Grade\n"Participant 40213","Ada Lovelace",al1,Submitted,\n`,
    "Ada Lovelace_40213",
  ],
  [
    "Gradescope's grades",
    `First Name,Last Name,SID,Email,Sections,Total Score,Submission ID,Submission Time\nAda,Lovelace,201,al1,A,,901,2026-12-07 13:16:26 -0600\n`,
    "Ada Lovelace_201",
  ],
  [
    "Gradescope's roster",
    `First Name,Last Name,SID,Email,Role,Section\nAlan,Turing,1,at@example.org,Instructor,\nAda,Lovelace,201,al1,Student,A\n`,
    "Ada Lovelace_201",
  ],
  [
    "GitHub Classroom's roster",
    `identifier,github_username,github_id,name\nada@example.org,al1,901,Ada Lovelace\n`,
    "raft-labs-al1",
  ],
];

test.each(TABLES)("%s is a roster", (_platform, table, submission) => {
  expect(new Roster(table).students.map(({ login }) => login)).toEqual(["al1"]);
  expect(ownersIn(table, submission)).toEqual(["al1"]);
});

test("GitHub Classroom's grades: a group has one repository and a submission time", () => {
  const table = `assignment_name,github_username,roster_identifier,student_repository_name,submission_timestamp
raft,al1,ada,raft-team-1,2026-12-07T21:12:05Z
raft,gh2,grace,raft-team-1,2026-12-07T21:12:05Z
`;
  expect(ownersIn(table, "raft-team-1")).toEqual(["al1", "gh2"]);
  expect(new Roster(table, { dueMs: Date.UTC(2026, 11, 7) }).students[0].submittedAtMs).toBe(
    Date.UTC(2026, 11, 7, 21, 12, 5),
  );
});

const TEAMS = `Identifier,Full name,Email address,Group
Participant 21,Ada Lovelace,al1,Red_Kites
Participant 22,Grace Hopper,gh2,Team 4
Participant 23,Alan Turing,at3,Red_Kites
Participant 25,Jo Wu,jw5,R&D
Participant 24,Kim Lee,kl4,Default group
`;

test.each([
  ["Red Kites_22", ["al1", "at3"]],
  ["Team 4_21", ["gh2"]],
  ["team_4_7003", ["gh2"]],
  ["Default group", ["kl4"]],
  ["Ramp;D_21", ["jw5"]],
  ["Swifts_23", []],
])("a team id isn't mistaken for a student id: %j belongs to %j", (submission, owners) => {
  expect(ownersIn(TEAMS, submission)).toEqual(owners);
});

test("matching also uses a download's details other than the name", () => {
  const roster = new Roster("name,id,email\nAda Lovelace,12,ada@example.org\n");
  expect(matchSubmission(roster.directory, "Swifts_12", { platform: MOODLE }).owners).toEqual([]);
  expect(
    matchSubmission(roster.directory, "A. King_901", {
      submitters: [{ name: "A. King", id: "", login: "Ada@example.org" }],
    }).owners,
  ).toHaveLength(1);
});

test("a Canvas id takes priority over a name, which a former student may share", () => {
  const table = `Student,ID,SIS User ID,SIS Login ID\n"Lee, Kim",50,51,kl4\n"Hopper, Grace",51,52,gh2\n`;
  expect(["leekim_50", "leekim_77", "swifts_51"].map((name) => ownersIn(table, name))).toEqual([["kl4"], [], ["gh2"]]);
});

test("a student listed twice counts once, and staff are excluded", () => {
  const roster = new Roster("name,id,section,role,shoe\nAda,7,A,Hörer,38\nAda,7,B,,38\nAlan,1,,Teacher,\n");
  expect(roster.students).toMatchObject([{ name: "Ada", section: "A, B" }]);
  expect(roster.summary).toEqual([
    'Columns used: "name", "id", "section", "role".',
    'Columns ignored: "shoe".',
    'Left out as staff: "Alan".',
  ]);
});

test.each([
  ["", "it has no students in it"],
  ["name,id\n", "it has no students in it"],
  ["one,two\nada,1\n", 'it has no column "name", "id" or "login"; its columns are "one", "two"'],
  ["name,id\nAda,7\n\nAlan,7\n", 'rows 2 and 4 have the same id, "7", but a different name'],
  ["id,extension\n7,1\n7,\n", 'rows 2 and 3 have the same id, "7", but a different extension'],
  ["name,id,id\nAda,7,8\n", 'cell C2 ("id"): "8" differs from "7" in cell B2'],
  ["name,id\nAda,2.01E+11\n", 'cell B2 ("id"): "2.01E+11" has lost digits'],
  ["name,id\nAda,#N/A\n", 'cell B2 ("id"): "#N/A" is a spreadsheet error'],
  ["name,extension\nAda,\n,3\n", 'cell B3 ("extension"): "3" is in a row without a student'],
  ['name,id\n"Ada,7\nAlan",8\n', "spans several rows"],
])("the roster %j is rejected with a short reason", (text, clause) => {
  expect(() => new Roster(text)).toThrow(clause);
});

test("a row that is commented out gives nobody its extension, but Brightspace's # in every row is ignored", () => {
  const commented = new Roster("login,extension\n#ada,3 days\nbob,\n");
  expect(matchSubmission(commented.directory, "ada").owners).toEqual([]);
  expect(commented.cautions).toContain('Left out as comments: "#ada".');
  expect(ownersIn("login,extension\n#ada,3 days\n#bob,\n", "ada")).toEqual(["#ada"]);
});
