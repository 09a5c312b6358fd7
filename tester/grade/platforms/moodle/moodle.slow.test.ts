/** The names and the rows are as Moodle 4.5.6 wrote them. Each submission earns half of the points. */
import { parse } from "csv-parse/sync";
import { unzipSync } from "fflate";
import { readFileSync, rmSync } from "node:fs";
import { courseWith, RAFT } from "../../students/course.fixture";

const RULES = { due: "2026-12-18 23:59", timeZone: "America/New_York", latePenalty: 10 };
const TAIL =
  'Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"';
const SENT = "Submitted for grading -  - ";
const FRIDAY = "Friday, 18 December 2026, 8:00 PM";
const SATURDAY = "Saturday, 19 December 2026, 2:00 AM";

function classWith(header: string, rows: readonly string[], owners: readonly string[]): ReturnType<typeof courseWith> {
  const files = owners.map((owner): [string, string] => [`class/${owner}_assignsubmission_file/raft.ts`, RAFT]);
  return courseWith({ ...Object.fromEntries(files), "book.csv": [`${header},${TAIL}`, ...rows].join("\n") });
}

function gradesIn(csv: string): string[] {
  return parse<Record<string, string>>(csv, { columns: true }).map((row) => `${row.Identifier}: ${row.Grade}`);
}

function numbersIn(zip: string): string[] {
  return Object.keys(unzipSync(readFileSync(zip)))
    .map((path) => path.split("_")[1])
    .sort();
}

describe("teams", () => {
  const HEADER = 'Identifier,"Full name",Status,Group';
  const member = (number: number, name: string, group: string, status = SENT, time = FRIDAY): string =>
    `"Participant ${number}","${name}","${status}","${group}",,100.00,Yes,"${time}",-,`;
  const rowsWith = (status: string): string[] => [
    member(4, "Ada Lovelace", "Team 3", status),
    member(53, "José Müller-Ñáñez", "Team 3", status),
    member(1, "Gus Lindqvist", "Évariste & co", status),
    member(51, "Rémy Dubois", "Default group"),
    member(55, "Nora Haddad", "Default group"),
  ];
  const OWNERS = ["Team 3_1", "Évariste amp; co_4", "Default group"];
  const TEAMS = ["Participant 4: 50", "Participant 53: 50", "Participant 1: 50"];

  test("pages go to the groups' numbers, and the default group's upload waits for its author", async () => {
    const { at, grade, imported, said } = classWith(HEADER, rowsWith(SENT), OWNERS);
    expect([(await grade()).exitCode, gradesIn(imported())]).toEqual([2, TEAMS]);
    expect(said()).toContain("Nora Haddad");
    expect((await grade({ match: ["Default group=Rémy Dubois"] })).exitCode).toBe(0);
    expect(gradesIn(imported())).toEqual([...TEAMS, "Participant 51: 50"]);
    expect(numbersIn(at("out/moodle-feedback.zip"))).toEqual(["1", "4"]);
    expect(said()).toMatch(/give them their pages by hand: "Rémy Dubois/);
    expect(readFileSync(at("out/grades.csv"), "utf8")).not.toContain("Team 3 + Team 3");
  });

  test("a team keeps its number after its attempt is reopened", async () => {
    const { at, grade, write } = classWith(HEADER, rowsWith(SENT), OWNERS);
    await grade();
    for (const owner of OWNERS.slice(0, 2)) rmSync(at(`class/${owner}_assignsubmission_file`), { recursive: true });
    write({ "book.csv": [`${HEADER},${TAIL}`, ...rowsWith("Reopened - 16 days 11 hours late -  - ")].join("\n") });
    await grade();
    expect(numbersIn(at("out/moodle-feedback.zip"))).toEqual(["1", "4"]);
  });
});

test("anonymous participants get their grades, late days and pages", async () => {
  const extended = "Submitted for grading - Extension granted until: Monday, 21 December 2026, 11:59 PM -  - ";
  const rows = [
    `"Participant 23","Submitted for grading - 2 hours 1 min late -  - ",,100.00,Yes,"${SATURDAY}",-,`,
    `"Participant 21","${extended}",,100.00,Yes,"Sunday, 20 December 2026, 12:00 PM",-,`,
    `"Participant 15","Submitted for grading - 30 secs late -  - ",,100.00,Yes,"Friday, 18 December 2026, 11:59 PM",-,`,
    '"Participant 13","No submission - Assignment is overdue by: 16 days 11 hours -  - ",,100.00,Yes,-,-,',
  ];
  const { at, grade, imported, said } = classWith("Identifier,Status", rows, [
    "Participant_23",
    "Participant_21",
    "Participant_15",
  ]);
  await grade(RULES);
  expect(gradesIn(imported())).toEqual(["Participant 23: 45", "Participant 21: 50", "Participant 15: 50"]);
  expect(numbersIn(at("out/moodle-feedback.zip"))).toEqual(["15", "21", "23"]);
  expect(said()).toMatch(/zone of your profile.*1\. .*worksheet.*2\. .*feedback files.*3\. .*Reveal/s);
});

test("an override counts, and the assignment's own dates get no advice", async () => {
  const header = 'Identifier,"Full name",Status,"Allow submissions from","Due date","Cut-off date"';
  const row = `"Participant 11","Olga Petrova","${SENT}","Friday, 4 December 2026, 12:00 AM","Monday, 21 December 2026, 11:59 PM",,,100.00,Yes,"${SATURDAY}",-,`;
  const { grade, imported, said } = classWith(header, [row], ["Olga Petrova_11"]);
  await grade(RULES);
  expect(gradesIn(imported())).toEqual(["Participant 11: 50"]);
  expect(said()).not.toContain("look like times");
});
