/** Collects the adjustments of shards. A shard's table may have new rows, or rows for another shard's submissions. */
import { line, shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { noListener, type Listener } from "../listener";
import { listOf } from "../roster/table/table";
import { adjustmentsOf, areSame, type Adjustments } from "./adjustments-file";
import type { ClassList } from "./class-list";
import type { EarlierGrading } from "./graded-folder";
import { adjustmentsFileIn, adjustmentsFrom } from "./tables";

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
    if (lost.length > 0)
      listener.note(
        line`These adjustments in ${shownLine(shard.folder)} have no effect, because another shard's replace them: ${shownLine(listOf(lost))}.`,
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
    listener.note(line`${shownLine(error.message)} The shard keeps the adjustments that it was graded with.`);
    return stored;
  }
}
