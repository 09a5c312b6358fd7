/** Checks that a server rejects a request from a lower term, and doesn't change its role because of it (Raft §5.1). */
import { counted } from "../../../../base/text/counted";
import type { EventOf } from "../../../../engine/trace/event";
import type { Trigger } from "../../../../engine/trace/turns";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class LowerTerm extends Detector {
  protected override onAnswer(answer: EventOf<"answer">, { now, world }: Scene): void {
    const call = world.calls.get(answer.call);
    if (call?.delivery === undefined || call.request === undefined || call.isProbe) return;
    const { before, incarnation } = call.delivery;
    const { term, kind } = call.request;
    if (world.replyOf(answer).yes !== true || before.term <= term || incarnation !== now.incarnation) return;
    const did = kind === "vote" ? "grants" : "replies with success to";
    const what = `${this.name(now.id)}, in term ${before.term}, ${did} a request from ${this.name(call.send.server)} with term ${term}`;
    this.report("lower-term-refused", answer, [now.id, call.send.server], what, { term });
  }

  override end({ turn, now, before, call, world }: Scene): void {
    const { trigger, waited } = turn;
    const { term } = before;
    if (turn.isCut || !before.isLeader || now.isLeader || now.term !== term) return;
    const stepsDown = `${this.name(now.id)}, leader of term ${term}, steps down after`;
    if (trigger.kind === "deliver" && call?.request !== undefined && !call.isProbe && call.request.term < term) {
      const what = `${stepsDown} a request from ${this.name(call.send.server)} with term ${call.request.term}`;
      this.report("lower-term-refused", trigger, [now.id, call.send.server], what, { term });
    }
    // After a pause, a server handles all queued requests in one turn.
    const isOld = (each: Trigger): boolean => each.kind === "deliver" && (world.requestOf(each)?.term ?? term) < term;
    if (waited.length > 0 && waited.every(isOld)) {
      const what = `${stepsDown} ${counted(waited.length, "request from an earlier term", "requests from earlier terms")}`;
      this.report("lower-term-refused", trigger, [now.id], what, { term });
    }
  }
}
