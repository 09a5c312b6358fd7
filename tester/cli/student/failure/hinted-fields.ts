/**
 * Maps each Raft rule to the fields of the paper's Figure 2 that it concerns, so that `raftlab hint` can tell a student
 * which fields to look at.
 */
import type { Broken } from "../../../explain/diagnosis";
import type { Subcase } from "../../../explain/finding";
import { RULES, type RuleName } from "../../../explain/raft/rule";

const FIELDS: Readonly<Partial<Record<RuleName, readonly string[]>>> = {
  "one-vote-a-term": ["votedFor"],
  "vote-kept-in-its-term": ["votedFor", "currentTerm"],
  "vote-for-up-to-date-logs": ["lastLogTerm", "lastLogIndex"],
  "request-vote-tells-the-own-log": ["lastLogTerm", "lastLogIndex"],
  "majority-elects": ["voteGranted"],
  "higher-term-adopted": ["currentTerm"],
  "lower-term-refused": ["term", "currentTerm"],
  "terms-only-grow": ["currentTerm"],
  "leader-steps-down": ["currentTerm"],
  "append-tells-the-own-log": ["prevLogIndex", "prevLogTerm", "entries"],
  "previous-entry-checked": ["prevLogIndex", "prevLogTerm"],
  "no-vote-unasked": ["votedFor"],
  "one-entry-a-command": ["log"],
  "applied-as-sent": ["log"],
  "refusal-changes-nothing": ["log", "commitIndex"],
  "conflicts-removed": ["log"],
  "matching-entries-kept": ["log"],
  "entries-stored-as-sent": ["log"],
  "commit-to-the-last-new-entry": ["commitIndex", "leaderCommit"],
  "majority-commits": ["matchIndex", "commitIndex"],
  "own-term-commits": ["commitIndex", "currentTerm"],
  "match-index-is-acknowledged": ["matchIndex"],
  "applied-once-in-order": ["lastApplied"],
  "command-stays-as-taken": ["log"],
  "saved-before-answered": ["currentTerm", "votedFor", "log"],
  "old-snapshots-ignored": ["lastIncludedIndex", "lastApplied"],
  "snapshot-replaces-its-prefix": ["lastIncludedIndex", "log"],
  "positions-count-the-snapshot": ["lastIncludedIndex", "lastIncludedTerm"],
};

/** These cases concern other fields than their rule as a whole. */
const FIELDS_OF_SUBCASE: Readonly<Partial<Record<Subcase, readonly string[]>>> = {
  "unsaved-term": ["currentTerm"],
  "unsaved-vote": ["votedFor"],
  "unsaved-snapshot": ["lastIncludedIndex"],
};

/** Returns a rule's fields. The list is empty if the rule concerns no field or belongs to another protocol. */
export function fieldsOf({ rule, source, subcase }: Pick<Broken, "rule" | "source" | "subcase">): readonly string[] {
  const name = rule as RuleName;
  const fields = FIELDS[name];
  // Another protocol may have a rule of the same name.
  if (fields === undefined || RULES[name].source !== source) return [];
  return (subcase && FIELDS_OF_SUBCASE[subcase]) ?? fields;
}
