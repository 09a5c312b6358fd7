/**
 * Checks that a follower reports success only if it has saved the previous entry and the new ones, unaltered (§5.3).
 */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { previousOf, type ObservedEntry, type AppendRequest } from "../../message";
import { isAnsweredAlone, isSettled } from "../../observed-node";
import { savedEntry, lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { firstEffectOf, Detector, type Answered, type Scene } from "../detector";
import type { LogMistake } from "../mistakes";
import { isInMemory } from "./entry-in-memory";

/** A successful AppendEntries, with the follower's saved log before the request and at the time of the reply. */
interface Success extends Answered<AppendRequest> {
  logBefore: SavedState;
  logAfter: SavedState;
}

/**
 * When a follower's disk contradicts its success, the follower either has the entry in memory and didn't save it, or
 * never stored it. These break different rules. `world.memory` has the server's real fields if a replay recorded them,
 * and its answers are undefined otherwise. `node` is the follower's current state, and a log's `base` is the last index
 * of its snapshot.
 */
export class AppendSuccess extends Detector {
  /** Servers whose disk is known to lag behind. Their log in memory is unknown until they save it. */
  readonly lagging = new Set<NodeId>();

  protected override onSave(save: EventOf<"save">): void {
    this.lagging.delete(save.server);
  }

  protected override onAnswer({ answer, call, request, isSuccess }: Answered, scene: Scene): void {
    const { node } = scene;
    // Check only a successful AppendEntries, and only if no other request arrived before the reply.
    if (this.lagging.has(node.id) || request.kind !== "append" || isSuccess !== true || !isAnsweredAlone(call, node))
      return;
    const { before, isMerged } = call.delivery!;
    // Skip a request that queued up during a pause (`isMerged`), an unreadable disk, and a request from an old term.
    if (isMerged || before.disk === undefined || node.savedLog === undefined || before.term > request.term) return;
    const success = { call, request, answer, logBefore: before.disk, logAfter: node.savedLog };
    if (lacksPrevious(success)) return this.reportLackingPrevious(success, scene);
    this.checkEntries(success, scene);
  }

  private reportLackingPrevious(success: Success, { node, world }: Scene): void {
    const { call, request, answer, logBefore } = success;
    const prev = request.prevLogIndex;
    const mistake: LogMistake = {
      kind: "previous-entry-not-saved",
      from: answer.to,
      previous: previousOf(request),
      saved: logBefore,
    };
    // If the server has applied that index or is busy with another request, it may have the entry in memory but not on
    // disk.
    const wasInMemory = world.memory.before(call.delivery!.at).log?.has(previousOf(request));
    const mayBeUnsaved = wasInMemory ?? (node.applied >= prev || !isSettled(node, answer.call));
    if (mayBeUnsaved) this.lagging.add(node.id);
    this.blame(
      mayBeUnsaved ? "saved-before-answered" : "previous-entry-checked",
      success.answer,
      mistake,
      findingDetails(success, prev),
    );
  }

  /** Reports the first sent entry that is missing or different on disk. */
  private checkEntries(success: Success, scene: Scene): void {
    const { request, logAfter } = success;
    for (const [nth, sent] of request.entries.entries()) {
      const index = request.prevLogIndex + 1 + nth;
      if (index <= logAfter.base) continue;
      const own = savedEntry(logAfter, index);
      if (own?.term !== sent.term) return this.reportMissing(success, index, sent.term, scene);
      const isKnown = own.command !== undefined && sent.command !== undefined;
      if (isKnown && own.command !== sent.command) return this.checkOtherCommand(success, index, own, sent);
    }
  }

  private checkOtherCommand(success: Success, index: number, own: ObservedEntry, sent: ObservedEntry): void {
    const { call, logBefore } = success;
    // If a leader sent two different entries for one index and term, the follower may correctly have kept the first.
    const earlier = savedEntry(logBefore, index);
    if (!call.delivery!.isSettled || (earlier?.term === own.term && earlier.command === own.command)) return;
    const mistake: LogMistake = {
      kind: "saves-other-command",
      from: success.answer.to,
      index,
      sent: sent.command!,
      own: own.command!,
    };
    this.blame("entries-stored-as-sent", success.answer, mistake, findingDetails(success, index));
  }

  /**
   * Reports that the disk lacks the entry at `index` with term `sent`. Later events may show whether it was in memory.
   */
  private reportMissing(success: Success, index: number, sent: number, { node, world, turn }: Scene): void {
    const { answer, logBefore, logAfter } = success;
    const own = termOfEntry(logAfter, index);
    const mistake: LogMistake = {
      kind: "new-entry-not-saved",
      from: answer.to,
      entry: { index, term: sent },
      saved: logAfter,
    };
    const wasInMemory =
      world.memory.after(turn).log?.has({ index, term: sent }) ?? isInMemory(world, node, answer.n, index, sent);
    const isLogSaved =
      firstEffectOf(turn, "save") !== undefined &&
      (logBefore.term === logAfter.term || lastIndex(logBefore) !== lastIndex(logAfter));
    if (wasInMemory !== false) this.lagging.add(node.id);
    // If nothing shows whether the entry was in memory, assume that it was, unless this turn saved the log without it.
    if (wasInMemory ?? !isLogSaved)
      return this.blame("saved-before-answered", success.answer, mistake, findingDetails(success, index));
    const isOldEntryRetained = own !== undefined && own === termOfEntry(logBefore, index) && wasInMemory === false;
    this.blame(
      isOldEntryRetained ? "conflicts-removed" : "entries-stored-as-sent",
      success.answer,
      mistake,
      findingDetails(success, index),
    );
  }
}

function lacksPrevious({ request: { prevLogIndex: prev, prevLogTerm }, logBefore, logAfter }: Success): boolean {
  return [logBefore, logAfter].every((log) => prev > log.base && termOfEntry(log, prev) !== prevLogTerm);
}

/** Returns what a finding about a follower's reply refers to. */
export function findingDetails(
  { answer, request }: Answered,
  index: number,
): { peer: NodeId; term: number; index: number } {
  return { peer: answer.to, term: request.term, index };
}
