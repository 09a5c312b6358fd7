/**
 * Formats the status line that is shown while one run takes long, such as "Waiting 12 s for 2a/re-election: S1 floods".
 */
import { line, shownLine, type Shown } from "../../base/text/shown";
import { nameOf } from "../../engine/trace/event";
import type { Wait } from "../../run/child/long-wait";
import { clipToRows } from "./rows";

const STAGES: Readonly<Record<Wait["stage"], Shown>> = {
  "ordinary run": line``,
  "extra run": line`extra runs of `,
  recording: line`a replay of `,
};

/** Returns the reason for the wait in full, and in brief. */
function reasonsOf({ busy, isStuck }: Wait): [Shown, Shown] {
  if (isStuck) return [line`: no progress, maybe an endless loop`, line`: no progress`];
  if (busy === undefined) return [line``, line``];
  const node = shownLine(nameOf(busy.node, busy.servers));
  if (busy.kind === "flood") return [line`: ${node} floods, ${busy.rate} RPCs a second`, line`: ${node} floods`];
  return [line`: ${node} spins or polls ${busy.rate} times a second`, line`: ${node} spins or polls`];
}

/** Returns the longest wording that fits in one row. */
export function waitLine(wait: Wait, width: number): Shown {
  const test = line`${shownLine(wait.lab)}/${shownLine(wait.scenario)}`;
  const head = line`Waiting ${Math.floor(wait.waitedMs / 1_000)} s for ${STAGES[wait.stage]}${test}`;
  const [full, brief] = reasonsOf(wait);
  const fitting = [line`${head}${full}`, line`${head}${brief}`].find((text) => text.length < width);
  return fitting ?? clipToRows([line`${test}${brief}`], 1, width - 1)[0];
}
