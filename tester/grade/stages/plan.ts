/** The third stage of grading a class: decides which submissions take which tests. */
import { without } from "../../base/lists";
import { findNearestName, UsageError } from "../../base/usage-error";
import type { Choices } from "../options";
import { ClassList } from "../students/adjustments/class-list";
import type { RegradeOptions } from "../folder/regrading";
import type { HandedIn } from "../intake/handed-in";
import { shardOf } from "../merge";
import type { GradingPlan } from "../plan";
import { Teams } from "../students/teams";
import type { Ledger } from "./ledger";

interface PlanStageOptions {
  tests: GradingPlan;
  options: Pick<Choices, "shard"> & RegradeOptions;
}

/** What to grade. Its --only list has the names of submissions, even if the instructor named students. */
export interface ClassPlan {
  ledger: Ledger;
  list: ClassList;
  tests: GradingPlan;
  shard: Choices["shard"];
  again: RegradeOptions;
}

/** @throws UsageError if --only names no submission of the shard */
export function planGrading(ledger: Ledger, { tests, options }: PlanStageOptions): ClassPlan {
  const { shard, force, failed, compare } = options;
  const list = classListOf(ledger);
  const only = options.only?.flatMap((name) => submissionsNamed(name, list, shardOf(ledger.submissions, shard)));
  return { ledger, list, tests, shard, again: { force, failed, compare, only } };
}

function classListOf({ submissions, table, rows }: Ledger): ClassList {
  const teams = new Teams(table, submissions);
  const owned = submissions.map((each) => ({ name: each.name, ...teams.ownershipOf(each) }));
  const allAuthors = new Set(owned.flatMap(({ authors }) => authors));
  // If teammates hand in copies, each teammate has only one of them.
  const entries = owned.map(({ name, owners, authors }) => ({
    submission: name,
    students: owners.filter((owner) => authors.includes(owner) || !allAuthors.has(owner)),
  }));
  const owners = entries.flatMap(({ students }) => students);
  const studentsWithoutSubmission = without(table?.students ?? [], owners);
  return new ClassList(
    entries,
    studentsWithoutSubmission.filter(({ isOffRoster }) => !isOffRoster),
    studentsWithoutSubmission.filter(({ isOffRoster }) => isOffRoster),
    rows,
  );
}

/** Returns the submissions that an argument of --only refers to. @throws UsageError */
function submissionsNamed(name: string, list: ClassList, shardSubmissions: readonly HandedIn[]): string[] {
  const meant = list.resolveName(name);
  if ("objection" in meant && meant.isUnknown)
    throw new UsageError(`There is no submission "${name}". Did you mean ${findNearestName(name, list.names)}?`);
  if ("objection" in meant) throw new UsageError(`--only "${name}" ${meant.objection}.`);
  const names = meant.entries.map(({ submission }) => submission);
  if (shardSubmissions.some((each) => names.includes(each.name))) return names;
  throw new UsageError(`--only "${name}" is in another shard of the class.`);
}
