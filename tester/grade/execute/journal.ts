/** The grading journal, with one line for each lab part of each submission. Lines are validated when they are read. */
import { MachineFault } from "../../base/fault";
import { parseStored } from "../../base/text/stored";
import type { LabPlan } from "../plan";
import { planMismatch } from "./plan-mismatch";
import { objectionIn, unitSchema, type Unit } from "../result";
import { Journal } from "../../base/journal";

export type UnitKey = Pick<Unit, "submission" | "submissionHash" | "groundHash"> & { lab: string };

export interface Ground {
  /** This grading's plans, by `groundHash`. Journal lines for other plans, such as an older kit's, may list different tests. */
  plans: ReadonlyMap<string, LabPlan>;
  labs: readonly string[];
}

function textOf({ submission, submissionHash, groundHash, lab }: UnitKey): string {
  return JSON.stringify([submission, lab, submissionHash, groundHash]);
}

/** The journal of results. An invalid line stops the grading, because skipping it could bring back an older grade. */
export class GradeJournal {
  private readonly units: Journal<Unit>;

  /** @throws MachineFault if a line is invalid; the message identifies the line */
  constructor(file: string, ground?: Ground) {
    this.units = new Journal(file, {
      keyOf: (unit) => textOf({ ...unit, lab: unit.result.lab }),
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
