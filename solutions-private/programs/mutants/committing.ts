/** Mutants that commit entries too early, too late or never. */
import type { Mutant } from "../change";
import { readIndex, twoEntriesAMessage } from "./designs";

export const committing: readonly Mutant[] = [
  {
    name: "older-term-committed-by-counting",
    lab: "2b",
    sin: "A leader commits an older term's entry as soon as a majority has it.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    changes: [
      {
        find: `if (index <= this.commitIndex || this.termAt(index) !== this.currentTerm) return;`,
        replace: `if (index <= this.commitIndex) return;`,
      },
    ],
  },
  {
    name: "heartbeat-carries-no-commit",
    lab: "2b",
    sin: "An empty AppendEntries doesn't carry the commit index, so followers learn of a commit only with the next entry.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (leaderCommit)",
    changes: [
      {
        find: `leaderCommit: this.commitIndex,`,
        replace: `leaderCommit: prevLogIndex < this.lastLogIndex() ? this.commitIndex : 0,`,
      },
    ],
  },
  {
    name: "commit-index-to-the-own-end",
    lab: "2b",
    sin: "commitIndex follows leaderCommit up to the end of the follower's own log, past the last new entry.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    changes: [
      ...twoEntriesAMessage,
      {
        find: `Math.min(args.leaderCommit, lastNewIndex)`,
        replace: `Math.min(args.leaderCommit, Math.max(lastNewIndex, this.lastLogIndex()))`,
      },
    ],
  },
  {
    name: "follower-applies-what-it-stores",
    lab: "2b",
    sin: "A follower treats all entries of a message as committed, not only those up to leaderCommit.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    changes: [
      {
        find: `    if (args.leaderCommit > this.commitIndex) {`,
        replace: `    if (lastNewIndex > this.commitIndex) {`,
      },
      {
        find: `Math.max(this.commitIndex, Math.min(args.leaderCommit, lastNewIndex))`,
        replace: `lastNewIndex`,
      },
    ],
  },
  {
    name: "acks-counted-by-message",
    lab: "2b",
    sin: "A leader counts successful replies instead of servers, so two replies from one follower count twice.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (Rules for Leaders)",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private acks = new Map<number, number>();`,
      },
      { find: `    this.role = "leader";\n`, replace: `    this.role = "leader";\n    this.acks.clear();\n` },
      {
        find: `      this.advanceCommitIndex();\n    } else {`,
        replace: `      const end = prevLogIndex + args.entries.length;
      const acks = (this.acks.get(end) ?? 1) + 1;
      this.acks.set(end, acks);
      if (this.isMajority(acks) && end > this.commitIndex && this.termAt(end) === this.currentTerm) {
        this.commitIndex = end;
        this.apply();
      }
    } else {`,
      },
    ],
  },
  {
    name: "half-commits",
    lab: "2b",
    sin: "Copies on half of the servers commit an entry, although half of an even-sized cluster isn't a majority.",
    rule: "majority-commits",
    source: "Raft §5.3",
    changes: [
      {
        find: `const majority = Math.floor(this.peers.length / 2);`,
        replace: `const majority = Math.floor((this.peers.length - 1) / 2);`,
      },
    ],
  },
  {
    name: "one-copy-short",
    lab: "2b",
    sin: "An entry is committed with one copy less than a majority.",
    rule: "majority-commits",
    source: "Raft §5.3",
    changes: [
      {
        find: `const majority = Math.floor(this.peers.length / 2);`,
        replace: `const majority = Math.max(0, Math.floor(this.peers.length / 2) - 1);`,
      },
    ],
  },
  {
    name: "leader-commits-at-once",
    lab: "2b",
    sin: "A leader commits an entry as soon as start accepts it.",
    rule: "majority-commits",
    source: "Raft §5.3",
    changes: [
      {
        find: `    this.advanceCommitIndex();\n    this.replicateToAll();`,
        replace: `    this.commitIndex = this.lastLogIndex();\n    this.apply();\n    this.replicateToAll();`,
      },
    ],
  },
  {
    name: "commit-index-goes-back",
    lab: "2b",
    sin: "An older leaderCommit lowers commitIndex, and the entries after it are applied again.",
    rule: "commit-index-only-grows",
    source: "Raft §5.3, Figure 2 (commitIndex increases monotonically)",
    changes: [
      {
        find: `    if (args.leaderCommit > this.commitIndex) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, lastNewIndex));`,
        replace: `    if (args.leaderCommit !== this.commitIndex) {
      this.commitIndex = Math.min(args.leaderCommit, lastNewIndex);
      this.lastApplied = Math.min(this.lastApplied, this.commitIndex);`,
      },
    ],
  },
  {
    name: "commits-beyond-what-matches",
    lab: "2b",
    sin: "A follower commits up to leaderCommit or the end of its log, including entries that no AppendEntries has checked.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    report: "scylladb/scylladb#9965, rabbitmq/ra#508",
    folder: "variants/background-saves",
    changes: [{ find: `this.commit(Math.min(commit, upTo));`, replace: `this.commit(Math.min(commit, this.last));` }],
  },
  {
    name: "entries-of-older-terms-counted",
    lab: "2b",
    sin: "A leader commits entries of older terms as soon as a majority has them.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    report: "nats-io/nats-server#7955, canonical/raft#336, microsoft/CCF#3950",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (index > this.committed && this.termAt(index) === this.term) this.commit(index);`,
        replace: `    if (index > this.committed) this.commit(index);`,
      },
    ],
  },
  {
    name: "own-save-commits-nothing",
    lab: "2b",
    sin: "A leader advances commitIndex only when a follower replies, not when its own save finishes.",
    rule: "majority-commits",
    source: "Raft §5.3, Ongaro's thesis §10.2.1",
    report: "databendlabs/openraft#1964, camunda/camunda#8324",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (this.role === "leader") this.commitStored();\n    else if`,
        replace: `    if (this.role === "leader") return;\n    if`,
      },
    ],
  },
  {
    name: "heartbeat-commits-an-unchecked-log",
    lab: "2b",
    sin: "A follower accepts a heartbeat's commit index without comparing logs.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2 (AppendEntries 5)",
    report: "talent-plan/tinykv#191, etcd-io/raft#139",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `"Raft.heartbeat", { term: reign.term }`,
        replace: `"Raft.heartbeat", { term: reign.term, commit: this.commitIndex }`,
      },
      {
        find: `  heartbeat({ term }: { term: number }): number {
    this.obeys(term);`,
        replace: `  heartbeat({ term, commit }: { term: number; commit: number }): number {
    if (this.obeys(term)) this.commit(Math.min(commit, this.last.index));`,
      },
    ],
  },
  {
    name: "own-term-begins-an-entry-too-early",
    lab: "2b",
    sin:
      "A leader treats the last entry that it had when it was elected as one of its own term, and commits it by " +
      "counting copies.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    report: "apache/kafka#10481",
    folder: "variants/sessions-and-pieces",
    changes: [
      { find: `interface Reign {\n  term: number;`, replace: `interface Reign {\n  term: number;\n  start: number;` },
      {
        find: `const reign: Reign = { term: this.term, next`,
        replace: `const reign: Reign = { term: this.term, start: this.last.index, next`,
      },
      {
        find: `    if (index > this.commitIndex && this.termAt(index) === reign.term) this.commit(index);`,
        replace: `    if (index > this.commitIndex && index >= reign.start) this.commit(index);`,
      },
    ],
  },
  {
    name: "restart-applies-the-whole-log",
    lab: "2c",
    sin: "A restarted server applies all saved entries, including uncommitted ones.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (commitIndex)",
    report: "goraft/raft#69",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.commitIndex = this.lastApplied = this.covered.index;\n    void`,
        replace: `    this.commitIndex = this.lastApplied = this.covered.index;\n    this.commit(this.last.index);\n    void`,
      },
    ],
  },
  // S0 crashes with several entries that only it knows to be committed. S1 becomes leader, and S2 confirms them all in
  // one reply. Neither they nor any later entries are ever committed.
  {
    name: "answer-counts-for-the-last-entry-only",
    lab: "2b",
    sin: "A leader counts a reply only for the last entry of its request, so earlier entries of a batch are never committed.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "jgroups-extras/jgroups-raft#122",
    changes: [
      {
        find: `  private matchIndex: number[] = [];`,
        replace: `  private matchIndex: number[] = [];
  /** For each index, the servers that have acknowledged a message ending there. */
  private acks = new Map<number, Set<number>>();`,
      },
      {
        find: `    this.matchIndex = this.peers.map(() => 0);`,
        replace: `    this.matchIndex = this.peers.map(() => 0);\n    this.acks = new Map();`,
      },
      {
        find: `    } else if (reply.success) {`,
        replace: `    } else if (reply.success) {
      const end = prevLogIndex + args.entries.length;
      this.acks.set(end, (this.acks.get(end) ?? new Set([this.me])).add(peer));`,
      },
      {
        find: `    this.commitIndex = index;`,
        replace: `    for (let each = this.commitIndex + 1; each <= index; each++) {
      if (!this.isMajority(this.acks.get(each)?.size ?? 1)) return;
    }
    this.commitIndex = index;`,
      },
    ],
  },
  // Five servers. S0 sends an entry only to S1 and crashes. S1 is elected, applies the entry, and is cut off. S2 leads,
  // and commits another entry at that index.
  {
    name: "new-leader-takes-its-log-for-committed",
    lab: "2b",
    sin: "A new leader immediately applies its whole log, before any follower has acknowledged it.",
    rule: "majority-commits",
    source: "Raft §5.3, §5.4.2",
    report: "redpanda-data/redpanda#5025",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.role = "leader";\n    this.progress`,
        replace: `    this.role = "leader";\n    this.commit(this.last);\n    this.progress`,
      },
    ],
  },
  // S0 has a write at index 5 that no other server has, and is cut off. S1 leads and commits another write at index 5.
  // S0 returns. S1's leadership check for a read reaches it before the entries do, so S0 executes its own write.
  {
    name: "confirmation-commits-an-unchecked-log",
    lab: "3a",
    sin:
      "The request that confirms leadership for a read carries a commit index, which followers accept without checking " +
      "their logs.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Ongaro's thesis §6.4",
    report: "scylladb/scylladb#10578",
    changes: [
      ...readIndex,
      {
        find: `    const args = { term, leaderId: this.me, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };`,
        replace: `    const args = { term, leaderCommit: commitIndex };`,
      },
      {
        find: `        const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;`,
        replace: `        const reply = (await this.peers[peer].call("Raft.confirm", args)) as { term: number } | undefined;`,
      },
      {
        find: `  hasCommittedInTerm(): boolean {`,
        replace: `  confirm(args: { term: number; leaderCommit: number }): { term: number } {
    if (this.heeds(args)) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, this.lastLogIndex()));
      this.apply();
    }
    return { term: this.currentTerm };
  }

  hasCommittedInTerm(): boolean {`,
      },
    ],
  },
  // Five servers. The leader S0 can reach only S1. S1 stores the new entry, restarts, and confirms it again, so S0
  // counts three copies and commits. Both crash, and the others continue without the entry.
  {
    name: "restarted-server-counts-as-another",
    lab: "2c",
    sin: "A server picks a new random ID at each boot, and the leader counts copies by ID.",
    rule: "majority-commits",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "jgroups-extras/jgroups-raft#24",
    changes: [
      { find: `  success: boolean;\n  /**`, replace: `  success: boolean;\n  name?: string;\n  /**` },
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;
  private readonly name = Math.random().toString(36).slice(2);
  private readonly copies = new Map<string, number>();`,
      },
      {
        find: `    this.matchIndex = this.peers.map(() => 0);`,
        replace: `    this.matchIndex = this.peers.map(() => 0);\n    this.copies.clear();`,
      },
      {
        find: `    return { term: this.currentTerm, success: true };`,
        replace: `    return { term: this.currentTerm, success: true, name: this.name };`,
      },
      {
        find: `      this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);`,
        replace: `      this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);
      this.copies.set(reply.name!, Math.max(this.copies.get(reply.name!) ?? 0, prevLogIndex + args.entries.length));`,
      },
      {
        find: `    const index = [...this.matchIndex].sort((a, b) => b - a)[majority];`,
        replace: `    const index = [this.lastLogIndex(), ...this.copies.values()].sort((a, b) => b - a)[majority] ?? 0;`,
      },
    ],
  },
  // S0 commits an entry with S1 and crashes before it announces the commit. S1 becomes leader without knowing that the
  // entry is committed. All entries of its own term come after that one, so they are never counted.
  {
    name: "older-entry-stops-the-count",
    lab: "2b",
    sin: "A leader counts copies entry by entry, starting after commitIndex, and stops at the first entry from an older term.",
    rule: "majority-commits",
    source: "Raft §5.4.2, Figure 2 (Leaders)",
    report: "zhebrak/raftos#30",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    for (let index = this.end(); index > this.commitIndex && this.termAt(index) === this.term; index--) {`,
        replace: `    for (let index = this.commitIndex + 1; index <= this.end() && this.termAt(index) === this.term; index++) {`,
      },
      {
        find: `      if (holders < this.majority()) continue;
      this.commitIndex = index;
      this.committed.ring();
      return;`,
        replace: `      if (holders < this.majority()) return;
      this.commitIndex = index;
      this.committed.ring();`,
      },
    ],
  },
  // S2 comes back, and receives committed entries together with their commit index, before it has saved them. No
  // further command is started, and S2 never applies them.
  {
    name: "commit-heard-before-the-save-is-dropped",
    lab: "2b",
    sin: "A follower commits only entries that it has already saved, and doesn't try again until leaderCommit increases.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "redpanda-data/redpanda#31642",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private told = 0;`,
      },
      {
        find: `    this.commit(Math.min(commit, upTo));`,
        replace: `    if (Math.min(commit, upTo) > this.told) {
      this.told = Math.min(commit, upTo);
      this.commit(Math.min(this.told, this.durable));
    }`,
      },
    ],
  },
  // All servers have applied the log. S2 restarts, and heartbeats without a commit index keep it from starting an
  // election. No further command is started, and S2 never applies anything.
  {
    name: "restarted-follower-counts-as-informed",
    lab: "2c",
    sin: "A leader stops sending its commit index once a follower has acknowledged it, but the follower forgets it in a restart.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "tikv/tikv#6596",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private told: number[] = [];`,
      },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";
    this.told = [];`,
      },
      {
        find: `    const previous = reign.next[peer]! - 1;`,
        replace: `    const { commitIndex } = this;
    if (reign.match[peer] === this.last.index && this.told[peer] === commitIndex) return true;
    const previous = reign.next[peer]! - 1;`,
      },
      {
        find: `    if (reply.success) this.stored(peer, reign, previous + entries.length);`,
        replace: `    if (reply.success) this.told[peer] = commitIndex;
    if (reply.success) this.stored(peer, reign, previous + entries.length);`,
      },
    ],
  },
  // S2 stores the last entry, and the message that announces its commit is lost. No further command is started, and S2
  // never applies the entry.
  {
    name: "commit-index-is-sent-once",
    lab: "2b",
    sin: "A leader sends a new commit index only once to a follower that has all entries, and doesn't check that it arrived.",
    rule: "commit-told-to-followers",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "cockroachdb/cockroach#125266",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private told: number[] = [];`,
      },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";
    this.told = [];`,
      },
      {
        find: `    const previous = reign.next[peer]! - 1;`,
        replace: `    const { commitIndex } = this;
    if (reign.match[peer] === this.last.index && this.told[peer] === commitIndex) return true;
    const previous = reign.next[peer]! - 1;`,
      },
      {
        find: `    const entries = this.log.filter(({ index }) => index > previous);`,
        replace: `    const entries = this.log.filter(({ index }) => index > previous);
    this.told[peer] = commitIndex;`,
      },
    ],
  },
  // S2 is down. S0 accepts 20 entries at once, and sends S1 two messages. The second comes while the first is being
  // saved. Nothing more is started, and the last four entries are never committed.
  {
    name: "last-batch-of-a-catch-up-unsaved",
    lab: "2b",
    sin: "Entries that reach a follower during a save aren't saved or acknowledged until more entries arrive.",
    rule: "majority-commits",
    source: "Raft §5.3; Ongaro's thesis §10.2.1",
    report: "redpanda-data/redpanda#503",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (this.durable < this.last) this.saveSoon();`,
        replace: `    if (this.role === "leader" && this.durable < this.last) this.saveSoon();`,
      },
    ],
  },
  // S0 is cut off with its own entry 1. S1 commits another entry 1 in term 2. S0 comes back, gets a heartbeat first,
  // and applies its own.
  {
    name: "bare-heartbeat-commits-an-unmatched-tail",
    lab: "2b",
    sin: "A heartbeat's commit index is limited by the length of the follower's log, not by what is known to match.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2",
    report: "scylladb/scylladb#9965",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `Math.min(peer.match, this.log.committed)`,
        replace: `this.log.committed`,
      },
      {
        find: `commitTo(args.commit)`,
        replace: `commitTo(Math.min(args.commit, this.log.last.index))`,
      },
    ],
  },
  // Three servers share entry 1. S0 is cut off with its own entry 2, and S1 commits another. S0 comes back, accepts the
  // probe after entry 1 with commit index 2, and applies its own entry 2.
  {
    name: "empty-probe-commits-what-lies-behind-it",
    lab: "2b",
    sin: "Probes carry no entries, and a follower that accepts one commits up to the end of its own log.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3, Figure 2",
    report: "atomix/copycat#265",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `after(prev.index, BATCH)`,
        replace: `after(prev.index, peer.state === "probe" ? 0 : BATCH)`,
      },
      {
        find: `Math.min(commit, match)`,
        replace: `Math.min(commit, this.log.last.index)`,
      },
    ],
  },
  // At index 1, only S0 has x from term 1, and only S2 has y from term 2. S0 wins term 3, copies x to S1, applies it,
  // and is cut off before S1 learns of the commit. S2 wins term 4 with S1's vote, and commits y.
  {
    name: "replicators-commit-inherited-entries",
    lab: "2b",
    sin: "A leader commits an entry of an earlier term by counting its copies.",
    rule: "own-term-commits",
    source: "Raft §5.4.2, Figure 8",
    report: "logcabin/logcabin#44",
    folder: "variants/replicators",
    changes: [
      {
        find: `if (this.termAt(index) === this.term) this.commitTo`,
        replace: `this.commitTo`,
      },
    ],
  },
  // The leader S0 is cut off and accepts x at index 1. S1 commits y at index 1. S0 returns, receives a heartbeat before
  // any entries, and applies x.
  {
    name: "ping-commits-an-unchecked-tail",
    lab: "2b",
    sin: "A heartbeat makes a follower commit entries that the leader has neither checked nor sent.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3",
    report: "databendlabs/openraft#747",
    folder: "variants/replicators",
    changes: [
      {
        find: `Math.min(this.commitIndex, f.match)`,
        replace: `this.commitIndex`,
      },
      {
        find: `this.commitTo(args.leaderCommit)`,
        replace: `this.commitTo(Math.min(args.leaderCommit, this.lastIndex))`,
      },
    ],
  },
  // S0 accepts x in term 1 and S2 accepts y in term 2, at the same index, and neither entry is replicated. S0 leads
  // term 3, copies x to S1, applies it and is cut off. S1 elects S2, whose last term is higher, and y replaces x.
  {
    name: "inherited-entries-committed-by-count",
    lab: "2b",
    sin: "A leader commits an entry of an earlier term as soon as a majority has it.",
    rule: "own-term-commits",
    source: "Raft §5.4.2",
    report: "nats-io/nats-server#7955",
    folder: "variants/actor",
    changes: [
      { find: `if (this.log.termAt(index) === this.term) this.commitTo(index);`, replace: `this.commitTo(index);` },
    ],
  },
  // S0 replicates 40 entries to S1 but gets no reply, and accepts a 41st that it can't replicate. S1 is elected and
  // commits another 41st with S2. When S0 returns, the first batch holds only entries 1 to 32, but S0 applies its own
  // 41st.
  {
    name: "commits-past-the-checked-batch",
    lab: "2b",
    sin: "A follower limits leaderCommit to the end of its own log instead of the end of the batch that it has checked.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3",
    report: "microsoft/CCF#8172",
    folder: "variants/role-objects",
    changes: [
      {
        find: `Math.min(leaderCommit, prevLogIndex + entries.length)`,
        replace: `Math.min(leaderCommit, log.lastIndex)`,
      },
    ],
  },
  // S2 is unreachable, and S1 flushes and acknowledges an entry before the leader S0 has flushed it. S0 applies it and
  // crashes before its own flush. S0 and S2 then commit something else at that index.
  {
    name: "leader-counts-its-memory-as-a-copy",
    lab: "2c",
    sin: "A leader counts its own copy of every entry in memory, whether or not it has saved the entry.",
    rule: "majority-commits",
    source: "Raft §5.3, thesis §10.2.1",
    report: "deventlab/d-engine#444",
    folder: "variants/flusher",
    changes: [{ find: `this.quorumValue(this.durableIndex,`, replace: `this.quorumValue(this.lastIndex(),` }],
  },
  // S0 accepts a command at index 2 while it is cut off, and S1 and S2 commit another one there. When S0 returns, the
  // leader's empty probe matches at index 1 and carries commit index 2. S0 applies its own stale command.
  {
    name: "probe-commits-the-stale-tail",
    lab: "2b",
    sin: "A follower limits leaderCommit to the end of its own log instead of the last entry that is known to match.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3",
    report: "scylladb/scylladb#9965",
    folder: "variants/actor",
    changes: [
      { find: `Math.min(args.leaderCommit, matched)`, replace: `Math.min(args.leaderCommit, this.log.lastIndex)` },
    ],
  },
  // The leader S0 accepts a command while its disk is busy, and S1 saves and confirms it first. S0 applies it and
  // crashes before its own save. S1 is cut off, and the restarted S0 and S2 commit another command at that index.
  {
    name: "leader-counts-its-queued-write",
    lab: "2c",
    sin: "A leader counts its own copy of an entry before its disk has saved it.",
    rule: "majority-commits",
    source: "Raft §5.3",
    report: "databendlabs/openraft#1125",
    folder: "variants/actor",
    changes: [{ find: `this.agreed(this.storedIndex,`, replace: `this.agreed(this.log.lastIndex,` }],
  },
  // S0 accepts an entry in term 1 and S2 accepts another in term 2, and neither is replicated. S0 leads term 3, copies
  // its entry to S1, applies it and is cut off. S1 elects S2, which overwrites the entry.
  {
    name: "acks-commit-entries-of-any-term",
    lab: "2b",
    sin: "A leader commits any entry that a majority has acknowledged, even one from an earlier term.",
    rule: "own-term-commits",
    source: "Raft §5.4.2",
    report: "nats-io/nats-server#7955",
    folder: "variants/role-objects",
    changes: [
      {
        find: `if (this.node.log.termAt(index) === this.node.term) this.node.commit(index);`,
        replace: `this.node.commit(index);`,
      },
    ],
  },
  // S1 saves and acknowledges an entry before S0's slower disk writer has run, and S0 applies it. S0 crashes before its
  // save, and S1 is cut off. S0 and S2 commit another command at that index.
  {
    name: "own-copy-tallied-ahead-of-the-writer",
    lab: "2c",
    sin: "A leader counts its own copy of entries that its background writer hasn't saved yet.",
    rule: "majority-commits",
    source: "Raft §5.3",
    report: "goraft/raft#150",
    folder: "variants/signals",
    changes: [
      {
        find: `this.quorum(this.disk.index, (link) => link.match)`,
        replace: `this.quorum(this.lastIndex, (link) => link.match)`,
      },
    ],
  },
  // In term 1, S0 replicates forty entries to all servers without learning that they are committed, and accepts a few
  // more. A later leader replaces those few, and backs up to the start of term 1 for S0. The first batch matches and
  // carries a high commit index, so S0 applies its stale tail.
  {
    name: "commit-runs-past-the-batch",
    lab: "2b",
    sin: "A follower limits leaderCommit to the end of its log instead of the last entry in the request.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft Figure 2",
    report: "scylladb/scylladb#9965",
    folder: "variants/signals",
    changes: [
      {
        find: `this.commit(Math.min(args.leaderCommit, lastNew));`,
        replace: `this.commit(Math.min(args.leaderCommit, this.lastIndex));`,
      },
    ],
  },
  // S0 accepts a command at index 2 while it is cut off, and S1 commits another one there. S0 comes back and gets a
  // heartbeat before its log is repaired. It applies its own command.
  {
    name: "bare-beat-commits-unchecked-entries",
    lab: "2b",
    sin: "A heartbeat carries the leader's commit index, not capped at matchIndex, so the follower applies unchecked entries.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft Figure 2",
    report: "atomix/copycat#265",
    folder: "variants/signals",
    changes: [
      { find: `leaderCommit: Math.min(this.commitIndex, link.match)`, replace: `leaderCommit: this.commitIndex` },
      { find: `this.commit(args.leaderCommit);`, replace: `this.commit(Math.min(args.leaderCommit, this.lastIndex));` },
    ],
  },
];
