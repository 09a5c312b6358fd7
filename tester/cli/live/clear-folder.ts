/** Clears a live cluster's data folder, and says what becomes of the recording in it. */
import { existsSync } from "node:fs";
import { relative } from "node:path";
import { removeAll } from "../../base/disk";
import { line, shownLine } from "../../base/text/shown";
import { rename } from "../../base/platform/rename.cjs";
import { recordsIn } from "../../live/record/merged-record";
import { say } from "../say";

/** With `keepsRecording`, the folder moves aside, where it replaces the one that was moved before. */
export function clearFolder(data: string, { keepsRecording }: { keepsRecording: boolean }): void {
  const hasRecording = existsSync(data) && recordsIn(data).length > 0;
  if (hasRecording && keepsRecording) return moveAside(data);
  removeAll(data);
  if (hasRecording) say(line`The last run's data and its recording were deleted.`);
}

function moveAside(data: string): void {
  const previous = `${data}-previous`;
  removeAll(previous);
  rename(data, previous);
  say(line`The last run's recording is kept until the next one replaces it. To save it:`);
  say(line`  npx raftlab live record live.jsonl --data ${shownLine(relative(process.cwd(), previous))}`);
}
