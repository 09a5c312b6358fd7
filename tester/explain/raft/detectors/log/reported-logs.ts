/**
 * Checks the rules of the log (Raft §5.3, §5.4.1) against the entries that a server has confirmed. This is for programs that
 * save nothing, or whose saved state can't be read.
 */
import type { EventOf } from "../../../../engine/trace/event";
import type { VoteRequest } from "../../message";
import { isOfTurn, type Seen } from "../../seen";
import type { Scene, World } from "../../world";
import { AppendDetector, type AnsweredAppend } from "./append-detector";

export class ReportedLogs extends AppendDetector {
  protected override onAnswer(answer: EventOf<"answer">, { now, world, turn }: Scene): void {
    if (now.disk !== undefined && !now.savesNothing) return;
    const call = world.calls.get(answer.call);
    if (call?.delivery === undefined || call.isProbe || !isOfTurn(turn, answer)) return;
    if (call.request?.kind === "vote" && world.replyOf(answer).yes === true) this.checkVote(answer, call.request, now);
    if (call.request?.kind === "append") this.checkAppend({ call, request: call.request, answer }, now, world);
  }

  private checkVote(answer: EventOf<"answer">, { term, log, candidate }: VoteRequest, now: Seen): void {
    const own = now.told.end;
    if (log === undefined || own === undefined) return;
    if (log.term > own.term || (log.term === own.term && log.index >= own.index)) return;
    const what =
      `${this.name(now.id)}, whose log ends at index ${own.index} (term ${own.term}), votes in term ${term} for ` +
      `${this.name(candidate)}, whose log ends at index ${log.index} (term ${log.term})`;
    this.report("vote-for-up-to-date-logs", answer, [now.id, candidate], what, { term });
  }

  private checkAppend(append: AnsweredAppend, now: Seen, world: World): void {
    const { call, request, answer } = append;
    const { yes, term } = world.replyOf(answer);
    if (yes === true && call.delivery!.before.term <= request.term) this.checkSuccess(append, now);
    if (yes === false && term === request.term) this.checkRefusal(append, now);
  }

  private checkSuccess(append: AnsweredAppend, { id, told }: Seen): void {
    const { call, request, answer } = append;
    const { prevLogIndex: prev, prevLogTerm, term } = request;
    const own = told.toldTermOf(prev);
    if (told.end === undefined || own === prevLogTerm || (own === undefined && !told.isWhole)) return;
    if (told.removed.get(prev) === prevLogTerm) {
      const what = `${this.name(id)} goes on after index ${prev} of term ${prevLogTerm}, which a conflict before it should have removed`;
      const more = { term, index: prev, isHint: true } as const;
      return this.report("conflicts-removed", answer, [id, call.send.server], what, more);
    }
    const where = own === undefined ? `its log ends at index ${told.end.index}` : `its own is of term ${own}`;
    const did = `answers success to ${this.name(call.send.server)} for entries after index ${prev} of term ${prevLogTerm}, where ${where}`;
    this.blame("previous-entry-checked", append, did, prev);
  }

  /** The server lacks an entry that it has confirmed, after a shorter message that had no conflict. */
  private checkRefusal(append: AnsweredAppend, { told }: Seen): void {
    const { prevLogIndex: prev, prevLogTerm } = append.request;
    const { short } = told;
    if (told.toldTermOf(prev) !== prevLogTerm || short === undefined || short.end >= prev) return;
    const did = `has confirmed index ${prev}, has then taken a message whose last entry is index ${short.end}, and refuses what ${this.name(append.call.send.server)} sends after index ${prev}`;
    this.blame("matching-entries-kept", append, did, prev);
  }
}
