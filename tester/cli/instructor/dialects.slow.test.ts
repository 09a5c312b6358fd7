import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { Roster } from "../../grade/roster/roster";
import { newSalt } from "../../grade/salt";
import { dialects } from "./dialects";

const ROSTER = `login,Submitted (UTC),Extension (2A),Due
ada,2026-12-08 10:00,+3 days,
bob,-,,2026-12-09 12:00
`;

function timesIn(csv: string) {
  const { students } = new Roster(csv, { dueMs: Date.UTC(2026, 11, 7), labs: { graded: ["2a"], all: ["2a"] } });
  return students.map(({ submittedAtMs, extension }) => ({ submittedAtMs, extension }));
}

afterEach(() => jest.restoreAllMocks());

async function withDialects(roster: string) {
  const written = jest.spyOn(process.stdout, "write").mockReturnValue(true);
  jest.spyOn(process.stderr, "write").mockReturnValue(true);
  await inScratchFolder((folder) => {
    writeFileSync(join(folder, "class.csv"), roster);
    dialects({ roster: join(folder, "class.csv"), salt: newSalt() });
  });
  return String(written.mock.calls[0][0]);
}

test("the new roster keeps the submission times, extensions and deadlines", async () => {
  const times = timesIn(await withDialects(ROSTER));
  expect(times[0]).toEqual({ submittedAtMs: Date.UTC(2026, 11, 8, 10), extension: "3 days" });
  expect(times).toEqual(timesIn(ROSTER));
});

test("the students whom the grader takes for one team get one dialect", async () => {
  const rows = Array.from(
    { length: 20 },
    (_, i) => `s${i},Team${" ".repeat(i % 2)}${Math.floor(i / 2)}${i % 2 ? "." : ""}`,
  );
  const { students } = new Roster(await withDialects(`login,team\n${rows.join("\n")}\n`));
  const dialectsOf = (parity: number) => students.filter((_, i) => i % 2 === parity).map(({ dialect }) => dialect);
  expect(dialectsOf(1)).toEqual(dialectsOf(0));
});

test.each([
  "Submitted for grading - Extension granted until: Thursday, 10 December 2026, 11:59 PM",
  "Zur Bewertung abgegeben - Verlängerung bis: Donnerstag, 10. Dezember 2026, 23:59",
])("the new roster keeps the extension in Moodle's status: %s", async (status) => {
  const worksheet = `Identifier,Full name,Status\nParticipant 7,Ada Byron,"${status}"\nParticipant 8,Bob Kahn,No submission\n`;
  const times = timesIn(await withDialects(worksheet));
  expect(times.map(({ extension }) => extension.slice(0, 16))).toEqual(["2026-12-10T23:59", ""]);
});

test("a team shares one dialect, and students without a team don't", async () => {
  const rows = Array.from({ length: 40 }, (_, i) => `s${i},${["Red", "red", "", ""][i % 4]}`);
  const { students } = new Roster(await withDialects(["login,team", ...rows].join("\n")));
  const countFor = (name: string) =>
    new Set(students.filter(({ team }) => team.toLowerCase() === name).map(({ dialect }) => dialect)).size;
  expect(countFor("red")).toBe(1);
  expect(countFor("")).toBeGreaterThan(1);
});

test("the new roster keeps each lab part's teams, and a dash doesn't become a team", async () => {
  const csv = await withDialects("login,Team (2A),Lab 2B team\nada,-,x\nbob,p,y\n");
  const teamsOf = (lab: string) =>
    new Roster(csv, { labs: { graded: [lab], all: [] } }).students.map(({ team }) => team);
  expect(teamsOf("2a")).toEqual(["none", "p"]);
  expect(teamsOf("2b")).toEqual(["x", "y"]);
});
