/** Mutants that misjudge whether a candidate's log is up to date. */
import type { Mutant } from "../change";

export const electionRestriction: readonly Mutant[] = [
  {
    name: "vote-without-up-to-date-check",
    lab: "2b",
    sin: "A server grants its vote without comparing the candidate's log with its own.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    changes: [
      {
        find: `    if (args.lastLogTerm !== this.lastLogTerm()) return args.lastLogTerm > this.lastLogTerm();
    return args.lastLogIndex >= this.lastLogIndex();`,
        replace: `    return args.lastLogIndex >= 0;`,
      },
    ],
  },
  {
    name: "up-to-date-by-length-only",
    lab: "2b",
    sin: "The longer log counts as more up-to-date, whatever the term of its last entry.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    changes: [
      {
        find: `    if (args.lastLogTerm !== this.lastLogTerm()) return args.lastLogTerm > this.lastLogTerm();\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "up-to-date-by-term-only",
    lab: "2b",
    sin: "If two logs end in the same term, the shorter one counts as up to date.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    changes: [{ find: `    return args.lastLogIndex >= this.lastLogIndex();`, replace: `    return true;` }],
  },
  {
    name: "up-to-date-by-either",
    lab: "2b",
    sin: "A log counts as up to date if it has a higher last term or is at least as long, even if its last term is lower.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    changes: [
      {
        find: `    if (args.lastLogTerm !== this.lastLogTerm()) return args.lastLogTerm > this.lastLogTerm();`,
        replace: `    if (args.lastLogTerm > this.lastLogTerm()) return true;`,
      },
    ],
  },
  {
    name: "up-to-date-flipped",
    lab: "2b",
    sin: "The log whose last entry has the lower term counts as more up-to-date.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    changes: [
      {
        find: `return args.lastLogTerm > this.lastLogTerm();`,
        replace: `return args.lastLogTerm < this.lastLogTerm();`,
      },
    ],
  },
  {
    name: "asks-with-its-commit-index",
    lab: "2b",
    sin: "A candidate sends its commit index instead of the index of its last entry.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1, Figure 2 (RequestVote)",
    changes: [
      {
        find: `      candidateId: this.me,\n      lastLogIndex: this.lastLogIndex(),`,
        replace: `      candidateId: this.me,\n      lastLogIndex: this.commitIndex,`,
      },
    ],
  },
  {
    name: "cut-log-claims-its-old-length",
    lab: "2b",
    sin: "A candidate reports the greatest length that its log ever had, even after another leader has truncated it.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1",
    changes: [
      {
        find: `  private lastLogIndex(): number {
    return this.lastIncludedIndex + this.log.length;`,
        replace: `  private longest = 0;
  private lastLogIndex(): number {
    this.longest = Math.max(this.longest, this.lastIncludedIndex + this.log.length);
    return this.lastIncludedIndex + this.log.length;`,
      },
      {
        find: `      lastLogIndex: this.lastLogIndex(),
`,
        replace: `      lastLogIndex: Math.max(this.longest, this.lastLogIndex()),
`,
      },
    ],
  },
  // S0 commits an entry with S1 while S2 is unreachable, and crashes. S2 starts an election. Its request reaches S1
  // twice, and S1 rejects the first copy but grants the second. S2 leads without the entry.
  {
    name: "who-asks-first-is-noted-as-the-vote",
    lab: "2b",
    sin: "A server sets votedFor to a term's first candidate even when it denies the vote, so it grants that candidate's retry.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, Figure 2 (RequestVote 2)",
    report: "databendlabs/openraft#1220",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    const yes = isFit && (this.vote === -1 || this.vote === from);
    if (yes && this.vote === -1) {
      this.vote = from;
      this.saveNow();
      this.awaitLeader();
    }`,
        replace: `    const isFirst = this.vote === -1;
    const yes = isFirst ? isFit : this.vote === from;
    if (isFirst) {
      this.vote = from;
      this.saveNow();
    }
    if (isFirst && yes) this.awaitLeader();`,
      },
    ],
  },
  // S2 is cut off with 3 entries. S0 and S1 commit up to 10, and S1 takes a snapshot at 10. S0 is disconnected, S2
  // comes back and asks first. S1 elects it, and S2 leads without the committed entries 4 to 10.
  {
    name: "voter-with-compacted-log-has-term-zero",
    lab: "2d",
    sin: "A voter whose whole log is in its snapshot uses 0 as its last log term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    const own = this.endOfLog();`,
        replace: `    const own = this.endOfLog();
    if (this.log.length === 1) own.lastLogTerm = 0;`,
      },
    ],
  },
  // All servers commit 10 entries and take a snapshot at index 10. The leader S0 is disconnected. S1 and S2 both send a
  // lastLogTerm of 0, and reject each other forever.
  {
    name: "candidate-with-compacted-log-tells-term-zero",
    lab: "2d",
    sin: "A candidate whose whole log is in its snapshot sends 0 as its last log term, although as a voter it uses the real one.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1, §7",
    report: "RedisLabs/raft#2, RedisLabs/raft#14",
    folder: "variants/background-saves",
    changes: [
      {
        find: `lastTerm: this.termAt(this.last) });`,
        replace: `lastTerm: this.entries.at(-1)?.t ?? 0 });`,
      },
    ],
  },
  // All three servers take a snapshot at their last entry. The leader is cut off. The other two reject each other
  // forever.
  {
    name: "emptied-log-canvasses-with-term-zero",
    lab: "2d",
    sin: "A server whose log ends with its snapshot asks for votes with a last term of 0.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1, §7",
    report: "RedisLabs/raft#2",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `pre, last: this.log.last };`,
        replace: `pre, last: this.log.last };
    args.last.term = this.log.entries.at(-1)?.term ?? 0;`,
      },
    ],
  },
  // S2 is cut off with 3 entries. S1's log ends with a snapshot at index 10. S0 is cut off, and S2 returns and times
  // out first. S1 elects S2, which assigns index 4 to a new command.
  {
    name: "voter-with-a-bare-snapshot-compares-zero",
    lab: "2d",
    sin: "A voter whose snapshot covers its whole log uses 0 as its last log term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/replicators",
    changes: [
      {
        find: `args.lastLogTerm - this.lastTerm`,
        replace: `args.lastLogTerm - (this.log.at(-1)?.term ?? 0)`,
      },
    ],
  },
  // All logs end with a snapshot at 10, and the leader is cut off. The other two reject each other forever.
  {
    name: "candidate-with-a-bare-snapshot-claims-zero",
    lab: "2d",
    sin: "A candidate whose snapshot covers its whole log sends 0 as its last log term.",
    rule: "request-vote-tells-the-own-log",
    source: "Raft §5.4.1, §7",
    report: "RedisLabs/raft#2",
    folder: "variants/replicators",
    changes: [
      {
        find: `lastLogTerm: this.lastTerm`,
        replace: `lastLogTerm: this.log.at(-1)?.term ?? 0`,
      },
    ],
  },
  // S2 is cut off after index 3, while S0 and S1 commit up to index 10 and S1 takes a snapshot of its whole log. S0 is
  // disconnected and S2 comes back. S1 votes for S2, which gives index 4 to another command.
  {
    name: "voter-with-emptied-log-has-term-zero",
    lab: "2d",
    sin: "After a snapshot empties its log, a voter uses 0 as its last log term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    return lastLogTerm === this.lastTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > this.lastTerm;`,
        replace: `    const ownTerm = this.log.at(-1)?.term ?? 0;
    return lastLogTerm === ownTerm ? lastLogIndex >= this.lastIndex : lastLogTerm > ownTerm;`,
      },
    ],
  },
  // S2 is cut off at index 5, and S0 and S1 commit up to 10, where S1 takes a snapshot that leaves its log empty. S0 is
  // disconnected and S2 comes back. S1 votes for S2, which gives index 6 to another command.
  {
    name: "voter-with-empty-log-has-term-zero",
    lab: "2d",
    sin: "A voter whose entries are all in its snapshot uses 0 as its last log term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/actor",
    changes: [
      { find: `const ownTerm = this.log.lastTerm;`, replace: `const ownTerm = this.log.entries.at(-1)?.term ?? 0;` },
    ],
  },
  // S0 and S1 commit ten entries, of which S2 has only three, and S1 takes a snapshot of all ten. S0 is disconnected.
  // S1 votes for S2, which puts a new command at index 4.
  {
    name: "empty-log-store-votes-for-anyone",
    lab: "2d",
    sin: "A voter whose whole log is in its snapshot uses 0 as its last log term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    report: "eBay/NuRaft#668",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    const { lastIndex, lastTerm } = this.node.log;
`,
        replace: `    const { lastIndex, entries } = this.node.log;
    const lastTerm = entries.at(-1)?.term ?? 0;
`,
      },
    ],
  },
  // S2 wins S1's pre-vote, and just then S0 reaches S1 again and commits an entry with it. S2's request is delivered
  // twice to S1, which rejects the first and grants the second. S2 leads without the committed entry.
  {
    name: "ids-who-asks-first-is-noted-as-the-vote",
    lab: "2b",
    sin: "A server sets votedFor to a term's first candidate even when it denies the vote, so it grants that candidate's retry.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (request.term < this.currentTerm || !this.isUpToDate(request)) return false;`,
        replace: `    if (request.term < this.currentTerm) return false;
    if (this.votedFor === null) {
      this.votedFor = request.candidateId;
      if (!this.isUpToDate(request)) return false;
    }`,
      },
    ],
  },
];
