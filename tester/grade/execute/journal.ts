import { appendFileSync, existsSync, readFileSync, statSync, truncateSync } from "node:fs";
import { dirname } from "node:path";
import { MachineFault } from "../../base/fault";
import { withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";
import { parsedJson } from "../../base/text/json";
import { parseStored } from "../../base/text/stored";
import type { LabPlan } from "../plan";
import { planObjection } from "./plan-objection";
import { objectionIn, unitSchema, type Unit } from "../result";

/** What a unit is a function of. */
export type UnitKey = Pick<Unit, "submission" | "submissionHash" | "groundHash"> & { lab: string };

/** What a journal's lines are held against, besides themselves. */
export interface Ground {
  /** The plans of this grading, by their ground's hash. Lines of others, an older kit's, may have other tests. */
  plans: ReadonlyMap<string, LabPlan>;
  /** All labs that there are. */
  labs: readonly string[];
}

function textOf({ submission, submissionHash, groundHash, lab }: UnitKey): string {
  return JSON.stringify([submission, lab, submissionHash, groundHash]);
}

/**
 * What has been graded so far, a line of JSON a lab part, written when it is done and never changed. A grader that was
 * killed in the middle of a line has not written it: the line goes. Of two lines of one part the later counts.
 */
export class Journal {
  private readonly units = new Map<string, Unit>();
  /** Why nothing more can be written. */
  private refused: unknown;

  /** @throws MachineFault that names a line which can't be one of ours */
  constructor(
    private readonly file: string,
    private readonly ground?: Ground,
  ) {
    makeFolder(dirname(file));
    if (existsSync(file)) withFile(file, () => this.read());
  }

  get size(): number {
    return this.units.size;
  }

  get(key: UnitKey): Unit | undefined {
    return this.units.get(textOf(key));
  }

  /** @returns the unit as it will be read again: with its fields in the schema's order */
  add(unit: Unit): Unit {
    const line = JSON.stringify(unit);
    const kept = unitSchema.parse(JSON.parse(line));
    this.append(`${line}\n`);
    this.enter(kept);
    return kept;
  }

  /** In the order in which they were first written. */
  all(): Unit[] {
    return [...this.units.values()];
  }

  /** A full disk takes half a line, and no further one may come after that. */
  private append(line: string): void {
    if (this.refused !== undefined) throw this.refused;
    // Asked each time: somebody may have removed the file.
    const bytes = statSync(this.file, { throwIfNoEntry: false })?.size ?? 0;
    try {
      withFile(this.file, () => appendFileSync(this.file, line));
    } catch (error) {
      this.refused = error;
      this.cutTo(bytes);
      throw error;
    }
  }

  private cutTo(bytes: number): void {
    try {
      truncateSync(this.file, bytes);
    } catch {
      // Whoever reads it next cuts the half line off.
    }
  }

  private enter(unit: Unit): void {
    this.units.set(textOf({ ...unit, lab: unit.result.lab }), unit);
  }

  private read(): void {
    const bytes = readFileSync(this.file);
    const whole = bytes.lastIndexOf("\n") + 1;
    if (whole < bytes.length) truncateSync(this.file, whole);
    const lines = bytes.subarray(0, whole).toString("utf8").split("\n").slice(0, -1);
    for (const [i, line] of lines.entries()) this.enter(this.unitAt(line, `${this.file}, line ${i + 1}`));
  }

  private unitAt(line: string, place: string): Unit {
    const read = parseStored(unitSchema, parsedJson(line));
    const objection = read.success ? this.objectionTo(read.data) : objectionIn(read.error);
    if (read.success && objection === undefined) return read.data;
    throw new MachineFault(
      `${place} is no graded unit (${objection}): mend or remove that line, or grade into another folder.`,
    );
  }

  private objectionTo({ groundHash, result }: Unit): string | undefined {
    if (this.ground === undefined) return undefined;
    if (!this.ground.labs.includes(result.lab)) return `there is no lab ${result.lab}`;
    const plan = this.ground.plans.get(groundHash);
    return plan && planObjection(result, plan);
  }
}
