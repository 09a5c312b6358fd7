/**
 * A story about waiters: a service's RPC handlers that wait for their log entry to be applied. It makes them give up,
 * in several ways, just before the entry at their index is applied. In a run with stalls, a handler is also held on its
 * way out, before it has cleaned up.
 *
 * The server is paused until its handlers' timers are overdue. So they give up at a known instant, whatever their
 * timeout or their rate of polling, and the wait costs nothing.
 */
import { SETTLE_MS } from "../../../../engine/cluster/bounds";
import type { Hold } from "../../../../engine/cluster/verbs";
import { HEARTBEAT_MS, ROUND_TRIP_MS, type NodeId, type Story, type ScriptContext } from "../../../scripting/kit";
import { extendLog } from "../../../scripting/log-steps";
import { playStory } from "../story";

/** Longer than the usual timeouts of handlers. */
const TIMEOUT_MS = 5_100;

/** Long enough for the events of one instant to be handled, and too short for a new timer to fire. */
const INSTANT_MS = 0.1;

/**
 * One way of making a leader's waiters give up. A hold keeps the matching messages in the network until it is released.
 */
type WayToLeave = Story["play"];

/** Lets a write and a read wait at the leader. Returns a hold of all later requests, so that no retry replaces them. */
async function addWaiters({ cluster, servers, workload }: ScriptContext, leader: NodeId): Promise<Hold> {
  await workload.offer(leader, 1);
  await workload.readAt?.(leader);
  await cluster.sleep(ROUND_TRIP_MS);
  return cluster.hold({ to: servers, part: "request", where: ({ from }) => from >= cluster.size });
}

/**
 * Ends the hold on clients' requests, and waits a moment, because a closed hold still catches the messages of its last
 * instant.
 */
function admitRequests({ cluster }: ScriptContext, retries: Hold): Promise<void> {
  retries.close();
  return cluster.waitUpTo(INSTANT_MS, () => false);
}

/**
 * Resumes a server until a handler replies or is stalled. Returns false if this is a round with stalls that has stalled
 * no thread, so that the story isn't worth finishing.
 */
async function letWaitersLeave(context: ScriptContext, server: NodeId, withinMs: number): Promise<boolean> {
  const { cluster, stallInjector } = context;
  const replies = cluster.capture({ from: server, part: "reply", where: ({ to }) => to >= cluster.size });
  stallInjector.setInService(server);
  cluster.resume(server);
  await cluster.waitUpTo(withinMs, () => replies.seen.length > 0 || cluster.stalls!.servers.length > 0);
  await cluster.waitUpTo(INSTANT_MS, () => false);
  replies.close();
  return stallInjector.remove();
}

/** The server stays leader, and its followers' answers arrive just after the timeout. */
const timeOut: WayToLeave = async (context, leader) => {
  const { cluster, servers } = context;
  const answers = cluster.hold({ from: servers, to: leader, part: "answer" });
  const retries = await addWaiters(context, leader);
  const server = cluster.server(leader);
  const { applied } = server;
  for (const id of servers) cluster.pause(id);
  await cluster.sleep(TIMEOUT_MS);
  await letWaitersLeave(context, leader, 0);
  cluster.release(answers);
  await cluster.waitUpTo(HEARTBEAT_MS, () => server.applied > applied);
  await Promise.all(context.except(leader).map((id) => context.resumeAfterMessageFrom(id, leader)));
  await cluster.sleep(HEARTBEAT_MS);
  cluster.release(retries);
};

/**
 * What deposing a leader leaves: its successor, a hold on the clients' requests, and a hold on the other servers'
 * requests to the old leader.
 */
interface Deposal {
  successor: NodeId;
  retries: Hold;
  announcements: Hold;
}

/**
 * Pauses a leader with waiters, and elects another. When it resumes, it learns of the term, but of no commit.
 *
 * @param entries whether the waiters' entries reach the other servers
 */
async function depose(context: ScriptContext, leader: NodeId, entries: "sent" | "lost"): Promise<Deposal> {
  const { cluster, rng } = context;
  const rest = rng.shuffle(context.except(leader));
  const lost = cluster.hold(
    entries === "sent" ? { from: rest, to: leader, part: "answer" } : { from: leader, to: rest },
  );
  const retries = await addWaiters(context, leader);
  cluster.pause(leader);
  lost.drop();
  await context.triggerElection(rest);
  const successor = await context.waitForLeader(rest);
  return {
    successor,
    retries,
    announcements: cluster.hold({ from: rest, to: leader, where: ({ isAnswer }) => !isAnswer }),
  };
}

/** The server applies its own entries or their replacements as a follower. With snapshots, one may replace them. */
function followNewLeader(entries: "sent" | "lost"): WayToLeave {
  return async (context, leader) => {
    const { cluster, traits } = context;
    const { successor, retries, announcements } = await depose(context, leader, entries);
    await admitRequests(context, retries);
    await (entries === "lost" && traits.compacts ? extendLog(context, successor) : context.commit(successor, 2));
    await cluster.sleep(HEARTBEAT_MS);
    const { applied } = cluster.server(leader);
    await letWaitersLeave(context, leader, SETTLE_MS);
    cluster.release(announcements);
    await cluster.waitUpTo(SETTLE_MS, () => cluster.server(leader).applied > applied);
    await cluster.sleep(ROUND_TRIP_MS);
    cluster.release(retries);
  };
}

/** The server is elected again, and applies its own entries as leader. */
const leadAgain: WayToLeave = async (context, leader) => {
  const { successor, retries, announcements } = await depose(context, leader, "sent");
  const continues = await letWaitersLeave(context, leader, SETTLE_MS);
  announcements.drop();
  if (continues) await context.electFirst(context.majorityWith([leader], successor));
  await admitRequests(context, retries);
  if (continues) await context.commit(leader, 1);
  context.cluster.release(retries);
};

export const WAYS_TO_LEAVE: readonly WayToLeave[] = [
  timeOut,
  leadAgain,
  followNewLeader("sent"),
  followNewLeader("lost"),
];

/**
 * Makes a server the leader, and demands answers. A service that is stuck on a follower looks correct until that server
 * leads.
 */
export async function demandServiceOf(context: ScriptContext, server: NodeId): Promise<void> {
  const { cluster, workload } = context;
  if (!cluster.server(server).isLeader)
    await context.electFirst(context.majorityWith([server], context.latestLeader()));
  await context.endFaults();
  await workload.offer(await context.waitForLeader(), 1);
  await workload.demandAnswers?.();
}

export const waitersLeave: Story = {
  name: "waiters-leave",
  summary: "let handlers give up just before their entries were applied",
  family: "delays",
  audits: { service: [["silence"]], groups: [["silence"]] },
  prefers: "compacts",
  isBasic: true,
  async play(context) {
    for (const way of WAYS_TO_LEAVE)
      await playStory(context, {
        async play(_, leader) {
          await way(context, leader);
          await demandServiceOf(context, leader);
        },
      });
  },
};
