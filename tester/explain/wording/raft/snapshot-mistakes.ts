/** Words the mistakes in taking, sending and installing snapshots. */
import type { SnapshotMistake } from "../../raft/detectors/mistakes";
import type { MistakeWording } from "../wording";
import { entriesText } from "./positions";

export const SNAPSHOT_MISTAKES: MistakeWording<SnapshotMistake> = {
  /** S0, which has applied up to index 9, delivers a snapshot that ends at index 5 to its service */
  "old-snapshot-delivered": ({ index, applied }, { server }) =>
    `${server}, which has applied up to index ${applied}, delivers a snapshot that ends at index ${index} to its service`,
  /** S0 treats index 5, the last one that a snapshot covers, as an entry with term 3, but its term is 2 */
  "installs-wrong-term": ({ index, term, wrongTerm }, { server }) =>
    `${server} treats index ${index}, the last one that a snapshot covers, as an entry with term ${wrongTerm}, but its term is ${term}`,
  /** S0 saves term 3 for index 5, the last one that its snapshot covers, but that entry had term 2 */
  "compacts-with-wrong-term": ({ index, term, wrongTerm }, { server }) =>
    `${server} saves term ${wrongTerm} for index ${index}, the last one that its snapshot covers, but that entry had term ${term}`,
  /** S0 sends a snapshot up to index 5 with lastIncludedTerm 3, but has saved term 2 for it */
  "sends-wrong-term": ({ index, term, wrongTerm }, { server }) =>
    `${server} sends a snapshot up to index ${index} with lastIncludedTerm ${wrongTerm}, but has saved term ${term} for it`,
  /** S0 installs a snapshot up to index 5 and discards the entry at index 6, although its log matches the snapshot */
  "matching-entries-discarded": ({ index, oldEnd, newEnd }, { server }) =>
    `${server} installs a snapshot up to index ${index} and discards ${entriesText(newEnd + 1, oldEnd)}, although its log matches the snapshot`,
  /** S0 keeps entries after index 5, although its entry at that index has a different term than the snapshot */
  "conflict-outlasts-install": ({ index }, { server }) =>
    `${server} keeps entries after index ${index}, although its entry at that index has a different term than the snapshot`,
  /** S0 had saved entries up to index 7 and compacts its log up to index 5, but saves fewer entries after that index */
  "compaction-changes-entries": ({ index, oldEnd, hasFewer }, { server }) =>
    `${server} had saved entries up to index ${oldEnd} and compacts its log up to index ${index}, but saves ${hasFewer ? "fewer" : "different"} entries after that index`,
  /** S0 saves a log that starts after index 5, but passes no snapshot to the persister with it */
  "compacts-without-snapshot": ({ base }, { server }) =>
    `${server} saves a log that starts after index ${base}, but passes no snapshot to the persister with it`,
  /** S0 saves a snapshot up to index 5 with a log that starts after index 0 */
  "snapshot-ahead-of-log": ({ index, base }, { server }) =>
    `${server} saves a snapshot up to index ${index} with a log that starts after index ${base}`,
  /** S0 already has a snapshot up to index 9, but trims its log again when it receives one up to index 5 */
  "trims-again": ({ index, base }, { server }) =>
    `${server} already has a snapshot up to index ${base}, but trims its log again when it receives one up to index ${index}`,
  /** S0 had saved a log that starts after index 5, but saves one that starts after index 0 after its restart */
  "base-not-restored": ({ oldBase, base }, { server }) =>
    `${server} had saved a log that starts after index ${oldBase}, but saves one that starts after index ${base} after its restart`,
  /** S0, whose snapshot ends at index 9, goes back to one that ends at index 5 */
  "snapshot-goes-back": ({ oldBase, base }, { server }) =>
    `${server}, whose snapshot ends at index ${oldBase}, goes back to one that ends at index ${base}`,
  /** S0 saves the command from index 5 at index 6, although its snapshot up to index 5 covers that entry */
  "compacted-entry-returns": ({ base, appliedAt, savedAt }, { server }) =>
    `${server} saves the command from index ${appliedAt} at index ${savedAt}, although its snapshot up to index ${base} covers that entry`,
  /** S0 sends a snapshot that ends at index 5, but labels it index 7 */
  "snapshot-mislabeled": ({ index, sentIndex }, { server }) =>
    `${server} sends a snapshot that ends at index ${index}, but labels it index ${sentIndex}`,
};
