/** For tests: a model of a term with slips. It knows who wrote what, and writes the files that its TAs would have. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "csv-stringify/sync";
import * as fc from "fast-check";
import { put } from "../../folder/files.fixture";
import { PER_SEED, programEarning } from "./commands.fixture";

const CHANGES = [
  "upload",
  "upload",
  "copy",
  "swap",
  "unswap",
  "rename",
  "lose",
  "login",
  "trade logins",
  "name",
  "team",
  "drop",
  "join",
  "replace",
  "adjust",
  "complaint",
  "unadjust",
] as const;

const anyStep = fc.record({
  change: fc.constantFrom(...CHANGES),
  one: fc.nat(5),
  other: fc.nat(5),
  /** The TA uses an export from before the last imports. */
  isStale: fc.boolean(),
});

const SIX = { minLength: 6, maxLength: 6 };

export const anyTerm = fc.record({
  download: fc.constantFrom("folders", "canvas"),
  roster: fc.constantFrom("none", "logins", "full"),
  hasTwoTas: fc.boolean(),
  /** Whether a TA's export has only that TA's section. */
  isSplit: fc.boolean(),
  /** Whether Labs 2A and 2B are graded, each into a column of its own. */
  hasTwoParts: fc.boolean(),
  /** Each student's late days and extension. Without them, there is no deadline. */
  days: fc.option(fc.array(fc.record({ late: fc.nat(2), extension: fc.constantFrom(0, 0, 1) }), SIX), { freq: 3 }),
  /** Whether the first three students start as a team, of whom two hand in the same files. */
  hasTrio: fc.boolean(),
  order: fc.shuffledSubarray([0, 1, 2, 3, 4, 5], { minLength: 6 }),
  submitters: fc.subarray([0, 1, 2, 3, 4, 5], { minLength: 3 }),
  steps: fc.array(anyStep, { minLength: 3, maxLength: 5 }),
});

export type Term = typeof anyTerm extends fc.Arbitrary<infer T> ? T : never;
export type TermAction = Term["steps"][number];

export interface Pupil {
  name: string;
  login: string;
  id: string;
  number: string;
  section: string;
  team: string;
  late: number;
  extension: number;
  /** The texts in the student's cells on the platform. */
  cells: readonly string[];
  /** The text that names the student in adjustments.csv. */
  adjustedAs?: string | undefined;
}

export interface Upload {
  author: Pupil;
  /** The submission's name. */
  name: string;
  /** In hundredths of a point, in Lab 2A. Only a teammate's copy has the same as another upload. */
  earned: number;
  files: string[];
}

const BONUS = 1;

export const LATE_RULE = { due: "2026-12-03 23:59", timeZone: "UTC", latePenalty: 25 };

const NAMES = ["Noor Haddad", "Kim Lee", "Kim Lee", "Ivo Petrov", "Pia Lind", "Tom Ekwe"];
const LOGINS = ["noor", "klee", "kiml", "ivo", "pia", "tom"];

export class Model {
  /** The students who are enrolled. */
  pupils: Pupil[];
  readonly dropped: Pupil[] = [];
  uploads: Upload[] = [];
  /** The upload that is missing from the download. */
  lost: Upload | undefined;
  readonly labs: readonly string[];
  /** The gradebook's column for each lab part. */
  readonly columns: readonly string[];
  private counter = 0;

  constructor(
    private readonly root: string,
    private readonly term: Term,
  ) {
    this.labs = term.hasTwoParts ? ["2a", "2b"] : ["2a"];
    this.columns = this.labs.map((lab, i) => `Lab ${lab.toUpperCase()} (${41 + i})`);
    this.pupils = NAMES.map((name, i) => {
      const section = term.hasTwoTas && i >= 3 ? "b" : "a";
      const team = term.hasTrio && i < 3 ? "trio" : "";
      const days = term.days?.[i] ?? { late: 0, extension: 0 };
      return { name, login: LOGINS[i], id: `700${i}`, number: `3${i}`, section, team, ...days, cells: [] };
    });
    // A class folder can't be empty.
    for (const i of new Set([0, 3, ...term.submitters]))
      if (this.uploadsOf(this.pupils[i]).length === 0) this.upload(this.pupils[i]);
    if (term.hasTrio) this.upload(this.pupils[1], this.uploads[0].earned);
  }

  at(section: string, ...path: string[]): string {
    return join(this.root, section, ...path);
  }

  teamOf(pupil: Pupil): Pupil[] {
    return this.pupils.filter((each) => each === pupil || (each.team !== "" && each.team === pupil.team));
  }

  uploadsOf(pupil: Pupil): Upload[] {
    return this.uploads.filter(({ author }) => this.teamOf(pupil).includes(author));
  }

  /** A team has its latest time and its longest extension, but a copy has its author's time. */
  private withTime(pupil: Pupil): Pupil & { submitted: string } {
    return { ...pupil, submitted: this.uploadsOf(pupil).length === 0 ? "" : `2026-12-0${3 + pupil.late} 10:00` };
  }

  /** Applies a change. Returns the section that it concerns, and the matches that the TA then types. */
  apply({ change, one, other }: TermAction): { section: string; match: string[] } {
    const first = this.pupils[one % this.pupils.length];
    const classmates = this.pupils.filter((each) => each !== first && each.section === first.section);
    const second = classmates[other % classmates.length];
    const match = this.changeDownload(change, first, second);
    if (change === "login") first.login = `${other % 2 ? "a" : "z"}${first.login}`;
    if (change === "trade logins") [first.login, second.login] = [second.login, first.login];
    if (change === "name") first.name = `${first.name.split(" ")[0]} ${["Abara", "Zoric"][other % 2]}`;
    if (change === "team") this.changeTeam(first, second);
    if (change === "adjust" || change === "complaint") first.adjustedAs = other % 3 ? first.login : first.id;
    if (change === "unadjust") first.adjustedAs = undefined;
    if (change === "drop" || change === "replace") this.drop(first, classmates, { keepsUpload: other % 2 === 0 });
    if (change === "join" || change === "replace") this.enroll(first, other);
    return { section: first.section, match };
  }

  /** A section keeps two students and an upload. */
  private drop(pupil: Pupil, classmates: readonly Pupil[], { keepsUpload }: { keepsUpload: boolean }): void {
    if (classmates.length < 2 || this.uploadsIn(pupil.section).every(({ author }) => author === pupil)) return;
    this.pupils = this.pupils.filter((each) => each !== pupil);
    this.dropped.push(pupil);
    pupil.team = "";
    const own = this.uploads.find(({ author }) => author === pupil);
    if (own !== undefined && !keepsUpload) this.remove(own);
  }

  /** Adds a student to this one's section. The newcomer may have the same name, or the id of one who just left. */
  private enroll(like: Pupil, choice: number): void {
    const count = this.pupils.length + this.dropped.length;
    const name = choice % 3 === 0 ? like.name : `Una Novak${"aeiouy"[count % 6]}`;
    const id = choice % 3 === 1 && this.dropped.includes(like) ? like.id : `70${count}0`;
    const pupil = {
      name,
      login: `new${count}`,
      id,
      number: `4${count + 10}`,
      section: like.section,
      team: "",
      late: like.late,
      extension: 0,
      cells: [],
    };
    this.pupils.push(pupil);
    if (choice > 2) this.upload(pupil);
  }

  private changeDownload(change: TermAction["change"], first: Pupil, second: Pupil): string[] {
    const [own, others] = [first, second].map((each) => this.uploads.find(({ author }) => author === each));
    if (change === "upload") this.upload(this.uploadsOf(first).at(0)?.author ?? first);
    if (own === undefined) return [];
    if (change === "copy" && this.teamOf(first).includes(second)) this.upload(second, own.earned);
    if (change === "lose" && this.uploadsIn(first.section).length > 1) this.lose(own);
    if (this.term.download !== "folders") return [];
    if (change === "unswap") this.giveTrueNames(first.section);
    if (change === "rename" && !others) this.reattribute(own, second);
    return change === "swap" && others ? this.swap(own, others) : [];
  }

  uploadsIn(section: string): Upload[] {
    return this.uploads.filter(({ author }) => author.section === section);
  }

  remove(upload: Upload): void {
    for (const file of upload.files) rmSync(this.at(upload.author.section, "class", file), { recursive: true });
    this.uploads = this.uploads.filter((each) => each !== upload);
  }

  /** Nobody misses a copy whose loss changes no grade. */
  forgetLost(): void {
    this.uploads = this.uploads.filter((each) => each !== this.lost);
    this.lost = undefined;
  }

  restore(): void {
    if (this.lost !== undefined) this.move(this.lost, "lost", "class");
    this.lost = undefined;
  }

  /** Writes a TA's roster and adjustments, and returns what the platform would export now. */
  writeTables(section: string): (cells: ReadonlyMap<Pupil, readonly string[]>) => string {
    const { order } = this.term;
    const inOrder = [...this.pupils.slice(order.length), ...order.flatMap((i) => this.pupils.at(i) ?? [])];
    const own = inOrder.filter((each) => each.section === section);
    const columns = this.term.roster === "full" ? ["name", "id", "login", "team"] : ["login", "team"];
    const times = this.term.days === null ? [] : (["submitted", "extension"] as const);
    const exported = this.term.roster === "none" ? times : [];
    const rows = own.flatMap(({ adjustedAs, number }) => (adjustedAs ? [[adjustedAs, BONUS, `for-${number}`]] : []));
    put(this.at(section), {
      "roster.csv": stringify(own.map((each) => this.withTime(each)).reverse(), {
        header: true,
        columns: [...columns, ...times],
      }),
      "out/adjustments.csv": stringify([["student", "add", "reason"], ...rows]),
    });
    return (cells) =>
      stringify([
        ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Team", ...exported, ...this.columns],
        ["    Points Possible", "", "", "", "", "", ...exported.map(() => ""), ...this.columns.map(() => "3")],
        ...(this.term.isSplit ? own : inOrder).map((each) => [
          ...(["name", "number", "id", "login", "section", "team", ...exported] as const).map(
            (field) => this.withTime(each)[field],
          ),
          ...this.columns.map((_, i) => cells.get(each)?.at(i)),
        ]),
      ]);
  }

  /** @param copied the points of the upload whose files the student hands in too */
  private upload(author: Pupil, copied?: number): void {
    const old = this.uploads.find((each) => each.author === author);
    this.counter++;
    const earned = copied ?? PER_SEED * this.counter;
    const isFolder = this.term.download === "folders";
    const slug = author.name.toLowerCase().split(" ").reverse().join("");
    const name = isFolder ? author.login : `${slug}_${author.number}`;
    if (this.uploads.some((each) => each !== old && each.name === name && each.author.section === author.section))
      return;
    if (old !== undefined && isFolder) this.remove(old);
    const file = isFolder
      ? name
      : `${slug}${author.late > 0 ? "_LATE" : ""}_${author.number}_${9000 + this.counter}_raft.ts`;
    put(this.at(author.section, "class"), {
      [isFolder ? `${file}/raft.ts` : file]: programEarning(earned),
    });
    const files = isFolder ? [file] : [...(old?.files ?? []), file];
    this.uploads = [...this.uploads.filter((each) => each !== old), { author, name, earned, files }];
  }

  private rename(upload: Upload, name: string): void {
    const folder = this.at(upload.author.section, "class");
    renameSync(join(folder, upload.name), join(folder, name));
    Object.assign(upload, { name, files: [name] });
  }

  /** Two folders get each other's names, and the TA says whose they are. */
  private swap(one: Upload, other: Upload): string[] {
    const names = [one.name, other.name];
    this.rename(one, "aside");
    this.rename(other, names[0]);
    this.rename(one, names[1]);
    return [one, other].map(({ name, author }) => `${name}=${author.login}`);
  }

  private giveTrueNames(section: string): void {
    for (const upload of this.uploadsIn(section)) this.rename(upload, `aside-${upload.name}`);
    for (const upload of this.uploadsIn(section)) this.rename(upload, upload.author.login);
  }

  /** The TA learns that someone else wrote these files, and renames their folder. */
  private reattribute(upload: Upload, author: Pupil): void {
    if (this.uploadsIn(author.section).some(({ name }) => name === author.login)) return;
    this.rename(upload, author.login);
    upload.author = author;
  }

  private lose(upload: Upload): void {
    put(this.at(upload.author.section), { "lost/.keep": "" });
    this.move(upload, "class", "lost");
    this.lost = upload;
  }

  private move({ author: { section }, files }: Upload, from: string, to: string): void {
    for (const file of files) renameSync(this.at(section, from, file), this.at(section, to, file));
  }

  private changeTeam(pupil: Pupil, partner: Pupil): void {
    if (pupil.team !== "" && pupil.team === partner.team) pupil.team = "";
    else pupil.team = partner.team ||= `owls-${++this.counter}`;
  }
}
