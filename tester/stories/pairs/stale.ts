/**
 * Checks that stale messages are harmless: messages of every kind arrive late or again, after their receivers have
 * changed.
 */
import { groupBy } from "../../base/group-by";
import type { Hold } from "../../engine/cluster/verbs";
import type { Message } from "../../engine/net/message";
import type { ClusterChange } from "./changes";
import { kindOf, KindsSeen } from "./kinds";
import { electRepairer, openGap, spread } from "./repair";
import { HEARTBEAT_MS, ROUND_TRIP_MS, USUALLY, type NodeId, type Stage, type Story } from "../kit";

/** The maximum number of requests that one server gets again, in twos and then singly. */
const REPEATED_MAX = 60;

/** An entry takes at least this much saved state. A smaller difference may be only a vote. */
const ENTRY_CHARS_MIN = 8;

/** Returns the story that delivers stale messages after this change. */
export function staleAfter(change: ClusterChange): Story["play"] {
  return async (stage, first) => {
    const { leader, answers } = await collectAnswers(stage, first);
    const early = requestsOfPeers(stage);
    const late = await change(stage, leader);
    await deliver(stage, [...late, ...answers], early);
  };
}

function requestsOfPeers({ past, servers }: Stage): Message[] {
  return past.requests().filter(({ from, to }) => from !== to && servers.includes(from) && servers.includes(to));
}

/** Holds the first answer of each kind that a new leader gets from each follower, and lets its retries succeed. */
export async function collectAnswers(stage: Stage, first: NodeId): Promise<{ leader: NodeId; answers: Hold[] }> {
  const { cluster, servers } = stage;
  const gap = await openGap(stage, first);
  const requests = cluster.capture({ from: servers, to: servers, part: "request" });
  const kinds = new KindsSeen(requests.seen);
  const { leader, repair } = await electRepairer(stage, gap);
  let isOver = false;
  const where = (message: Message): boolean => message.copy === 0 && !isOver && kinds.isFirst(message);
  const answers = cluster.hold({ from: servers, to: leader, where });
  const hasRetried = await repair();
  await cluster.sleep(ROUND_TRIP_MS);
  isOver = true;
  answers.close();
  requests.close();
  if (hasRetried) return { leader: await stage.leaderOf(), answers: [answers] };
  // This program waits for each answer before it sends more, so it can have only one late answer from each follower.
  cluster.release(answers);
  await spread(stage, await stage.leaderOf());
  return { leader: await stage.leaderOf(), answers: [] };
}

/**
 * Delivers the stale messages. No new request arrives meanwhile, because it could repair the damage.
 *
 * @param early the requests from before the change. A server that the change has paused gets only these, so that it
 *   stays behind.
 */
async function deliver(stage: Stage, late: readonly Hold[], early: readonly Message[]): Promise<void> {
  const { cluster, dice, servers } = stage;
  const all = requestsOfPeers(stage);
  const queues = servers.map((id) => sampleOfKinds(stage, cluster.server(id).paused ? early : all, id));
  const held = new Set(late.flatMap(({ caught }) => caught));
  const where = (message: Message): boolean => message.copy === 0 && !held.has(message);
  const fresh = cluster.hold({ from: servers, to: servers, part: "request", where });
  cluster.heal();
  // No follower gets these commands, so the leader can commit them only by misreading a late answer.
  const leader = cluster.claimant(servers);
  if (leader !== undefined && !cluster.hasService) await stage.workload.offer(leader, dice.int(1, 2));
  for (const hold of late) {
    cluster.release(hold, (caught) => inOrder(stage, caught));
    await cluster.sleep(ROUND_TRIP_MS);
  }
  await repeatUntilHarmed(stage, queues);
  for (const id of servers) cluster.resume(id);
  // Some programs act on an answer only at their next tick.
  await cluster.sleep(HEARTBEAT_MS / 2);
  fresh.drop();
}

/**
 * Returns the requests that a server gets again: each two kinds in a row, and then a few of each kind from each peer,
 * namely the first, the last, and some in between.
 */
function sampleOfKinds(stage: Stage, requests: readonly Message[], id: NodeId): Message[] {
  const own = requests.filter(({ to }) => to === id);
  const kinds = groupBy(own, ({ from, method, text }) => `${from} ${kindOf(method, text)}`);
  const distinct = [...kinds.values()].map((alike) =>
    [...groupBy(alike, ({ text }) => text).values()].map(([one]) => one),
  );
  const chosen = new Set([
    ...distinct.map(([first]) => first),
    ...distinct.flatMap((alike) => [...alike.slice(-2), stage.dice.pick(alike)]),
  ]);
  const twos = distinct.flatMap((one) => distinct.map((other) => [one, other]));
  const inTwos = stage.dice
    .sample(twos, stage.setting.hasRanges ? REPEATED_MAX / 2 : 0)
    .flatMap((two) => two.map((alike) => stage.dice.pick(alike)));
  return [...inTwos, ...inOrder(stage, [...chosen].slice(0, REPEATED_MAX))];
}

/** Usually puts the newest message first, because it could repair the damage that an older one has done. */
function inOrder({ dice }: Stage, messages: readonly Message[]): Message[] {
  return dice.chance(USUALLY) ? [...messages].sort((a, b) => b.call - a.call) : dice.shuffle(messages);
}

/**
 * Delivers each server's requests one by one. It stops if the server's saved state shrinks, since entries may then be
 * lost.
 */
async function repeatUntilHarmed({ cluster }: Stage, queues: readonly (readonly Message[])[]): Promise<void> {
  const sizeAt = (id: NodeId): number => cluster.server(id).disk.state?.length ?? 0;
  const before = cluster.servers.map(sizeAt);
  const isUnharmed = ({ to }: Message): boolean => sizeAt(to) > before[to] - ENTRY_CHARS_MIN;
  for (let i = 0; ; i++) {
    const next = queues.flatMap((queue) => queue[i] ?? []).filter(isUnharmed);
    if (next.length === 0) return;
    await cluster.deliverAgain(next, { thenWaitMs: 1 });
  }
}
