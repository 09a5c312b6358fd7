/**
 * Tracks which network links are cut at each event of a run, and whether a server can still reach a majority, for the
 * cluster view. A `place` is an index into the run's events.
 */
import { Links } from "../../engine/net/links";
import type { Configurations } from "../../engine/trace/configurations";
import type { Fault, NodeId } from "../../engine/trace/event";
import { Changes } from "./changes";

export type IsOpen = (from: NodeId, to: NodeId) => boolean;

/** Whether a server can exchange messages with a majority of its group, with a minority, or with nobody. */
export type Reach = "majority" | "in a minority" | "cut off";

export function isSeparated(reach: Reach): boolean {
  return reach === "in a minority" || reach === "cut off";
}

/** A made-up node that belongs to no partition. A link to it is open unless the other end is disconnected. */
const OUTSIDER = -1;

export class Cuts {
  private readonly changes = new Changes(new Links());

  /** Records a network fault, which applies from event index `place` onward. */
  take(fault: Fault, place: number): void {
    const links = this.changes.last.copy();
    links.apply(fault);
    this.changes.set(place, links);
  }

  at(place: number): IsOpen {
    const links = this.changes.at(place);
    return (from, to) => links.isOpen(from, to);
  }

  /** Returns whom server `id` can reach in both directions. `voters` says which sets of servers may form a majority. */
  reachOf(id: NodeId, group: readonly NodeId[], place: number, voters: Configurations): Reach {
    const isOpen = this.at(place);
    const connected = group.filter((each) => isOpen(each, OUTSIDER));
    const reached = group.filter((other) => isOpen(id, other) && isOpen(other, id));
    if (connected.includes(id) && voters.mayBeMadeBy(reached)) return "majority";
    const isIsolated = !connected.includes(id) || (reached.length === 1 && connected.length > 1);
    return isIsolated ? "cut off" : "in a minority";
  }
}

/** Returns the connected components of the nodes. */
export function findConnectedSides(nodes: readonly NodeId[], areLinked: (a: NodeId, b: NodeId) => boolean): NodeId[][] {
  const unvisited = new Set(nodes);
  const sides: NodeId[][] = [];
  for (const first of unvisited) {
    const side = [first];
    unvisited.delete(first);
    for (const node of side)
      for (const other of unvisited) if (areLinked(node, other) && unvisited.delete(other)) side.push(other);
    sides.push(side.sort((a, b) => a - b));
  }
  return sides;
}
