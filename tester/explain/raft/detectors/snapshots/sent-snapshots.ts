/** Checks that a leader sends a saved snapshot with that snapshot's index and term (Raft §7, Figure 13). */
import type { EventOf, NodeId } from "../../../../engine/trace/event";
import type { InstallRequest } from "../../message";
import type { ObservedNode } from "../../observed-node";
import type { SavedState } from "../../saved-state";
import type { World } from "../../world";
import { Detector, type Scene } from "../detector";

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
