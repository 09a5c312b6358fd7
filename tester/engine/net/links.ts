import type { NodeId } from "../trace/event";

/**
 * Knows which one-way links are open. Disconnections, a partition and one-way cuts add up, and each is undone
 * separately. A server always reaches itself.
 */
export class Links {
  private readonly disconnected = new Set<NodeId>();
  private readonly cuts = new Set<string>();
  /** Group of each node; empty without a partition. Nodes in no group (clerks) reach everybody. */
  private groupOf = new Map<NodeId, number>();

  disconnect(node: NodeId): void {
    this.disconnected.add(node);
  }

  reconnect(node: NodeId): void {
    this.disconnected.delete(node);
  }

  cut(from: NodeId, to: NodeId): void {
    this.cuts.add(`${from}>${to}`);
  }

  mend(from: NodeId, to: NodeId): void {
    this.cuts.delete(`${from}>${to}`);
  }

  /** Members of different groups don't reach each other. Replaces an earlier partition. */
  partition(groups: readonly (readonly NodeId[])[]): void {
    this.groupOf = new Map(groups.flatMap((group, g) => group.map((node) => [node, g] as const)));
  }

  /** Opens everything. */
  heal(): void {
    this.disconnected.clear();
    this.cuts.clear();
    this.groupOf.clear();
  }

  isOpen(from: NodeId, to: NodeId): boolean {
    if (from === to) return true;
    if (this.disconnected.has(from) || this.disconnected.has(to)) return false;
    const groupFrom = this.groupOf.get(from);
    const groupTo = this.groupOf.get(to);
    if (groupFrom !== undefined && groupTo !== undefined && groupFrom !== groupTo) return false;
    return this.cuts.size === 0 || !this.cuts.has(`${from}>${to}`);
  }
}
