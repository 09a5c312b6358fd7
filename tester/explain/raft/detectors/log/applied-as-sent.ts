/**
 * Checks that a follower applies the command that its leader sends for that index, since a leader has all committed
 * entries.
 */
import { brief } from "../../../../engine/trace/brief";
import { canonical } from "../../../../engine/trace/canonical";
import type { EventOf } from "../../../../engine/trace/event";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class AppliedAsSent extends Detector {
  protected override onApply(apply: EventOf<"apply">, { turn, call, before, now }: Scene): void {
    if (turn.trigger.kind !== "deliver" || call?.request?.kind !== "append") return;
    const { request, send } = call;
    const { index, command } = apply;
    const sent = request.entries[index - request.prevLogIndex - 1]?.command;
    if (sent === undefined || canonical(sent) === canonical(command) || request.term < before.term) return;
    const what = `${this.name(now.id)} receives ${brief(sent)} for index ${index} from ${this.name(send.server)}, but applies ${brief(command)} there`;
    this.report("applied-as-sent", apply, [now.id, send.server], what, { term: request.term, index });
  }
}
