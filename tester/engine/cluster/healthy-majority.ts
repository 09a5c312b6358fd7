import type { Links } from "../net/links";
import type { NodeId } from "../trace/event";
import type { Quorum } from "../trace/majority";
import type { Server } from "./server";

/**
 * Returns the servers that must make progress now, or undefined if there are none
 * (docs/internals/determinism.md#verdicts). They must form a majority with all links between them open in both
 * directions. Every other server must be down, paused, or cut off from all of them.
 *
 * @param others whether a server that is cut off may still hear the majority
 */
export function healthyMajority(
  servers: readonly Pick<Server, "id" | "isRunning">[],
  links: Links,
  majority: Quorum,
  others: "hear nothing" | "may listen" = "hear nothing",
): NodeId[] | undefined {
  const running = servers.filter((server) => server.isRunning).map(({ id }) => id);
  const touches = (a: NodeId, b: NodeId): boolean =>
    links.isOpen(a, b) || (others === "hear nothing" && links.isOpen(b, a));
  const reaches = (a: NodeId, b: NodeId): boolean => links.isOpen(a, b) && links.isOpen(b, a);
  for (const server of running) {
    const members = running.filter((other) => reaches(server, other));
    if (!majority.isMadeBy(members)) continue;
    const outside = running.filter((other) => !members.includes(other));
    const areConnected = members.every((a) => members.every((b) => reaches(a, b)));
    const areOthersCutOff = outside.every((a) => members.every((b) => !touches(a, b)));
    return areConnected && areOthersCutOff ? members : undefined;
  }
  return undefined;
}
