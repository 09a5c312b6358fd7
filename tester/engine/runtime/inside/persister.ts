import { emit } from "./outbox";
import { show, misuse } from "./thrown";
import { utf8Length } from "./text-encoding";

/** Creates the submission's persister. `state` and `snapshot` are the disk's contents at boot. */
export function newPersister(state: string | undefined, snapshot: string | undefined): object {
  /** The cached size of `state` in UTF-8 bytes, or −1 if it hasn't been computed. */
  let sizeBytes = -1;
  return {
    save(raftState: unknown, newSnapshot?: unknown): void {
      if (typeof raftState !== "string") throw misuse(`persister.save needs a string, but got ${show(raftState)}`);
      if (newSnapshot !== undefined && typeof newSnapshot !== "string") {
        throw misuse(`persister.save needs a string as its snapshot, but got ${show(newSnapshot)}`);
      }
      emit("save", raftState, newSnapshot);
      state = raftState;
      sizeBytes = -1;
      if (newSnapshot !== undefined) snapshot = newSnapshot;
    },
    readRaftState: (): string | undefined => state,
    readSnapshot: (): string | undefined => snapshot,
    raftStateSize(): number {
      if (sizeBytes < 0) sizeBytes = state === undefined ? 0 : utf8Length(state);
      return sizeBytes;
    },
  };
}
