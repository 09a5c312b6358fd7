/**
 * Raft rules that the diagnosis never names, because no single event can prove a violation. The bank and the hunts use
 * them to classify bugs.
 */
import { rule, type Rule } from "../../tester/explain/diagnosis";
import { RULES } from "../../tester/explain/raft/rule";
import { TIMING_RULES } from "../../tester/explain/timing-rule";

const UNWITNESSED_RULES = {
  "vote-where-it-is-free": rule(
    "Raft §5.2, Figure 2 (RequestVote 2)",
    "a server that hasn't voted in a term votes for a candidate whose log is up to date",
  ),
  "stale-replies-ignored": rule(
    "Raft §5.1, Figure 2",
    "a reply counts only if the server still has the term and the role in which it sent the request",
  ),
  "candidate-tries-again": rule(
    "Raft §5.2, Figure 2 (Followers, Candidates)",
    "when its election timer expires, a server starts an election in a new term, and keeps trying until there is a leader",
  ),
  "heartbeats-keep-the-peace": rule(
    "Raft §5.2, Figure 2 (Leaders)",
    "a leader's heartbeats reach every follower often enough, and each one resets the follower's timer",
  ),
  "candidate-yields": rule(
    "Raft §5.2, Figure 2 (Candidates)",
    "a candidate that hears from the leader of its term becomes a follower",
  ),
  "commit-index-only-grows": rule("Raft Figure 2 (commitIndex)", "commitIndex never goes back"),
  "commit-told-to-followers": rule(
    "Raft §5.3, Figure 2 (AppendEntries)",
    "followers learn what is committed from the next AppendEntries, which may be a heartbeat",
  ),
  "next-index-backs-up": rule(
    "Raft §5.3, Figure 2 (Leaders)",
    "a leader resends entries until the follower has stored them, and lowers nextIndex after a log mismatch",
  ),
  "sends-in-measure": rule("Raft §5.3", "a server doesn't resend the same message needlessly or without a pause"),
  "snapshot-sent-where-entries-are-gone": rule(
    "Raft §7, Figure 13",
    "a follower that needs discarded entries gets the snapshot, and then the entries after it",
  ),
  "log-cut-at-the-snapshot": rule("Raft §7", "the log drops the entries that a snapshot covers"),
  "state-from-the-log-alone": rule(
    "Raft §2, Figure 1",
    "the service's state follows from the log: every server executes every operation in the same way",
  ),
  "snapshot-when-asked-for": rule(
    "Raft §7",
    "every server trims its log when the saved state approaches maxRaftState, and never if there is no limit",
  ),
} satisfies Record<string, Rule>;

/** Every rule that a buggy Raft or its service may break. */
export const ALL_RULES = { ...RULES, ...TIMING_RULES, ...UNWITNESSED_RULES };
