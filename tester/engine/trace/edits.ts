/**
 * Applies edits to one run as it executes. An edit (edit.ts) is a change such as "skip the third fault" or "lose this
 * message". The engine asks this class before each fault, command, wait and message.
 */
import { filterEdits, type Edit, type EditOf, type Range, type ScenarioPart } from "./edit";
import type { NodeId } from "./event";

type MessageEdit = EditOf<"exempt" | "lose" | "delay" | "double">;

/** The edits of one run. If two edits conflict, the later one wins. */
export class Edits {
  /** The start time of each random fault. A search can branch off at these times. */
  readonly faultsAtUs: number[] = [];
  /** The number of messages that were randomly lost, delayed or duplicated. */
  messageFaults = 0;
  private readonly counts = { fault: 0, command: 0, wait: 0, step: 0 };
  private readonly omittedParts = new Set<ScenarioPart>();
  private readonly messageEdits: readonly MessageEdit[];
  private readonly exemptsAll: boolean;
  private readonly expiries: readonly EditOf<"expire">[];
  readonly hasCrashes: boolean;
  private readonly pendingCrashes: EditOf<"crash">[];

  constructor(readonly all: readonly Edit[] = []) {
    this.messageEdits = filterEdits(all, "exempt", "lose", "delay", "double").reverse();
    this.exemptsAll = this.last("exemptAll") !== undefined;
    this.expiries = filterEdits(all, "expire");
    this.pendingCrashes = filterEdits(all, "crash");
    this.hasCrashes = this.pendingCrashes.length > 0;
  }

  /** Returns the last edit of one of these kinds, which is the one that counts. */
  last<Kind extends Edit["kind"]>(...kinds: readonly Kind[]): EditOf<Kind> | undefined {
    return filterEdits(this.all, ...kinds).at(-1);
  }

  /**
   * Counts the scenario's next fault, command, wait or step, and returns its number, from 1. Returns undefined if the
   * caller must skip the action, because an edit omits it or omits the node `by` that would perform it.
   */
  next(part: ScenarioPart, by?: NodeId): number | undefined {
    const number = ++this.counts[part];
    if (this.omits(part, number) || (by !== undefined && this.isAbsent(by))) {
      this.omittedParts.add(part);
      return undefined;
    }
    return number;
  }

  private omits(kind: ScenarioPart | "node", number: number): boolean {
    return this.all.some((edit) => edit.kind === kind && includes(edit.range, number));
  }

  /** Returns the length of the next wait after applying the edits. `ms` is its original length. */
  nextWaitMs(ms: number): number {
    const wait = this.next("wait");
    if (wait === undefined) return 0;
    const shortened = filterEdits(this.all, "shorten").filter((edit) => edit.wait === wait);
    const left = Math.min(ms, shortened.at(-1)?.ms ?? ms);
    if (left < ms) this.omittedParts.add("wait");
    return left;
  }

  /** Whether an edit has omitted or shortened a step of one of the given kinds so far. */
  hasOmitted(...parts: readonly ScenarioPart[]): boolean {
    return parts.some((part) => this.omittedParts.has(part));
  }

  /** Whether an edit omits the node, so that it never boots. */
  isAbsent(node: NodeId): boolean {
    return this.omits("node", node);
  }

  /** Whether the servers or the clerks differ from those that the scenario was written for. */
  get changesNodes(): boolean {
    return this.last("size", "node") !== undefined;
  }

  /** Whether the edits change the scenario's own steps or nodes, so that its assumptions may not hold. */
  get changesScenario(): boolean {
    return this.changesNodes || this.last("fault", "command", "wait", "shorten") !== undefined;
  }

  /** Returns the kind of edit that applies to a message. An edit for that one message wins over an `exempt` range. */
  messageEdit(from: NodeId, to: NodeId, number: number): MessageEdit["kind"] | undefined {
    let isExempt = this.exemptsAll;
    for (const edit of this.messageEdits) {
      const range: Range = edit.kind === "exempt" ? edit.range : [edit.number];
      if (edit.from !== from || edit.to !== to || !includes(range, number)) continue;
      if (range.length === 1) return edit.kind;
      isExempt = true;
    }
    return isExempt ? "exempt" : undefined;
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

function includes([first, last = first]: Range, number: number): boolean {
  return first <= number && number <= last;
}
