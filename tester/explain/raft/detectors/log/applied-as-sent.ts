/** A follower applies the command that its leader sends for an index: every later leader has a committed entry (Raft §5.4). */
import type { EventOf } from "../../../../engine/trace/event";
import { termOfEntry } from "../../saved-state";
import type { Scene } from "../../world";
import { Detector } from "../detector";
import { ruleOfStoring } from "./append-detector";

export class AppliedAsSent extends Detector {
  protected override onApply(apply: EventOf<"apply">, { turn, call, before, now }: Scene): void {
    if (turn.trigger.kind !== "deliver" || call?.request?.kind !== "append") return;
    const { request, send } = call;
    const { index } = apply;
    const sent = request.entries[index - request.prevLogIndex - 1];
    if (sent?.command === undefined || sent.command === apply.command || request.term < before.term) return;
    const own = before.disk === undefined ? undefined : termOfEntry(before.disk, index);
    const isKept = own !== undefined && own !== sent.term;
    const held = isKept ? `its own of term ${own}` : "another";
    const what = `${this.name(now.id)} is sent the entry of term ${sent.term} at index ${index} by ${this.name(send.server)}, and applies ${held}`;
    const rule = isKept ? "conflicts-removed" : ruleOfStoring(request.prevLogIndex, before.disk);
    this.report(rule, apply, [now.id, send.server], what, { term: request.term, index });
  }
}
