/** Checks that a server saves its term, its vote and a leader's snapshot before it replies (Raft §5.5). */
import type { EventOf } from "../../../../engine/trace/event";
import type { InstallRequest } from "../../message";
import { lastIndex } from "../../saved-state";
import type { Seen, SeenCall } from "../../seen";
import type { Scene } from "../../world";
import { Detector } from "../detector";

export class SavedBeforeAnswered extends Detector {
  /** The event in which a server entered a term, keyed by `server term`. */
  private readonly enteredAt = new Map<string, number>();

  protected override onState({ server, term, n }: EventOf<"state">, { before }: Scene): void {
    if (term > before.term) this.enteredAt.set(`${server} ${term}`, n);
  }

  protected override onAnswer(answer: EventOf<"answer">, { now, world }: Scene): void {
    const call = world.calls.get(answer.call);
    const { id, disk } = now;
    if (disk === undefined || call?.request === undefined || call.isProbe) return;
    const { request, send } = call;
    const { term, yes } = world.replyOf(answer);
    if (term !== undefined && term > disk.term) {
      const what = `${this.name(id)} replies to ${this.name(send.server)} in term ${term}, but hasn't saved that term`;
      this.report("saved-before-answered", answer, [id, send.server], what, {
        term,
        variant: "unsaved-term",
        ranAt: [this.enteredAt.get(`${id} ${term}`) ?? answer.n],
      });
    }
    if (request.kind === "vote" && yes === true && disk.term === request.term && disk.votedFor === null) {
      const what = `${this.name(id)} grants ${this.name(send.server)} its vote in term ${request.term}, but hasn't saved the vote`;
      this.report("saved-before-answered", answer, [id, send.server], what, {
        term: request.term,
        variant: "unsaved-vote",
      });
    }
    if (request.kind === "install") this.checkSnapshot(answer, call, request, now);
  }

  private checkSnapshot(answer: EventOf<"answer">, call: SeenCall, request: InstallRequest, now: Seen): void {
    const [disk, index] = [now.disk!, request.lastIncludedIndex];
    const isOld = (call.delivery?.before.term ?? 0) > request.term;
    if (isOld || lastIndex(disk) >= index || now.applied < index) return;
    const what = `${this.name(now.id)} acknowledges ${this.name(call.send.server)}'s snapshot up to index ${index}, but its saved snapshot ends at index ${disk.base}`;
    this.report("saved-before-answered", answer, [now.id, call.send.server], what, {
      index,
      variant: "unsaved-snapshot",
    });
  }
}
