/** Counts each node's boots in a file, so that the numbering continues when the whole cluster restarts. */
import { existsSync, readFileSync } from "node:fs";
import { writeWholeFile } from "../base/whole-file";
import type { NodeId } from "../engine/trace/event";

interface Started {
  times: number;
  isUp: boolean;
}

export class Boots {
  private readonly nodes: Record<NodeId, Started> = {};

  constructor(private readonly file: string) {
    if (existsSync(file)) this.nodes = JSON.parse(readFileSync(file, "utf8")) as Record<NodeId, Started>;
  }

  /** The nodes that the file lists as up, each with its boot number. */
  get up(): { node: NodeId; incarnation: number }[] {
    const up = Object.entries(this.nodes).filter(([, { isUp }]) => isUp);
    return up.map(([node, { times }]) => ({ node: Number(node), incarnation: times }));
  }

  /** Records a boot, and returns its number, starting at 1. */
  begin(node: NodeId): number {
    const times = (this.nodes[node]?.times ?? 0) + 1;
    this.write(node, { times, isUp: true });
    return times;
  }

  end(node: NodeId): void {
    this.write(node, { times: this.nodes[node]!.times, isUp: false });
  }

  private write(node: NodeId, started: Started): void {
    this.nodes[node] = started;
    writeWholeFile(this.file, JSON.stringify(this.nodes));
  }
}
