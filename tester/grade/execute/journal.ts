/** The grading journal, with one line for each lab part of each submission. Lines are validated when they are read. */
import { existsSync, readFileSync } from "node:fs";
import { withFile } from "../../base/machine-error";
import { parsedJson } from "../../base/text/json";
import { MachineFault } from "../../base/fault";
import { parseStored } from "../../base/text/stored";
import type { LabPlan } from "../plan";
import { planMismatch } from "./plan-mismatch";
import { objectionIn, unitSchema, type Unit } from "../result";
import { Journal } from "../../base/journal";

type UnitKey = Pick<Unit, "submission" | "submissionHash" | "groundHash"> & { lab: string };

export interface Ground {
  /**
   * This grading's plans, by `groundHash`. Journal lines for other plans, such as an older kit's, may list different
   * tests.
   */
  plans: ReadonlyMap<string, LabPlan>;
  labs: readonly string[];
}

function textOf({ submission, submissionHash, groundHash, lab }: UnitKey): string {
  return JSON.stringify([submission, lab, submissionHash, groundHash]);
}

function keyOf(unit: Unit): string {
  return textOf({ ...unit, lab: unit.result.lab });
}

/** The journal of results. An invalid line stops the grading, because skipping it could bring back an older grade. */
export class GradeJournal {
  private readonly units: Journal<Unit>;

  /** @throws MachineFault if a line is invalid; the message identifies the line */
  constructor(file: string, ground?: Ground) {
    this.units = new Journal(file, {
      keyOf,
      read: (value, place) => unitIn(value, place, ground),
    });
  }

  get size(): number {
    return this.units.size;
  }

  get(key: UnitKey): Unit | undefined {
    return this.units.get(textOf(key));
  }

  /** @returns the unit exactly as it will be read back, with its fields in the schema's order */
  add(unit: Unit): Unit {
    const kept = unitSchema.parse(JSON.parse(JSON.stringify(unit)));
    this.units.add(kept);
    return kept;
  }

  /**
   * Adds the results in another folder's journal, without changing that file. A line that can't be used is left out, so
   * that its lab part is graded again.
   *
   * @param ground if given, only results for its plans are added
   */
  takeOver(file: string, ground?: Ground): void {
    const lines = existsSync(file) ? withFile(file, () => readFileSync(file, "utf8")).split("\n") : [];
    const read = lines.map((line) => parseStored(unitSchema, parsedJson(line)));
    const units = read.flatMap((each) => (each.success ? [each.data] : []));
    const fits = (unit: Unit): boolean => !ground || (ground.plans.has(unit.groundHash) && !objectionTo(unit, ground));
    const latest = new Map(units.filter(fits).map((unit) => [keyOf(unit), unit]));
    for (const [key, unit] of latest) if (JSON.stringify(this.units.get(key)) !== JSON.stringify(unit)) this.add(unit);
  }

  all(): Unit[] {
    return this.units.all();
  }
}

function unitIn(value: unknown, place: string, ground: Ground | undefined): Unit {
  const read = parseStored(unitSchema, value);
  const objection = read.success ? ground && objectionTo(read.data, ground) : objectionIn(read.error);
  if (read.success && objection === undefined) return read.data;
  throw new MachineFault(
    `${place} is not a valid result (${objection}): fix or remove that line, or grade into another folder.`,
  );
}

function objectionTo({ groundHash, result }: Unit, { labs, plans }: Ground): string | undefined {
  if (!labs.includes(result.lab)) return `there is no lab ${result.lab}`;
  const plan = plans.get(groundHash);
  return plan && planMismatch(result, plan);
}
