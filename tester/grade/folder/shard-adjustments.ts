/** Stops a command in a merged folder if it would ignore a change to a shard's adjustments. */
import { readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { namesIn } from "../../base/disk";
import { sha256 } from "../../base/platform/sha256";
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { adjustmentInWords } from "../../score/corrections";
import { fullLabelsOf } from "../roster/match/match";
import { ADJUSTMENTS_FILES, type Adjustments } from "./adjustments-file";
import type { ClassList } from "./class-list";
import { hasGrades } from "./grades-file";
import type { ShardRecord } from "./memory-file";
import { groupBy } from "../../base/group-by";

type Row = ShardRecord["rows"][number];

/** Numbers a row's repeats, because each of them counts. */
function rowsOf(adjustments: Adjustments): Row[] {
  return [...adjustments].flatMap(([name, all]) =>
    [...groupBy(all, adjustmentInWords)].flatMap(([words, same]) =>
      same.map((_, i): Row => [name, i === 0 ? words : `${words} (${i + 1})`]),
    ),
  );
}

function isIn(rows: readonly Row[], [name, words]: Row): boolean {
  return rows.some((row) => row[0] === name && row[1] === words);
}

function tableIn(folder: string): { file: string | undefined; hash: string } {
  const name = namesIn(folder).find((each) => ADJUSTMENTS_FILES.includes(each.toLowerCase()));
  const file = name && join(folder, name);
  return { file, hash: file === undefined ? "" : sha256([readFileSync(file, "base64")]) };
}

export function shardRecordOf(out: string, shard: string, adjustments: Adjustments): ShardRecord {
  return { folder: relative(out, shard).split(sep).join("/"), hash: tableIn(shard).hash, rows: rowsOf(adjustments) };
}

/** Reads the tables that have changed. A shard that is gone keeps its record. */
export function refreshed(
  out: string,
  records: readonly ShardRecord[],
  read: (file: string | undefined) => Adjustments,
): ShardRecord[] {
  return records.map((record) => {
    const shard = resolve(out, record.folder);
    if (!hasGrades(shard)) return record;
    const { file, hash } = tableIn(shard);
    return hash === record.hash ? record : { ...record, hash, rows: rowsOf(read(file)) };
  });
}

interface MergedFolder {
  out: string;
  list: ClassList;
  own: Adjustments;
  carried: Adjustments;
}

/**
 * A shard's new row must count, and one that it has dropped must not. The merged folder's own table may replace only
 * the rows that it has seen, or those of a first merge.
 *
 * @throws UsageError
 */
export function checkShards(
  now: readonly ShardRecord[],
  before: readonly ShardRecord[],
  { out, list, own, carried }: MergedFolder,
): void {
  const taken = rowsOf(carried);
  const counting = [...taken, ...rowsOf(own)];
  const lines = now.flatMap(({ folder, rows, hash }) => {
    const was = before.find((each) => each.folder === folder);
    if (hash === "" && was?.hash && was.rows.some((row) => isIn(taken, row)))
      return `The table of adjustments in ${join(out, folder)} is gone. Put it back, or leave an empty one and merge the shards again.`;
    const seen = was?.rows ?? rows.filter(([name]) => own.has(name));
    const added = rows.filter((row) => !isIn(seen, row) && !isIn(counting, row));
    const dropped = seen.filter((row) => isIn(counting, row) && !now.some((each) => isIn(each.rows, row)));
    return [...new Set([...added, ...dropped].map(([name]) => name))].map((name) => {
      const who = fullLabelsOf(list.studentsOf(name) ?? []) || name;
      const change = added.some(([each]) => each === name)
        ? `Copy the new rows into the table in ${out}`
        : `That shard has dropped a row that the table in ${out} has. If it still counts, give it a new reason there, and otherwise remove it`;
      const advice = own.has(name) ? change : "Keep this student's rows in one shard, and merge the shards again";
      return `The adjustments of ${who} in ${join(out, folder)} aren't the ones that would count. ${advice}.`;
    });
  });
  if (lines.length > 0) throw new UsageError(lines.map(shownLine).join("\n"));
}
