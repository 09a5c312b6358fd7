/** Entries that two of three servers commit, one of which crashes at that instant. */
import { SAVED_MS, type NodeId, type ScenarioContext, type Started } from "raftlab/kit";

/** A slow heartbeat, and slack, ms. */
export const HEARTBEAT_WITHIN_MS = 1_200;

/** The label of the command that stands where the first entry of an old tail stood. */
const REPLACING = "in their place";

/** A leader, the one follower that it reaches, and the server that never gets the entries. */
export interface Cast {
  leader: NodeId;
  holder: NodeId;
  absent: NodeId;
}

/** How many entries there are, and who must have saved them. */
export interface Entries {
  /** The number of commands, which are started together. */
  commands: number;
  /** This server restarts from its disk, and the other one is cut off. */
  comesBack: "holder" | "leader";
}

/**
 * Starts commands. As soon as they are committed, one of the two servers crashes and the other is cut off. The one that
 * restarts must have them (Raft §5.3, Figure 2).
 * @param meanwhile runs between the start of the commands and their commit
 */
export async function savedByTwo(
  { cluster, demands }: ScenarioContext,
  { leader, holder, absent }: Cast,
  { commands: count, comesBack }: Entries,
  meanwhile?: (commands: readonly string[]) => Promise<void>,
): Promise<void> {
  const commands = Array.from({ length: count }, () => cluster.command("saved by two"));
  const taken: (Started | undefined)[] = [];
  for (const command of commands) taken.push(await demands.tryAt(leader, command));
  await meanwhile?.(commands);
  const isCommitted = (): boolean => taken.every((each) => cluster.server(leader).applied >= (each?.index ?? Infinity));
  const committed = await cluster.reach("two of three commit the entries", isCommitted, HEARTBEAT_WITHIN_MS);

  const [back, gone] = comesBack === "holder" ? [holder, leader] : [leader, holder];
  cluster.crash(back);
  cluster.disconnect(gone);
  await cluster.restart(back);
  cluster.reconnect(absent);
  await demands.agree("by the two others");
  if (committed) for (const [i, command] of commands.entries()) demands.holds(taken[i]!.index, command);
  cluster.heal();
  await demands.agree("by all");
}

/** The holder led before, and its log ends in `length` entries that nobody else has. It and the absent server are cut off. */
export async function withAnOldTail({ cluster, demands }: ScenarioContext, length: number): Promise<Cast> {
  const holder = await demands.leader();
  cluster.disconnect(holder);
  for (let i = 0; i < length; i++) await demands.tryAt(holder, cluster.command("replaced later"));
  await demands.agree(REPLACING);
  const leader = await demands.leader();
  const absent = cluster.except(leader, holder)[0]!;
  cluster.disconnect(absent);
  return { leader, holder, absent };
}

/**
 * A committed entry replaces a server's last one. Then that server restarts: it never applies the old entry.
 * @param justBefore what happens to the server right before the entry arrives
 */
export async function replacedOnDisk(stage: ScenarioContext, justBefore: (holder: NodeId) => unknown): Promise<void> {
  const { cluster, demands } = stage;
  const { holder } = await withAnOldTail(stage, 1);
  const entry = cluster.hold({ to: holder, where: ({ text }) => text.includes(REPLACING) });
  cluster.heal();
  await cluster.reach("the replacing entry is held", () => entry.caught.length > 0, HEARTBEAT_WITHIN_MS);
  await justBefore(holder);
  cluster.release(entry);
  await cluster.sleep(SAVED_MS);
  cluster.callOffCrashes();
  cluster.crash(holder);
  await cluster.restart(holder);
  await demands.agree("by all");
}
