import { nameIn, type EventOf, type NodeId } from "../engine/trace/event";
import type { ViolationDetails, Law } from "./law";

/** How far one server has applied the log. */
interface ApplyProgress {
  /** The highest index applied since the last boot. Undefined after a boot from a snapshot whose index is unknown. */
  applied: number | undefined;
  /** The index of the last snapshot that the server delivered since that boot. */
  covered?: number;
  /** The snapshot on the server's disk, if any. */
  saved: string | undefined;
  /** The snapshot that the server booted from, if any. */
  booted: string | undefined;
}

/**
 * Checks that entries are applied in log order, with no gaps or repeats between two boots (Raft §5.3). A service starts
 * from the snapshot that it finds at boot. Any other delivered snapshot must be ahead of the applied entries (Raft §7).
 * The tester knows a snapshot's index only if it created the snapshot (Lab 2D). In Lab 3 the service creates it, so the
 * law trusts the first index applied after a boot from a snapshot.
 */
export const appliedInOrder: Law = {
  name: "applied-in-order",
  title: "Entries are applied in order, each once",
  source: "Raft §5.3, §7",
  kind: "wrong result",
  watches: ["boot", "snapshot", "save", "apply", "applySnapshot"],
  fold: (run) => {
    const progress = new Map<NodeId, ApplyProgress>();
    const snapshotIndices = new Map<string, number>();
    /** The highest index that any server has applied. */
    let highest = 0;
    return (event) => {
      switch (event.kind) {
        case "boot": {
          const saved = progress.get(event.server)?.saved;
          const applied = saved === undefined ? 0 : snapshotIndices.get(saved);
          progress.set(event.server, { applied, saved, booted: saved });
          return undefined;
        }
        case "snapshot":
          snapshotIndices.set(event.snapshot, event.index);
          return undefined;
        case "save":
          if (event.snapshot !== undefined) progress.get(event.server)!.saved = event.snapshot;
          return undefined;
        case "apply": {
          const serverProgress = progress.get(event.server)!;
          const isNext = event.index - 1 === serverProgress.applied && event.index - 1 <= highest;
          // The name is needed only for a violation, and formatting it costs more than the check, so skip it for an
          // entry that is in order.
          const name = isNext ? "" : nameIn(run, event.server);
          const violation =
            checkApply(serverProgress, event, highest + 1, name) ?? checkUpperBound(event, highest + 1, name);
          highest = Math.max(highest, event.index);
          return violation;
        }
        case "applySnapshot": {
          const name = nameIn(run, event.server);
          const violation = checkSnapshot(progress.get(event.server)!, event, name);
          // In a Raft-only run, leave this check to `snapshotsCoverWhatWasApplied`, which knows each index and gives a
          // better message.
          return violation ?? (run.role !== "raft" ? checkUpperBound(event, highest, name) : undefined);
        }
        default:
          return undefined;
      }
    };
  },
};

/**
 * Checks that an entry directly follows the last one that its server applied, and updates `progress`.
 *
 * @param maxIndex the highest index that any server may apply now
 */
function checkApply(
  progress: ApplyProgress,
  { server, index }: EventOf<"apply">,
  maxIndex: number,
  name: string,
): ViolationDetails | undefined {
  const expected = progress.applied === undefined ? index : progress.applied + 1;
  progress.applied = Math.max(index, expected - 1);
  if (index === expected) return undefined;
  const details = { servers: [server], expected: `index ${expected}`, got: `index ${index}` };
  // A `clause` names a part of the law that a course may choose not to check, in which case the run continues. Time
  // limits grow with the index, so a gap that goes beyond `maxIndex` gets no clause, and always ends the run.
  if (index > expected)
    return { ...details, what: `${name} skips an entry.`, ...(index <= maxIndex && { clause: "gap" }) };
  const isCovered = index > 0 && index <= (progress.covered ?? 0);
  const what = `${name} applies index ${index} ${isCovered ? "after a snapshot that covers it" : "a second time"}.`;
  // No entry has an index below 1, so such an index repeats none.
  return { ...details, what, ...(index > 0 && { clause: "repeated-entry" }) };
}

/**
 * Checks that a delivered snapshot is ahead of the entries that its server has applied, and updates `progress`. A
 * server may deliver the snapshot that it booted from.
 */
function checkSnapshot(
  progress: ApplyProgress,
  { server, index, snapshot }: EventOf<"applySnapshot">,
  name: string,
): ViolationDetails | undefined {
  const { applied = 0, booted } = progress;
  progress.applied = Math.max(applied, index);
  progress.covered = index;
  if (index > applied || snapshot === booted) return undefined;
  progress.applied = index;
  return {
    clause: "old-snapshot",
    servers: [server],
    what: `${name} delivers a snapshot of entries that it has already applied, which would roll the service back.`,
    expected: `a snapshotIndex above ${applied}`,
    got: `snapshotIndex ${index}`,
  };
}

/** Reports an entry or snapshot whose index is above `maxIndex`. */
function checkUpperBound(
  { kind, server, index }: EventOf<"apply" | "applySnapshot">,
  maxIndex: number,
  name: string,
): ViolationDetails | undefined {
  if (index <= maxIndex) return undefined;
  const what =
    kind === "apply"
      ? `${name} applies index ${index}, but no server has ever applied the entry before it.`
      : `${name} delivers a snapshot of the entries up to index ${index}, but no server has ever applied all of them.`;
  return {
    servers: [server],
    what,
    expected: `an index of at most ${maxIndex}`,
    got: `index ${index}`,
  };
}
