/** Checks that a leader sends entries from its own log, which it never truncates during its term (Raft §5.3). */
import { getOrInsert } from "../../../../base/get-or-insert";
import { canonical } from "../../../../engine/trace/canonical";
import type { EventOf, JsonText, NodeId } from "../../../../engine/trace/event";
import type { ObservedEntry } from "../../message";
import { savedEntry } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";

/** The receiver of an entry, and the index at which it was sent. */
interface Place {
  to: NodeId;
  index: number;
}

export class SentEntries extends Detector {
  /** The applied commands, by `server index`. */
  private readonly applied = new Map<string, JsonText>();
  /** The index at which a leader first sent a command, keyed by `server term command`. */
  private readonly sentAt = new Map<string, number>();

  protected override onApply({ server, index, command }: EventOf<"apply">): void {
    this.applied.set(`${server} ${index}`, command);
  }

  protected override onSend(send: EventOf<"send">, { node, world }: Scene): void {
    const request = world.requestOf(send);
    const { id, disk } = node;
    if (request?.kind !== "append" || !node.isLeader || node.term !== request.term) return;
    const saved = disk?.term === request.term ? disk : undefined;
    const { prevLogIndex: prev, prevLogTerm, entries, term } = request;
    // The request also describes the previous entry, by its term alone, so check that first.
    for (const [i, sent] of [{ term: prevLogTerm }, ...entries].entries()) {
      const index = prev + i;
      const own = saved && savedEntry(saved, index);
      const place = { to: send.to, index };
      const mistake =
        findDifference(place, sent, own, this.applied.get(`${id} ${index}`)) ??
        this.findOtherIndex(place, `${id} ${term}`, sent, world);
      if (mistake !== undefined) return this.blame("append-tells-the-own-log", send, mistake, { term, index });
    }
  }

  /** Finds a command that a leader sends at two indices, although `start` received it only once. */
  private findOtherIndex(
    place: Place,
    leaderAndTerm: string,
    { command }: ObservedEntry,
    world: World,
  ): LogMistake | undefined {
    if (command === undefined || world.timesStarted(command) !== 1) return undefined;
    const first = getOrInsert(this.sentAt, `${leaderAndTerm} ${command}`, () => place.index);
    return first === place.index ? undefined : { kind: "command-sent-twice", ...place, command, first };
  }
}

/** Finds how a sent entry differs from the entry that its sender saved, or from the command that it applied. */
function findDifference(
  place: Place,
  sent: ObservedEntry,
  saved: ObservedEntry | undefined,
  applied: JsonText | undefined,
): LogMistake | undefined {
  const isSaved = saved !== undefined;
  if (isSaved && saved.term !== sent.term)
    return { kind: "sends-other-term", ...place, sentTerm: sent.term, savedTerm: saved.term };
  const own = isSaved ? saved.command : applied;
  if (own === undefined || sent.command === undefined || own === sent.command) return undefined;
  if (canonical(own) === canonical(sent.command)) return undefined;
  return { kind: "sends-other-command", ...place, sent: sent.command, own, isSaved };
}

/**
 * Checks that a follower applies the command that its leader sends for that index, since a leader has all committed
 * entries.
 */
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
