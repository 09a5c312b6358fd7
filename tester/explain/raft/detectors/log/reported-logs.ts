/**
 * Checks the log rules (Raft §5.3) when no readable save shows a server's log, using the entries that it has confirmed.
 */
import type { EventOf } from "../../../../engine/trace/event";
import { isOfTurn, type Seen } from "../../seen";
import type { Scene } from "../../world";
import { AppendDetector, type AnsweredAppend } from "./append-detector";
import { previousWords } from "../../message";

export class ReportedLogs extends AppendDetector {
  protected override onAnswer(answer: EventOf<"answer">, { now, world, turn }: Scene): void {
    if (now.disk !== undefined && !now.savesNothing) return;
    const call = world.calls.get(answer.call);
    if (call?.delivery === undefined || call.isProbe || !isOfTurn(turn, answer)) return;
    if (call.request?.kind !== "append") return;
    const append = { call, request: call.request, answer };
    const { yes, term } = world.replyOf(answer);
    if (yes === true && call.delivery.before.term <= call.request.term) this.checkSuccess(append, now);
    if (yes === false && term === call.request.term) this.checkRefusal(append, now);
  }

  private checkSuccess(append: AnsweredAppend, { reportedLog }: Seen): void {
    const { call, request } = append;
    const { prevLogIndex: prev, prevLogTerm } = request;
    const own = reportedLog.reportedTermAt(prev);
    if (reportedLog.end === undefined || own === prevLogTerm || (own === undefined && !reportedLog.isWhole)) return;
    const has =
      own === undefined
        ? `entries only up to index ${reportedLog.end.index}`
        : `an entry with term ${own} at that index`;
    const did = `replies with success to ${this.name(call.send.server)} for entries after index ${previousWords(request)}, but has sent or confirmed ${has}`;
    this.blame("previous-entry-checked", append, did, prev);
  }

  /**
   * Detects a server that dropped a confirmed entry when it accepted a shorter AppendEntries that didn't conflict with
   * it.
   */
  private checkRefusal(append: AnsweredAppend, { reportedLog }: Seen): void {
    const { prevLogIndex: prev, prevLogTerm } = append.request;
    const { short } = reportedLog;
    if (reportedLog.reportedTermAt(prev) !== prevLogTerm || short === undefined || short.end >= prev) return;
    const did = `confirmed index ${prev}, then accepted a message that ends at index ${short.end}, and now rejects ${this.name(append.call.send.server)}'s AppendEntries after index ${prev}`;
    this.blame("matching-entries-kept", append, did, prev);
  }
}
