/** Rules that a mutant breaks in addition to its planted one. Naming any of them is also correct. */
import type { Mutant, RuleName } from "./change";

/** For each rule, the other rules that are necessarily broken with it. */
const BY_RULE: Readonly<Partial<Record<RuleName, readonly RuleName[]>>> = {
  // A server that forgets its vote can vote again.
  "vote-kept-in-its-term": ["one-vote-a-term"],
  // If a vote is lost in a crash, it wasn't restored, and the server can vote again.
  "vote-survives-a-crash": ["restored-as-saved", "one-vote-a-term"],
  // Becoming a follower is part of adopting a higher term.
  "leader-steps-down": ["higher-term-adopted", "only-leaders-append"],
  "higher-term-adopted": ["no-vote-unasked"],
  "commit-index-only-grows": ["applied-once-in-order"],
  "conflicts-removed": ["applied-as-sent"],
  "entries-stored-as-sent": ["applied-as-sent", "one-entry-a-command"],
  // Counting stale replies produces a false majority.
  "stale-replies-ignored": ["majority-elects", "majority-commits"],
  "match-index-is-acknowledged": ["majority-commits"],
  "commit-to-the-last-new-entry": ["majority-commits"],
};

/** Additional broken rules that apply only to a particular mutant. */
const BY_BUG: Readonly<Record<string, readonly RuleName[]>> = {
  "higher-term-keeps-vote": ["vote-where-it-is-free"],
  "votes-in-a-past-term": ["one-vote-a-term"],
  "stale-append-refused-and-stored": ["lower-term-refused"],
  "refused-and-stored": ["previous-entry-checked"],
  // The vote is still in memory, so only the save lacks it.
  "vote-not-saved-with-a-snapshot": ["saved-before-answered"],
  "actor-vote-not-saved-with-a-snapshot": ["saved-before-answered"],
  // Stale state on disk has an old term or an old snapshot.
  "old-save-overwrites-a-vote": ["terms-only-grow"],
  "old-save-overwrites-a-snapshot": ["old-snapshots-ignored"],
  // A server that miscounts log positions votes for outdated logs and reports wrong indices.
  "vote-compares-entries-left": ["vote-for-up-to-date-logs"],
  "empty-log-after-a-snapshot-has-term-zero": ["vote-for-up-to-date-logs"],
  "index-moved-before-the-log-is-cut": ["start-keeps-its-word"],
  "last-included-term-not-saved": ["restored-as-saved"],
  "restart-applies-the-whole-log": ["restored-as-saved"],
  "snapshot-covers-what-is-only-handed-up": ["restored-as-saved"],
  "match-index-from-the-newer-snapshot": ["snapshot-sent-where-entries-are-gone"],
  // A matchIndex that is too high keeps the leader from backing up, or from counting later replies.
  "snapshot-reply-moves-match-to-the-log-end": ["next-index-backs-up"],
  "lost-answer-never-asked-again": ["majority-commits"],
  // A server that answers a retried get differently hasn't stored the first result.
  "retried-get-reads-nothing": ["operation-executed-once"],
};

/** Returns all rules that a mutant breaks, starting with the planted one. */
export function rulesBrokenBy({ name, rule }: Mutant): RuleName[] {
  return [rule, ...(BY_RULE[rule] ?? []), ...(BY_BUG[name] ?? [])];
}
