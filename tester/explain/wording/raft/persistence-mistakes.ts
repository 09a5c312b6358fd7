/** Words the mistakes in saving and restoring state. */
import type { PersistenceMistake } from "../../raft/detectors/mistakes";
import type { MistakeWording } from "../wording";

export const PERSISTENCE_MISTAKES: MistakeWording<PersistenceMistake> = {
  /** S0 still has index 3 in memory, but saves a log that ends at index 2 */
  "save-lacks-entry": ({ index, savedEnd }, { server }) =>
    `${server} still has index ${index} in memory, but saves a log that ends at index ${savedEnd}`,
  /** S0 still has its vote for S1 in term 2 in memory, but saves its state without it */
  "save-lacks-vote": ({ term, votedFor }, { server, name }) =>
    `${server} still has its vote for ${name(votedFor)} in term ${term} in memory, but saves its state without it`,
  /** S0 had saved term 2, but starts in term 0 after its restart */
  "term-not-restored": ({ savedTerm, term }, { server }) =>
    `${server} had saved term ${savedTerm}, but starts in term ${term} after its restart`,
  /** S0 had saved its log up to index 3, but saves it only up to index 0 after its restart */
  "log-not-restored": ({ index, savedEnd }, { server }) =>
    `${server} had saved its log up to index ${index}, but saves it only up to index ${savedEnd} after its restart`,
  /** S0 had saved index 1 with term 1, but saves it with term 2 after its restart */
  "entry-not-restored": ({ index, savedTerm, term }, { server }) =>
    `${server} had saved index ${index} with term ${savedTerm}, but saves it with term ${term} after its restart`,
  /** S0 replies to S1 in term 2, but hasn't saved that term */
  "term-unsaved": ({ to, term }, { server, name }) =>
    `${server} replies to ${name(to)} in term ${term}, but hasn't saved that term`,
  /** S0 grants S1 its vote in term 2, but hasn't saved the vote */
  "vote-unsaved": ({ to, term }, { server, name }) =>
    `${server} grants ${name(to)} its vote in term ${term}, but hasn't saved the vote`,
  /** S0 acknowledges S1's snapshot up to index 9, but its saved snapshot ends at index 0 */
  "snapshot-unsaved": ({ to, index, savedEnd }, { server, name }) =>
    `${server} acknowledges ${name(to)}'s snapshot up to index ${index}, but its saved snapshot ends at index ${savedEnd}`,
};
