import type { Links } from "../net/links";
import type { NodeId } from "../trace/event";
import type { Differences } from "./protocol-differences";
import type { Server } from "./server";

/** The least number of servers that is more than half of `size`. */
export function majorityOf(size: number): number {
  return Math.floor(size / 2) + 1;
}

/** Whether these servers can decide something in a cluster of that size. */
export function canDecide(members: readonly NodeId[], size: number, { tieBreaker }: Differences): boolean {
  if (members.length >= majorityOf(size)) return true;
  return tieBreaker !== undefined && 2 * members.length === size && members.includes(0);
}

/**
 * Returns the servers that must make progress now, or undefined if there are none
 * (docs/internals/determinism.md#verdicts). They are a majority whose links are all open in both directions. Every
 * other server must be down, paused, or cut off from all of them in both directions.
 */
export function healthyMajority(
  servers: readonly Server[],
  links: Links,
  differences: Differences = {},
): NodeId[] | undefined {
  const running = servers.filter((server) => server.isRunning).map(({ id }) => id);
  const touches = (a: NodeId, b: NodeId): boolean => links.isOpen(a, b) || links.isOpen(b, a);
  const reaches = (a: NodeId, b: NodeId): boolean => links.isOpen(a, b) && links.isOpen(b, a);
  for (const server of running) {
    const members = running.filter((other) => reaches(server, other));
    if (!canDecide(members, servers.length, differences)) continue;
    const outside = running.filter((other) => !members.includes(other));
    const close = members.every((a) => members.every((b) => reaches(a, b)));
    const apart = outside.every((a) => members.every((b) => !touches(a, b)));
    return close && apart ? members : undefined;
  }
  return undefined;
}
