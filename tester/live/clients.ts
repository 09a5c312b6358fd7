/** The clients of a real cluster: clerks of the key/value service, or callers of `start` where there is only a log. */
import type { Effect } from "../engine/realm/mailbox";
import type { JsonText, NodeId } from "../engine/trace/event";
import type { LiveCluster } from "./live-cluster";

/** What a client of the key/value service asks for. */
export interface Asked {
  op: "get" | "put" | "append";
  key: string;
  value?: string;
}

/** More clerks than this wouldn't get more done. */
const CLERKS_MAX = 100;

/** Clerks, each with one operation at a time. A new one is started when all are busy. */
export class Clerks {
  private readonly free: NodeId[] = [];
  /** Operations that wait for a clerk. */
  private readonly queue: ((clerk: NodeId) => void)[] = [];
  private count = 0;
  private readonly open = new Map<number, (value: string | undefined) => void>();
  private operations = 0;

  constructor(private readonly cluster: LiveCluster) {}

  /** Resolves with what a get read, once the service has answered: perhaps never. */
  async operate({ op, key, value }: Asked): Promise<string | undefined> {
    const clerk = await this.clerk();
    const operation = ++this.operations;
    return new Promise((resolve) => {
      this.open.set(operation, (read) => {
        const next = this.queue.shift();
        if (next === undefined) this.free.push(clerk);
        else next(clerk);
        resolve(read);
      });
      this.cluster.give(clerk, ["operation", operation, op, key, value]);
    });
  }

  /** A clerk is gone: nobody knows what becomes of its operation. */
  forget(node: NodeId): void {
    if (node < this.cluster.size) return;
    this.count--;
    const place = this.free.indexOf(node);
    if (place >= 0) this.free.splice(place, 1);
  }

  private clerk(): NodeId | Promise<NodeId> {
    const clerk = this.free.pop();
    if (clerk !== undefined) return clerk;
    if (this.count >= CLERKS_MAX) return new Promise((resolve) => this.queue.push(resolve));
    this.count++;
    return this.cluster.bootClerk();
  }

  hear(effect: Effect): void {
    if (effect[0] !== "done") return;
    this.open.get(effect[1])?.(effect[2]);
    this.open.delete(effect[1]);
  }
}

/** An entry that a server has taken, and who waits for it. */
interface Promised {
  server: NodeId;
  command: JsonText;
  applied: (isThere: boolean) => void;
}

/** A log for people: what they add is started at the leader, and is there once that has applied it. */
export class LogClient {
  /** The commands that were applied, in the order of their indices; the first place is empty. */
  readonly entries: JsonText[] = [""];
  private readonly started = new Map<NodeId, ((index: number | undefined) => void)[]>();
  private readonly promised = new Map<number, Promised>();

  constructor(private readonly cluster: LiveCluster) {}

  /** @returns the entry's index; `undefined` where no leader has committed it. It may still come */
  async append(command: string): Promise<number | undefined> {
    const { leader } = this.cluster;
    if (leader === undefined) return undefined;
    const json = JSON.stringify(command);
    const index = await new Promise<number | undefined>((resolve) => {
      this.started.set(leader.id, [...(this.started.get(leader.id) ?? []), resolve]);
      this.cluster.give(leader.id, ["start", json]);
    });
    if (index === undefined) return undefined;
    // Alone, a server applies an entry before start has returned.
    if (leader.applied >= index) return this.entries[index] === json ? index : undefined;
    const isThere = await new Promise<boolean>((applied) => {
      this.promised.set(index, { server: leader.id, command: json, applied });
    });
    return isThere ? index : undefined;
  }

  hear(node: NodeId, effect: Effect): void {
    // Others may now put their entries in the place of its own.
    if (effect[0] === "state" && !effect[2]) this.giveUp(node);
    if (effect[0] === "started") this.started.get(node)?.shift()?.(effect[3] ? effect[1] : undefined);
    if (effect[0] !== "apply") return;
    const [, index, command] = effect;
    this.entries[index] = command;
    const promised = this.promised.get(index);
    if (promised?.server !== node) return;
    this.promised.delete(index);
    promised.applied(promised.command === command);
  }

  /** A server is gone: nobody will hear from it what became of these. */
  forget(node: NodeId): void {
    for (const resolve of this.started.get(node)?.splice(0) ?? []) resolve(undefined);
    this.giveUp(node);
  }

  /** Nobody waits any longer for what this server has taken. */
  private giveUp(node: NodeId): void {
    for (const [index, { server, applied }] of this.promised) {
      if (server !== node) continue;
      this.promised.delete(index);
      applied(false);
    }
  }
}
