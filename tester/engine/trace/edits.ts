/**
 * Applies edits to one run as it executes. An edit (edit.ts) is a change such as "lose this message". The
 * engine asks this class before each message, effect, timer and random fault.
 */
import { filterEdits, type Edit, type EditOf } from "./edit";
import type { NodeId } from "./event";

type MessageEdit = EditOf<"lose" | "delay" | "double">;

/** The edits of one run. If two edits conflict, the later one wins. */
export class Edits {
  /** The start time of each random fault. A search can branch off at these times. */
  readonly faultsAtUs: number[] = [];
  /** The number of messages that were randomly lost, delayed or duplicated. */
  messageFaults = 0;
  private readonly messageEdits: readonly MessageEdit[];
  private readonly expiries: readonly EditOf<"expire">[];
  readonly hasCrashes: boolean;
  private readonly pendingCrashes: EditOf<"crash">[];

  constructor(readonly all: readonly Edit[] = []) {
    this.messageEdits = filterEdits(all, "lose", "delay", "double").reverse();
    this.expiries = filterEdits(all, "expire");
    this.pendingCrashes = filterEdits(all, "crash");
    this.hasCrashes = this.pendingCrashes.length > 0;
  }

  /** Returns the last edit of one of these kinds, which is the one that counts. */
  last<Kind extends Edit["kind"]>(...kinds: readonly Kind[]): EditOf<Kind> | undefined {
    return filterEdits(this.all, ...kinds).at(-1);
  }

  /** Returns the kind of edit that applies to a message. */
  messageEdit(from: NodeId, to: NodeId, number: number): MessageEdit["kind"] | undefined {
    return this.messageEdits.find((edit) => edit.from === from && edit.to === to && edit.number === number)?.kind;
  }

  /**
   * Starts the next random fault. Returns its number (from 1), and a new seed (`draw`) if an edit reseeds from here on.
   */
  nextRandomFault(atUs: number): { number: number; draw: number | undefined } {
    const number = this.faultsAtUs.push(atUs);
    const redraws = filterEdits(this.all, "redraw").filter(({ fault }) => fault === number);
    return { number, draw: redraws.at(-1)?.draw };
  }

  /**
   * Returns whether an edit crashes the server before the given effect, and consumes that edit. Sends, saves, replies
   * and applies are numbered from 1. The crash prevents the effect, so the next effect gets the same number. Listing an
   * edit twice therefore crashes the server twice at the same point.
   */
  takeCrash(server: NodeId, effect: number): boolean {
    const at = this.pendingCrashes.findIndex((edit) => edit.server === server && edit.number === effect);
    if (at >= 0) this.pendingCrashes.splice(at, 1);
    return at >= 0;
  }

  /** Whether an edit makes the timer fire immediately. A server's timers are numbered from 1 across the whole run. */
  isEarly(server: NodeId, timer: number): boolean {
    return this.expiries.some((edit) => edit.server === server && edit.number === timer);
  }
}
