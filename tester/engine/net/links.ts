import type { Fault, NodeId } from "../trace/event";

/**
 * Tracks which one-way links are open. Disconnections, partitions and one-way cuts are independent, and each is undone
 * separately. A server can always reach itself.
 */
export class Links {
  /**
   * @param sideOf each node's side of the partition, if there is one. Nodes without a side, such as clerks, reach all
   *   sides.
   */
  constructor(
    private readonly disconnected = new Set<NodeId>(),
    private readonly cuts = new Set<string>(),
    private sideOf = new Map<NodeId, number>(),
  ) {}

  copy(): Links {
    return new Links(new Set(this.disconnected), new Set(this.cuts), new Map(this.sideOf));
  }

  /** Opens or closes links according to a fault. A new partition replaces the previous one. */
  apply(fault: Fault): void {
    switch (fault.verb) {
      case "disconnect":
        return fault.nodes.forEach((node) => this.disconnected.add(node));
      case "reconnect":
        return fault.nodes.forEach((node) => this.disconnected.delete(node));
      case "cut":
        this.cuts.add(fault.link.join(">"));
        return;
      case "mend":
        this.cuts.delete(fault.link.join(">"));
        return;
      case "partition":
        this.sideOf = new Map(fault.sides.flatMap((side, i) => side.map((node) => [node, i] as const)));
        return;
      case "heal":
        return [this.disconnected, this.cuts, this.sideOf].forEach((each) => each.clear());
      default:
        // These faults affect messages, not links. `satisfies` makes a new kind of fault a compile error until it is
        // handled.
        fault.verb satisfies "network" | "hold" | "release" | "echo";
    }
  }

  isDisconnected(node: NodeId): boolean {
    return this.disconnected.has(node);
  }

  isOpen(from: NodeId, to: NodeId): boolean {
    if (from === to) return true;
    if (this.disconnected.size + this.sideOf.size + this.cuts.size === 0) return true;
    if (this.disconnected.has(from) || this.disconnected.has(to)) return false;
    const sideFrom = this.sideOf.get(from);
    const sideTo = this.sideOf.get(to);
    if (sideFrom !== undefined && sideTo !== undefined && sideFrom !== sideTo) return false;
    return this.cuts.size === 0 || !this.cuts.has(`${from}>${to}`);
  }
}
