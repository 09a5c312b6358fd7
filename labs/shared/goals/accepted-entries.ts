/** Reads from a trace which entries the leaders accepted, and what became of them. */
import type { EventOf, NodeId, RunView } from "raftlab/kit";

/** A command that a leader accepted. `command` is its JSON text. */
export type Accepted = EventOf<"started"> & { command: string };

export function acceptedIn(run: RunView): Accepted[] {
  const commands = new Map<NodeId, string>();
  const accepted: Accepted[] = [];
  for (const event of run.events) {
    if (event.kind === "start") commands.set(event.server, event.command);
    if (event.kind === "started" && event.isLeader) accepted.push({ ...event, command: commands.get(event.server)! });
  }
  return accepted;
}

/** Returns the entries whose index went to another command in the end. */
export function replacedIn(run: RunView): Accepted[] {
  const applied = new Map(run.all("apply").map(({ index, command }) => [index, command]));
  return acceptedIn(run).filter(({ index, command }) => (applied.get(index) ?? command) !== command);
}

/**
 * Returns the number of the first event in which a server applies an index, as an entry or in a snapshot, or Infinity.
 */
export function whenApplied(run: RunView, server: NodeId, index: number): number {
  const first = (kind: "apply" | "applySnapshot"): number =>
    run.between(kind, server, 0).find((event) => event.index >= index)?.n ?? Infinity;
  return Math.min(first("apply"), first("applySnapshot"));
}

/** Returns the highest index of a snapshot that a server took or installed before event `n`, or 0. */
export function snapshotIndexAt(run: RunView, server: NodeId, n: number): number {
  const snapshots = [...run.between("snapshot", server, 0, n), ...run.between("applySnapshot", server, 0, n)];
  return Math.max(0, ...snapshots.map(({ index }) => index));
}
