/**
 * Combines a folder's table of adjustments with those carried over from other folders or from shards, and reports any
 * that don't count.
 */
import { groupBy } from "../../base/group-by";
import { type Listener, noListener, tellList } from "../listener";
import { hasTotal, type Grade } from "../result";
import { listOf } from "../roster/table/table";
import { areSame, type Adjustments, adjustmentsOf } from "./adjustments-file";
import type { RememberedOptions } from "./memory-file";
import type { ClassList } from "./class-list";
import type { AssignmentCheck } from "./one-assignment";
import { adjustmentsFileIn, adjustmentsFrom } from "./tables";
import { UsageError } from "../../base/usage-error";
import type { EarlierGrading } from "./graded-folder";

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
    listener.note(`Adjustments are carried over from another folder for ${listOf([...carried.keys()])}.`);
  if (replaced.length > 0) listener.note(`The table replaces another folder's adjustments for ${listOf(replaced)}.`);
  return { adjustments: new Map([...carried, ...own]), memory: { ...memory, carried } };
}

/** Reports the adjustments that reach no total. */
export function tellUnusedAdjustments(adjustments: Adjustments, grades: readonly Grade[], listener: Listener): void {
  const byName = new Map(grades.map((grade) => [grade.submission, grade]));
  for (const [reason, names] of groupBy([...adjustments.keys()], (name) => whyUnused(byName.get(name))))
    if (reason !== undefined) listener.result(`These adjustments have no effect, because ${reason}: ${listOf(names)}.`);
}

function whyUnused(grade: Grade | undefined): string | undefined {
  if (grade === undefined) return "the submission is in another shard, or no longer in the class";
  return hasTotal(grade) ? undefined : "the submission has no grade yet";
}

export interface Shard extends EarlierGrading {
  folder: string;
}

/** If the shards disagree, the one that graded the submission wins, or else the last one. @throws UsageError */
export function adjustmentsOfShards(shards: readonly Shard[], list: ClassList, listener: Listener): Adjustments {
  const tables = shards.map((shard) => ({ shard, rows: [...currentIn(shard, list, listener)] }));
  const own = tables.flatMap(({ shard, rows }) => {
    const graded = new Set(shard.before?.grades.map(({ submission }) => submission));
    return rows.filter(([name]) => graded.has(name));
  });
  const all = new Map([...tables.flatMap(({ rows }) => rows), ...own]);
  for (const { shard, rows } of tables) {
    const lost = rows.filter(([name, each]) => !areSame(all.get(name), each)).map(([name]) => name);
    tellList(
      listener.note,
      `These adjustments in ${shard.folder} have no effect, because another shard's replace them`,
      listOf(lost),
    );
  }
  return all;
}

function currentIn({ folder, before, memory }: Shard, list: ClassList, listener: Listener): Adjustments {
  const file = adjustmentsFileIn(folder, memory?.choices ?? {}, listener);
  const stored = adjustmentsOf(before?.grades ?? []);
  if (file === undefined) return stored;
  try {
    return new Map([...(memory?.carried ?? []), ...adjustmentsFrom(file, list, noListener)]);
  } catch (error) {
    // The table may be valid: it can name a student in a way that only the roster knows, and merging reads no roster.
    if (!(error instanceof UsageError)) throw error;
    listener.note(`${error.message} The shard keeps the adjustments that it was graded with.`);
    return stored;
  }
}
