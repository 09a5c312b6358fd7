/**
 * Plays generated terms with slips through the commands, and imports each gradebook. The grader can't tell a slip from
 * a decision, so a command must either stop, or list every student whose cell it changes.
 */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { folderWith, put } from "../../folder/files.fixture";
import { grade, TESTS, type Outcome } from "./commands.fixture";
import { anyTerm, LATE_RULE, Model, type Pupil, type TermAction, type Term } from "./slips.fixture";

const ROOT = join(folderWith(), "term");

/** A stop may reveal a second problem once the first is settled. */
const STOPS_MAX = 4;

const counts = { commands: 0, stops: 0, changes: 0 };

class Course {
  private readonly model: Model;
  /** The platform's cells at each TA's last export. */
  private readonly exported = new Map<string, Map<Pupil, readonly string[]>>();
  /** The submissions that the TA has been asked about since her last good command. */
  private typed = new Set<string>();

  constructor(private readonly term: Term) {
    rmSync(ROOT, { recursive: true, force: true });
    this.model = new Model(ROOT, term);
  }

  async play(): Promise<void> {
    for (const section of this.term.hasTwoTas ? ["a", "b"] : ["a"])
      expect((await this.run(section, [], { change: "upload", isStale: true })).complaint).toBeUndefined();
    for (const step of this.term.steps) {
      const { section, match } = this.model.apply(step);
      let { complaint } = await this.run(section, match, step);
      for (let stops = 0; complaint !== undefined; stops++) {
        counts.stops++;
        expect(stops < STOPS_MAX ? "" : complaint).toBe("");
        ({ complaint } = await this.run(section, this.remedyFor(section, complaint), {
          change: "upload",
          isStale: false,
        }));
      }
      this.model.forgetLost();
    }
  }

  /** Follows a stop's advice with the truth at hand. Returns the matches to type. */
  private remedyFor(section: string, complaint: string): string[] {
    const { model } = this;
    model.restore();
    for (const pupil of model.pupils.filter((each) => each.section === section)) {
      for (const extra of model.uploadsOf(pupil).slice(1)) model.remove(extra);
      const word = complaint.match(`"([^"]+)" for ${pupil.name} \\(${pupil.login}\\)`)?.[1] ?? pupil.id;
      if (complaint.includes("adjustments.csv,") && pupil.adjustedAs !== undefined)
        pupil.adjustedAs = model.teamOf(pupil).length > 1 || pupil.adjustedAs === word ? undefined : word;
    }
    const named = [...complaint.matchAll(/--match ([a-z]\w*)=/g)].map(([, name]) => name);
    const rivals = /submissions(?:: name one of|, so there is no grade:) (.*)/.exec(complaint)?.[1].match(/\w+/g) ?? [];
    const enrolled = model.uploadsIn(section).filter(({ author }) => model.pupils.includes(author));
    const authors = new Map(enrolled.map(({ name, author }) => [name, author.id]));
    const present = model.uploadsIn(section).map(({ name }) => name);
    const untimed = present.filter((name) => complaint.includes(`, submission ${name}`));
    this.typed = new Set([...this.typed, ...named, ...untimed, ...rivals.filter((name) => present.includes(name))]);
    this.typed.delete(/there is no submission "(\w+)"/.exec(complaint)?.[1] ?? "");
    return [...this.typed].map((name) => `${name}=${authors.get(name) ?? ""}`);
  }

  private async run(section: string, match: string[], step: Pick<TermAction, "change" | "isStale">): Promise<Outcome> {
    const { model, term } = this;
    const isFirst = !this.exported.has(section);
    counts.commands++;
    if (!step.isStale || isFirst) this.exported.set(section, new Map(model.pupils.map((each) => [each, each.cells])));
    put(model.at(section), { "export.csv": model.writeTables(section)(this.exported.get(section)!) });
    const [out, gradebook, roster] = ["out", "export.csv", "roster.csv"].map((name) => model.at(section, name));
    const tables = { gradebook, ...(term.roster !== "none" && { roster }), ...(match.length > 0 && { match }) };
    const rules = { labs: TESTS.slice(0, model.labs.length), ...(term.days && LATE_RULE) };
    for (const text of match) this.typed.add(text.split("=")[0]);
    const outcome =
      step.change === "complaint" || step.change === "unadjust"
        ? await grade(undefined, { out, ...(!step.isStale && { gradebook }) })
        : await grade(model.at(section, "class"), { ...rules, out, ...tables });
    if (!outcome.hasWritten) return outcome;
    this.typed.clear();
    const changed = this.importGradebook(section);
    if (isFirst) return outcome;
    counts.changes += changed.length;
    const unlisted = changed.filter(({ login }) => outcome.listed.filter((line) => isLineOf(login, line)).length !== 1);
    expect({ unlisted, listed: outcome.listed }).toEqual({ unlisted: [], listed: outcome.listed });
    return outcome;
  }

  /** Imports as Canvas does, where an empty cell removes a grade. Returns the students whose cells have changed. */
  private importGradebook(section: string): Pupil[] {
    const { model } = this;
    const rows = parse<Record<string, string>>(readFileSync(model.at(section, "out/gradebook.csv")), { columns: true });
    return rows.flatMap((row) => {
      const pupil = model.pupils.find(({ number }) => number === row.ID);
      const cells = model.columns.map((column) => row[column]).filter(Boolean);
      if (pupil === undefined || pupil.cells.join() === cells.join()) return [];
      pupil.cells = cells;
      return pupil;
    });
  }
}

function isLineOf(login: string, line: string): boolean {
  return line.trim().split("  ")[0].endsWith(`(${login})`);
}

/** `TERMS=100` draws that many, and `SEED=2` other ones. */
const TERMS = Number(process.env.TERMS || 10);

test(`in ${TERMS} terms with slips, each command stops, or lists every student whose cell it changes`, async () => {
  const property = fc.property(anyTerm, (term) => new Course(term).play());
  await fc.assert(property, { numRuns: TERMS, seed: Number(process.env.SEED || 112) });
  // A command that always stopped, or never changed a cell, would be safe but useless.
  expect(counts.stops / counts.commands).toBeLessThan(0.25);
  expect(counts.changes).toBeGreaterThan(TERMS / 2);
}, 7_200_000);
