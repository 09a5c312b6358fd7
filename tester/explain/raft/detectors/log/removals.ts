/** Checks that a follower removes only the entries that conflict with its leader's (Raft §5.3). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { endOf, type AppendRequest, endOfAppend } from "../../message";
import type { ObservedCall } from "../../observed-node";
import { savedEntry, lastIndex, type SavedState } from "../../saved-state";
import { Detector, type Scene } from "../detector";
import type { LogInMemory } from "../../memory";
import type { LogMistake } from "../mistakes";
import { findingDetails } from "./append-success";
import { answeredAppendIn } from "./log-after-append";

/**
 * Checks that a follower truncates its log only on a conflict (Raft §5.3). This covers a program that saves some time
 * after it handles an AppendEntries, so that the shorter log shows only in a later save.
 */
export class LateCuts extends Detector {
  /**
   * The AppendEntries that each server received since its last save. A server without a key has received none. The
   * value undefined means that another message may have changed its log, so its next save proves nothing.
   */
  private readonly appends = new Map<NodeId, ObservedCall[] | undefined>();

  override begin({ turn, node, call }: Scene): void {
    if (turn.trigger.kind === "boot") this.appends.delete(node.id);
    if (turn.trigger.kind !== "deliver") return;
    const request = call?.request;
    const appendsSinceSave = this.appends.has(node.id) ? this.appends.get(node.id) : [];
    // These requests can't change the log. A heartbeat that `isLoaded` may carry entries that we can't read.
    const isHarmless = request?.kind === "vote" || (request?.kind === "heartbeat" && !request.isLoaded);
    if (request?.kind === "append") appendsSinceSave?.push(call!);
    this.appends.set(node.id, request?.kind === "append" || isHarmless ? appendsSinceSave : undefined);
  }

  protected override onSave(save: EventOf<"save">, logAfter: SavedState, { node }: Scene): void {
    const appendsSinceSave = this.appends.get(node.id);
    this.appends.delete(node.id);
    const logBefore = node.disk;
    if (appendsSinceSave === undefined || logBefore === undefined) return;
    const end = lastIndex(logAfter);
    // Continue only if the log got shorter, with the same snapshot and in the server's current term.
    if (logAfter.base !== logBefore.base || end >= lastIndex(logBefore) || node.term !== logAfter.term) return;
    if (!appendsSinceSave.every(({ request }) => matchesLog(request as AppendRequest, logBefore))) return;
    // No request conflicted with the log. Blame one whose entries end exactly where the log now ends.
    const call = appendsSinceSave.find(
      ({ request }) => endOf(request) === end && (request as AppendRequest).entries.length > 0,
    );
    if (call === undefined) return;
    this.blame(
      "matching-entries-kept",
      save,
      { kind: "matching-entries-cut", from: call.send.server, oldEnd: lastIndex(logBefore), newEnd: end, sentEnd: end },
      { peer: call.send.server, index: end + 1 },
    );
  }
}

/** Whether a message starts within the log, and neither its entries nor its previous entry conflict with the log. */
function matchesLog({ prevLogIndex: prev, prevLogTerm, entries }: AppendRequest, log: SavedState): boolean {
  const isSame = (term: number, index: number) => (savedEntry(log, index)?.term ?? term) === term;
  return prev >= log.base && isSame(prevLogTerm, prev) && entries.every(({ term }, i) => isSame(term, prev + 1 + i));
}

/** Checks that a follower removes from its memory only entries that conflict with its leader's (Raft §5.3). */
export class RemovedEntries extends Detector {
  /**
   * Compares the log in memory, which is known only in a replay that recorded the server's fields, before and after an
   * AppendEntries. The request must be the only possible cause: no events queued up during a pause (`turn.waited`), and
   * no earlier request is unanswered (`isAlone`).
   */
  override end(scene: Scene): void {
    const { turn, world } = scene;
    const append = turn.waited.length === 0 ? answeredAppendIn(scene) : undefined;
    if (append === undefined || !append.call.delivery!.isAlone) return;
    const logBefore = world.memory.before(turn.trigger).log;
    const logAfter = world.memory.after(turn).log;
    if (logBefore === undefined || logAfter === undefined) return;
    const { request, answer, isSuccess } = append;
    if (logAfter.lastIndex >= lastUndisputed(request, logBefore)) return;
    const cut = { from: answer.to, oldEnd: logBefore.lastIndex, newEnd: logAfter.lastIndex };
    const details = findingDetails(append, logAfter.lastIndex + 1);
    if (isSuccess === false) {
      const mistake: LogMistake = { kind: "cut-on-rejection", ...cut, prevLogIndex: request.prevLogIndex };
      this.blame("refusal-changes-nothing", answer, mistake, details);
    } else {
      const mistake: LogMistake = { kind: "cut-without-conflict", ...cut };
      this.blame("matching-entries-kept", answer, mistake, details);
    }
  }
}

/** Returns the index before the first entry that the request contradicts, or else the end of the log. */
function lastUndisputed(request: AppendRequest, log: LogInMemory): number {
  const { prevLogTerm, entries } = request;
  const first = endOfAppend(request) - entries.length;
  const terms = [prevLogTerm, ...entries.map(({ term }) => term)];
  const conflict = terms.findIndex((term, i) => first + i > 0 && (log.termOfIndex(first + i) ?? term) !== term);
  return conflict < 0 ? log.lastIndex : first + conflict - 1;
}
