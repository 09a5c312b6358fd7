/**
 * The Raft rules that a program can break, which the diagnosis of a failed run cites. They come from Figure 2 and the
 * sections that it refers to.
 */
import { rule, type Rule } from "../diagnosis";
import type { Finding, Findings } from "../finding";
import type { SharedMistake } from "../shared-mistake";
import type { RaftMistake } from "./detectors/mistakes";

export const RULES = {
  // Elections
  "one-vote-a-term": rule(
    "Raft §5.2, Figure 2 (RequestVote 2)",
    "a server must vote for at most one candidate in a term",
  ),
  "vote-kept-in-its-term": rule("Raft §5.1, §5.2", "a server must keep its vote for as long as it stays in its term"),
  "vote-survives-a-crash": rule(
    "Raft §5.2, Figure 2 (votedFor)",
    "a vote must last for the whole term, even across a restart: the server must save it, read it back, and check it before voting again",
  ),
  "vote-for-up-to-date-logs": rule(
    "Raft §5.4.1, Figure 2 (RequestVote 2)",
    "a server must vote only for a candidate whose log is at least as up to date as the log that the voter has saved or confirmed",
  ),
  "no-vote-unasked": rule(
    "Raft §5.2, Figure 2 (votedFor)",
    "a server's vote from an earlier term must not carry over to a new term",
  ),
  "request-vote-tells-the-own-log": rule(
    "Raft §5.4.1, Figure 2 (RequestVote)",
    "a candidate must send the index and term of the last entry that it has saved or confirmed",
  ),
  "majority-elects": rule(
    "Raft §5.2, Figure 2 (Candidates)",
    "a candidate must become leader when a majority of the whole cluster has voted for it in this term, and not before",
  ),
  "higher-term-adopted": rule(
    "Raft §5.1, Figure 2 (All Servers)",
    "a server that sees a higher term must adopt it, and become a follower that hasn't voted yet",
  ),
  "lower-term-refused": rule(
    "Raft §5.1, Figure 2 (AppendEntries 1, RequestVote 1)",
    "a server must reject requests from a lower term",
  ),
  "one-current-term": rule("Raft §5.1", "a server's messages and getState must report the same current term"),
  "terms-only-grow": rule("Raft §5.1, Figure 2 (currentTerm)", "a server's term must never decrease"),
  "timer-reset-by-the-right-things": rule(
    "Raft §5.2, Figure 2 (Followers)",
    "the election timer must be reset by only two messages: one from the current leader, and a vote request that the server grants",
  ),
  "leader-steps-down": rule(
    "Raft §5.1, Figure 2 (All Servers)",
    "a leader that learns of a higher term must become a follower",
  ),
  "only-leaders-append": rule(
    "Raft §5.2",
    "a server must send AppendEntries only in a term that it leads, according to getState",
  ),
  "leader-leads-on": rule(
    "Raft §5.2, Figure 2 (Leaders)",
    "a leader must stay leader until it learns of a higher term, even if its own election timer fires",
  ),

  // The log
  "append-tells-the-own-log": rule(
    "Raft §5.3, Figure 2 (AppendEntries)",
    "a leader's AppendEntries, its saved state and the entries it applies must all describe the same log",
  ),
  "previous-entry-checked": rule(
    "Raft §5.3, Figure 2 (AppendEntries 2)",
    "a follower must accept entries only if it has already stored the leader's entry at prevLogIndex",
  ),
  "refusal-changes-nothing": rule(
    "Raft §5.3, Figure 2 (AppendEntries 1, 2)",
    "a rejected AppendEntries must change neither the log nor the commit index",
  ),
  "conflicts-removed": rule(
    "Raft §5.3, Figure 2 (AppendEntries 3)",
    "if an entry conflicts with a new one, the follower must remove it and all entries after it",
  ),
  "matching-entries-kept": rule(
    "Raft §5.3, Figure 2 (AppendEntries 3)",
    "a follower must remove nothing unless there is a conflict, so a late message can't shorten its log",
  ),
  "entries-stored-as-sent": rule(
    "Raft §5.3, Figure 2 (AppendEntries 4)",
    "a follower must store and save new entries as they were sent, before it replies with success",
  ),
  "one-entry-a-command": rule(
    "Raft §5.3",
    "a command that was passed to start once must appear in a log only once",
    "start",
  ),
  "applied-as-sent": rule("Raft §5.3", "a follower must apply the command that its leader sends for that index"),
  "commit-to-the-last-new-entry": rule(
    "Raft §5.3, Figure 2 (AppendEntries 5)",
    "a follower must apply entries up to leaderCommit, but not past the last new entry",
  ),
  "majority-commits": rule(
    "Raft §5.3, Figure 2 (Leaders)",
    "a leader must apply an entry only after a majority has confirmed it in this term",
  ),
  "own-term-commits": rule(
    "Raft §5.4.2, Figure 8",
    "a leader must apply an entry from an older term only after a majority has confirmed one from the leader's term",
  ),
  "match-index-is-acknowledged": rule(
    "Raft Figure 2 (matchIndex)",
    "a follower must confirm only the entries it was sent, and matchIndex must record that confirmation, not a log's current length",
  ),
  "applied-once-in-order": rule(
    "Raft §5.3, Figure 2 (All Servers)",
    "every server must apply every committed entry once, in log order",
  ),
  "start-keeps-its-word": rule(
    "Raft §5.3",
    "start must accept a command only on the leader, and return the index and term of its entry",
    "start",
  ),
  "command-stays-as-taken": rule(
    "Raft §5.3",
    "a command must not change after start accepts it: modifying the object later modifies the log",
    "start",
  ),
  "log-holds-commands-alone": rule(
    "Raft §5.3",
    "Raft must apply only commands that were passed to start, never entries of its own",
    "start",
  ),

  // Persistence
  "saved-before-answered": rule(
    "Raft §5.5, Figure 2 (Persistent state)",
    "a server must save its term, vote and log before it sends a message that depends on them",
  ),
  "restored-as-saved": rule(
    "Raft §5.5, Figure 2 (Persistent state)",
    "after a restart, a server must continue with the term, vote, log and snapshot that it saved, and reapply the entries after its snapshot",
  ),

  // Snapshots
  "old-snapshots-ignored": rule("Raft §7, Figure 13", "an old snapshot must never roll a server back"),
  "snapshot-replaces-its-prefix": rule(
    "Raft §7, Figure 13 (6, 7)",
    "a snapshot must replace the entries that it covers, and later entries may stay only if the log matches it",
  ),
  "positions-count-the-snapshot": rule(
    "Raft §7",
    "a snapshot must keep the index and term of its last entry, and the log must continue from there",
  ),
  "snapshot-saved-with-its-state": rule(
    "Raft §7",
    "a server must pass a snapshot to the persister together with the matching Raft state",
  ),

  // The key/value service
  "operation-executed-once": rule(
    "Raft §8",
    "an operation must be executed once, no matter how often its clerk retries",
  ),
  "answered-when-applied": rule(
    "Raft §8",
    "a server must reply to an operation only if it passed the operation to start, and only after it is applied",
    "start",
  ),
  "reads-see-all-writes": rule("Raft §8", "a read must see every write that completed before the read began"),
  "operations-mean-what-they-say": rule(
    "Raft §8",
    "a get must return the value, a put must replace it, an append must add to it, and a key that was never written must be empty",
  ),
  "waiters-woken": rule("Raft §8", "a server must reply to its waiting requests when it loses leadership"),
  "clerk-tries-on": rule("Raft §8", "a clerk must try one server after another until one completes its operation"),
  "snapshot-holds-the-service": rule(
    "Raft §7, §8",
    "a snapshot must hold the service's whole state, including the duplicate table, and the service must load it at boot and whenever one arrives",
  ),

  // The program itself
  "requests-are-answered": rule("", "a handler must reply to every request, and its reply must say yes or no"),
  "no-error": rule("", "an error must not escape from a handler or from any other code"),
  "silent-when-killed": rule("", "after kill(), a server must not send, save or apply anything"),
} satisfies Record<string, Rule>;

export type RuleName = keyof typeof RULES;

export type RaftFinding = Finding<RuleName, RaftMistake | SharedMistake>;
export type RaftFindings = Findings<RuleName, RaftMistake>;
