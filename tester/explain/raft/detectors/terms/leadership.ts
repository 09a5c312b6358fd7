/** Checks that a leader stays leader until it learns of a higher term, and no longer (Raft §5.1, §5.2). */
import type { NodeId } from "../../../../engine/trace/event";
import { APPEND_ENTRIES } from "../../parsing/request-reader";
import { Detector, type Scene } from "../detector";

export class Leadership extends Detector {
  /** The turn in which each server last changed its term or role. */
  private readonly changedAt = new Map<NodeId, number>();

  override end(scene: Scene): void {
    const { turn, node, before } = scene;
    // A turn (a server's handling of one event) that ended early doesn't show the server's final role.
    if (turn.isCut) return;
    if (!before.isLeader) this.checkSends(scene);
    else if (node.term > before.term) this.checkNewTerm(scene);
    if (node.term !== before.term || node.isLeader !== before.isLeader) this.changedAt.set(node.id, turn.trigger.n);
  }

  private checkNewTerm(scene: Scene): void {
    const { turn, node, before } = scene;
    const terms = { term: before.term, otherTerm: node.term };
    // A server that is alone has nobody to ask, and nobody to learn a term from.
    const isElection = asksForVotes(scene) || scene.world.run.servers === 1;
    if (node.isLeader && !isElection) {
      this.blame("leader-steps-down", turn.trigger, { kind: "leads-in-learned-term", ...terms }, { term: node.term });
    } else if (turn.trigger.kind === "fire" && isElection && node.term === before.term + 1) {
      // An election raises the term by exactly one. A larger jump comes from a request that was waiting for a lock.
      this.blame(
        "leader-leads-on",
        turn.trigger,
        { kind: "leader-runs-again", ...terms },
        {
          term: node.term,
          ranAt: [turn.trigger.n, this.changedAt.get(node.id) ?? turn.trigger.n],
        },
      );
    }
  }

  /** Checks that only a term's leader sends AppendEntries in that term. */
  private checkSends({ turn, node, world }: Scene): void {
    if (node.isLeader || node.led.has(node.term)) return;
    for (const send of turn.effects) {
      const request = send.kind === "send" ? world.requestOf(send) : undefined;
      if (send.kind !== "send" || request?.term !== node.term || request.kind === "vote") continue;
      if (request.kind === "heartbeat" && !APPEND_ENTRIES.test(send.method)) continue;
      this.blame(
        "only-leaders-append",
        send,
        { kind: "appends-without-leading", term: request.term },
        {
          term: request.term,
          ranAt: [send.n, this.changedAt.get(node.id) ?? send.n],
        },
      );
    }
  }
}

export function asksForVotes({ turn, world }: Scene): boolean {
  return turn.effects.some((each) => each.kind === "send" && world.requestOf(each)?.kind === "vote");
}
