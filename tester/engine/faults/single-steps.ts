/**
 * Small faults that act on one timer or one message: make a server time out, or hold or drop a message in transit. They
 * work with any implementation, and do nothing if there is no target.
 */
import { engineOf } from "../cluster/cluster";
import type { Server } from "../cluster/server";
import type { Cluster, Hold } from "../cluster/verbs";
import type { NodeId } from "../trace/event";

/** The limit on fast-forwarding a clock. A server that receives no messages starts an election within this time. */
const AHEAD_MAX_US = 5_000_000;

/**
 * The maximum number of timers that `timeOut` fires: enough for a server that polls, but far below a server's budget.
 */
const TIMERS_MAX = 1_000;

/** The longest time that a message can be in transit. */
const TRAVEL_MAX_MS = 7_000;

/**
 * Fast-forwards a server's clock from timer to timer, until the server sends a request or changes its state. This makes
 * a follower start an election, or a leader send heartbeats. The run's own clock doesn't advance.
 */
export async function timeOut(cluster: Cluster, id: NodeId): Promise<void> {
  const engine = engineOf(cluster);
  const server: Server = engine.server(id) as Server;
  const activity = (): string => `${server.lastCall} ${server.term} ${server.isLeader}`;
  const before = activity();
  const endUs = server.aheadUs + AHEAD_MAX_US;
  if (server.isRunning) cluster.step(`${cluster.name(id)}'s clock runs ahead until it times out`);
  for (let fired = 0; fired < TIMERS_MAX && server.isRunning && activity() === before; fired++) {
    const leftUs = server.loop?.idleUs ?? Infinity;
    if (server.aheadUs + leftUs > endUs) return;
    // A service may rely on leases (Raft §8), so its servers' clocks jump together.
    server.runAhead(leftUs, engine.hasService ? engine.servers.map((each) => engine.server(each) as Server) : []);
    // Let the timer fire, without advancing the run's clock.
    await cluster.waitUpTo(0, () => false);
  }
}

/** Identifies a message by its position among the messages sent on its link. */
export interface SentMessage {
  /** The sender. */
  from: NodeId;
  /** The receiver. */
  to: NodeId;
  /** The number of messages that were sent after this one. The default, 0, selects the latest message. */
  newer?: number;
}

/** Holds one message in transit until `cluster.release`. If the message has already arrived, the hold stays empty. */
export function holdMessage(cluster: Cluster, { from, to, newer = 0 }: SentMessage): Hold {
  const messageNumber = engineOf(cluster).network.sentOn(from, to) - 1 - newer;
  const hold = cluster.hold({ from, to, where: ({ number }) => number === messageNumber });
  hold.close();
  return hold;
}

/** Drops one message in transit. Does nothing if the message has already arrived. */
export function dropMessage(cluster: Cluster, message: SentMessage): void {
  const hold = holdMessage(cluster, message);
  void cluster.waitUpTo(TRAVEL_MAX_MS, () => hold.caught.length > 0).then(() => hold.drop());
}
