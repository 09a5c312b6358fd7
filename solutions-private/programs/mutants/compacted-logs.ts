/** Mutants that miscount positions in a log that starts with a snapshot. */
import type { Change, Mutant } from "../change";

/**
 * A correct follower needn't compare the term of its snapshot's last entry. A wrong term then shows only in an
 * election.
 */
const TRUSTS_ITS_SNAPSHOT: Change = {
  find: `if (index < this.lastIncludedIndex) return true;`,
  replace: `if (index <= this.lastIncludedIndex) return true;`,
};

export const compactedLogs: readonly Mutant[] = [
  {
    name: "last-applied-not-moved-by-a-snapshot",
    lab: "2d",
    sin: "A snapshot advances commitIndex but not lastApplied, so the server looks in the log for entries that the snapshot covers.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    changes: [
      {
        find: `    this.commitIndex = snapshotIndex;\n    this.lastApplied = snapshotIndex;\n`,
        replace: `    this.commitIndex = snapshotIndex;\n`,
      },
    ],
  },
  {
    name: "conflict-cut-by-the-plain-index",
    lab: "2d",
    sin: "On a conflict, a follower truncates its log without subtracting the snapshot's offset, so old entries stay.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    changes: [
      {
        find: `this.log.slice(0, index - 1 - this.lastIncludedIndex), ...`,
        replace: `this.log.slice(0, index - 1), ...`,
      },
    ],
  },
  {
    name: "conflict-looked-for-below-the-snapshot",
    lab: "2d",
    sin: "A server searches for the first entry of a conflicting term in the part of the log that a snapshot has replaced.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    changes: [{ find: `while (index > this.lastIncludedIndex + 1 && `, replace: `while (index > 1 && ` }],
  },
  {
    name: "term-of-the-own-entry-at-the-snapshot",
    lab: "2d",
    sin: "lastIncludedTerm is taken from the server's own entry at that index, which may conflict with the snapshot.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13 (lastIncludedTerm)",
    changes: [
      {
        find: `    const isPrefix = this.matches(snapshotIndex, snapshotTerm);\n`,
        replace: `    const ownTerm = snapshotIndex <= this.lastLogIndex() ? this.termAt(snapshotIndex) : snapshotTerm;\n    const isPrefix = this.matches(snapshotIndex, snapshotTerm);\n`,
      },
      {
        find: `    this.lastIncludedTerm = snapshotTerm;\n`,
        replace: `    this.lastIncludedTerm = ownTerm;\n`,
      },
    ],
  },
  {
    name: "term-of-the-last-entry-for-the-snapshot",
    lab: "2d",
    sin: "A new snapshot records the term of the log's last entry instead of the term of the last entry that it covers.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 12 (lastIncludedTerm)",
    changes: [
      {
        find: `    const term = this.termAt(index);\n    this.log = this.entriesFrom(index + 1);`,
        replace: `    const term = this.lastLogTerm();\n    this.log = this.entriesFrom(index + 1);`,
      },
    ],
  },
  {
    name: "current-term-at-the-snapshot",
    lab: "2d",
    sin: "The entry at lastIncludedIndex is given the current term, so a log that ends there looks newer than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      {
        find: `index === this.lastIncludedIndex ? this.lastIncludedTerm : this.entryAt(index).term`,
        replace: `index === this.lastIncludedIndex ? this.currentTerm : this.entryAt(index).term`,
      },
    ],
  },
  {
    name: "snapshot-sent-with-the-current-term",
    lab: "2d",
    sin: "A leader sends its current term as lastIncludedTerm, so the follower's log looks newer than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      TRUSTS_ITS_SNAPSHOT,
      { find: `lastIncludedTerm: this.lastIncludedTerm,`, replace: `lastIncludedTerm: this.currentTerm,` },
    ],
  },
  {
    name: "snapshot-installed-with-the-current-term",
    lab: "2d",
    sin: "A follower stores the leader's term as lastIncludedTerm, so its log looks newer than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      TRUSTS_ITS_SNAPSHOT,
      { find: `this.lastIncludedTerm = snapshotTerm;`, replace: `this.lastIncludedTerm = args.term;` },
    ],
  },
  {
    name: "snapshot-taken-with-the-current-term",
    lab: "2d",
    sin: "A new snapshot records the current term instead of the term of the last entry that it covers.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      TRUSTS_ITS_SNAPSHOT,
      { find: `this.lastIncludedTerm = term;`, replace: `this.lastIncludedTerm = this.currentTerm;` },
    ],
  },
  {
    name: "snapshot-restored-with-the-current-term",
    lab: "2d",
    sin: "After a restart, the snapshot's last entry has the saved current term, so the log looks newer than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      TRUSTS_ITS_SNAPSHOT,
      {
        find: `this.lastIncludedTerm = saved.lastIncludedTerm;`,
        replace: `this.lastIncludedTerm = saved.lastIncludedIndex > 0 ? saved.currentTerm : 0;`,
      },
    ],
  },
  {
    name: "snapshot-taken-without-its-term",
    lab: "2d",
    sin: "A new snapshot leaves lastIncludedTerm as it was, so a log that ends there looks older than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      TRUSTS_ITS_SNAPSHOT,
      {
        find: `this.lastIncludedTerm = term;`,
        replace: `this.lastIncludedTerm = Math.min(term, this.lastIncludedTerm);`,
      },
    ],
  },
  {
    name: "snapshot-installed-without-its-term",
    lab: "2d",
    sin: "A follower installs a snapshot but keeps its old lastIncludedTerm, so its log looks older than it is.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [TRUSTS_ITS_SNAPSHOT, { find: `    this.lastIncludedTerm = snapshotTerm;\n`, replace: `` }],
  },
  {
    name: "last-included-term-not-saved",
    lab: "2d",
    sin: "lastIncludedTerm isn't saved, so after a restart the snapshot's last entry has term 0.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    changes: [
      { find: `    this.lastIncludedTerm = saved.lastIncludedTerm;\n`, replace: `    this.lastIncludedTerm = 0;\n` },
    ],
  },
  {
    name: "index-moved-before-the-log-is-cut",
    lab: "2d",
    sin: "A server updates lastIncludedIndex first, and then uses the new offset to trim its log.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7; Students' Guide to Raft",
    changes: [
      {
        find: `    this.log = this.entriesFrom(index + 1);\n    this.lastIncludedIndex = index;\n`,
        replace: `    this.lastIncludedIndex = index;\n    this.log = this.entriesFrom(index + 1);\n`,
      },
    ],
  },
  {
    name: "vote-compares-entries-left",
    lab: "2d",
    sin:
      "A voter compares a candidate's last index with the length of its own trimmed log, ignoring the entries in its " +
      "snapshot.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.4.1, §7",
    changes: [
      {
        find: `    return args.lastLogIndex >= this.lastLogIndex();`,
        replace: `    return args.lastLogIndex >= this.log.length;`,
      },
    ],
  },
  {
    name: "late-entries-below-the-snapshot",
    lab: "2d",
    sin: "A follower stores an AppendEntries that starts inside its snapshot at the wrong position, including the covered entries.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.3, §7",
    changes: [
      {
        find: `      if (index <= this.lastIncludedIndex) continue;\n      if (index <= this.lastLogIndex() && this.termAt(index) === entry.term) continue;\n      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex),`,
        replace: `      if (this.entryAt(index)?.term === entry.term) continue;\n      this.log = [...this.log.slice(0, Math.max(0, index - 1 - this.lastIncludedIndex)),`,
      },
    ],
  },
  {
    name: "log-never-cut",
    lab: "2d",
    sin: "snapshot does nothing: the log grows forever.",
    rule: "log-cut-at-the-snapshot",
    source: "Raft §7",
    changes: [
      {
        find: `    if (index <= this.lastIncludedIndex || this.killed) return;\n`,
        replace: `    if (index !== -1 || this.killed) return;\n`,
      },
    ],
  },
  {
    name: "snapshot-handed-up-under-the-commit-index",
    lab: "2d",
    sin:
      "A leader labels the snapshot that it sends with the index and term of its last log entry instead of the " +
      "snapshot's own.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13 (lastIncludedIndex)",
    changes: [
      {
        find: `      lastIncludedIndex: this.lastIncludedIndex,\n      lastIncludedTerm: this.lastIncludedTerm,\n      data`,
        replace: `      lastIncludedIndex: this.lastLogIndex(),\n      lastIncludedTerm: this.lastLogTerm(),\n      data`,
      },
    ],
  },
  {
    name: "last-covered-entry-is-unknown",
    lab: "2d",
    sin: "A follower rejects entries that directly follow its snapshot, because it can't find the previous entry in its log.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "hashicorp/raft#205",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (after >= this.base && this.termAt(after) !== afterTerm)`,
        replace: `    const isCovered = this.base > 0 && after === this.base;
    if (isCovered || (after >= this.base && this.termAt(after) !== afterTerm))`,
      },
    ],
  },
  {
    name: "late-entries-move-behind-the-snapshot",
    lab: "2d",
    sin: "A follower stores delayed entries that its snapshot already covers as if they started right after the snapshot.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "RedisLabs/raft#49",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.take(after + 1, entries);`,
        replace: `    this.take(Math.max(after, this.base) + 1, entries);`,
      },
    ],
  },
  // S1 commits entry 11 and takes a snapshot there. Its replies to S0 are lost, so S0 keeps resending 11. S1 rejects
  // it, and S0 treats the rejections as stale. S2 crashes, and nothing more is committed.
  {
    name: "refuses-what-its-snapshot-covers",
    lab: "2d",
    sin: "A follower rejects an AppendEntries that starts inside its snapshot, instead of skipping the covered entries.",
    rule: "positions-count-the-snapshot",
    source: "Raft §5.3, §7",
    report: "scylladb/scylladb#9552",
    folder: "variants/closures",
    changes: [
      {
        find: `    if (prevLogIndex >= log.base() && !log.has(prevLogIndex, prevLogTerm)) return refuse(prevLogIndex);`,
        replace: `    if (prevLogIndex < log.base()) return { term: currentTerm, success: false, conflictIndex: log.base() + 1 };
    if (!log.has(prevLogIndex, prevLogTerm)) return refuse(prevLogIndex);`,
      },
    ],
  },
  // S1 installs S0's snapshot, and S0 crashes. S1 becomes leader. S2 also needs the snapshot, and receives it with an
  // older term. S2 rejects all entries after it, and nothing is committed.
  {
    name: "snapshot-passed-on-with-an-older-term",
    lab: "2d",
    sin:
      "A leader forwards a snapshot that it received from an earlier leader with the term of the last snapshot that it " +
      "took itself.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "tikv/tikv#10476",
    folder: "variants/closures",
    changes: [
      {
        find: `  let commitIndex = log.base();`,
        replace: `  let snapshotTerm = log.termAt(log.base());\n  let commitIndex = log.base();`,
      },
      {
        find: `      const lastIncludedTerm = log.termAt(lastIncludedIndex);`,
        replace: `      const lastIncludedTerm = snapshotTerm;`,
      },
      {
        find: `    log.rebase(index, log.termAt(index), true);`,
        replace: `    snapshotTerm = log.termAt(index);\n    log.rebase(index, snapshotTerm, true);`,
      },
    ],
  },
  // S0 takes a snapshot of entries 1 to 10, keeps entries 7 to 10, and restarts. It applies these four again.
  {
    name: "snapshot-labelled-where-the-log-is-cut",
    lab: "2d",
    sin: "A server keeps a few entries that its snapshot covers, and labels the snapshot as if it ended before those entries.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "deventlab/d-engine#418",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.before = { index: cut, term: this.termAt(cut)! };`,
        replace: `    this.before = { index: cut, term: this.termAt(cut)! };\n    this.covered = this.before;`,
      },
    ],
  },
  // S0 and S1 have a snapshot of entries 1 to 10, all from term 1. S1 leads term 2, and starts entry 11. S0 crashes,
  // and S2 returns with an empty log. It receives the snapshot with term 2, and rejects entry 11 forever, so nothing
  // more is committed.
  {
    name: "snapshot-sent-with-the-term-of-the-next-entry",
    lab: "2d",
    sin: "A leader sends a snapshot with the term of the first entry after it, instead of the last entry that it covers.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "ArcadeData/arcadedb#5356",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `snapshotTerm: this.termAt(index), snapshot };`,
        replace: `snapshotTerm: this.termAt(Math.min(index + 1, this.end())), snapshot };`,
      },
    ],
  },
  // S0 takes a snapshot at 10, is cut off, and accepts entry 11. The next leader sends another entry 11. S0 finds no
  // entry 10, and throws.
  {
    name: "cut-back-to-the-snapshot-finds-no-entry",
    lab: "2d",
    sin: "When a follower truncates its log, it reads the last remaining entry, and throws if that entry is in the snapshot.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "rabbitmq/ra#557",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.entries.length = index - 1 - this.base;`,
        replace: `      if (index > 1 && index <= this.last && this.entries[index - 2 - this.base]!.t > entry.t)
        throw new Error("the terms of the log go back");
      this.entries.length = index - 1 - this.base;`,
      },
    ],
  },
  // S2 is down. S1 installs the snapshot at 20 and stores entry 21, but that reply is lost. S0 sends entry 21
  // repeatedly, and S1 rejects it each time. Nothing is committed.
  {
    name: "snapshot-end-known-only-while-log-is-empty",
    lab: "2d",
    sin: "A follower accepts the entries right after an installed snapshot only while its log is empty, so it rejects a resend.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "vesoft-inc/nebula#3909",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (!isHeeded || !fits) return`,
        replace: `    const isGone = prevLogIndex > 0 && prevLogIndex === this.covered.index && this.log[0]?.index === prevLogIndex + 1;
    if (!isHeeded || !fits || isGone) return`,
      },
    ],
  },
  // A copy of the batch with entry 1 is delayed until, in the same term, S1's log ends with a snapshot at index 10. S1
  // stores that command at index 11, skips the real entry 11 because the terms match, and applies the wrong command.
  {
    name: "first-batch-lands-behind-the-snapshot",
    lab: "2d",
    sin: "A follower interprets a prevLogIndex of 0 as the start of its trimmed log.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "RedisLabs/raft#49",
    folder: "variants/replicators",
    changes: [
      {
        find: `this.store(prevLogIndex + 1 + i,`,
        replace: `this.store((prevLogIndex || this.base.index) + 1 + i,`,
      },
    ],
  },
  // All logs end with a snapshot at 10, and all restart. The next leader promises index 1 for a new command.
  {
    name: "boot-finds-no-last-entry-to-cache",
    lab: "2d",
    sin: "At boot the cached last index and term stay 0 if the snapshot covers the whole log.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7",
    report: "hashicorp/raft#86",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.refreshLast();
    this.commitIndex`,
        replace: `    if (this.log.length > 0) this.refreshLast();
    this.commitIndex`,
      },
    ],
  },
];
