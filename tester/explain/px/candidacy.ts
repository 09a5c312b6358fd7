/** One server's attempt to lead with one ballot: the promises that reached it, and what they told. */
import type { JsonText, NodeId } from "../../engine/trace/event";
import type { Acceptor, Said } from "./acceptor";
import type { Promised } from "../../protocols/px/message";

export class Candidacy {
  /** Who promised, in the order in which the promises arrived. */
  private readonly promises: { from: NodeId; told: Promised }[] = [];
  private isVague = false;

  constructor(
    readonly ballot: number,
    private readonly servers: number,
    private readonly own: Acceptor,
  ) {}

  /** @param isSure whether what it was told is known, and not only that it was promised something */
  hear(from: NodeId, told: Promised, isSure: boolean): void {
    this.isVague ||= !isSure;
    if (!this.promises.some((each) => each.from === from)) this.promises.push({ from, told });
  }

  /** Servers that have promised, itself included. */
  get promisers(): number {
    return this.promises.length + 1;
  }

  /**
   * Commands of which one must be proposed for a slot, as the promises tell; none if it is free. A server may begin with the
   * first majority of promises, or wait for more, so each of these choices is right.
   */
  owedAt(slot: number): JsonText[] {
    if (this.isVague) return [];
    const majority = Math.floor(this.servers / 2);
    const owed = new Set<JsonText>();
    for (let heard = majority; heard <= this.promises.length; heard++) {
      const highest = this.highestAt(slot, heard);
      if (highest === undefined) return [];
      owed.add(highest);
    }
    return [...owed];
  }

  /** What its own acceptor has accepted for a slot, with a higher ballot than all that the promises tell of. */
  ownAt(slot: number): Said | undefined {
    const own = this.own.accepted.get(slot);
    if (own === undefined || own.ballot >= this.ballot || this.isVague) return undefined;
    const others = this.promises.flatMap(({ told }) => told.accepted.filter((each) => each.slot === slot));
    const isDecided = this.promises.some(
      ({ told }) => told.snapshot >= slot || told.decided.some((each) => each.slot === slot),
    );
    return isDecided || others.some(({ ballot }) => ballot >= own.ballot) ? undefined : own;
  }

  /** The command with the highest ballot among the first `heard` promises; none where the server may have a newer one itself. */
  private highestAt(slot: number, heard: number): JsonText | undefined {
    let best: { ballot: number; command: JsonText } | undefined;
    for (const { told } of this.promises.slice(0, heard)) {
      const decided = told.decided.find((each) => each.slot === slot);
      if (decided !== undefined) return decided.command;
      const accepted = told.accepted.find((each) => each.slot === slot);
      if (accepted !== undefined && accepted.ballot > (best?.ballot ?? -1)) best = accepted;
    }
    const own = Math.max(this.own.accepted.get(slot)?.ballot ?? -1, this.own.proposed.get(slot) ?? -1);
    // With one ballot there is one command for a slot.
    return best !== undefined && own <= best.ballot ? best.command : undefined;
  }
}
