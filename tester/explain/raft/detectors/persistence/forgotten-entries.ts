/**
 * Checks that a restarted server still has the entries that it confirmed (Raft §5.5), when its saved state can't be
 * read.
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { endOf, type LogEnd } from "../../message";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class ForgottenEntries extends Detector {
  /** The last entry that each server confirmed, with the incarnation and the event. */
  private readonly confirmed = new Map<NodeId, LogEnd & { incarnation: number; n: number }>();

  /**
   * Forgets the confirmed entry when a request from a later term arrives. Even a rejected one may make the server drop
   * it.
   */
  override begin({ turn, now, call }: Scene): void {
    if (turn.trigger.kind !== "deliver" || call?.request?.kind === "vote") return;
    if ((call?.request?.term ?? Infinity) > (this.confirmed.get(now.id)?.term ?? 0)) this.confirmed.delete(now.id);
  }

  protected override onAnswer(answer: EventOf<"answer">, { now: { id, incarnation }, world }: Scene): void {
    const request = world.requestOf(answer);
    if (request?.kind !== "append" || request.entries.length === 0 || world.replyOf(answer).yes !== true) return;
    this.confirmed.set(id, { index: endOf(request)!, term: request.entries.at(-1)!.term, incarnation, n: answer.n });
  }

  /** A vote request reveals where the log ends. */
  protected override onSend(send: EventOf<"send">, { now, world }: Scene): void {
    const request = world.requestOf(send);
    const had = this.confirmed.get(now.id);
    if (request?.kind !== "vote" || request.log === undefined || had === undefined || now.booted !== undefined) return;
    const isUntouched = now.incarnation > had.incarnation && now.cutAfter === Infinity && !now.hasUnread;
    const { index, term } = request.log;
    if (!isUntouched || term > had.term || (term === had.term && index >= had.index)) return;
    this.confirmed.delete(now.id);
    const what = `${this.name(now.id)} had confirmed index ${had.index} (term ${had.term}) before its crash, but after its restart it runs for election with a log that ends at index ${index}`;
    this.report("confirmed-entries-survive", send, [now.id], what, { term: request.term, ranAt: [now.bootAt, had.n] });
  }
}
