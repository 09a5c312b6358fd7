/**
 * Counts the boots of each node (server or clerk) of a live cluster in a file, so that the numbering continues when the
 * whole cluster restarts.
 */
import { existsSync } from "node:fs";
import { readJson } from "../base/read-text";
import { writeWholeFile } from "../base/whole-file";
import type { NodeId } from "../engine/trace/event";

interface BootCount {
  times: number;
  isUp: boolean;
}

export class Boots {
  private readonly nodes: Record<NodeId, BootCount> = {};

  constructor(private readonly file: string) {
    if (existsSync(file)) this.nodes = readJson(file) as Record<NodeId, BootCount>;
  }

  get up(): NodeId[] {
    return Object.keys(this.nodes)
      .map(Number)
      .filter((node) => this.nodes[node].isUp);
  }

  /** Records a boot, and returns its number, starting at 1. */
  begin(node: NodeId): number {
    const times = (this.nodes[node]?.times ?? 0) + 1;
    this.write(node, { times, isUp: true });
    return times;
  }

  /** Records that a node is down. Returns its boot number, or undefined if it was down already. */
  end(node: NodeId): number | undefined {
    if (!this.nodes[node]?.isUp) return undefined;
    const { times } = this.nodes[node];
    this.write(node, { times, isUp: false });
    return times;
  }

  private write(node: NodeId, count: BootCount): void {
    this.nodes[node] = count;
    writeWholeFile(this.file, JSON.stringify(this.nodes));
  }
}
