/** Words the mistakes in keeping a log, in memory and on disk. */
import { brief } from "../../../engine/trace/brief";
import type { LogMistake, PersistenceMistake } from "../../raft/detectors/mistakes";
import type { LogEnd } from "../../raft/message";
import { termOfEntry, lastIndex, type SavedState } from "../../raft/saved-state";
import type { MistakeWording } from "../wording";
import { describePosition } from "./positions";

export const LOG_MISTAKES: MistakeWording<LogMistake> = {
  /** S0 replies with success to S1 for entries after index 2 (term 1), but its saved log ends at index 1 */
  "previous-entry-not-saved": ({ from, previous, saved }, { server, name }) =>
    `${server} replies with success to ${name(from)} for entries after index ${describePosition(previous)}, but ${describeSaved(saved, previous)}`,
  /** S0 replies with success to S1 for index 2 (term 2), but its saved entry at that index has term 1 */
  "new-entry-not-saved": ({ from, entry, saved }, { server, name }) =>
    `${server} replies with success to ${name(from)} for index ${describePosition(entry)}, but ${describeSaved(saved, entry)}`,
  /** S0 receives "x" for index 2 from S1, but saves "y" there */
  "saves-other-command": ({ from, index, sent, own }, { server, name }) =>
    `${server} receives ${brief(sent)} for index ${index} from ${name(from)}, but saves ${brief(own)} there`,
  /** S0 receives "x" for index 2 from S1, but applies "y" there */
  "applies-other-command": ({ from, index, sent, own }, { server, name }) =>
    `${server} receives ${brief(sent)} for index ${index} from ${name(from)}, but applies ${brief(own)} there`,
  /** S0 truncates its log from index 3 to 2, although S1's entries up to index 2 match its own */
  "matching-entries-cut": ({ from, oldEnd, newEnd, sentEnd }, { server, name }) =>
    `${server} truncates its log from index ${oldEnd} to ${newEnd}, although ${name(from)}'s entries up to index ${sentEnd} match its own`,
  /**
   * S0 had saved entries up to index 2 and receives entries up to index 2 from S1, but saves a log that ends at index 4
   */
  "log-too-long": ({ from, oldEnd, newEnd, sentEnd }, { server, name }) =>
    `${server} had saved entries up to index ${oldEnd} and receives entries up to index ${sentEnd} from ${name(from)}, but saves a log that ends at index ${newEnd}`,
  /** S0 rejects the entries that S1 sends after index 3 in term 2, but saves a new entry at index 2 (term 2) */
  "rejected-entry-saved": ({ from, request, entry }, { server, name }) =>
    `${server} rejects the entries that ${name(from)} sends after index ${request.prevLogIndex} in term ${request.term}, but saves a new entry at index ${describePosition(entry)}`,
  /** S0 overwrites index 2 with an entry from S1, but keeps the entries that followed the old one */
  "entries-kept-after-conflict": ({ from, index }, { server, name }) =>
    `${server} overwrites index ${index} with an entry from ${name(from)}, but keeps the entries that followed the old one`,
  /** S0 rejects S1's AppendEntries after index 5, but truncates its log from index 3 to 0 */
  "cut-on-rejection": ({ from, prevLogIndex, oldEnd, newEnd }, { server, name }) =>
    `${server} rejects ${name(from)}'s AppendEntries after index ${prevLogIndex}, but truncates its log from index ${oldEnd} to ${newEnd}`,
  /** S0 truncates its log from index 3 to 2, although no entry from S1 conflicts with index 3 */
  "cut-without-conflict": ({ from, oldEnd, newEnd }, { server, name }) =>
    `${server} truncates its log from index ${oldEnd} to ${newEnd}, although no entry from ${name(from)} conflicts with index ${newEnd + 1}`,
  /**
   * S0 replies with success to S1 for entries after index 2 (term 1), but has sent or confirmed entries only up to
   * index 1
   */
  "previous-entry-never-reported": ({ from, previous, ownTerm, ownEnd }, { server, name }) => {
    const known =
      ownTerm === undefined ? `entries only up to index ${ownEnd}` : `an entry with term ${ownTerm} at that index`;
    return `${server} replies with success to ${name(from)} for entries after index ${describePosition(previous)}, but has sent or confirmed ${known}`;
  },
  /**
   * S0 confirmed index 3, then accepted a message that ends at index 2, and now rejects S1's AppendEntries after index
   * 3
   */
  "confirmed-entry-dropped": ({ from, index, shortEnd }, { server, name }) =>
    `${server} confirmed index ${index}, then accepted a message that ends at index ${shortEnd}, and now rejects ${name(from)}'s AppendEntries after index ${index}`,
  /** S0, leader of term 1, saves {"n":2} at index 1, where it had saved {"n":1} */
  "saved-command-changed": ({ term, index, before, after }, { server }) =>
    `${server}, leader of term ${term}, saves ${brief(after)} at index ${index}, where it had saved ${brief(before)}`,
  /** S0 saves "x" at index 1, and again at index 2 */
  "command-saved-twice": ({ command, first, index }, { server }) =>
    `${server} saves ${brief(command)} at index ${first}, and again at index ${index}`,
  /** S0 tells S1 that index 2 has term 2, but its saved entry at that index has term 1 */
  "sends-other-term": ({ to, index, sentTerm, savedTerm }, { server, name }) =>
    `${server} tells ${name(to)} that index ${index} has term ${sentTerm}, but its saved entry at that index has term ${savedTerm}`,
  /** S0 tells S1 that index 2 has "x", but it has saved "y" there */
  "sends-other-command": ({ to, index, sent, own, isSaved }, { server, name }) =>
    `${server} tells ${name(to)} that index ${index} has ${brief(sent)}, but it has ${isSaved ? "saved" : "applied"} ${brief(own)} there`,
  /** S0 tells S1 that index 2 has "x", but it has sent that command for index 1 */
  "command-sent-twice": ({ to, command, first, index }, { server, name }) =>
    `${server} tells ${name(to)} that index ${index} has ${brief(command)}, but it has sent that command for index ${first}`,
  /** S0 accepted "x" at index 2 in term 2, but saves it at index 2 with term 1 */
  "started-entry-moved": ({ command, promised, saved }, { server }) =>
    `${server} accepted ${brief(command)} at index ${promised.index} in term ${promised.term}, but saves it at index ${saved.index} with term ${saved.term}`,
  /** start returned index 2 for "x", but S0 applies that command at index 1 */
  "applied-at-other-index": ({ command, promised, index }, { server }) =>
    `start returned index ${promised} for ${brief(command)}, but ${server} applies that command at index ${index}`,
  /** S0 returns isLeader: false from start, but saves the command at index 1 anyway */
  "refused-command-saved": ({ index }, { server }) =>
    `${server} returns isLeader: false from start, but saves the command at index ${index} anyway`,
};

function describeSaved(log: SavedState, { index }: LogEnd): string {
  const term = termOfEntry(log, index);
  if (term === undefined) return `its saved log ends at index ${lastIndex(log)}`;
  return `its saved entry at that index has term ${term}`;
}

/** Words the mistakes in saving and restoring state. */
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
