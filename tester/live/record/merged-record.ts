/**
 * Merges the records of a cluster's processes into one file that can be replayed on any machine.
 *
 * The controlling machine keeps a copy of each remote record, and knows up to which time that copy is complete. So it
 * can merge the records while the cluster runs, or after a machine is gone.
 */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { copiedUntil } from "../remote/remote-process";
import { readLastTime, readRecord, RecordWriter, readRunSettings, type Recorded, type RecordedHead } from "./record";

interface RecordCursor {
  lines: Generator<Recorded | RecordedHead>;
  next: Recorded | RecordedHead;
}

/** Returns the paths of the records in a cluster's data folder, one per process folder. */
export function recordsIn(data: string): string[] {
  const folders = readdirSync(data, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const files = folders.map(({ name }) => join(data, name, "record.jsonl"));
  // A process that has just started has no record yet.
  return files.filter((file) => existsSync(file)).sort();
}

/** Yields the lines of all files in time order, which is consistent with causality. */
function* mergedLines(files: readonly string[]): Generator<Recorded | RecordedHead> {
  const sources: RecordCursor[] = files.flatMap((file) => {
    const lines = readRecord(file);
    const first = lines.next();
    return first.done ? [] : [{ lines, next: first.value }];
  });
  while (sources.length > 0) {
    const earliest = sources.reduce((best, source) => (source.next.atUs < best.next.atUs ? source : best));
    yield earliest.next;
    const following = earliest.lines.next();
    if (following.done) sources.splice(sources.indexOf(earliest), 1);
    else earliest.next = following.value;
  }
}

/** Merges the records in a data folder into `file`, and returns the number of events. */
export function mergeRecords(data: string, file: string): number {
  rmSync(file, { force: true });
  const writer = new RecordWriter(file);
  writer.append({ kind: "head", atUs: 0, format: "raftlab/live/1", ...readRunSettings(data) });
  let events = 0;
  const files = recordsIn(data);
  // The cluster may still be running, so stop at the latest time recorded so far, or earlier if a remote copy lags. An
  // event's causes are recorded before the event, so no cause is missing.
  const copiedUs = files.map((each) => copiedUntil(dirname(each)) ?? Infinity);
  const untilUs = Math.min(Math.max(0, ...files.map(readLastTime)), ...copiedUs);
  for (const line of mergedLines(files)) {
    if (line.atUs > untilUs) break;
    if (line.kind === "head") continue;
    writer.append(line);
    if (line.kind === "turn") events++;
  }
  writer.close();
  return events;
}
