/** Queries about who led, and how far each server had come, at a given event. */
import type { Delivery, EventOf, NodeId, RunView } from "raftlab/kit";

/** Returns the IDs of all servers. */
export function serversIn(run: RunView): NodeId[] {
  return Array.from({ length: run.servers }, (_, id) => id);
}

/** Returns the events in which a server becomes leader. */
export function elections(run: RunView): EventOf<"state">[] {
  return run.all("state").filter(({ isLeader }) => isLeader);
}

/** Returns the first election after event `n`. */
export function nextElection(run: RunView, n: number): EventOf<"state"> | undefined {
  return elections(run).find((election) => election.n > n);
}

/** Returns the index that a server last applied before event `n`, as an entry or in a snapshot. */
export function appliedAt(run: RunView, server: NodeId, n: number): number {
  const entry = run.between("apply", server, 0, n).at(-1);
  const snapshot = run.between("applySnapshot", server, entry?.n ?? 0, n).at(-1);
  return (snapshot ?? entry)?.index ?? 0;
}

/** Returns `appliedAt` for every server. */
export function allAppliedAt(run: RunView, n: number): number[] {
  return serversIn(run).map((server) => appliedAt(run, server, n));
}

/** Returns the messages that a hold intercepted, and that were handled later. */
export function releasedMessages(run: RunView): Delivery[] {
  const held = new Set(run.all("held").map(({ call, part }) => `${part} ${call}`));
  return run.deliveries.filter(({ sent }) => held.has(`${sent.kind === "send" ? "request" : "reply"} ${sent.call}`));
}

/** Whether a server got a request from `sender` between two events. */
export function heardFrom(run: RunView, server: NodeId, sender: NodeId, after: number, before: number): boolean {
  return run.between("deliver", server, after, before).some(({ from }) => from === sender);
}

/** Whether a server booted from a saved snapshot between two events. */
export function bootsFromSnapshot(run: RunView, server: NodeId, after: number, before: number): boolean {
  const boot = run.between("boot", server, after, before).at(-1);
  return boot !== undefined && run.between("save", server, after, boot.n).some(({ snapshot }) => snapshot);
}
