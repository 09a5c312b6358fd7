/** Checks that old messages are harmless. Old requests are delivered again after their receivers have moved on. */
import { groupBy } from "../../base/group-by";
import { ROUND_TRIP_MS } from "../../engine/faults/walk-moves";
import type { Message } from "../../engine/net/message";
import type { NodeId } from "../../engine/trace/event";
import type { Stage } from "./stage";

/** The maximum number of requests to redeliver. */
const REPEATED_MAX = 48;

/** Two requests are of the same kind if their prefixes of this length differ only in digits. */
const KIND_CHARS = 32;

/** Lets a bare majority commit, then redelivers old requests. The leader is usually paused so that it can't repair any damage. */
export async function oldMessages(stage: Stage): Promise<void> {
  const { cluster, dice, servers } = stage;
  await stage.endFaults();
  let leader = await stage.leaderOf();
  if (dice.chance(500_000)) leader = await stage.elect(stage.majorityWith([], leader));
  else stage.split(stage.majorityWith([leader]));
  await cluster.sleep(2 * ROUND_TRIP_MS);
  const old = stage.past.requests().filter(({ from, to }) => servers.includes(from) && servers.includes(to));
  await stage.commit(leader, dice.int(1, 2));
  if (dice.chance(stage.mayCrash ? 750_000 : 400_000)) return repeatAtWeakServer(stage, leader, old);
  if (dice.chance(750_000)) cluster.pause(leader);
  cluster.heal();
  await repeat(stage, old);
}

/** Redelivers old requests to a server that has just restarted or started an election, before it receives anything new. */
async function repeatAtWeakServer(stage: Stage, leader: NodeId, old: readonly Message[]): Promise<void> {
  const { cluster, dice, servers } = stage;
  const weak = dice.pick(cluster.healthy(servers) ?? servers);
  const others = stage.except(weak);
  const restarts = stage.mayCrash && dice.chance(750_000);
  stage.split();
  for (const id of others) cluster.pause(id);
  if (!restarts || dice.chance(300_000)) await stage.triggerElection([weak]);
  if (restarts) cluster.crash(weak);
  await cluster.boot(weak);
  cluster.heal();
  await repeat(
    stage,
    old.filter(({ to }) => to === weak),
  );
  for (const id of others) if (id !== leader || dice.chance(300_000)) cluster.resume(id);
  await repeat(
    stage,
    old.filter(({ to }) => to !== weak),
  );
}

/** Redelivers the clients' old requests to the leader. */
export async function oldRequests(stage: Stage): Promise<void> {
  const { cluster, servers } = stage;
  const old = stage.past.requests().filter(({ from }) => from >= cluster.size);
  const leader = await stage.leaderOf(cluster.healthy(servers));
  await repeat(
    stage,
    old.filter(({ to }) => to === leader),
  );
  await cluster.sleep(10 * ROUND_TRIP_MS);
}

/**
 * Redelivers the last request of each kind, and a random one. It usually delivers the newest requests first, because a newer
 * request that came last could repair the damage done by an older one.
 */
async function repeat({ cluster, dice }: Stage, requests: readonly Message[]): Promise<void> {
  const kindOf = ({ from, to, method, text }: Message): string =>
    `${from} ${to} ${method} ${from < cluster.size ? text.slice(0, KIND_CHARS).replace(/\d+/g, "") : text}`;
  const kinds = groupBy(requests, kindOf);
  const typical = new Set([...kinds.values()].flatMap((alike) => [alike.at(-1)!, dice.pick(alike)]));
  const chosen = dice.sample([...typical], REPEATED_MAX);
  if (dice.chance(750_000)) chosen.sort((a, b) => b.call - a.call);
  if (chosen.length > 0) await cluster.deliverAgain(chosen, { thenWaitMs: 1 });
}
