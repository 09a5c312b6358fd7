/**
 * Tracks the Paxos acceptor state that one server has revealed in its messages, so that the diagnosis can tell when the
 * server later contradicts it.
 */
import { indexBy } from "../../base/index-by";
import type { JsonText, NodeId } from "../../engine/trace/event";
import type { Promised, SlotCommand } from "../../protocols/px/message";

/** When something happened: the event's number, and which boot of the server it belongs to. */
export interface EventInLife {
  incarnation: number;
  n: number;
}

/**
 * A command that a server accepted. A leader's own proposal counts only if there would be no majority without the
 * leader.
 */
export interface Acceptance extends EventInLife {
  ballot: number;
  command: JsonText;
  verb: "accepted" | "decided";
}

export class Acceptor {
  /** The highest ballot that this server has promised in a reply, and when it did so. */
  promised = { ballot: -1, incarnation: 0, n: 0 };
  /** The candidate that each ballot was promised to. */
  readonly promisedTo = new Map<number, NodeId>();
  readonly accepted = new Map<number, Acceptance>();
  /**
   * The highest ballot with which this server proposed a command for each slot. It may have accepted its own proposal.
   */
  readonly proposed = new Map<number, number>();

  recordPromise(ballot: number, { incarnation, n }: EventInLife): void {
    if (ballot > this.promised.ballot) this.promised = { ballot, incarnation, n };
  }

  recordAcceptance(
    ballot: number,
    proposals: readonly SlotCommand[],
    details: Omit<Acceptance, "ballot" | "command">,
  ): void {
    this.recordPromise(ballot, details);
    for (const { slot, command } of proposals) {
      if (ballot >= (this.accepted.get(slot)?.ballot ?? 0)) this.accepted.set(slot, { ballot, command, ...details });
    }
  }

  /**
   * Returns the first command at or after slot `from` that this server accepted but left out of its promise. The
   * promise may list the command with an older ballot, because a server needn't accept a command again once it knows
   * that it is decided.
   */
  findOmitted(
    { accepted, decided, snapshot }: Promised,
    from: number,
    before: number,
  ): (Acceptance & { slot: number }) | undefined {
    const reported = indexBy(accepted, "slot");
    const decidedSlots = new Set(decided.map(({ slot }) => slot));
    const isReported = (slot: number, { ballot, command }: Acceptance) => {
      const known = reported.get(slot);
      return decidedSlots.has(slot) || (known !== undefined && (known.ballot >= ballot || known.command === command));
    };
    const required = [...this.accepted].filter(([slot]) => slot >= from && slot > snapshot).sort(([a], [b]) => a - b);
    const found = required.find(([slot, acceptance]) => acceptance.n < before && !isReported(slot, acceptance));
    return found && { slot: found[0], ...found[1] };
  }
}
