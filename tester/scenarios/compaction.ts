import { ENTRY_OVERHEAD_BYTES, SETTLE_MS, STATE_OVERHEAD_BYTES } from "../cluster/bounds";
import type { Selector } from "../net/message";
import type { Node } from "../trace/event";
import type { ScenarioContext } from "./scenario";

/** Lab 2d: every so many entries each server is handed a snapshot, as in the classic suite. */
export const SNAPSHOT_EVERY = 10;

/** Every server has been handed the snapshot that is due after this, ms. */
export const SNAPSHOT_TAKEN_MS = 6;

/** A request of so many characters carries a snapshot or a piece of one, and not entries. */
const PIECE_CHARS = 500;

/** Whether a request carries a snapshot or a piece of one, judged by its length. */
export const isPiece = ({ text }: { text: string }): boolean => text.length > PIECE_CHARS;

/** Bytes of an ordinary command of these scenarios, at most. */
const COMMAND_BYTES = 60;

/** The label of the last command of a {@link burst}. */
export const AFTER_A_BURST = "after a burst";

/** Commands at one go: `count` are started and then one more is agreed on; its index. */
export async function burst({ cluster, demands }: ScenarioContext, count: number, sizeBytes?: number): Promise<number> {
  const leader = await demands.leader();
  for (let i = 0; i < count; i++) await demands.tryAt(leader, cluster.command("burst", sizeBytes));
  return demands.agree(AFTER_A_BURST, { sizeBytes });
}

/** Commands, each agreed on, until index `index` has been reached. */
export async function fill({ demands }: ScenarioContext, index: number): Promise<number> {
  let last = 0;
  while (last < index) last = await demands.agree("filling");
  return last;
}

/** So many commands that two snapshots fall due, and time for these: a log that keeps a tail for laggards is cut, too. */
export async function twoSnapshots(stage: ScenarioContext): Promise<void> {
  let last = await burst(stage, SNAPSHOT_EVERY);
  const end = last + SNAPSHOT_EVERY;
  while (last < end) last = await burst(stage, SNAPSHOT_EVERY);
  await stage.cluster.sleep(SNAPSHOT_TAKEN_MS);
}

/**
 * At a quiet moment a server keeps the entries since its snapshot, and perhaps as many before it for those who lag
 * behind: no more than this.
 */
export async function smallAtRest({ cluster, demands }: ScenarioContext, commandBytes = COMMAND_BYTES): Promise<void> {
  await cluster.sleep(SETTLE_MS);
  const entries = 2 * SNAPSHOT_EVERY;
  const limit = STATE_OVERHEAD_BYTES + entries * (ENTRY_OVERHEAD_BYTES + commandBytes);
  demands.smallState(limit, `there is a snapshot every ${SNAPSHOT_EVERY} entries, and ${entries} entries may be left`);
}

/** Requests that carry a snapshot, whatever they are called and however they are built. */
export function snapshots({ cluster }: ScenarioContext, from?: Node, to?: Node): Selector {
  const where: Selector["where"] = ({ text }) =>
    cluster.servers.some((id) => {
      const { snapshot } = cluster.server(id).disk;
      return snapshot !== undefined && text.includes(snapshot);
    });
  return { from, to, part: "request", where };
}
