/** Tracks which links are cut at each event. */
import { Links } from "../../engine/net/links";
import type { Fault, NodeId } from "../../engine/trace/event";
import { Changes } from "./changes";

/** Whether a message from one node reaches another. */
export type IsOpen = (from: NodeId, to: NodeId) => boolean;

/** How much of its group a server can exchange messages with. */
export type Reach = "majority" | "in a minority" | "cut off";

/** A node that is outside every partition. It can reach every node that isn't disconnected. */
const OUTSIDER = -1;

export class Cuts {
  private readonly changes = new Changes(new Links());

  take(fault: Fault, place: number): void {
    const links = this.changes.last.copy();
    links.apply(fault);
    this.changes.set(place, links);
  }

  at(place: number): IsOpen {
    const links = this.changes.at(place);
    return (from, to) => links.isOpen(from, to);
  }

  /** Returns whether a server can reach a majority, is in a minority, or is itself cut off. */
  reachOf(id: NodeId, group: readonly NodeId[], place: number): Reach {
    const isOpen = this.at(place);
    const connected = group.filter((each) => isOpen(each, OUTSIDER));
    const reached = group.filter((other) => isOpen(id, other) && isOpen(other, id));
    // The page's bundle doesn't include the protocols, so we assume one vote per server.
    if (connected.includes(id) && reached.length > group.length / 2) return "majority";
    const isIsolated = !connected.includes(id) || (reached.length === 1 && connected.length > 1);
    return isIsolated ? "cut off" : "in a minority";
  }
}
