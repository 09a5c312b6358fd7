/**
 * Holds messages during a walk, and delivers them later or again. It compares whole texts and their lengths but reads
 * no field, so it works with any program's messages.
 */
import { addIfNew } from "../../base/add-if-new";
import type { Hold } from "../../engine/cluster/verbs";
import { redeliverRandomRequests } from "../../engine/faults/swarm";
import type { Message, Selector } from "../../engine/net/message";
import type { NodeId } from "../../engine/trace/event";
import { EVENLY, OFTEN } from "../scripting/odds";
import type { ScriptContext } from "../scripting/script-context";
import type { Mix } from "./mix";

/** Half of the time, only this many of the latest requests may arrive again. */
const RECENT = 20;

export class LateMessages {
  /** The requests and replies so far. */
  readonly sent: readonly Message[];
  private readonly holds: Hold[] = [];
  private readonly open = new Set<Hold>();
  /** The lengths of the messages that each link has carried in each term. */
  private readonly lengths = new Set<string>();
  /** The latest copy of each request among the messages scanned so far, by its receiver and its text. */
  private readonly distinct = new Map<string, Message>();
  private scannedCount = 0;

  /** The nodes whose messages may be held, or undefined for all. */
  private readonly nodes: readonly NodeId[] | undefined;

  /** @param among the nodes whose messages may be late, or undefined for all */
  constructor(
    private readonly context: ScriptContext,
    among: readonly NodeId[] | undefined,
  ) {
    this.sent = context.cluster.capture({ from: among, to: among }).seen;
    // A clerk may wait seconds for a held message, and the servers' heartbeats make that expensive.
    this.nodes = context.cluster.hasService && context.rng.chance(OFTEN) ? context.servers : among;
  }

  hold({ from = this.nodes, to = this.nodes, ...rest }: Selector): void {
    const hold = this.context.cluster.hold({ from, to, ...rest });
    this.holds.push(hold);
    this.open.add(hold);
  }

  /**
   * Holds random requests, answers or both. Does nothing while another hold is active. Most messages are heartbeats, so
   * it prefers a message whose length it hasn't seen before.
   */
  holdRandomMessages({ usual, novel }: Mix["holdPpm"]): void {
    const { cluster, rng } = this.context;
    const spared = rng.pick(["requests", "requests", "answers", "none"]);
    const where = ({ from, to, method, text, isAnswer }: Message): boolean => {
      if (spared === (isAnswer ? "answers" : "requests")) return false;
      const key = `${from} ${to} ${from < cluster.size && cluster.server(from).term} ${method} ${text.length}`;
      return rng.chance(addIfNew(this.lengths, key) ? novel : usual);
    };
    if (this.open.size === 0 && usual + novel > 0) this.hold({ where });
  }

  /** Lets new messages pass each open hold, with this chance. */
  close(ppm: number): void {
    for (const hold of this.open) if (this.context.rng.chance(ppm) && this.open.delete(hold)) hold.close();
  }

  /** Ends all holds or the latest ones. Each delivers its messages in any order, and may lose some. */
  release(which: "all" | "some"): void {
    const { cluster, rng } = this.context;
    const reorder = (all: Message[]): Message[] =>
      rng.pick([all, all, [...all].reverse(), rng.shuffle(all), all.filter(() => rng.chance(EVENLY)), []]);
    for (const hold of this.holds.splice(which === "all" ? 0 : rng.int(0, Math.max(0, this.holds.length - 1)))) {
      this.open.delete(hold);
      cluster.release(hold, reorder);
    }
  }

  /** Ends all holds, and loses their messages. */
  drop(): void {
    for (const hold of this.holds.splice(0)) hold.drop();
    this.open.clear();
  }

  /** Delivers old requests again, to this server or to all. Identical ones count once. */
  repeat(target: NodeId): Promise<void> {
    const { cluster, rng } = this.context;
    const isAimed = rng.chance(EVENLY);
    const requests = this.distinctRequests().filter(({ to }) => to === target || !isAimed);
    return redeliverRandomRequests(cluster, requests.slice(rng.pick([0, -RECENT])));
  }

  /** Comparing whole texts is slow, so each message is read only once. */
  private distinctRequests(): Message[] {
    for (const each of this.sent.slice(this.scannedCount)) {
      const { part, from, to, text } = each;
      // As under the network's random faults, a server's calls to itself arrive only once.
      if (part === "request" && from !== to) this.distinct.set(`${to} ${text}`, each);
    }
    this.scannedCount = this.sent.length;
    return [...this.distinct.values()];
  }
}
