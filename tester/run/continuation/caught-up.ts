/** Continuations that check whether a server is fully functional after it misses many entries and catches up. */
import { SETTLE_MS } from "../../engine/cluster/bounds";
import type { Capture } from "../../engine/cluster/verbs";
import { HEARTBEAT_MS, ROUND_TRIP_MS } from "../../engine/faults/walk-moves";
import type { NodeId } from "../../engine/trace/event";
import { demandCatchingUp } from "./silence";
import type { Stage } from "./stage";
import { COMMAND_LABEL } from "./workload";

/** More entries than most programs send in one message. */
const LONG = 40;

/** Lets a server catch up without any new command, then start an election. */
export async function caughtUp(stage: Stage): Promise<void> {
  const { cluster, dice } = stage;
  const { absent, leader, wasBusy } = await absence(stage);
  // Often change the leader first, because a new leader doesn't know how far behind the absent server is.
  if (dice.chance(wasBusy ? 900_000 : 500_000))
    await stage.commit(await successor(stage, leader, absent), dice.int(0, 1));
  await stage.endFaults();
  await demandCatchingUp(stage);
  const last = await stage.leaderOf();
  await cluster.waitUpTo(SETTLE_MS, () => cluster.server(absent).applied >= cluster.server(last).applied);
  if (last !== absent) await stage.electFirst(stage.majorityWith([absent], last));
}

/** Reconnects the absent server to a leader, but too briefly for it to catch up. */
export async function halfCaughtUp(stage: Stage): Promise<void> {
  const { cluster, dice } = stage;
  const { absent, leader, wasBusy } = await absence(stage);
  const last = dice.chance(wasBusy ? 900_000 : 600_000) ? await successor(stage, leader, absent) : leader;
  stage.split();
  await cluster.sleep(ROUND_TRIP_MS);
  await stage.hear(absent, last);
}

/**
 * Disconnects a server while the others continue. Returns that server, the leader of the others, and whether a burst of commands
 * came first.
 */
async function absence(stage: Stage): Promise<{ absent: NodeId; leader: NodeId; wasBusy: boolean }> {
  const { cluster, dice, workload } = stage;
  await stage.endFaults();
  const first = await stage.leaderOf();
  await workload.readRecentKeys();
  const wasBusy = !cluster.hasService && dice.chance(500_000);
  if (wasBusy) await burst(stage, first);
  const absent = dice.chance(wasBusy ? 900_000 : 600_000) ? first : dice.pick(stage.except(first));
  const rest = stage.except(absent);
  stage.split(rest);
  if (absent === first && cluster.groups === undefined) await workload.offer(absent, dice.int(wasBusy ? 1 : 0, 2));
  cluster.disconnect(absent);
  if (dice.chance(500_000)) cluster.pause(absent);
  const leader = await stage.leaderOf(rest);
  await stretch(stage, leader);
  return { absent, leader, wasBusy };
}

/** Gives the leader many commands. Usually drops the last replies, so that the leader can't tell who has the entries. */
async function burst(stage: Stage, leader: NodeId): Promise<void> {
  const { cluster, dice, workload } = stage;
  await cluster.sleep(2 * ROUND_TRIP_MS);
  const isDeaf = dice.chance(850_000);
  if (isDeaf) for (const id of stage.except(leader)) cluster.cut(id, leader);
  const sent = cluster.capture({ from: leader, part: "request", where: ({ text }) => text.includes(COMMAND_LABEL) });
  if (await workload.offer(leader, LONG)) {
    const last = stage.past.events.filter((event) => event.kind === "start").at(-1)?.command ?? "";
    await cluster.sleep(dice.pick([1, 3]) * HEARTBEAT_MS);
    if (isDeaf && !sent.seen.some(({ text }) => text.includes(last))) await loseReplies(stage, leader, sent);
  }
  sent.close();
}

/** Drops only the replies to requests with entries. A leader that sends small batches needs the other replies to proceed. */
async function loseReplies({ cluster }: Stage, leader: NodeId, sent: Capture): Promise<void> {
  cluster.heal();
  const replies = cluster.hold({
    to: leader,
    part: "reply",
    where: ({ call }) => sent.seen.some((request) => request.call === call),
  });
  await cluster.sleep(2 * HEARTBEAT_MS);
  replies.drop();
}

/**
 * Commits a series of entries. If the service takes snapshots, continues until the leader has taken two new snapshots, since the
 * first may cover too few entries.
 * @param counts the numbers of entries to choose from otherwise
 */
export async function stretch(
  { cluster, dice, workload, past }: Stage,
  leader: NodeId,
  counts = cluster.hasService ? [1, 4] : [1, 4, 4, LONG],
): Promise<void> {
  const { disk } = cluster.server(leader);
  const snapshots = new Set([disk.snapshot]);
  const compacts = (past.scenario.maxRaftState ?? -1) >= 0;
  const count = compacts ? LONG : dice.pick(counts);
  await workload.fill(leader, count, () => snapshots.add(disk.snapshot).size > 2);
}

/** Makes the connected servers hold a new election. Returns the leader as soon as it is elected. */
async function successor(stage: Stage, leader: NodeId, absent: NodeId): Promise<NodeId> {
  const { cluster, dice } = stage;
  // With PreVote, a reachable leader is never deposed, so include the leader only if it is needed for a majority.
  const followers = dice.shuffle(stage.except(absent, leader));
  const members = followers.length >= stage.majority ? followers : [...followers, leader];
  // Give the followers time to learn what is committed.
  await cluster.sleep(HEARTBEAT_MS);
  return stage.elect(members);
}
