/** Steps in which two of three servers commit entries, and one of the two crashes immediately. */
import { ARRIVAL_MS, SAVED_MS, type CrashPlan, type NodeId, type ScenarioContext, type Started } from "raftlab/kit";
import { disconnectLeader, healAndAgree, makeCommands, reboot, submitMany, untilHeld } from "./cluster-steps";

/** Time for the leader's next heartbeat, even in a slow program. */
export const HEARTBEAT_WITHIN_MS = 1_200;

/** The label of the command that replaces the first of a server's old, uncommitted entries. */
const REPLACING = "set y";

/**
 * Crashes right after the next message that says something. A program that replies with requests also sends empty
 * replies.
 */
export const afterItsReply: CrashPlan = (effects) => {
  const reply = effects.findIndex(
    (effect) => effect[0] === "send" || (effect[0] === "answer" && !/^(null|true|\{\})?$/.test(effect[2])),
  );
  return reply < 0 ? undefined : reply + 1;
};

/** The servers' roles: the leader, the one follower that it can reach, and the server that never gets the entries. */
export interface Roles {
  leader: NodeId;
  holder: NodeId;
  absent: NodeId;
}

/** The number of entries, and the server that must have saved them. */
export interface Entries {
  /** The number of commands. They are submitted together. */
  commands: number;
  /** Which of the two servers with the entries crashes and restarts. The other one is disconnected. */
  comesBack: "holder" | "leader";
}

/**
 * Submits commands. As soon as `leader` and `holder` have committed them, one of the two crashes and the other is
 * disconnected. The one that restarts must have the commands (Raft §5.3, Figure 2).
 *
 * @param meanwhile runs after the commands are submitted, and before they are committed
 */
export async function savedByTwo(
  context: ScenarioContext,
  { leader, holder, absent }: Roles,
  { commands: count, comesBack }: Entries,
  meanwhile?: (commands: readonly string[]) => Promise<void>,
): Promise<void> {
  const { cluster, demands } = context;
  const commands = makeCommands(cluster, "set p", count);
  const taken: (Started | undefined)[] = [];
  for (const command of commands) taken.push(await demands.tryAt(leader, command));
  await meanwhile?.(commands);
  const isCommitted = (): boolean =>
    taken.every((each, i) => each && cluster.server(leader).commands.get(each.index) === JSON.stringify(commands[i]));
  const committed = await cluster.reach("two of three commit the entries", isCommitted, HEARTBEAT_WITHIN_MS);

  const [back, gone] = comesBack === "holder" ? [holder, leader] : [leader, holder];
  cluster.crash(back);
  cluster.disconnect(gone);
  // Entries that are still in flight must not reach the third server.
  await cluster.sleep(ARRIVAL_MS);
  await cluster.restart(back);
  cluster.reconnect(absent);
  await demands.agree("set q");
  if (committed) for (const [i, command] of commands.entries()) demands.holds(taken[i]!.index, command);
  await healAndAgree(context, "set r");
}

/**
 * Makes `holder` a former leader whose log ends in `length` entries that no other server has. Leaves `holder` and
 * `absent` disconnected.
 *
 * @param missed the number of entries that the other two commit meanwhile
 */
export async function withAnOldTail(context: ScenarioContext, length: number, missed = 1): Promise<Roles> {
  const { cluster, demands } = context;
  const holder = await disconnectLeader(context);
  await submitMany(context, holder, "set s", length);
  for (let i = 0; i < missed; i++) await demands.agree(REPLACING);
  const leader = await demands.leader();
  const absent = cluster.except(leader, holder)[0]!;
  cluster.disconnect(absent);
  return { leader, holder, absent };
}

/**
 * Replaces a server's last entry with a committed one, and restarts that server. It must never apply the old entry.
 *
 * @param justBefore a fault to inject at the server right before the new entry arrives
 */
export async function replacedOnDisk(context: ScenarioContext, justBefore: (holder: NodeId) => unknown): Promise<void> {
  const { cluster, demands } = context;
  const { holder } = await withAnOldTail(context, 1);
  const entry = cluster.hold({ to: holder, where: ({ text }) => text.includes(REPLACING) });
  cluster.heal();
  await untilHeld(cluster, "the replacement entry is held", entry, HEARTBEAT_WITHIN_MS);
  await justBefore(holder);
  cluster.release(entry);
  await cluster.sleep(SAVED_MS);
  cluster.callOffCrashes();
  await reboot(cluster, holder);
  await demands.agree("set r");
}
