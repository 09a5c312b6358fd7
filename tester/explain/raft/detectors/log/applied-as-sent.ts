/**
 * Checks that a follower applies the command that its leader sends for that index, since a leader has all committed
 * entries.
 */
import { canonical } from "../../../../engine/trace/canonical";
import type { EventOf } from "../../../../engine/trace/event";
import { Detector, type Scene } from "../detector";

export class AppliedAsSent extends Detector {
  protected override onApply(apply: EventOf<"apply">, { call, received: request, before }: Scene): void {
    if (request?.kind !== "append") return;
    const { send } = call!;
    const { index, command } = apply;
    const sent = request.entries[index - request.prevLogIndex - 1]?.command;
    if (sent === undefined || canonical(sent) === canonical(command) || request.term < before.term) return;
    this.blame(
      "applied-as-sent",
      apply,
      { kind: "applies-other-command", from: send.server, index, sent, own: command },
      { peer: send.server, term: request.term, index },
    );
  }
}
