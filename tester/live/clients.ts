/**
 * The clients of a live cluster (one of real processes): clerks for the key/value service, or direct callers of `start`
 * for a plain log.
 */
import type { Effect } from "../engine/runtime/mailbox";
import type { ClerkRequest } from "../engine/trace/operations";
import type { JsonText, NodeId } from "../engine/trace/event";
import type { ServerView } from "./cluster-status";
import type { LiveCluster } from "./live-cluster";

/** The maximum number of clerks. Adding more doesn't increase throughput. */
const CLERKS_MAX = 100;

/** A pool of clerks. Each runs one operation at a time, and the pool starts a new one when all are busy. */
export class Clerks {
  private readonly free: NodeId[] = [];
  /** Operations that are waiting for a free clerk. */
  private readonly queue: ((clerk: NodeId | Promise<NodeId>) => void)[] = [];
  private count = 0;

  constructor(private readonly cluster: LiveCluster) {}

  /** Resolves when the service replies, which may be never. For a get, it resolves with the value. */
  async operate(request: ClerkRequest): Promise<string | undefined> {
    const clerk = await this.clerk();
    const value = await new Promise<string | undefined>((resolve) => this.cluster.operate(clerk, request, resolve));
    const next = this.queue.shift();
    if (next === undefined) this.free.push(clerk);
    else next(clerk);
    return value;
  }

  /** Removes a clerk whose process has exited. The outcome of its operation is unknown. */
  forget(node: NodeId): void {
    if (node < this.cluster.size) return;
    this.count--;
    const place = this.free.indexOf(node);
    if (place >= 0) this.free.splice(place, 1);
    // The clerks that the queue waits for may all be gone.
    this.queue.shift()?.(this.clerk());
  }

  /** Takes a free clerk, or boots a new one, or else waits until one is free. */
  private clerk(): NodeId | Promise<NodeId> {
    const clerk = this.free.pop();
    if (clerk !== undefined) return clerk;
    if (this.count >= CLERKS_MAX) return new Promise((resolve) => this.queue.push(resolve));
    this.count++;
    return this.cluster.bootClerk();
  }
}

/** A command that a leader accepted, and the callback to run when it is applied. */
interface PendingEntry {
  server: NodeId;
  command: JsonText;
  applied: (isCommitted: boolean) => void;
}

/** How long a client waits for a leader that a newer one has replaced. */
const DEPOSED_WAIT_MS = 1_000;

/**
 * A client for a plain log. It passes a command to the leader's `start`, and waits until the leader applies it. Like a
 * clerk, it stays with its leader until that one fails it, so a leader that is cut off gets an entry that never
 * commits.
 */
export class LogClient {
  /** The applied commands, by log index. Index 0 is unused. */
  readonly entries: JsonText[] = [""];
  private readonly pendingEntries = new Map<number, PendingEntry>();
  /** The server that committed the last command. */
  private lastLeader: ServerView | undefined;

  constructor(private readonly cluster: LiveCluster) {}

  /** Returns the entry's index, or undefined if no leader has committed it. The entry may still commit later. */
  async append(command: string): Promise<number | undefined> {
    const { lastLeader } = this;
    const leader = lastLeader?.isLeader && !lastLeader.isPaused ? lastLeader : this.cluster.leader;
    if (leader === undefined) return undefined;
    this.lastLeader = undefined;
    if (leader !== this.cluster.leader) setTimeout(() => this.failPending(leader.id), DEPOSED_WAIT_MS).unref();
    const index = await this.appendAt(leader, command);
    if (index !== undefined) this.lastLeader = leader;
    return index;
  }

  private async appendAt(leader: ServerView, command: string): Promise<number | undefined> {
    const json = JSON.stringify(command);
    const started = await this.cluster.startCommand(leader.id, json);
    if (!started?.isLeader) return undefined;
    const { index } = started;
    // In a cluster of one, the server applies the entry before `start` returns.
    if (leader.applied >= index) return this.entries[index] === json ? index : undefined;
    const isCommitted = await new Promise<boolean>((applied) => {
      // A former leader that is cut off may have accepted another command at this index.
      this.pendingEntries.get(index)?.applied(false);
      this.pendingEntries.set(index, { server: leader.id, command: json, applied });
    });
    return isCommitted ? index : undefined;
  }

  /** Follows what the servers report. The effects are `["state", term, isLeader]` and `["apply", index, command]`. */
  handleEffect(node: NodeId, effect: Effect): void {
    // Give up when the server stops being the leader, because a new leader may overwrite its entries.
    if (effect[0] === "state" && !effect[2]) this.failPending(node);
    if (effect[0] !== "apply") return;
    const [, index, command] = effect;
    this.entries[index] = command;
    const pending = this.pendingEntries.get(index);
    if (pending?.server !== node) return;
    this.pendingEntries.delete(index);
    pending.applied(pending.command === command);
  }

  /** Fails the pending appends of a server that has exited or lost its leadership. */
  failPending(node: NodeId): void {
    for (const [index, { server, applied }] of this.pendingEntries) {
      if (server !== node) continue;
      this.pendingEntries.delete(index);
      applied(false);
    }
  }
}
