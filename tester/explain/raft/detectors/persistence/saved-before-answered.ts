/** Checks that a server saves its term, its vote and a leader's snapshot before it replies (Raft §5.5). */
import type { EventOf } from "../../../../engine/trace/event";
import type { InstallRequest } from "../../message";
import type { ObservedNode, ObservedCall } from "../../observed-node";
import { lastIndex } from "../../saved-state";
import { Detector, type Answered, type Scene } from "../detector";

export class SavedBeforeAnswered extends Detector {
  /** The event in which a server entered a term, keyed by `server term`. */
  private readonly enteredAt = new Map<string, number>();

  protected override onState({ server, term, n }: EventOf<"state">, { before }: Scene): void {
    if (term > before.term) this.enteredAt.set(`${server} ${term}`, n);
  }

  protected override onAnswer({ answer, call, request, term, isSuccess }: Answered, { node }: Scene): void {
    const { id, disk } = node;
    if (disk === undefined) return;
    if (term !== undefined && term > disk.term) {
      this.blame(
        "saved-before-answered",
        answer,
        { kind: "term-unsaved", to: answer.to, term },
        { peer: answer.to, term, subcase: "unsaved-term", ranAt: [this.enteredAt.get(`${id} ${term}`) ?? answer.n] },
      );
    }
    if (request.kind === "vote" && isSuccess === true && disk.term === request.term && disk.votedFor === null) {
      this.blame(
        "saved-before-answered",
        answer,
        { kind: "vote-unsaved", to: answer.to, term: request.term },
        { peer: answer.to, term: request.term, subcase: "unsaved-vote" },
      );
    }
    if (request.kind === "install") this.checkSnapshot(answer, call, request, node);
  }

  private checkSnapshot(
    answer: EventOf<"answer">,
    call: ObservedCall,
    request: InstallRequest,
    node: ObservedNode,
  ): void {
    const disk = node.disk!;
    const index = request.lastIncludedIndex;
    const isOld = (call.delivery?.before.term ?? 0) > request.term;
    // Nothing needs saving if the request is from an old term, the saved log already reaches the index, or the server
    // hasn't applied the snapshot.
    if (isOld || lastIndex(disk) >= index || node.applied < index) return;
    this.blame(
      "saved-before-answered",
      answer,
      { kind: "snapshot-unsaved", to: answer.to, index, savedEnd: disk.base },
      { peer: answer.to, index, subcase: "unsaved-snapshot" },
    );
  }
}
