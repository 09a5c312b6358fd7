/** For tests: a model of a term in which nobody makes a mistake. It knows each grade by the manual's rules. */
import { stringify } from "csv-stringify/sync";
import * as fc from "fast-check";
import { earnedIn, PER_SEED, programEarning, SEEDS } from "./commands.fixture";

const EVENTS = [
  "resubmission",
  "accepted fix",
  "extension",
  "later deadline",
  "drop",
  "drop, and the upload stays",
  "late enrolment",
  "new name",
  "style points",
  "complaint",
  "adjustment removed",
] as const;

const anyEvent = fc.record({ kind: fc.constantFrom(...EVENTS), who: fc.nat(7), days: fc.nat(3) });

export const anyOrdinaryTerm = fc.record({
  download: fc.constantFrom("Canvas", "Moodle", "clones", "folders"),
  hasPairs: fc.boolean(),
  /** Whether Labs 2A and 2B are graded, each into a column of its own. */
  hasTwoParts: fc.boolean(),
  /** The late days of each team's first upload, if it has one. */
  uploads: fc.array(fc.option(fc.constantFrom(0, 0, 1, 2), { freq: 6 }), { minLength: 5, maxLength: 5 }),
  events: fc.array(anyEvent, { minLength: 3, maxLength: 5 }),
});

export type OrdinaryTerm = typeof anyOrdinaryTerm extends fc.Arbitrary<infer T> ? T : never;
export type TermEvent = OrdinaryTerm["events"][number];

export interface Pupil {
  name: string;
  login: string;
  number: number;
  extension: number;
  /** The texts in the student's cells on the platform. */
  cells: string[];
}

/** A student who works alone is a team without a name. */
interface Team {
  name: string;
  members: Pupil[];
  upload?: { author: Pupil; earned: number; days: number; number: number } | undefined;
  /** The word that names the team in adjustments.csv, and the points. */
  adjustments: [word: string, points: number][];
}

const FIRST_NAMES = "Noor Kim Ivo Pia Tom Una Ravi Elif Omar Zoe Jon Mei".split(" ");
const LAST_NAMES = "Haddad Lee Petrov Lind Ekwe Novak Nair Kaya Tell Marx Berg Chen".split(" ");
const TEAM_NAMES = ["owls", "Null", "team 3"];
const PERCENT_A_DAY = 20;

/** The deadline is on the third of December. */
const timeAfter = (days: number, clock = "10:00"): string => `2026-12-${String(3 + days).padStart(2, "0")} ${clock}`;

export class OrdinaryClass {
  readonly teams: Team[] = [];
  readonly labs: readonly string[];
  private deadlineDays = 0;
  private pupilCount = 0;
  private uploadCount = 0;

  constructor(private readonly term: OrdinaryTerm) {
    const isMoodle = term.download === "Moodle";
    this.labs = term.hasTwoParts && !isMoodle ? ["2a", "2b"] : ["2a"];
    // A class folder can't be empty.
    for (const [i, days] of [0, ...term.uploads].entries())
      this.enroll(term.hasPairs && !isMoodle && i > 0 ? (TEAM_NAMES.at(i - 1) ?? "") : "", days);
  }

  get pupils(): Pupil[] {
    return this.teams.flatMap(({ members }) => members);
  }

  get rules() {
    return { due: timeAfter(this.deadlineDays, "23:59"), timeZone: "UTC", latePenalty: PERCENT_A_DAY };
  }

  /** Returns a student's total, or undefined if there is no grade. */
  rightTotal(pupil: Pupil): number | undefined {
    const { upload, members, adjustments } = this.teams.find((team) => team.members.includes(pupil))!;
    const added = adjustments.reduce((sum, [, points]) => sum + points, 0);
    if (upload === undefined) return adjustments.length === 0 || added < 0 ? undefined : added;
    // Canvas names the uploader, whose extension stays with her upload.
    const extensions = [...members, ...(this.term.download === "Canvas" ? [upload.author] : [])];
    const extension = Math.max(...extensions.map((each) => each.extension));
    const share = 1 - (PERCENT_A_DAY * Math.max(0, upload.days - extension - this.deadlineDays)) / 100;
    const earned = this.labs.reduce((sum, lab) => sum + earnedIn(lab, upload.earned), 0) / 100;
    return Math.max(0, earned * share + added);
  }

  apply({ kind, who, days }: TermEvent): void {
    const pupil = this.pupils[who % this.pupils.length];
    const team = this.teams.find(({ members }) => members.includes(pupil))!;
    const events: Record<TermEvent["kind"], () => unknown> = {
      resubmission: () => this.upload(team, pupil, Math.max(days, team.upload?.days ?? 0)),
      "accepted fix": () => {
        if (team.upload) this.upload(team, pupil, team.upload.days);
        this.adjust(team, -0.25);
      },
      extension: () => (pupil.extension += days),
      "later deadline": () => this.deadlineDays++,
      drop: () => this.drop(team, pupil, { keepsUpload: false }),
      "drop, and the upload stays": () => this.drop(team, pupil, { keepsUpload: true }),
      "late enrolment": () => this.enroll("", days === 3 ? null : days),
      "new name": () => (pupil.name = `${pupil.name.split(" ")[0]} Abara`),
      "style points": () => this.teams.filter(({ upload }) => upload).forEach((each) => this.adjust(each, -0.5)),
      complaint: () => this.adjust(team, 0.5),
      "adjustment removed": () => team.adjustments.pop(),
    };
    events[kind]();
  }

  /** Returns the files of a new download. */
  download(): Record<string, string> {
    const uploaded = this.teams.filter(({ upload }) => upload);
    return Object.fromEntries(uploaded.map((team) => [this.pathOf(team), programEarning(team.upload!.earned)]));
  }

  /** Returns the instructor's tables and the platform's export. */
  tables(): Record<string, string> {
    const rows = this.teams.flatMap((team) => team.members.map((pupil) => ({ ...pupil, team })));
    const adjustments = this.teams.flatMap((team) => team.adjustments.map((row, i) => [...row, `Reason ${i}`]));
    const own = { "out/adjustments.csv": stringify([["student", "add", "reason"], ...adjustments]) };
    if (this.term.download === "Moodle") return { ...own, "export.csv": this.worksheet(rows) };
    const columns = this.labs.map((lab, i) => `Lab ${lab.toUpperCase()} (${41 + i})`);
    return {
      ...own,
      "roster.csv": stringify([
        ["name", "login", "team", "submitted", "extension", "Slip days used"],
        ...rows.map(({ name, login, team, extension }) => [name, login, team.name, this.timeOf(team), extension, 2]),
      ]),
      "export.csv": stringify([
        ["Student", "ID", "SIS Login ID", "Section", ...columns],
        ["    Points Possible", "", "", "", ...columns.map(() => 3)],
        ...rows.map(({ name, number, login, cells }) => [
          name,
          number,
          login,
          "A",
          ...columns.map((_, i) => cells.at(i)),
        ]),
      ]),
    };
  }

  private worksheet(rows: readonly (Pupil & { team: Team })[]): string {
    const statusOf = ({ team, extension }: (typeof rows)[number]): string =>
      (team.upload ? "Submitted for grading" : "No submission") +
      (extension ? ` - Extension granted until: ${timeAfter(extension + this.deadlineDays, "23:59")}` : "");
    return stringify([
      ["Identifier", "Full name", "Email address", "Status", "Last modified (submission)", "Grade"],
      ...rows.map((row) => [
        `Participant ${row.number}`,
        row.name,
        `${row.login}@example.edu`,
        statusOf(row),
        this.timeOf(row.team),
        row.cells.at(0),
      ]),
    ]);
  }

  /** Canvas flags late work, so its instructor enters only those times. */
  private timeOf({ upload }: Team): string {
    return upload === undefined || (this.term.download === "Canvas" && upload.days === 0) ? "" : timeAfter(upload.days);
  }

  private pathOf({ name: team, upload }: Team): string {
    const { author, days, number } = upload!;
    const slug = team.replace(" ", "-") || author.login;
    const canvas = (team || author.name.split(" ").reverse().join("")).replace(" ", "").toLowerCase();
    return {
      Canvas: `${canvas}${days > 0 ? "_LATE" : ""}_${author.number}_${9000 + number}_raft.ts`,
      Moodle: `${author.name}_${author.number}_assignsubmission_file/raft.ts`,
      clones: `raft-labs-${slug}/raft.ts`,
      folders: `${slug}/raft.ts`,
    }[this.term.download];
  }

  private enroll(name: string, days: number | null): void {
    const members = (name === "" ? [0] : [0, 1]).map((): Pupil => {
      const i = this.pupilCount++;
      const first = FIRST_NAMES[i % 12];
      const last = LAST_NAMES[(i + Math.floor(i / 12)) % 12];
      return {
        name: `${first} ${last}`,
        login: `${first[0]}${last}1`.toLowerCase(),
        number: 310 + i,
        extension: 0,
        cells: [],
      };
    });
    const team: Team = { name, members, adjustments: [] };
    this.teams.push(team);
    if (days !== null) this.upload(team, members[0], days);
  }

  private upload(team: Team, author: Pupil, days: number): void {
    const number = ++this.uploadCount;
    team.upload = { author, days, number, earned: PER_SEED * ((number * 7) % SEEDS) };
  }

  /** A pair without a submission has no grade to share. A row stays in the table after its student has left. */
  private adjust({ name, members, upload, adjustments }: Team, points: number): void {
    if (members.length > 0 && (upload || name === "")) adjustments.push([name || members[0].login, points]);
  }

  /** The first student stays, so that the class folder is never empty. */
  private drop(team: Team, pupil: Pupil, { keepsUpload }: { keepsUpload: boolean }): void {
    if (team === this.teams[0]) return;
    team.members = team.members.filter((each) => each !== pupil);
    if (team.members.length === 0 && !keepsUpload) team.upload = undefined;
  }
}
