/**
 * For the diagnosis of Paxos, tracks one server's attempt to become leader with one ballot: the promises it received,
 * and what they reported.
 */
import type { JsonText, NodeId } from "../../engine/trace/event";
import type { Acceptor, Acceptance } from "./acceptor";
import type { Promised } from "../../protocols/px/message";

export class Candidacy {
  /** The promises, in order of arrival. */
  private readonly promises = new Map<NodeId, Promised>();
  private hasUnreadPromise = false;

  /** @param needed the number of promises from other servers that make a majority */
  constructor(
    readonly ballot: number,
    private readonly needed: number,
    private readonly own: Acceptor,
  ) {}

  /** Records a promise. `isReadable` is false if we know that a promise arrived, but not what it reported. */
  recordPromise(from: NodeId, promise: Promised, isReadable: boolean): void {
    this.hasUnreadPromise ||= !isReadable;
    if (!this.promises.has(from)) this.promises.set(from, promise);
  }

  get promiseCount(): number {
    return this.promises.size;
  }

  /**
   * Returns the commands that some majority of promises lets the leader propose for a slot. An empty list allows any
   * command.
   */
  allowedCommandsAt(slot: number): JsonText[] {
    const promise = [...this.promises.values()].map(({ decided, accepted }) => {
      const known = decided.find((each) => each.slot === slot);
      return known === undefined ? accepted.find((each) => each.slot === slot) : { ...known, ballot: Number.MAX_VALUE };
    });
    // Each promise reports a ballot and a command for the slot. A decided command outranks every ballot, and a promise
    // with nothing for the slot gets ballot -1.
    const sorted = promise.map((each) => each ?? { ballot: -1, command: "" }).sort((a, b) => a.ballot - b.ballot);
    // The leader takes the highest ballot among any `needed` promises, so the lowest `needed - 1` reports can never
    // win.
    const possible = sorted.slice(this.needed - 1);
    // The candidate's own acceptor may hold a newer command that no message has revealed.
    const own = Math.max(this.own.accepted.get(slot)?.ballot ?? 0, this.own.proposed.get(slot) ?? 0);
    return this.hasUnreadPromise || possible.some(({ ballot }) => ballot < own)
      ? []
      : possible.map(({ command }) => command).reverse();
  }

  /**
   * Returns what the candidate itself accepted for a slot, if that has a higher ballot than anything the promises
   * report.
   */
  ownNewerAcceptanceAt(slot: number): Acceptance | undefined {
    const own = this.own.accepted.get(slot);
    if (own === undefined || own.ballot >= this.ballot || this.hasUnreadPromise) return undefined;
    const promises = [...this.promises.values()];
    const others = promises.flatMap(({ accepted }) => accepted.filter((each) => each.slot === slot));
    const isDecided = promises.some(
      ({ snapshot, decided }) => snapshot >= slot || decided.some((each) => each.slot === slot),
    );
    return isDecided || others.some(({ ballot }) => ballot >= own.ballot) ? undefined : own;
  }
}
