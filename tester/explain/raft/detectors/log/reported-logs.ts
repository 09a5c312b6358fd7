/**
 * Checks the log rules (Raft §5.3) when no readable save shows a server's log. It uses the server's `reportedLog`
 * instead: the entries that the server has sent as leader or confirmed as follower.
 */
import { previousOf, type AppendRequest } from "../../message";
import { isOfTurn, type ObservedNode } from "../../observed-node";
import { Detector, type Answered, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";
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
    const mistake: LogMistake = {
      kind: "previous-entry-never-reported",
      from: answer.to,
      previous: previousOf(request),
      ownTerm,
      ownEnd: reportedLog.end.index,
    };
    this.blame("previous-entry-checked", append.answer, mistake, findingDetails(append, prev));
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
    const mistake: LogMistake = {
      kind: "confirmed-entry-dropped",
      from: append.answer.to,
      index: prev,
      shortEnd: short.end,
    };
    const ranAt = [short.n, append.answer.n];
    this.blame("matching-entries-kept", append.answer, mistake, { ...findingDetails(append, prev), ranAt });
  }
}
