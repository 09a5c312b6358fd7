/**
 * Plays generated terms through the commands, imports each gradebook, and compares the platform and the pages with a
 * model that knows who wrote what. A program's text says what it earns, so no child process starts.
 */
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import fc from "fast-check";
import { isUsageError } from "../../base/usage-error";
import { shareOf } from "../../dev/sample.fixture";
import { UNCONFINED } from "../../run/sandbox/sandbox";
import { adjustClass } from "../class/adjust-class";
import { gradeClass } from "../class/grade-class";
import { LocalExecutor } from "../execute/local";
import { folderWith, put } from "../folder/files.fixture";
import { labWith, LOST_TEST } from "../grade.fixture";
import { noListener } from "../listener";
import { anyTerm, earnedIn, LATE_RULE, Model, PER_SEED, SEEDS, type Pupil, type Step, type Term } from "./term.fixture";
import type { GradeOptions } from "../class/resolve-options";

const OPTIONS = {
  runAll: true,
  seeds: SEEDS,
  credit: "fraction",
  safetyCap: "none",
  timelines: "none",
  env: {},
} satisfies Partial<GradeOptions>;
const TESTS = ["2a/lone-server", "2b/even-cluster"];
const MACHINE = { jobs: 1, timeoutMs: 600_000, confined: { confinement: UNCONFINED } };
const ROOT = join(folderWith(), "term");

// Not a spy, which would keep every call's arguments.
LocalExecutor.prototype.execute = async ({ impl }, { lab, tests: [{ name: scenario, title, points }] }) => {
  const earned = earnedIn(lab, Number(readFileSync(join(impl, "raft.ts"), "utf8").split("// ")[1]));
  const seeds = { seedsPlanned: SEEDS, seedsRun: SEEDS, seedsPassed: earned / PER_SEED };
  const test = { ...LOST_TEST, scenario, title, points, earned: earned / 100, ...seeds };
  return { result: labWith([test], { lab }), cost: { cpuMs: 0, wallMs: 0, attempts: 1 } };
};

interface Outcome {
  /** What the command said, if it didn't end well. */
  complaint: string | undefined;
  hasWritten: boolean;
}

/** A stop may reveal a second problem once the first is settled. */
const STOPS_MAX = 4;

const counts = { commands: 0, stops: 0 };

class Course {
  private readonly model: Model;
  /** The platform's cells at each TA's last export. */
  private readonly exported = new Map<string, Map<Pupil, readonly string[]>>();
  /** The students whom any change has concerned, with each name and login that they have had. */
  private readonly concerned = new Set<string>();

  /** The section and the user number of each row that a TA has emptied since her last export. */
  private readonly emptied = new Set<string>();

  constructor(private readonly term: Term) {
    rmSync(ROOT, { recursive: true, force: true });
    this.model = new Model(ROOT, term);
  }

  async play(): Promise<void> {
    for (const section of this.term.hasTwoTas ? ["a", "b"] : ["a"])
      await this.settle(section, await this.run(section, [], { change: "upload", isStale: true }));
    for (const step of this.term.steps) {
      const before = new Map(this.model.pupils.map((each) => [each, { ...each }]));
      const { concerned, match } = this.model.apply(step);
      for (const { name, login, id } of concerned.flatMap((each) => [each, before.get(each) ?? each]))
        for (const word of [name, login, id]) this.concerned.add(word);
      await this.settle(concerned[0].section, await this.run(concerned[0].section, match, step));
    }
  }

  /** Follows each stop's advice with the truth at hand, and then checks everything. */
  private async settle(section: string, first: Outcome): Promise<void> {
    let outcome = first;
    for (let stops = 0; outcome.complaint !== undefined; stops++) {
      const { complaint, hasWritten } = outcome;
      counts.stops++;
      if (hasWritten) this.importGradebook(section);
      const isConcerned = (text: string): boolean => [...this.concerned].some((word) => text.includes(word));
      const withheld = complaint.split("\n").flatMap((line) => /^(.*), submission .*?: /.exec(line)?.[1] ?? []);
      const isFine = stops < STOPS_MAX && [complaint, ...withheld].every(isConcerned);
      expect(isFine ? "" : complaint).toBe("");
      outcome = await this.run(section, this.remedyFor(section, complaint), { change: "upload", isStale: false });
    }
    this.importGradebook(section);
    const { pupils } = this.model;
    const graded = pupils.filter((each) => this.exported.has(each.section));
    expect(graded.map(({ id, cells }) => `${id}: ${cells}`)).toEqual(
      graded.map((each) => `${each.id}: ${this.model.rightPoints(each)}`),
    );
    this.checkPages(section);
    this.model.forgetLost();
  }

  private remedyFor(section: string, complaint: string): string[] {
    const { model } = this;
    const doubts = complaint.split("\n").filter((line) => /Its adjustment (now|was)/.test(line));
    model.restore();
    for (const pupil of model.pupils.filter((each) => each.section === section)) {
      for (const extra of model.uploadsOf(pupil).slice(1)) {
        model.remove(extra);
        for (const { login } of model.teamOf(pupil)) this.concerned.add(login);
      }
      if (doubts.some((line) => line.includes(pupil.login))) pupil.remark = `, checked ${counts.stops}`;
      const word = complaint.match(`"([^"]+)" for ${pupil.name} \\(${pupil.login}\\)`)?.[1] ?? pupil.id;
      if (doubts.length === 0 && complaint.includes("adjustments.csv,") && pupil.adjustedAs !== undefined)
        pupil.adjustedAs = model.teamOf(pupil).length > 1 ? undefined : word;
    }
    for (const { name, earned } of model.uploadsIn(section))
      if (complaint.includes(`submission ${name}: `)) model.confirmed.set(earned, `Checked ${counts.stops}`);
    const named = [...complaint.matchAll(/--match ([a-z]\w*)=/g)].map(([, name]) => name);
    const rivals = /submissions(?:: name one of|, so there is no grade:) (.*)/.exec(complaint)?.[1].match(/\w+/g) ?? [];
    const enrolled = model.uploadsIn(section).filter(({ author }) => model.pupils.includes(author));
    const authors = new Map(enrolled.map(({ name, author }) => [name, author.id]));
    const present = model.uploadsIn(section).map(({ name }) => name);
    this.typed = new Set([...this.typed, ...named, ...rivals.filter((name) => present.includes(name))]);
    this.typed.delete(/there is no submission "(\w+)"/.exec(complaint)?.[1] ?? "");
    return [...this.typed].map((name) => `${name}=${authors.get(name) ?? ""}`);
  }

  /** The submissions that the TA has been asked about since her last good command. */
  private typed = new Set<string>();

  private async run(section: string, match: string[], step: Pick<Step, "change" | "isStale">): Promise<Outcome> {
    const { model, term } = this;
    counts.commands++;
    if (!step.isStale) for (const { number } of model.pupils) this.emptied.delete(`${section} ${number}`);
    if (!step.isStale || !this.exported.has(section))
      this.exported.set(section, new Map(model.pupils.map((each) => [each, step.isStale ? [] : each.cells])));
    put(model.at(section), { "export.csv": model.writeTables(section)(this.exported.get(section)!) });
    const [out, gradebook, roster] = ["out", "export.csv", "roster.csv"].map((name) => model.at(section, name));
    const said: string[] = [];
    const listener = { ...noListener, result: (sentence: string) => void said.push(sentence) };
    const tables = { gradebook, ...(term.roster !== "none" && { roster }), ...(match.length > 0 && { match }) };
    const rules = { labs: TESTS.slice(0, model.labs.length), ...(term.days && LATE_RULE) };
    for (const text of match) this.typed.add(text.split("=")[0]);
    try {
      const code =
        step.change === "complaint" || step.change === "unadjust"
          ? adjustClass({ out, env: {}, ...(!step.isStale && { gradebook }) }, listener)
          : (
              await gradeClass(
                model.at(section, "class"),
                { ...OPTIONS, ...rules, ...MACHINE, out, ...tables },
                listener,
              )
            ).exitCode;
      this.typed.clear();
      return { complaint: code === 0 ? undefined : said.join("\n"), hasWritten: true };
    } catch (error) {
      if (!isUsageError(error)) throw error;
      return { complaint: error.message, hasWritten: false };
    }
  }

  /** Imports as Canvas does, where an empty cell removes a grade. No row may have points that aren't its student's. */
  private importGradebook(section: string): void {
    const { model } = this;
    const rows = parse<Record<string, string>>(readFileSync(model.at(section, "out/gradebook.csv")), { columns: true });
    for (const row of rows.filter(({ ID }) => ID !== "")) {
      const pupil = model.pupils.find(({ number }) => number === row.ID)!;
      const cells = model.columns.map((column) => row[column]).filter(Boolean);
      // An empty row could erase a colleague's grade, so it needs points that no export has shown to be gone.
      if (cells.length === 0) expect(pupil.cells.length > 0 || this.emptied.has(`${section} ${row.ID}`)).toBe(true);
      else expect(`${pupil.id}: ${cells}`).toBe(`${pupil.id}: ${model.rightPoints(pupil)}`);
      if (cells.length === 0) this.emptied.add(`${section} ${row.ID}`);
      pupil.cells = cells;
    }
  }

  private checkPages(section: string): void {
    const { model } = this;
    const folder = model.at(section, "out/students");
    const pages = readdirSync(folder).map((name) => readFileSync(join(folder, name, "index.html"), "utf8"));
    for (const pupil of model.pupils.filter((each) => each.section === section)) {
      const own = pages.filter((page) => /<h1>.*<\/h1>/.exec(page)![0].includes(`(${pupil.login})`));
      const points = model.rightPoints(pupil)!;
      const total = points.reduce((sum, each) => sum + each, 0).toFixed(2);
      const totals = own.map((page) => Number(/: ([\d.]+) of \d points<\/h1>/.exec(page)?.[1]).toFixed(2));
      expect(totals).toEqual(points.length === 0 ? [] : [total]);
      expect(pages.filter((page) => page.includes(`for-${pupil.number}`))).toEqual(pupil.adjustedAs ? own : []);
    }
  }
}

/** `TERMS=100` draws that many, and `SEED=2` other ones. */
const TERMS = Number(process.env.TERMS || shareOf(2_000, 50));

test(`in ${TERMS} terms, each cell, adjustment and page is the right student's, or the command stops and names her`, async () => {
  const property = fc.asyncProperty(anyTerm, (term) => new Course(term).play());
  await fc.assert(property, { numRuns: TERMS, seed: Number(process.env.SEED || 112) });
  // A command that always stopped would be safe, but useless.
  expect(counts.stops / counts.commands).toBeLessThan(0.25);
}, 7_200_000);
