/** Steps and selectors for the tests of log compaction. */
import { logStateLimit, SETTLE_MS, type Cluster, type NodeId, type ScenarioContext, type Selector } from "raftlab/kit";

/** In Lab 2D, the tester gives each server a snapshot after this many entries, as MIT's tests do. */
export const SNAPSHOT_EVERY = 10;

/**
 * A server that is this many entries behind needs a snapshot, even if its leader keeps some entries that the snapshot
 * covers.
 */
export const BEYOND_A_TAIL = 2 * SNAPSHOT_EVERY;

/** The maximum delay before the tester gives a server a snapshot that is due. */
export const SNAPSHOT_TAKEN_MS = 6;

/** A request longer than this is assumed to carry a snapshot or a piece of one, not entries. */
const PIECE_CHARS = 500;

/** The label of the last command of a {@link burst}. */
export const AFTER_A_BURST = "set z";

/** Submits `count` commands at once, and waits for agreement on one more. Returns the last command's index. */
export async function burst({ cluster, demands }: ScenarioContext, count: number, sizeBytes?: number): Promise<number> {
  const leader = await demands.leader();
  for (let i = 0; i < count; i++) await demands.tryAt(leader, cluster.command("set q", sizeBytes));
  return demands.agree(AFTER_A_BURST, { sizeBytes });
}

/** Commits one command after another until the log reaches `index`. Returns the last index. */
export async function fill({ demands }: ScenarioContext, index: number): Promise<number> {
  let last = 0;
  while (last < index) last = await demands.agree("set r");
  return last;
}

/**
 * Commits `atLeast` commands or more, so that the log ends at a snapshot, and waits until that is taken. Returns its
 * index.
 */
export async function upToASnapshot(context: ScenarioContext, atLeast = 1): Promise<number> {
  let last = await burst(context, atLeast - 1);
  // A change of leader can add entries, so the first try may overshoot.
  for (let tries = 0; tries < 3 && last % SNAPSHOT_EVERY > 0; tries++)
    last = await burst(context, SNAPSHOT_EVERY - (last % SNAPSHOT_EVERY) - 1);
  await context.cluster.sleep(SNAPSHOT_TAKEN_MS);
  return last;
}

/**
 * Commits enough commands for two snapshots, and waits until they are taken. After two, even a program that keeps some
 * old entries for lagging servers must have compacted its log.
 */
export async function twoSnapshots(context: ScenarioContext): Promise<void> {
  let last = await burst(context, SNAPSHOT_EVERY);
  const end = last + SNAPSHOT_EVERY;
  while (last < end) last = await burst(context, SNAPSHOT_EVERY);
  await context.cluster.sleep(SNAPSHOT_TAKEN_MS);
}

/**
 * Disconnects a server, and commits `count` + 1 commands. Then fails all pending requests to that server. Otherwise a
 * leader that sends one request at a time would wait seconds for a timeout, and the test's next fault would miss the
 * snapshot transfer.
 *
 * @returns the index of the last command
 */
export async function misses(context: ScenarioContext, absent: NodeId, count: number): Promise<number> {
  const { cluster } = context;
  const calls = cluster.hold({ to: absent, part: "request" });
  cluster.disconnect(absent);
  const last = await burst(context, count);
  await cluster.sleep(SNAPSHOT_TAKEN_MS);
  calls.drop();
  return last;
}

/**
 * Makes a server miss more than one snapshot interval. The next snapshot is then far off, so it can't repair a faulty
 * transfer.
 */
export async function fallsBehind(context: ScenarioContext, absent: NodeId): Promise<void> {
  const { cluster } = context;
  await misses(
    context,
    absent,
    BEYOND_A_TAIL - (cluster.server(absent).applied % SNAPSHOT_EVERY) + cluster.rng.int(-1, 1),
  );
}

/** Waits until the cluster is idle, and checks that the logs are short. */
export async function smallAtRest({ cluster, demands }: ScenarioContext, commandBytes?: number): Promise<void> {
  await cluster.sleep(SETTLE_MS);
  const { most, why } = logStateLimit(SNAPSHOT_EVERY, commandBytes);
  demands.smallState(most, why);
}

/** Selects requests that carry a whole snapshot or its last piece, whatever their method name is. */
export function snapshots({ cluster }: ScenarioContext, from?: NodeId, to?: NodeId): Selector {
  return { from, to, part: "request", where: ({ text }) => carries(cluster, text, "endsWith") };
}

/**
 * Like `snapshots`, but also selects replies, from any server. In some protocols a lagging server fetches its snapshot.
 */
export function snapshotsTo({ cluster }: ScenarioContext, to: NodeId): Selector {
  return { to, where: ({ text }) => carries(cluster, text, "endsWith") };
}

/**
 * Selects requests that carry a snapshot or a piece of one. Any long request counts, since an encoded piece can't be
 * recognized.
 */
export function pieces({ cluster }: ScenarioContext, from?: NodeId, to?: NodeId): Selector {
  const where: Selector["where"] = ({ text }) => text.length > PIECE_CHARS || carries(cluster, text, "includes");
  return { from, to, part: "request", where };
}

/** Whether a message contains a whole saved snapshot or a piece of one. With "endsWith", only the last piece counts. */
function carries(cluster: Cluster, json: string, has: "endsWith" | "includes"): boolean {
  const saved = cluster.servers.flatMap((id) => cluster.server(id).disk.snapshot ?? []);
  return saved.some((snapshot) => json.includes(snapshot) || textsIn(json).some((piece) => snapshot[has](piece)));
}

/** Returns the strings in a message, except those that may be names or IDs. */
function textsIn(json: string): string[] {
  return json.split('"').filter((text, i) => i % 2 === 1 && text.length > 3 && /[^a-zA-Z]/.test(text));
}

/** Waits until a server delivers its leader's snapshot to the service. Returns whether it did. */
export function untilInstalled(cluster: Cluster, laggard: NodeId): Promise<boolean> {
  const { restored } = cluster.server(laggard);
  return cluster.reach(
    "the lagging server installs a snapshot",
    () => cluster.server(laggard).restored > restored,
    SETTLE_MS,
  );
}
