/**
 * In a run that plays an explicit list of steps, such as a counterexample, holds every message until a step delivers
 * it. It reads no message's text.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Calls } from "../../engine/net/calls";
import type { Message } from "../../engine/net/message";
import { methodName, type NodeId, type RpcPart } from "../../engine/trace/event";
import type { MessageStep } from "../../engine/trace/steps";

export interface MessageEntry {
  readonly message: Message;
  /** The number of the step that sent this request. For a reply, it is the step in which its request arrived. */
  step: number;
  /** The latest step that delivered it. */
  arrivedIn?: number;
  isLost?: boolean;
}

function linkKey(part: RpcPart, from: NodeId, to: NodeId, method: string): string {
  return `${part} ${from} ${to} ${method}`;
}

function keyOf({ kind, node, peer, method }: MessageStep): string {
  if (kind === "noreply") return linkKey("request", node, peer, method);
  return linkKey(kind === "reply" ? "reply" : "request", peer, node, method);
}

function isWaiting({ arrivedIn, isLost }: MessageEntry): boolean {
  return arrivedIn === undefined && !isLost;
}

export class InTransit {
  private readonly links = new Map<string, MessageEntry[]>();
  /** Each call's request, followed by its replies. */
  private readonly byCall = new Map<number, MessageEntry[]>();

  constructor(private readonly calls: Calls) {}

  keep(message: Message, currentStep: number): void {
    const { part, from, to, method, call } = message;
    const callEntries = getOrInsert(this.byCall, call, () => []);
    const entry = { message, step: part === "reply" ? callEntries[0].arrivedIn! : currentStep };
    callEntries.push(entry);
    getOrInsert(this.links, linkKey(part, from, to, methodName(method)), () => []).push(entry);
  }

  /** Attributes a request to a later step. This is needed if that step's timer had already fired. */
  reassignRequestToStep(call: number, step: number): void {
    const [request] = this.byCall.get(call) ?? [];
    if (request !== undefined) request.step = step;
  }

  /**
   * Returns the message that a step names, or else the latest one that fits, and the reference that names it. A request
   * is named as the `nth` on its link from step number `step` on, and a reply as the `nth` with exactly that `step`.
   */
  find(requested: MessageStep): { entry: MessageEntry; step: number; nth: number } | undefined {
    const all = this.links.get(keyOf(requested)) ?? [];
    const from = (first: number): MessageEntry[] =>
      all.filter(({ step }) => (requested.kind === "reply" ? step === first : step >= first));
    const fits = (entry: MessageEntry): boolean => this.fits(requested.kind, entry);
    const named = from(requested.step).at(requested.nth);
    const entry = named !== undefined && fits(named) ? named : all.filter(fits).at(-1);
    return entry && { entry, step: entry.step, nth: from(entry.step).indexOf(entry) };
  }

  private fits(kind: MessageStep["kind"], entry: MessageEntry): boolean {
    const { calls } = this;
    const { message } = entry;
    // A request that outlives its call may follow the retry, like a duplicate.
    if (kind === "request") return isWaiting(entry) && (calls.isOpen(message.call) || calls.network.mayRepeat(message));
    if (kind === "duplicate") return calls.network.mayRepeat(message);
    return calls.isAwaited(message.call) && (kind === "noreply" || isWaiting(entry));
  }

  deliver(entry: MessageEntry, step: number): void {
    this.calls.network.handOver(entry.message, isWaiting(entry) ? "original" : "copy");
    entry.arrivedIn = step;
  }

  /** Whether a call can fail before its deadline. It can't while its handler is at work. */
  mayFail(call: number): boolean {
    return this.byCall.get(call)!.some(isWaiting) || !this.calls.isBeingHandled(call);
  }

  /** Loses what is left of a call, which fails at once. */
  fail(call: number): void {
    for (const entry of this.byCall.get(call)!.filter(isWaiting)) {
      entry.isLost = true;
      this.calls.lose(entry.message, "lost");
    }
    this.calls.fail(call);
  }

  /** Fails the open calls whose requests match. */
  failAll(matches: (request: Message) => boolean): void {
    for (const [call, [{ message }]] of this.byCall)
      if (this.calls.isAwaited(call) && matches(message) && this.mayFail(call)) this.fail(call);
  }
}
