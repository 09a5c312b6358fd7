/** Checks both ends of an InstallSnapshot (Raft §7): what a leader sends, and what a follower makes of it. */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { InstallRequest } from "../../message";
import type { ObservedNode } from "../../observed-node";
import { type SavedState, lastIndex, termOfEntry } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene, firstEffectOf } from "../detector";
import { parseJson } from "../../../../engine/trace/json-text";
import { listsIn } from "../../parsing/json";
import { discardedEntries } from "./log-cuts";

/** Checks that a leader sends a saved snapshot with that snapshot's index and term (Raft §7, Figure 13). */
export class SentSnapshots extends Detector {
  /** The snapshots that each server has saved, oldest first. */
  private readonly saved = new Map<NodeId, { index: number; text: string }[]>();

  protected override onSave({ snapshot: text }: EventOf<"save">, { base: index }: SavedState, { node }: Scene): void {
    if (node.disk === undefined || text === undefined || index <= 0) return;
    const ownSnapshots = this.saved.get(node.id) ?? [];
    const last = ownSnapshots.at(-1);
    if (last?.text !== text || last.index !== index) ownSnapshots.push({ index, text });
    this.saved.set(node.id, ownSnapshots);
  }

  protected override onSend(send: EventOf<"send">, { node, world }: Scene): void {
    const request = world.requestOf(send);
    if (!this.saved.has(node.id) || request?.kind !== "install") return;
    this.checkTerm(send, request, node);
    this.checkIndex(send, request, world);
  }

  private checkTerm(send: EventOf<"send">, request: InstallRequest, { disk }: ObservedNode): void {
    const { lastIncludedIndex: index, lastIncludedTerm: sentTerm } = request;
    if (disk === undefined || disk.base !== index || disk.baseTerm === sentTerm) return;
    this.blame(
      "positions-count-the-snapshot",
      send,
      { kind: "sends-wrong-term", index, term: disk.baseTerm, wrongTerm: sentTerm },
      { index },
    );
  }

  /**
   * Reports a saved snapshot that is sent with another index than it was saved with. `texts` are the strings in the
   * request, one of which is the snapshot. `snapshotEnds` maps each snapshot that a service made to its true last
   * index.
   */
  private checkIndex(
    send: EventOf<"send">,
    { texts, lastIncludedIndex: sentIndex }: InstallRequest,
    { snapshotEnds }: World,
  ): void {
    const ownSnapshots = this.saved.get(send.server)!;
    const matchingSnapshots = ownSnapshots.filter(({ text }) => texts.includes(text));
    if (matchingSnapshots.length === 0 || matchingSnapshots.some(({ index }) => index === sentIndex)) return;
    // The saved log's start may be out of date, because some programs save the new snapshot first and trim the log
    // later.
    if (matchingSnapshots.some(({ text }) => snapshotEnds.get(text) === sentIndex)) return;
    const [{ index }] = matchingSnapshots;
    // If we don't know the snapshot's index, the saved log may simply start before the snapshot's end.
    if (sentIndex > index && texts.every((text) => snapshotEnds.get(text) === undefined)) return;
    this.blame("positions-count-the-snapshot", send, { kind: "snapshot-mislabeled", index, sentIndex }, { index });
  }
}

/**
 * Checks that a leader's snapshot replaces the entries it covers. Later entries may stay only if the log matches
 * (Figure 13).
 */
export class InstalledSnapshots extends Detector {
  /** The service must get a snapshot only if it hasn't applied that far yet (Raft §7). */
  protected override onApplySnapshot(apply: EventOf<"applySnapshot">, { node, turn }: Scene): void {
    const { index } = apply;
    if (index > node.applied || turn.trigger.kind === "boot" || node.applied === 0) return;
    this.blame(
      "old-snapshots-ignored",
      apply,
      { kind: "old-snapshot-delivered", index, applied: node.applied },
      { index },
    );
  }

  /**
   * Compares the saved log before and after a turn that handled a current InstallSnapshot and ran to completion (not
   * `isCut`). A log's `base` and `baseTerm` are the index and term of the last entry that its snapshot covers.
   */
  override end({ node, before, call, received, turn }: Scene): void {
    if (turn.isCut || received?.kind !== "install") return;
    const logBefore = before.disk;
    const logAfter = node.disk;
    const save = firstEffectOf(turn, "save");
    if (logBefore === undefined || logAfter === undefined || save === undefined || before.term > received.term) return;
    if (hasEntries(call!.send)) return;
    this.check({ save, logBefore, logAfter }, received, node);
  }

  private check(change: DiskChange, request: InstallRequest, { applied }: ObservedNode): void {
    const { save, logBefore, logAfter } = change;
    const { lastIncludedIndex: index, lastIncludedTerm: term } = request;
    // The server has applied entries that its disk lacks, so its saved log doesn't show what it had in memory.
    if (lastIndex(logBefore) < applied && applied > index) return;
    // Continue only if this turn installed this snapshot.
    if (logAfter.base === logBefore.base || logAfter.base !== index) return;
    if (logAfter.baseTerm !== term) {
      this.blame(
        "positions-count-the-snapshot",
        save,
        { kind: "installs-wrong-term", index, term, wrongTerm: logAfter.baseTerm },
        { index },
      );
    }
    this.checkLaterEntries(change, term);
  }

  private checkLaterEntries({ save, logBefore, logAfter }: DiskChange, term: number): void {
    const index = logAfter.base;
    const ownTerm = termOfEntry(logBefore, index);
    if (ownTerm === term && lastIndex(logAfter) < lastIndex(logBefore)) {
      this.blame("snapshot-replaces-its-prefix", save, discardedEntries(logBefore, logAfter), { index });
    } else if (ownTerm !== undefined && ownTerm !== term && lastIndex(logAfter) > index) {
      this.blame("snapshot-replaces-its-prefix", save, { kind: "conflict-outlasts-install", index }, { index });
    }
  }
}

/** The first save of a turn, and the saved log before and after that turn. */
interface DiskChange {
  save: EventOf<"save">;
  logBefore: SavedState;
  logAfter: SavedState;
}

/** Whether a message that carries a snapshot also carries the entries after it. */
function hasEntries({ args }: EventOf<"send">): boolean {
  return listsIn(parseJson(args)).some(({ items }) => items.some(([, item]) => typeof item === "object"));
}
