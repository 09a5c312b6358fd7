/**
 * What a campaign came to, in short: a file each in solutions-private/evidence, of which docs/instructors/trust.md is made. The
 * campaigns' own JSON is large, and stays where they were run; this is kept with the kit, so that a campaign can be done
 * on one machine, and the next on another.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as z from "zod";
import { enginesSchema } from "../engines/report";
import { oracleSchema } from "../oracle/report";
import { allMutants } from "../../programs/bank";
import { nameOfCell } from "../bank/matrix/cell";
import { fakedSchema } from "../bank/faked";
import { gainSchema } from "../bank/studies/gain";
import { share } from "../bank/markdown";
import { isOwed, matrixSchema, type Matrix, type VariantRow } from "../bank/matrix/matrix";
import { searchSchema } from "../bank/studies/searched";
import { jsonFile } from "../../../tester/base/text/json";

const count = z.number().int().nonnegative();
const names = z.array(z.string());

const wrongSchema = z.strictObject({
  /** Those that must be killed, and those of them that weren't. */
  owed: count,
  survivors: names,
  /** Of those that must be killed, how many were made after public reports. */
  reported: count.optional(),
  /** Those that fewer than three runs kill, where the campaign went on until the third. */
  seldom: names.optional(),
});

/** Right programs that were all run so many times on each of these tests. */
const heldSchema = z.strictObject({ runs: count, programs: names, tests: names });

const evidenceSchema = z.strictObject({
  format: z.literal("raftlab/evidence/1"),
  /** First digits of the kit's hash. */
  kit: z.string(),
  seeds: matrixSchema.shape.seeds,
  only: z.string().optional(),
  wrong: wrongSchema.optional(),
  right: z.array(heldSchema),
  alarms: z.array(z.strictObject({ program: z.string(), test: z.string(), count })),
  canaries: matrixSchema.shape.canaries,
});

export type Wrong = z.infer<typeof wrongSchema>;
export type Evidence = z.infer<typeof evidenceSchema>;
type Held = z.infer<typeof heldSchema>;

const ofReports = new Set(allMutants.filter(({ report }) => report !== undefined).map(({ name }) => name));

/** Whether a mutant was made after a public report of a real system's bug. */
export function isReported(name: string): boolean {
  return ofReports.has(name);
}

/** How many of those that must be killed were. */
export function caught({ owed, survivors }: { owed: number; survivors: readonly string[] }): string {
  return share(owed - survivors.length, owed);
}

/** A campaign with wrong programs as a row: its seeds, how many were caught, and which weren't. */
export function caughtRows({ seeds, wrong }: Evidence): string[][] {
  return wrong === undefined ? [] : [[seedsText(seeds), caught(wrong), wrong.survivors.join(", ") || "none"]];
}

export function seedsText({ choice, base }: Evidence["seeds"]): string {
  return `${choice}, from ${base}`;
}

export function condensed({ kit, seeds, only, until, mutants, totals, variants, canaries }: Matrix): Evidence {
  const { owed, survivors, seldom } = totals;
  const reported = mutants.filter((mutant) => isOwed(mutant) && isReported(mutant.name)).length;
  const wrong = { owed, survivors, reported, seldom: until === "third" ? seldom : undefined };
  return {
    format: "raftlab/evidence/1",
    kit: kit.hash.slice(0, 12),
    seeds,
    only,
    wrong: mutants.length === 0 ? undefined : wrong,
    right: heldOf(variants),
    alarms: variants.flatMap(alarmsOf),
    canaries,
  };
}

/** Programs together that were run as often on the same tests. */
function heldOf(variants: readonly VariantRow[]): Held[] {
  const groups = new Map<string, Held>();
  for (const { name, cells } of variants) {
    for (const runs of new Set(cells.map((cell) => cell.runs))) {
      const tests = cells.filter((cell) => cell.runs === runs).map(nameOfCell);
      const key = JSON.stringify([runs, tests]);
      const { programs = [] } = groups.get(key) ?? {};
      groups.set(key, { runs, programs: [...programs, name], tests });
    }
  }
  return [...groups.values()];
}

/** A run without a verdict is one, too. */
function alarmsOf({ name: program, cells }: VariantRow): Evidence["alarms"] {
  const counted = cells.map((cell) => ({
    program,
    test: nameOfCell(cell),
    count: cell.unknown + (cell.kill === undefined ? 0 : 1),
  }));
  return counted.filter(({ count }) => count > 0);
}

/** The files' names, without `.json`, say what was measured: docs/internals/bank.md. */
export class EvidenceFolder {
  constructor(private readonly folder: string) {}

  /** In the order of the numbers in their names. */
  all(prefix: string): Evidence[] {
    return filesIn(this.folder, prefix).map((file) => evidenceSchema.parse(this.read(file)));
  }

  report<Name extends ReportName>(name: Name): z.infer<(typeof REPORTS)[Name]> | undefined {
    if (this.kitOf(name) === undefined) return undefined;
    return REPORTS[name].parse(this.read(`${name}.json`)) as z.infer<(typeof REPORTS)[Name]>;
  }

  /** The kit on which a campaign ran; `undefined` if it never did. */
  kitOf(name: string): string | undefined {
    const file = `${name}.json`;
    return existsSync(join(this.folder, file)) ? (this.read(file) as { kit: string }).kit : undefined;
  }

  /**
   * What campaigns of this kit wrote into `from` takes the place of what was known from those of the same names.
   * @returns the files that are left out, as they are of another kit
   */
  take(from: string, kit: string): string[] {
    mkdirSync(this.folder, { recursive: true });
    const files = [
      ...KINDS.flatMap((prefix) => filesIn(from, prefix)),
      ...Object.keys(REPORTS).flatMap((name) => filesIn(from, `${name}.json`)),
    ];
    const leftOut: string[] = [];
    for (const file of files) {
      const found = shortened(file, JSON.parse(readFileSync(join(from, file), "utf8")));
      if (found.kit === kit) writeFileSync(join(this.folder, file), jsonFile(found));
      else leftOut.push(file);
    }
    return leftOut;
  }

  private read(file: string): unknown {
    return JSON.parse(readFileSync(join(this.folder, file), "utf8"));
  }
}

/** Campaigns that write no matrix, by name. */
const REPORTS = {
  search: searchSchema,
  fakes: fakedSchema,
  oracle: oracleSchema,
  engines: enginesSchema,
  gain: gainSchema,
};
type ReportName = keyof typeof REPORTS;

/** Beginnings of names. */
const KINDS = ["grade-", "quick", "classic-", "right", "unforeseen-", "vr-", "px-"] as const;

function shortened(file: string, content: unknown): { kit: string } {
  const name = basename(file, ".json");
  if (name in REPORTS) return REPORTS[name as ReportName].parse(content);
  const matrix = matrixSchema.parse(content);
  const { faults } = matrix.totals;
  if (faults > 0) throw new Error(`${file}: the kit itself failed in ${faults} cells; run it again.`);
  return condensed(matrix);
}

function filesIn(folder: string, prefix: string): string[] {
  if (!existsSync(folder)) return [];
  const files = readdirSync(folder).filter((file) => file.startsWith(prefix) && file.endsWith(".json"));
  return files.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
