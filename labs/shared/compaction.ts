import {
  ENTRY_OVERHEAD_BYTES,
  SETTLE_MS,
  STATE_OVERHEAD_BYTES,
  type Cluster,
  type NodeId,
  type ScenarioContext,
  type Selector,
} from "raftlab/kit";

/** Lab 2d: every so many entries each server is handed a snapshot, as in the classic suite. */
export const SNAPSHOT_EVERY = 10;

/** Every server has been handed the snapshot that is due after this, ms. */
export const SNAPSHOT_TAKEN_MS = 6;

/** A request of so many characters carries a snapshot or a piece of one, and not entries. */
const PIECE_CHARS = 500;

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

/** Requests that complete a snapshot, whatever they are called: they carry all of it, or its last piece. */
export function snapshots({ cluster }: ScenarioContext, from?: NodeId, to?: NodeId): Selector {
  const completes = (text: string, snapshot: string): boolean =>
    text.includes(snapshot) || textsIn(text).some((piece) => snapshot.endsWith(piece));
  return { from, to, part: "request", where: ({ text }) => saved(cluster).some((each) => completes(text, each)) };
}

/** Requests that carry a snapshot or any piece of one. A long request counts, too: a program may encode its pieces. */
export function pieces({ cluster }: ScenarioContext, from?: NodeId, to?: NodeId): Selector {
  const carries = (text: string, snapshot: string): boolean =>
    text.includes(snapshot) || textsIn(text).some((piece) => snapshot.includes(piece));
  const where: Selector["where"] = ({ text }) =>
    text.length > PIECE_CHARS || saved(cluster).some((each) => carries(text, each));
  return { from, to, part: "request", where };
}

function saved(cluster: Cluster): string[] {
  return cluster.servers.flatMap((id) => cluster.server(id).disk.snapshot ?? []);
}

/** The strings in a message, but for those that may be names or ids. */
function textsIn(json: string): string[] {
  return json.split('"').filter((text, i) => i % 2 === 1 && text.length > 3 && /[^a-zA-Z]/.test(text));
}

/** Waits for the instant at which a server passes up its leader's snapshot. */
export async function untilInstalled(cluster: Cluster, laggard: NodeId): Promise<void> {
  const { restored } = cluster.server(laggard);
  await cluster.reach("the laggard installs a snapshot", () => cluster.server(laggard).restored > restored, SETTLE_MS);
}
