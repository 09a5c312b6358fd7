/**
 * Checks that a follower reports success only if it has saved the previous entry and the new ones, unaltered (§5.3).
 */
import { brief } from "../../../../engine/trace/brief";
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import { previousWords, type SeenEntry } from "../../message";
import { savedEntry, lastIndex, termOfEntry, type SavedState } from "../../saved-state";
import { isAnsweredAlone, isSettled, type Seen } from "../../seen";
import type { Scene } from "../../world";
import { firstIn } from "../detector";
import { AppendDetector, type AnsweredAppend } from "./append-detector";
import { isInMemory } from "./entry-in-memory";

/** A successful AppendEntries, with the follower's saved log before the request and at the time of the reply. */
interface Success extends AnsweredAppend {
  had: SavedState;
  has: SavedState;
}

export class AppendSuccess extends AppendDetector {
  /** Servers whose disk is known to lag behind. Their log in memory is unknown until they save it. */
  readonly lagging = new Set<NodeId>();

  protected override onSave(save: EventOf<"save">): void {
    this.lagging.delete(save.server);
  }

  protected override onAnswer(answer: EventOf<"answer">, scene: Scene): void {
    const { now, world } = scene;
    const call = world.calls.get(answer.call);
    if (this.lagging.has(now.id) || now.savesNothing || call?.request?.kind !== "append") return;
    if (!isAnsweredAlone(call, now) || world.replyOf(answer).yes !== true) return;
    const { before, isMerged } = call.delivery!;
    if (isMerged || before.disk === undefined || now.disk === undefined || before.term > call.request.term) return;
    const success = { call, request: call.request, answer, had: before.disk, has: now.disk };
    if (lacksPrevious(success)) return this.reportLackingPrevious(success, now);
    this.checkEntries(success, scene);
  }

  private reportLackingPrevious(success: Success, now: Seen): void {
    const { call, request, answer, had } = success;
    const prev = request.prevLogIndex;
    const did = `replies with success to ${this.name(call.send.server)} for entries after index ${previousWords(request)}, but ${savedInstead(had, prev)}`;
    // If the server has applied that index or is busy with another request, it may have the entry in memory but not on
    // disk.
    const mayBeUnsaved = now.applied >= prev || !isSettled(now, answer.call);
    if (mayBeUnsaved) this.lagging.add(now.id);
    this.blame(mayBeUnsaved ? "saved-before-answered" : "previous-entry-checked", success, did, prev);
  }

  /** Reports the first sent entry that is missing or different on disk. */
  private checkEntries(success: Success, scene: Scene): void {
    const { request, has } = success;
    for (const [nth, sent] of request.entries.entries()) {
      const index = request.prevLogIndex + 1 + nth;
      if (index <= has.base) continue;
      const own = savedEntry(has, index);
      if (own?.term !== sent.term) return this.reportMissing(success, index, sent.term, scene);
      const isKnown = own.command !== undefined && sent.command !== undefined;
      if (isKnown && own.command !== sent.command) return this.checkOtherCommand(success, index, own, sent);
    }
  }

  private checkOtherCommand(success: Success, index: number, own: SeenEntry, sent: SeenEntry): void {
    const { call, had } = success;
    // If a leader sent two different entries for one index and term, the follower may correctly have kept the first.
    const earlier = savedEntry(had, index);
    if (!call.delivery!.isSettled || (earlier?.term === own.term && earlier.command === own.command)) return;
    const did = `receives ${brief(sent.command!)} for index ${index} from ${this.name(call.send.server)}, but saves ${brief(own.command!)} there`;
    this.blame("entries-stored-as-sent", success, did, index);
  }

  /**
   * Reports that the disk lacks the entry at `index` with term `sent`. Later events may show whether it was in memory.
   */
  private reportMissing(success: Success, index: number, sent: number, { now, world, turn }: Scene): void {
    const { call, answer, had, has } = success;
    const own = termOfEntry(has, index);
    const did = `replies with success to ${this.name(call.send.server)} for index ${index} (term ${sent}), but ${savedInstead(has, index)}`;
    const isStored = isInMemory(world, now, answer.n, index, sent);
    const isLogSaved =
      firstIn(turn, "save") !== undefined && (had.term === has.term || lastIndex(had) !== lastIndex(has));
    if (isStored !== false) this.lagging.add(now.id);
    if (isStored ?? !isLogSaved) return this.blame("saved-before-answered", success, did, index);
    const isKept = own !== undefined && own === termOfEntry(had, index) && isStored === false;
    this.blame(isKept ? "conflicts-removed" : "entries-stored-as-sent", success, did, index);
  }
}

function savedInstead(log: SavedState, index: number): string {
  const term = termOfEntry(log, index);
  if (term === undefined) return `its saved log ends at index ${lastIndex(log)}`;
  return `its saved entry at that index has term ${term}`;
}

function lacksPrevious({ request: { prevLogIndex: prev, prevLogTerm }, had, has }: Success): boolean {
  return [had, has].every((log) => prev > log.base && termOfEntry(log, prev) !== prevLogTerm);
}
