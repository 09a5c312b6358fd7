/**
 * The grading journal: a file with one line (a `Unit`) for each finished lab part of each submission, so that a later
 * command can resume or reuse the work. A result from a file or from another machine is checked against its plan when
 * it is read.
 */
import { indexBy } from "../../base/index-by";
import { Journal } from "../../base/journal";
import { MachineError } from "../../base/fault";
import { tryParseJson } from "../../base/text/json";
import { parseStored } from "../../base/text/stored";
import { readTextOrEmpty } from "../../base/read-text";
import { sumBy } from "../../base/sum";
import { withFile } from "../../base/machine-error";
import { completeJournalLine } from "../folder/upgrade/required-fields";
import type { LabPlan, PlannedTest } from "../plan";
import { describeZodError, unitSchema, type Unit, type LabGrade, type TestGrade } from "../result";
import { scoreLab } from "./unit";
import { earnedBySeeds } from "../../score/test-score";

type UnitKey = Pick<Unit, "submission" | "submissionHash" | "groundHash"> & { lab: string };

/** What the journal's lines are checked against. */
export interface JournalExpectations {
  /**
   * This grading's plans, by `groundHash`. Journal lines for other plans, such as an older kit's, may list different
   * tests.
   */
  plans: ReadonlyMap<string, LabPlan>;
  labs: readonly string[];
}

function serializeKey({ submission, submissionHash, groundHash, lab }: UnitKey): string {
  return JSON.stringify([submission, lab, submissionHash, groundHash]);
}

function keyOf(unit: Unit): string {
  return serializeKey({ ...unit, lab: unit.result.lab });
}

/** The journal of results. An invalid line stops the grading, because skipping it could bring back an older grade. */
export class GradeJournal {
  private readonly units: Journal<Unit>;

  /** @throws MachineError if a line is invalid; the message identifies the line */
  constructor(file: string, expected?: JournalExpectations) {
    this.units = new Journal(file, {
      keyOf,
      read: (value, place) => parseUnit(value, place, expected),
    });
  }

  get size(): number {
    return this.units.size;
  }

  get(key: UnitKey): Unit | undefined {
    return this.units.get(serializeKey(key));
  }

  /** @returns the unit exactly as it will be read back, with its fields in the schema's order */
  add(unit: Unit): Unit {
    const stored = unitSchema.parse(JSON.parse(JSON.stringify(unit)));
    this.units.add(stored);
    return stored;
  }

  /**
   * Adds the results in another folder's journal, without changing that file. A line that can't be used is left out, so
   * that its lab part is graded again.
   *
   * @param expected if given, only results for its plans are added
   */
  importFrom(file: string, expected?: JournalExpectations): void {
    const lines = withFile(file, () => readTextOrEmpty(file)).split("\n");
    const read = lines.map((line) => parseStored(unitSchema, completeJournalLine(tryParseJson(line))));
    const units = read.flatMap((each) => (each.success ? [each.data] : []));
    const fits = (unit: Unit): boolean =>
      !expected || (expected.plans.has(unit.groundHash) && !findUnitProblem(unit, expected));
    const latest = new Map(units.filter(fits).map((unit) => [keyOf(unit), unit]));
    for (const [key, unit] of latest) if (JSON.stringify(this.units.get(key)) !== JSON.stringify(unit)) this.add(unit);
  }

  all(): Unit[] {
    return this.units.all();
  }
}

function parseUnit(value: unknown, place: string, expected: JournalExpectations | undefined): Unit {
  const read = parseStored(unitSchema, completeJournalLine(value));
  const objection = read.success ? expected && findUnitProblem(read.data, expected) : describeZodError(read.error);
  if (read.success && objection === undefined) return read.data;
  throw new MachineError(
    `${place} is not a valid result (${objection}): fix or remove that line, or grade into another folder.`,
  );
}

function findUnitProblem({ groundHash, result }: Unit, { labs, plans }: JournalExpectations): string | undefined {
  if (!labs.includes(result.lab)) return `there is no lab ${result.lab}`;
  const plan = plans.get(groundHash);
  return plan && planMismatch(result, plan);
}

/** Returns why a result from a file or from another machine doesn't match this plan, or undefined if it matches. */
export function planMismatch(result: LabGrade, plan: LabPlan): string | undefined {
  if (result.lab !== plan.lab) return `it is for lab ${result.lab} instead of ${plan.lab}`;
  const points = sumBy(plan.tests, (test) => test.points);
  if (result.points !== points) return `its maximum is ${result.points} points instead of ${points}`;
  if (result.status !== "graded") return undefined;
  const planned = indexBy(plan.tests, "name");
  const unplanned = result.tests.find(({ scenario }) => !planned.has(scenario));
  if (unplanned !== undefined) return `there is no test ${plan.lab}/${unplanned.scenario}`;
  if (result.tests.length !== plan.tests.length) return "tests are missing";
  for (const test of result.tests) {
    const mismatch = testMismatch(test, planned.get(test.scenario)!);
    if (mismatch !== undefined) return `${plan.lab}/${test.scenario}: ${mismatch}`;
  }
  const { earned } = scoreLab(plan.lab, result.tests, plan.hasDeductions);
  return result.earned === earned ? undefined : `it has ${result.earned} points, but its test results imply ${earned}`;
}

function testMismatch(test: TestGrade, { points, seeds, schedule, isHidden }: PlannedTest): string | undefined {
  if (test.hidden !== isHidden) return isHidden ? "it should be marked as hidden" : "it shouldn't be marked as hidden";
  if (test.points !== points) return `its maximum is ${test.points} points instead of ${points}`;
  // A test with a schedule may use fewer seeds than the plan lists. It then records the plan's number in `seedsMax`.
  const seedCount = Math.max(test.seedsPlanned, (schedule && test.seedsMax) ?? 0);
  if (seedCount !== seeds.length) return `it has ${seedCount} seeds instead of ${seeds.length}`;
  // A test with a machine-dependent result earns no points.
  const earned = test.note === undefined ? earnedBySeeds(test) : 0;
  return test.earned === earned ? undefined : `its ${test.earned} points don't match the number of seeds that passed`;
}
