/**
 * Stories that look for races in replication. Each stalls (delays) some of a server's threads while they handle a
 * command, and then causes the event that ends those stalls, such as a later commit.
 *
 * `stallInjector.set(server, ...events)` starts stalling, and each stalled thread waits for a random one of the events.
 * An event that is listed twice is twice as likely. `remove` stops stalling further threads, and returns false if none
 * is stalled. A story's `stalls` is its number of rounds for each kind of test.
 */
import {
  HEARTBEAT_MS,
  OFTEN,
  RARELY,
  ROUND_TRIP_MS,
  SOMETIMES,
  type NodeId,
  type ScriptContext,
  type Story,
} from "../../../scripting/kit";

/** Slightly more than the usual timeouts of a service's handlers. */
const TIMEOUTS_MS = [1_100, 1_100, 2_100];

/** Commands overlap, so a thread is overtaken by the next request, commit or snapshot. */
export const traffic: Story = {
  name: "traffic",
  summary: "sent overlapping commands",
  stalls: { log: 1, service: 1 },
  async play(context, leader) {
    const { cluster, rng, stallInjector } = context;
    const follower = rng.pick(context.except(leader));
    if (stallInjector.isExhaustive) return overtake(context, leader, follower);
    const target = rng.pick([leader, leader, follower]);
    for (let batches = rng.int(2, 3); batches > 0; batches--) {
      stallInjector.set(target, "idle", "overtaken", "request", "reply", "save", "apply", "apply", "snapshot");
      await context.commit(leader, rng.int(1, 2));
      if (target !== leader) await cluster.sleep(HEARTBEAT_MS);
    }
  },
};

/**
 * Stalls the threads that handle one command, each at the first place in its code that no earlier round has tried. They
 * stay stalled until a second command is committed and a service's handlers have timed out.
 */
async function overtake(context: ScriptContext, leader: NodeId, follower: NodeId): Promise<void> {
  const { cluster, rng, stallInjector } = context;
  stallInjector.setEverywhere([leader, follower]);
  await context.commit(leader, 1);
  if (cluster.stalls!.servers.length === 0) await cluster.sleep(HEARTBEAT_MS);
  if (!stallInjector.remove()) return;
  await context.commit(leader, 1);
  if (cluster.hasService) await cluster.sleep(rng.pick(TIMEOUTS_MS));
}

/** A service's handler has just timed out when its command is committed. */
export const lateCommit: Story = {
  name: "late-commit",
  summary: "let a command commit after its handler's timeout",
  stalls: { service: 1 },
  async play(context, leader) {
    const { cluster, rng, workload, stallInjector } = context;
    const replies = cluster.hold({ from: context.servers, to: leader, part: "answer" });
    await workload.offer(leader, 1);
    stallInjector.set(leader, "apply", "end");
    await cluster.sleep(rng.pick(TIMEOUTS_MS));
    cluster.release(replies);
    await cluster.sleep(2 * ROUND_TRIP_MS);
  },
};

/** A leader is replaced and loses its last entries. */
export const newLeader: Story = {
  name: "new-leader",
  summary: "replaced a leader while it handled a command",
  stalls: { elections: 3, log: 3, service: 1 },
  async play(context, leader) {
    const { cluster, rng, workload, stallInjector } = context;
    const rest = rng.shuffle(context.except(leader));
    const [isCutFirst, isRepairedFirst] = [OFTEN, SOMETIMES].map((ppm) => rng.chance(ppm));
    if (isCutFirst) context.split(rest);
    if (isCutFirst) await workload.offer(leader, 1);
    stallInjector.set(leader, isRepairedFirst ? "end" : "term");
    await workload.offer(leader, 1);
    await cluster.sleep(HEARTBEAT_MS);
    if (!stallInjector.remove()) return;
    context.split(rest);
    if (!isCutFirst) await workload.offer(leader, rng.int(1, 2));
    await context.commit(await context.elect(rest), rng.int(1, 2));
    if (rng.chance(RARELY)) stallInjector.set(leader, "idle", "request", "reply", "save");
    // A reply tells the old leader the new term, but doesn't repair its log.
    const requests = isRepairedFirst ? undefined : cluster.hold({ from: rest, to: leader, part: "request" });
    cluster.heal();
    await cluster.sleep(HEARTBEAT_MS + ROUND_TRIP_MS);
    if (requests !== undefined) cluster.release(requests);
    await cluster.sleep(2 * ROUND_TRIP_MS);
  },
};

/** A follower is still handling an old leader's entry when it has accepted others from a new leader. */
export const oldRequest: Story = {
  name: "old-request",
  summary: "replaced a leader while a follower handled its entry",
  stalls: { log: 2 },
  async play(context, leader) {
    const { cluster, rng, workload, stallInjector } = context;
    const [next, target] = rng.shuffle(context.except(leader));
    context.split([leader, target]);
    stallInjector.set(target, "end");
    await workload.offer(leader, 1);
    await cluster.until(() => cluster.stalls!.servers.length > 0, HEARTBEAT_MS);
    if (stallInjector.remove())
      await context.commit(await context.elect(context.majorityWith([next, target], leader)), 2);
  },
};
