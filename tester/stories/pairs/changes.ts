/** The changes that servers go through while messages to them become stale. */
import { groupBy } from "../../base/group-by";
import type { Hold } from "../../engine/cluster/verbs";
import { kindOf } from "./kinds";
import { compact } from "../log-steps";
import { ELECTION_MS, HEARTBEAT_MS, ROUND_TRIP_MS, SOMETIMES, type NodeId, type Stage } from "../kit";

/** The maximum number of kinds of request that get a restart of their own. */
const RESTARTS_MAX = 6;

/**
 * Changes a healthy cluster, and returns closed holds with more late messages. Most changes end with an entry that only
 * a bare majority has, so that a loss reveals whether one server has dropped it.
 */
export type ClusterChange = (stage: Stage, leader: NodeId) => Promise<Hold[]>;

/** The logs grow within one term. */
export const growth: ClusterChange = async (stage, leader) => {
  const { answers } = await shrinkToMajority(stage, leader);
  await stage.commit(leader, 1);
  await stage.commit(leader, stage.dice.int(1, 2));
  return [answers];
};

/** The leader and its followers compact their logs within one term. */
export const compaction: ClusterChange = async (stage, leader) => {
  const { members, answers } = await shrinkToMajority(stage, leader);
  await compact(stage, leader, members);
  await stage.commit(leader, stage.dice.pick([0, 1, 2]));
  return [answers];
};

/** Followers fall behind, and install a snapshot from the same leader. */
export const installation: ClusterChange = async (stage, leader) => {
  const { members, answers } = await shrinkToMajority(stage, leader);
  answers.drop();
  await catchUpAfter(stage, stage.except(...members), async () => {
    await compact(stage, leader, [leader]);
    return leader;
  });
  await stage.commit(leader, 1);
  return [];
};

/**
 * The followers restart, and sometimes the leader too. Each kind of request is the first to arrive after some restart.
 */
export const restart: ClusterChange = async (stage, leader) => {
  const { cluster, dice } = stage;
  const late = await dice.pick(stage.setting.compacts ? [compaction, installation] : [growth])(stage, leader);
  const running = stage.except(leader).filter((id) => cluster.server(id).isRunning);
  const victims = dice.chance(SOMETIMES) ? [...running, leader] : running;
  const fresh = cluster.hold({ from: stage.servers, to: stage.servers, where: ({ copy }) => copy === 0 });
  const old = stage.past.requests().filter(({ from, to }) => from === leader && to === running[0]);
  const kinds = groupBy(old, ({ method, text }) => kindOf(method, text));
  for (const [request] of [...kinds.values()].slice(0, RESTARTS_MAX)) {
    cluster.crash(request.to);
    await cluster.boot(request.to);
    await cluster.deliverAgain([request], { thenWaitMs: ROUND_TRIP_MS });
  }
  for (const id of victims) cluster.crash(id);
  await cluster.boot(...victims);
  fresh.drop();
  return late;
};

/** The leader is deposed, and its successor replaces its last entries. */
export const deposal: ClusterChange = async (stage, leader) => {
  const { members, late } = await depose(stage, leader, (next) => stage.commit(next, 1));
  await stage.commit(members[0], stage.dice.int(0, 1));
  return late;
};

/** The leader is deposed, and installs a snapshot from its successor. */
export const overtaking: ClusterChange = async (stage, leader) => {
  const { late } = await depose(stage, leader, (next) => compact(stage, next, [next]));
  return late;
};

/** Leaves the leader with a bare majority. The other servers' last answers are held. */
async function shrinkToMajority(stage: Stage, leader: NodeId): Promise<{ members: NodeId[]; answers: Hold }> {
  const members = stage.majorityWith([leader]);
  const answers = stage.cluster.hold({ from: stage.except(...members), to: leader });
  await stage.workload.offer(leader, 1);
  await closeWhenAnswered(stage, answers);
  stage.keepOnly(members);
  return { members, answers };
}

/**
 * Gives the leader entries that only a minority gets, and holds its last requests and their answers. Another server is
 * elected, does the work, and brings the former leader up to date.
 */
async function depose(
  stage: Stage,
  leader: NodeId,
  work: (next: NodeId) => Promise<void>,
): Promise<{ members: NodeId[]; late: Hold[] }> {
  const { cluster, servers } = stage;
  const rest = stage.majorityWith([], leader);
  const answers = cluster.hold({ from: servers, to: leader });
  // If the leader is alone in its minority, only earlier requests can get answers.
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => rest.length < servers.length - 1 || answers.caught.length > 0);
  const requests = cluster.hold({ from: leader, to: rest });
  await stage.workload.offer(leader, cluster.hasService ? 1 : 5);
  await cluster.sleep(HEARTBEAT_MS);
  await closeWhenAnswered(stage, answers);
  requests.close();
  const members = await catchUpAfter(stage, [leader], async () => {
    const next = await stage.electAmong(rest);
    await work(next);
    return next;
  });
  return { members, late: [answers, requests] };
}

/**
 * Brings paused servers up to date within a bare majority. Returns that majority, with its leader first.
 *
 * @param moveOn lets the other servers get ahead, and returns their leader
 */
async function catchUpAfter(
  stage: Stage,
  laggards: readonly NodeId[],
  moveOn: () => Promise<NodeId>,
): Promise<NodeId[]> {
  const { cluster, servers } = stage;
  // A call over a cut link may hang for seconds, whereas a held call fails as soon as it is dropped.
  const missed = cluster.hold({ from: servers, to: laggards });
  const leader = await moveOn();
  const members = stage.majorityWith([leader, ...laggards, ...servers.filter((id) => cluster.server(id).isRunning)]);
  stage.keepOnly(members);
  missed.drop();
  await Promise.all(laggards.map((id) => stage.wakeBy(id, leader)));
  await stage.untilCaughtUp(laggards, leader, 2 * ELECTION_MS);
  await cluster.sleep(ROUND_TRIP_MS);
  return members;
}

export async function closeWhenAnswered({ cluster }: Stage, hold: Hold): Promise<void> {
  await cluster.waitUpTo(2 * HEARTBEAT_MS, () => hold.caught.length > 0);
  await cluster.sleep(ROUND_TRIP_MS);
  hold.close();
}
