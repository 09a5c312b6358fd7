/** Mutants whose followers keep or drop the wrong entries. */
import type { Mutant } from "../change";
import { unacknowledgedAgain } from "./designs";

export const storingEntries: readonly Mutant[] = [
  {
    name: "always-truncate",
    lab: "2b",
    sin: "A follower deletes everything after prevLogIndex before it appends entries, even if nothing conflicts.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `      if (index <= this.lastLogIndex() && this.termAt(index) === entry.term) continue;\n`,
        replace: ``,
      },
      { find: `    for (const [i, entry] of entries.entries()) {`, replace: `    for (const i of entries.keys()) {` },
    ],
  },
  {
    name: "heartbeat-truncates",
    lab: "2b",
    sin: "A follower deletes everything after prevLogIndex, even for an empty AppendEntries.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `    this.store(args.prevLogIndex, args.entries);`,
        replace: `    this.log = this.log.slice(0, args.prevLogIndex - this.lastIncludedIndex);\n    this.persist();\n    this.store(args.prevLogIndex, args.entries);`,
      },
    ],
  },
  {
    name: "heartbeat-not-checked",
    lab: "2b",
    sin: "A follower accepts an empty AppendEntries without checking the entry at prevLogIndex.",
    rule: "previous-entry-checked",
    source: "Raft §5.3, Figure 2 (AppendEntries 2)",
    changes: [
      {
        find: `if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {`,
        replace: `if (args.entries.length > 0 && !this.matches(args.prevLogIndex, args.prevLogTerm)) {`,
      },
      {
        find: `Math.min(args.leaderCommit, lastNewIndex)`,
        replace: `Math.min(args.leaderCommit, this.lastLogIndex())`,
      },
    ],
  },
  {
    name: "prev-term-not-checked",
    lab: "2b",
    sin: "A follower treats the entry at prevLogIndex as a match even if it has a different term.",
    rule: "previous-entry-checked",
    source: "Raft §5.3, Figure 2 (AppendEntries 2)",
    changes: [
      {
        find: `if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {`,
        replace: `if (args.prevLogIndex > this.lastLogIndex()) {`,
      },
    ],
  },
  {
    name: "prev-index-past-the-end-accepted",
    lab: "2b",
    sin: "A follower that lacks the entry at prevLogIndex appends the new entries to the end of its log anyway.",
    rule: "previous-entry-checked",
    source: "Raft §5.3, Figure 2 (AppendEntries 2)",
    changes: [
      {
        find: `if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {`,
        replace: `if (args.prevLogIndex <= this.lastLogIndex() && !this.matches(args.prevLogIndex, args.prevLogTerm)) {`,
      },
      {
        find: `Math.min(args.leaderCommit, lastNewIndex)`,
        replace: `Math.min(args.leaderCommit, lastNewIndex, this.lastLogIndex())`,
      },
    ],
  },
  {
    name: "conflicting-entries-kept",
    lab: "2b",
    sin: "A follower appends only the entries past the end of its log, and keeps its conflicting entries.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `if (index <= this.lastLogIndex() && this.termAt(index) === entry.term) continue;`,
        replace: `if (index <= this.lastLogIndex()) continue;`,
      },
    ],
  },
  {
    name: "tail-kept-after-conflict",
    lab: "2b",
    sin: "A follower overwrites a conflicting entry, but keeps its old entries after the new ones.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];`,
        replace: `      this.log.splice(index - 1 - this.lastIncludedIndex, entries.length - i, ...entries.slice(i));`,
      },
    ],
  },
  {
    name: "stale-append-refused-and-stored",
    lab: "2b",
    sin: "A follower rejects an AppendEntries from an older term, but stores its entries anyway.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.1, Figure 2 (AppendEntries 1)",
    changes: [
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
        replace: `    if (!this.heeds(args)) {
      if (args.prevLogIndex <= this.lastLogIndex()) this.store(args.prevLogIndex, args.entries);
      return { term: this.currentTerm, success: false };
    }`,
      },
    ],
  },
  {
    name: "refused-and-stored",
    lab: "2b",
    sin: "A follower rejects an AppendEntries that doesn't match at prevLogIndex, but stores its entries anyway.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.3, Figure 2 (AppendEntries 2)",
    changes: [
      {
        find: `      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };`,
        replace: `      const retryFrom = this.firstIndexOfConflict(args.prevLogIndex);
      this.store(args.prevLogIndex, args.entries);
      return { term: this.currentTerm, success: false, retryFrom };`,
      },
    ],
  },
  {
    name: "only-the-first-entry-compared",
    lab: "2b",
    sin: "If the first entry of a message matches, a follower assumes that it has them all, even if a later one conflicts.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;`,
        replace: `    const last = prevLogIndex + entries.length;
    const isKnown = prevLogIndex >= this.lastIncludedIndex && last <= this.lastLogIndex() && entries.length > 1;
    if (isKnown && this.termAt(prevLogIndex + 1) === entries[0].term) return;
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;`,
      },
    ],
  },
  {
    name: "only-the-last-entry-compared",
    lab: "2b",
    sin: "A follower assumes that it already has a message's entries if its log extends past them.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    changes: [
      {
        find: `    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;`,
        replace: `    if (entries.length > 0 && prevLogIndex + entries.length < this.lastLogIndex()) return;
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;`,
      },
    ],
  },
  {
    name: "any-overlap-cuts-the-log",
    lab: "2b",
    sin: "A follower truncates its log where a message overlaps it, even if the entries are the same.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "microsoft/CCF#5991",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      if (index <= this.base || (index <= this.last && this.termAt(index) === entry.t)) continue;`,
        replace: `      if (index <= this.applied) continue;`,
      },
    ],
  },
  {
    name: "covered-entry-taken-for-a-conflict",
    lab: "2d",
    sin: "A follower treats a message that starts inside its snapshot as a conflict, and empties its log.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, §7",
    report: "databendlabs/openraft#509, databendlabs/openraft#512",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    const fits = prevLogIndex < this.before.index || this.termAt(prevLogIndex) === prevLogTerm;`,
        replace: `    const isCovered = prevLogIndex < this.before.index;
    if (isHeeded && isCovered) {
      this.log = [];
      this.save();
    }
    const fits = !isCovered && this.termAt(prevLogIndex) === prevLogTerm;`,
      },
    ],
  },
  {
    name: "two-missing-entries-match",
    lab: "2d",
    sin:
      "A leader sends entries whose predecessor it has discarded. If the follower lacks it too, the two undefined " +
      "terms match.",
    rule: "previous-entry-checked",
    source: "Raft §5.3, §7",
    report: "etcd-io/raft#31",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    const isThere = reign.next[peer]! > this.before.index;`,
        replace: `    const isThere = reign.next[peer]! >= this.before.index;`,
      },
    ],
  },
  // S2 is unreachable. S0 commits entry 5 with S1. The message with 7 overtakes the one with 6: S1 rejects it, and
  // drops entry 5. S0 crashes, and S1 and S2 continue without 5.
  {
    name: "refusal-cuts-back-to-the-commit-index",
    lab: "2b",
    sin: "A follower that rejects entries removes all of its own entries that it doesn't know to be committed.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.3, Figure 2 (AppendEntries 2, 3)",
    report: "vesoft-inc/nebula#2483, vesoft-inc/nebula#5905",
    changes: [
      {
        find: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {\n`,
        replace: `    if (!this.matches(args.prevLogIndex, args.prevLogTerm)) {
      this.log = this.log.slice(0, this.commitIndex - this.lastIncludedIndex);
      this.persist();
`,
      },
    ],
  },
  // S2 is unreachable. S0 commits an entry with S1 and crashes. S2 returns and votes for S1, but hears nothing more and
  // starts an election. S1 steps down, drops the entry, and votes for S2.
  {
    name: "deposed-leader-drops-its-last-entries",
    lab: "2b",
    sin: "A leader that steps down deletes all entries that it doesn't know to be committed.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, §5.4",
    report: "microsoft/CCF#5674",
    folder: "variants/outbox",
    changes: [
      {
        find: `  return { ...state, term, votedFor: null, role: { is: "follower" }, dueMs };`,
        replace: `  const log = state.role.is === "leader" ? state.log.filter(({ index }) => index <= state.commit) : state.log;
  return { ...state, log, term, votedFor: null, role: { is: "follower" }, dueMs };`,
      },
    ],
  },
  // S2 is unreachable. S0 leads a new term and sends S1 entries 4 and 5 of the term before, and then 4 to 6. The
  // messages arrive in the other order: S1 has acknowledged 6, and removes it. S0 crashes, and S1 and S2 continue
  // without 6.
  {
    name: "own-entries-compared-with-the-leaders-term",
    lab: "2b",
    sin: "A follower compares its entries' terms with the message's term, so it truncates its log at older entries that match.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "zhebrak/raftos#26",
    folder: "variants/group-commit",
    changes: [
      {
        find: `this.put(prevLogIndex + 1 + i, entry));`,
        replace: `this.put(prevLogIndex + 1 + i, entry, term));`,
      },
      {
        find: `  private put(index: number, entry: Entry): void {`,
        replace: `  private put(index: number, entry: Entry, term: number): void {`,
      },
      { find: `this.termAt(index) === entry.term) return;`, replace: `this.termAt(index) === term) return;` },
    ],
  },
  // S0's first entry reaches no follower. S1 leads and commits another one at index 1. S0 returns, stores S1's entry
  // after its own, and applies its own.
  {
    name: "log-cant-be-cut-at-its-beginning",
    lab: "2b",
    sin:
      "A follower deletes nothing on a conflict at the first entry of its log, so it appends the new entries after the " +
      "old ones.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "atomix/atomix#553",
    folder: "variants/closures",
    changes: [
      {
        find: `    cutAfter: (index: number): void => void (entries = entries.slice(0, index - base)),`,
        replace: `    cutAfter: (index: number): void => {
      if (index > base) entries = entries.slice(0, index - base);
    },`,
      },
    ],
  },
  // Five servers. Only S1 has S0's entries x3 and x4. S2 becomes leader and sends it y3. S1 crashes after the first
  // save, which leaves x4 at index 3. S2 crashes, and S0 leads again. The terms match, so S1 applies x4 at index 3.
  {
    name: "conflicts-removed-one-by-one",
    lab: "2c",
    sin: "A follower removes conflicting entries from the front and saves after each one, so a crash in between shifts the rest.",
    rule: "conflicts-removed",
    source: "Raft §5.3, §5.5, Figure 2 (AppendEntries 3)",
    report: "baidu/braft#119",
    changes: [
      {
        find: `      this.log = [...this.log.slice(0, index - 1 - this.lastIncludedIndex), ...entries.slice(i)];`,
        replace: `      while (index <= this.lastLogIndex()) {
        this.log.splice(index - 1 - this.lastIncludedIndex, 1);
        this.persist();
      }
      this.log.push(...entries.slice(i));`,
      },
    ],
  },
  // S0 sends a write to both followers and crashes before it commits. S1 becomes leader, and the clerk retries there.
  // S2 rejects the second entry until the first is committed, but the first can only commit with the second.
  {
    name: "follower-refuses-a-repeated-request",
    lab: "3a",
    sin: "A follower rejects an entry if its log already has an uncommitted entry with the same client request.",
    rule: "entries-stored-as-sent",
    source: "Raft §5.3, §8",
    report: "yugabyte/yugabyte-db#23523",
    changes: [
      ...unacknowledgedAgain,
      {
        find: `    this.store(args.prevLogIndex, args.entries);`,
        replace: `    if (this.repeats(args)) return { term: this.currentTerm, success: false, retryFrom: args.prevLogIndex + 1 };
    this.store(args.prevLogIndex, args.entries);`,
      },
      {
        find: `  private firstIndexOfConflict(prevLogIndex: number): number {`,
        replace: `  /** Whether the log would have two uncommitted entries with the same request. */
  private repeats({ prevLogIndex, entries, leaderCommit }: AppendEntriesArgs): boolean {
    const committed = Math.max(this.commitIndex, Math.min(leaderCommit, prevLogIndex));
    const own = this.entriesFrom(committed + 1).slice(0, Math.max(0, prevLogIndex - committed));
    const news = entries.slice(Math.max(0, committed - prevLogIndex));
    const requests = [...own, ...news].map(({ command }) => JSON.stringify(command));
    return new Set(requests).size < requests.length;
  }

  private firstIndexOfConflict(prevLogIndex: number): number {`,
      },
    ],
  },
  // S0 commits x with S1 and crashes before it announces the commit. S1 becomes leader, removes x, and commits y in its
  // place.
  {
    name: "new-leader-drops-what-may-be-committed",
    lab: "2b",
    sin: "A new leader deletes all entries that it doesn't know to be committed.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 3 (Leader Append-Only)",
    report: "microsoft/CCF#589",
    folder: "variants/outbox",
    changes: [
      {
        find: `  const everybody = Array.from({ length: state.size });`,
        replace: `  const rolledBack = { ...state, log: state.log.filter(({ index }) => index <= state.commit) };
  const everybody = Array.from({ length: state.size });`,
      },
      {
        find: `  const next = everybody.map(() => endOf(state) + 1);`,
        replace: `  const next = everybody.map(() => endOf(rolledBack) + 1);`,
      },
      { find: `(server === state.me ? endOf(state) : 0)`, replace: `(server === state.me ? endOf(rolledBack) : 0)` },
      {
        find: `  return beat({ ...state, role: { is: "leader", next, match } }, now);`,
        replace: `  return beat({ ...rolledBack, role: { is: "leader", next, match } }, now);`,
      },
    ],
  },
  // S0 leads, is cut off, and starts x. S1 leads, and commits y at the same index. S0 returns and receives a heartbeat
  // whose prevLogIndex is that index, so it gives x the term of y. When y arrives, it counts as a duplicate. S0 applies
  // x.
  {
    name: "last-entry-takes-the-term-of-the-leaders",
    lab: "2b",
    sin: "A follower whose last entry conflicts with the leader's rejects the request, but gives that entry the leader's term for it.",
    rule: "refusal-changes-nothing",
    source: "Raft §5.3, Figure 2 (AppendEntries 2, 3)",
    report: "nats-io/nats-server#5957",
    changes: [
      {
        find: `      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };`,
        replace: `      const retryFrom = this.firstIndexOfConflict(args.prevLogIndex);
      if (args.prevLogIndex === this.lastLogIndex() && this.log.length > 0) {
        this.log[this.log.length - 1].term = args.prevLogTerm;
        this.persist();
      }
      return { term: this.currentTerm, success: false, retryFrom };`,
      },
    ],
  },
  // S0 starts entries 1 and 2 one after the other. S1 gets both with the second message, and confirms them: 2 is
  // committed. Then the first message arrives, and removes 2. S0 crashes before S2 has received anything, and S1 and S2
  // continue without entry 2.
  {
    name: "first-entries-are-always-replaced",
    lab: "2b",
    sin: "If a message starts at index 1, a follower replaces its whole log without comparing the entries.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "redpanda-data/redpanda#25018",
    folder: "variants/own-words",
    changes: [
      {
        find: `      if (index <= this.floor || (index <= this.length() && this.termOf(index) === terms[i])) continue;`,
        replace: `      const isKnown = after > 0 && index <= this.length() && this.termOf(index) === terms[i];
      if (index <= this.floor || isKnown) continue;`,
      },
    ],
  },
  // S1 stores entry 1, and S0 commits it with only S1. S1 gets 1 and 2 in a message that was sent again, and crashes
  // between the saves. S1 and S2 elect a leader without entry 1.
  {
    name: "known-entries-leave-the-disk-for-a-moment",
    lab: "2c",
    sin:
      "A follower deletes the entries that a message repeats in one save, and writes them back with the new ones in a " +
      "second save.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "databendlabs/databend#3914",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
        replace: `    const whole = this.log;
    this.log = whole.slice(0, Math.max(1, from - this.firstIndex));
    if (this.log.length < whole.length) this.save();
    this.log = whole;
    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
      },
    ],
  },
  // S1 acknowledges entries 1 and 2, and S0 commits them. A copy of the append with entry 1 arrives, and S1 drops entry
  // 2. The next heartbeat commits beyond its log, and S1 throws.
  {
    name: "overlapping-batch-rewrites-the-tail",
    lab: "2b",
    sin: "A follower truncates its log where a batch starts, even if nothing conflicts.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2",
    report: "hashicorp/raft#113",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `entries.filter((entry) => !this.has(entry))`,
        replace: `entries`,
      },
    ],
  },
  // Five servers. Only S0 and S1 have entries 1 to 3 of term 1. S2 commits another entry 1 in term 2 with S3 and S0,
  // whose log still ends in term 1. S0 and S4 elect S1, which commits entry 4 and applies the old entry 1.
  {
    name: "short-batch-overwrites-without-cutting",
    lab: "2b",
    sin: "A follower overwrites conflicting entries, but keeps its old entries after the end of the batch.",
    rule: "conflicts-removed",
    source: "Raft §5.3, Figure 2",
    report: "cockroachdb/cockroach#63473",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `Infinity, ...fresh`,
        replace: `fresh.length, ...fresh`,
      },
    ],
  },
  // S1 acknowledges 1 and 2, and S0 commits them without S2. Before S1 hears of that, a late copy of the batch with 1
  // removes 2. S0 is cut off, and S1 commits another command at 2.
  {
    name: "overlapping-batch-rolls-back-first",
    lab: "2b",
    sin: "A follower deletes its uncommitted entries after prevLogIndex before it checks for a conflict.",
    rule: "matching-entries-kept",
    source: "Raft §5.3",
    report: "microsoft/CCF#5991",
    folder: "variants/replicators",
    changes: [
      {
        find: `    entries.forEach(`,
        replace: `    const keep = Math.max(prevLogIndex, this.commitIndex);
    if (keep < this.lastIndex) this.truncateFrom(keep + 1);
    entries.forEach(`,
      },
    ],
  },
  // S1 has a snapshot of ten entries, and S0 has committed 11 and 12 with only S1. An old AppendEntries that starts at
  // index 5 reaches S1, which deletes both. S0 is disconnected, and S1 and S2 commit other commands there.
  {
    name: "append-below-the-snapshot-is-a-conflict",
    lab: "2d",
    sin: "A follower treats a prevLogIndex inside its snapshot as a conflict, and deletes its log.",
    rule: "matching-entries-kept",
    source: "Raft §7",
    report: "databendlabs/openraft#511",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    // The entries in the snapshot are committed, so they match.
`,
        replace: `    if (prevLogIndex < log.snapshot.index) {
      log.entries = [];
      this.node.save();
      return { term, success: false, conflictIndex: log.lastIndex + 1 };
    }
`,
      },
    ],
  },
  // Five servers. Only S0 and S2 have entries 2 to 4 of term 1, and S1 commits its own entry 2 of term 2 on S0 and S3.
  // S0's log still ends in term 1, so S0 and S4 elect S2. It replaces the committed entry.
  {
    name: "rolled-back-tail-stays-in-the-log",
    lab: "2b",
    sin: "A follower overwrites a conflicting entry, but keeps the old entries after it.",
    rule: "conflicts-removed",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/flusher",
    changes: [
      { find: `    this.log.length = index - this.snapshotIndex;\n`, replace: `` },
      { find: `this.log.push(entry);`, replace: `this.log[index - this.snapshotIndex] = entry;` },
    ],
  },
  // S2 is cut off, and S1 confirms index 2, so S0 commits it. Before S1 hears of that, an old heartbeat with the
  // previous index 1 reaches it, and it drops index 2. S0 is disconnected, and S1 and S2 commit another command there.
  {
    name: "rolls-back-before-comparing-entries",
    lab: "2b",
    sin: "A follower deletes its uncommitted entries after prevLogIndex before it checks whether any of them conflict.",
    rule: "matching-entries-kept",
    source: "Raft §5.3, Figure 2 (AppendEntries 3)",
    report: "microsoft/CCF#5991",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.store(prevLogIndex + 1, entries);`,
        replace: `    if (prevLogIndex >= this.commitIndex && prevLogIndex < this.lastIndex) this.truncateFrom(prevLogIndex + 1);
    this.store(prevLogIndex + 1, entries);`,
      },
    ],
  },
  // Five servers. S0 and S1 hold uncommitted entries 2 to 4 of term 1. S2 leads term 2 and commits a new entry 2 on S1
  // and S3, but S1's log still ends in term 1. S0 wins with S1 and S4, and entry 2 is lost.
  {
    name: "overwrite-leaves-rolled-back-tail",
    lab: "2b",
    sin: "A follower overwrites a conflicting entry, but keeps the entries after it and its old last index.",
    rule: "conflicts-removed",
    source: "Raft §5.3",
    report: "microsoft/CCF#519",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (index <= this.lastIndex) this.cut(index);
    this.log.push(entry);`,
        replace: `    this.disk.index = Math.min(this.disk.index, index - 1);
    this.log[index - this.base.index - 1] = entry;`,
      },
    ],
  },
  // S0 accepts a command at index 1 while it is cut off, and S1 commits another one there. S0 comes back, puts the new
  // entry at index 2 and acknowledges. It applies its own old command at index 1.
  {
    name: "replacement-lands-one-index-late",
    lab: "2b",
    sin: "An entry that should replace a conflicting one is stored at the index after it.",
    rule: "conflicts-removed",
    source: "Raft §5.3",
    report: "andrewjstone/rafter#34",
    folder: "variants/signals",
    changes: [
      {
        find: `if (index <= this.lastIndex) this.cut(index);`,
        replace: `if (index <= this.lastIndex) this.cut(index + 1);`,
      },
    ],
  },
  // S1 acknowledges entries 2 and 3, and S0 commits them. A late request with only entry 2 makes S1 drop entry 3. S0
  // is cut off, and S1 and S2 commit another command at index 3.
  {
    name: "overlap-rolls-back-before-comparing",
    lab: "2b",
    sin: "A follower truncates its log to a request's prevLogIndex before it checks for a conflict.",
    rule: "matching-entries-kept",
    source: "Raft §5.3",
    report: "microsoft/CCF#5991",
    folder: "variants/signals",
    changes: [
      {
        find: `      args.entries.forEach(`,
        replace: `      if (prev >= this.commitIndex && prev < this.lastIndex) this.cut(prev + 1);
      args.entries.forEach(`,
      },
    ],
  },
];
