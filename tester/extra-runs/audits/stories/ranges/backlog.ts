/**
 * A story that checks the upper limits in the labs' READMEs: the most commands in one term, and the most that a
 * follower may miss.
 *
 * A heavy load stops growing once it has cost enough bytes (docs/students/limits.md#ranges), because saving the whole
 * log at each change takes quadratic time.
 */
import { goal, HEARTBEAT_MS, type NodeId, type ScriptContext, type Story } from "../../../scripting/kit";

/** The number of commands or operations in one term. */
const COMMANDS = 1_000;
/** A follower misses this many of the term's last commands. */
const MISSED = 600;

/** Saving or sending the whole log at each change takes quadratic time, so the commands stop at this many bytes. */
export const VOLUME_MAX = 150_000_000;

/** The first commands come in bursts of this size. */
export const BURST = 100;

export const backlog: Story = {
  name: "backlog",
  summary: `gave one leader up to ${COMMANDS} commands, of which a follower missed ${MISSED}`,
  family: "heavy loads",
  needs: ["hasLoads"],
  goals: [goal("a leader gets many commands", (run) => run.all("start").length + run.all("invoke").length > MISSED)],
  audits: { log: [["silence", "reboot", "silence"]], service: [["silence"]] },
  sizes: [5],
  prefers: "restarts",
  isBasic: true,
  replacedBy: ["log", "backlog"],
  play: (context, leader) => (context.cluster.hasService ? playOneByOne : playInBursts)(context, leader),
};

async function playOneByOne(context: ScriptContext, leader: NodeId): Promise<void> {
  const { cluster, rng, workload } = context;
  const absent = rng.pick(context.except(leader));
  const isEnough = (): boolean => cluster.volume > VOLUME_MAX || !cluster.server(leader).isLeader;
  await workload.fill(leader, COMMANDS - MISSED, isEnough);
  context.keepOnly(context.except(absent));
  await workload.fill(leader, MISSED, isEnough);
  cluster.heal();
  await context.resumeAfterMessageFrom(absent, leader);
}

/**
 * Only a minority gets the last burst at first. Its follower later learns in one message that all of it is committed.
 */
async function playInBursts(context: ScriptContext, leader: NodeId): Promise<void> {
  const { rng, servers, majority } = context;
  const witnesses = rng.sample(context.except(leader), servers.length - majority - 1);
  for (let given = 0; given < COMMANDS - MISSED; given += BURST) await burst(context, leader, BURST);
  context.keepOnly([leader, ...witnesses]);
  await burst(context, leader, MISSED);
  for (const reconnected of [context.except(leader, ...witnesses), context.except(leader)]) {
    context.keepOnly([leader, ...reconnected]);
    await Promise.all(reconnected.map((id) => context.resumeAfterMessageFrom(id, leader)));
    await context.cluster.sleep(2 * HEARTBEAT_MS);
  }
}

/** Loses the leader's requests during the burst. It then has to send as many entries at once as it can. */
export async function burst({ cluster, workload }: ScriptContext, leader: NodeId, count: number): Promise<void> {
  const lost = cluster.hold({ from: leader });
  for (let i = 0; i < count && cluster.volume < VOLUME_MAX; i++) await workload.offer(leader, 1);
  await cluster.sleep(1);
  lost.drop();
  await cluster.sleep(HEARTBEAT_MS);
}
