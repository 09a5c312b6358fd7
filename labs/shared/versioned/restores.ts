/**
 * Tracks when each server last restored its state from a snapshot. If a write is missing afterward, the snapshot
 * probably lost it.
 */
import type { LawContext, NodeId } from "raftlab/kit";
import type { Line, Watcher } from "./history";

const SHOWN_MAX = 40;

/**
 * Matches the type description at the start of a Go snapshot. It has the same key as the data that follows, and isn't
 * shown.
 */
const TYPE_BEFORE_DATA = /^\{("[^"]*":)"(?:[^"\\]|\\.)*",(?=\1)/;

export class Restores {
  private readonly saved = new Map<NodeId, string>();
  private readonly last = new Map<NodeId, Line>();

  constructor(private readonly run: LawContext) {}

  readonly watcher: Watcher = {
    save: ({ server, snapshot }) => {
      if (snapshot !== undefined) this.saved.set(server, snapshot);
    },
    boot: ({ n, atUs, server }) => this.note({ n, atUs }, server, "boots with the snapshot", this.saved.get(server)),
    applySnapshot: ({ n, atUs, server, index, snapshot }) =>
      this.note({ n, atUs }, server, `gets a snapshot up to index ${index}:`, snapshot),
  };

  /** Returns the evidence line for a server's last restore, if that came after event `n`. */
  since(n: number, server: NodeId | undefined): Line | undefined {
    const line = server === undefined ? undefined : this.last.get(server);
    return line !== undefined && line.n > n ? line : undefined;
  }

  private note(moment: Omit<Line, "text">, server: NodeId, action: string, snapshot = ""): undefined {
    const data = snapshot.replace(TYPE_BEFORE_DATA, "{");
    const start = data.length > SHOWN_MAX ? `${data.slice(0, SHOWN_MAX)}…` : data;
    if (snapshot !== "") this.last.set(server, { ...moment, text: `${this.run.nameOf(server)} ${action} ${start}` });
  }
}
