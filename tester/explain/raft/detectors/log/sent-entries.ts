/** Checks that a leader sends entries from its own log, which it never truncates during its term (Raft §5.3). */
import { brief } from "../../../../engine/trace/brief";
import { canonical } from "../../../../engine/trace/canonical";
import type { EventOf, JsonText } from "../../../../engine/trace/event";
import type { ObservedEntry } from "../../message";
import { savedEntry } from "../../saved-state";
import type { Scene, World } from "../../world";
import { Detector } from "../detector";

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
      const mismatch =
        describeDifference(sent, own, this.applied.get(`${id} ${index}`)) ??
        this.describeOtherIndex(`${id} ${term}`, sent, index, world);
      if (mismatch === undefined) continue;
      return this.blame(
        "append-tells-the-own-log",
        send,
        `tells ${this.name(send.to)} that index ${index} has ${mismatch}`,
        { term, index },
      );
    }
  }

  /** Describes the problem if a leader sends one command at two indices, although `start` received it only once. */
  private describeOtherIndex(
    leaderAndTerm: string,
    { command }: ObservedEntry,
    index: number,
    world: World,
  ): string | undefined {
    if (command === undefined || world.timesStarted(command) !== 1) return undefined;
    const first = this.sentAt.get(`${leaderAndTerm} ${command}`) ?? index;
    this.sentAt.set(`${leaderAndTerm} ${command}`, first);
    return first === index ? undefined : `${brief(command)}, but it has sent that command for index ${first}`;
  }
}

/** Describes how a sent entry differs from the entry that its sender saved, or from the command that it applied. */
function describeDifference(
  sent: ObservedEntry,
  saved: ObservedEntry | undefined,
  applied: JsonText | undefined,
): string | undefined {
  if (saved !== undefined && saved.term !== sent.term)
    return `term ${sent.term}, but its saved entry at that index has term ${saved.term}`;
  const [how, own] = saved === undefined ? ["applied", applied] : ["saved", saved.command];
  if (own === undefined || sent.command === undefined || own === sent.command) return undefined;
  if (canonical(own) === canonical(sent.command)) return undefined;
  return `${brief(sent.command)}, but it has ${how} ${brief(own)} there`;
}
