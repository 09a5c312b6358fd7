/**
 * Combines a folder's table of adjustments with those carried over from other folders, and reports any that don't
 * count.
 */
import { groupBy } from "../../base/group-by";
import { line, shownLine } from "../../base/text/shown";
import type { Listener } from "../listener";
import { hasTotal, type Grade } from "../result";
import { listOf } from "../roster/table/table";
import { areSame, type Adjustments } from "./adjustments-file";
import type { RememberedOptions } from "./memory-file";
import type { ClassList } from "./class-list";
import type { AssignmentCheck } from "./one-assignment";
import { adjustmentsFileIn, adjustmentsFrom } from "./tables";

interface Folder {
  out: string;
  memory: RememberedOptions;
  /** In a merge, the shards' adjustments, which belong to the grades that they come with. */
  fromShards?: Adjustments;
}

/**
 * A submission's rows in the table replace its carried adjustments for good.
 *
 * @returns the adjustments that apply, and the folder's memory with those that are still carried
 * @throws UsageError
 */
export function adjustmentsIn(
  { out, memory, fromShards }: Folder,
  list: ClassList,
  check: AssignmentCheck,
  listener: Listener,
): { adjustments: Adjustments; memory: RememberedOptions } {
  const file = adjustmentsFileIn(out, memory.choices, listener);
  const own = adjustmentsFrom(file, list, listener);
  check.checkAdjustments(own, `move ${file} out of this one`);
  const old = [...(fromShards ?? memory.carried ?? [])];
  const carried = new Map(old.filter(([name]) => !own.has(name)));
  if (fromShards === undefined) check.checkAdjustments(carried, "add --forget adjustments");
  const replaced = old.filter(([name, each]) => own.has(name) && !areSame(own.get(name), each)).map(([name]) => name);
  if (carried.size > 0)
    listener.note(
      line`Adjustments are carried over from another folder for ${shownLine(listOf([...carried.keys()]))}.`,
    );
  if (replaced.length > 0)
    listener.note(line`The table replaces another folder's adjustments for ${shownLine(listOf(replaced))}.`);
  return { adjustments: new Map([...carried, ...own]), memory: { ...memory, carried } };
}

/** Reports the adjustments that reach no total. */
export function tellUnusedAdjustments(adjustments: Adjustments, grades: readonly Grade[], listener: Listener): void {
  const byName = new Map(grades.map((grade) => [grade.submission, grade]));
  for (const [reason, names] of groupBy([...adjustments.keys()], (name) => whyUnused(byName.get(name))))
    if (reason !== undefined)
      listener.result(
        line`These adjustments have no effect, because ${shownLine(reason)}: ${shownLine(listOf(names))}.`,
      );
}

function whyUnused(grade: Grade | undefined): string | undefined {
  if (grade === undefined) return "the submission is in another shard, or no longer in the class";
  return hasTotal(grade) ? undefined : "the submission has no grade yet";
}
