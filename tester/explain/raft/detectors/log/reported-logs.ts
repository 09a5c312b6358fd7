/**
 * Checks the log rules (Raft §5.3) when no readable save shows a server's log. It uses the server's `reportedLog`
 * instead: the entries that the server has sent as leader or confirmed as follower.
 */
import { isOfTurn, type ObservedNode } from "../../observed-node";
import type { Scene } from "../../world";
import { previousOf, describePrevious, type AppendRequest } from "../../message";
import { Detector, type Answered } from "../detector";
import { findingDetails } from "./append-success";

export class ReportedLogs extends Detector {
  protected override onAnswer(
    { answer, call, request, isSuccess, term }: Answered,
    { node, turn, world }: Scene,
  ): void {
    if (node.savedLog !== undefined || request.kind !== "append" || !isOfTurn(turn, answer)) return;
    const append = { call, request, answer };
    // Both checks conclude that the server lacks the previous entry. Skip them if a replay shows that entry in its
    // memory.
    if (world.memory.before(call.delivery!.at).log?.has(previousOf(request)) === true) return;
    if (isSuccess === true && call.delivery!.before.term <= request.term) this.checkSuccess(append, node);
    if (isSuccess === false && term === request.term) this.checkRefusal(append, node);
  }

  private checkSuccess(append: Answered<AppendRequest>, { reportedLog }: ObservedNode): void {
    const { answer, request } = append;
    const { prevLogIndex: prev, prevLogTerm } = request;
    // A negative index names no entry, so there is nothing to check.
    if (prev < 0) return;
    const ownTerm = reportedLog.reportedTermAt(prev);
    // An unknown term proves that the entry is missing only if the whole log is known.
    if (reportedLog.end === undefined || ownTerm === prevLogTerm || (ownTerm === undefined && !reportedLog.isWhole))
      return;
    const knownEntries =
      ownTerm === undefined
        ? `entries only up to index ${reportedLog.end.index}`
        : `an entry with term ${ownTerm} at that index`;
    const text = `replies with success to ${this.name(answer.to)} for entries after index ${describePrevious(request)}, but has sent or confirmed ${knownEntries}`;
    this.blame("previous-entry-checked", append.answer, text, findingDetails(append, prev));
  }

  /**
   * Detects a server that dropped a confirmed entry when it accepted a shorter AppendEntries that didn't conflict with
   * it.
   */
  private checkRefusal(append: Answered<AppendRequest>, { reportedLog }: ObservedNode): void {
    const { prevLogIndex: prev, prevLogTerm } = append.request;
    // `short` is an accepted AppendEntries that ended before the end of the log.
    const { short } = reportedLog;
    if (reportedLog.reportedTermAt(prev) !== prevLogTerm || short === undefined || short.end >= prev) return;
    const text = `confirmed index ${prev}, then accepted a message that ends at index ${short.end}, and now rejects ${this.name(append.answer.to)}'s AppendEntries after index ${prev}`;
    const ranAt = [short.n, append.answer.n];
    this.blame("matching-entries-kept", append.answer, text, { ...findingDetails(append, prev), ranAt });
  }
}
