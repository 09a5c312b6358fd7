/** Mutants whose leaders send the wrong entries, or none. */
import type { Mutant } from "../change";

export const sendingEntries: readonly Mutant[] = [
  {
    name: "term-refusal-taken-for-mismatch",
    lab: "2b",
    sin: "A leader treats a rejection of its term as a log mismatch, so nextIndex drops to 0 and below.",
    rule: "next-index-backs-up",
    source: "Raft §5.1, §5.3",
    changes: [
      {
        find: `    } else if (reply.term > this.currentTerm) {\n      this.becomeFollower(reply.term);\n`,
        replace: ``,
      },
      {
        find: `if (this.nextIndex[peer] <= this.lastIncludedIndex) return`,
        replace: `if (this.lastIncludedIndex > 0 && this.nextIndex[peer] <= this.lastIncludedIndex) return`,
      },
      {
        find: `Math.max(this.matchIndex[peer] + 1, Math.min(before, reply.retryFrom ?? prevLogIndex));`,
        replace: `Math.min(before, reply.retryFrom ?? prevLogIndex);`,
      },
    ],
  },
  {
    name: "backup-without-progress",
    lab: "2b",
    sin: "If a follower's log is too short, its rejection makes the leader retry with the same prevLogIndex forever.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    changes: [
      {
        find: `    if (prevLogIndex > this.lastLogIndex()) return this.lastLogIndex() + 1;`,
        replace: `    if (prevLogIndex > this.lastLogIndex()) return prevLogIndex + 1;`,
      },
    ],
  },
  {
    name: "backup-stops-at-the-term",
    lab: "2b",
    sin: "A follower's retry hint points past the conflicting term instead of at its start, so the leader never backs up.",
    rule: "next-index-backs-up",
    source: "Raft §5.3 (the optimization at its end)",
    changes: [
      {
        find: `while (index > this.lastIncludedIndex + 1 && this.termAt(index - 1) === this.termAt(prevLogIndex)) index--;`,
        replace: `while (index <= this.lastLogIndex() && this.termAt(index) === this.termAt(prevLogIndex)) index++;`,
      },
    ],
  },
  {
    name: "sends-again-without-end",
    lab: "2b",
    sin: "A leader sends the next AppendEntries as soon as it gets a reply, even if it has nothing new to send.",
    rule: "sends-in-measure",
    source: "Raft §5.3; Students' Guide to Raft",
    changes: [
      {
        find: `      this.advanceCommitIndex();\n    } else {`,
        replace: `      this.advanceCommitIndex();\n      await this.replicate(peer);\n    } else {`,
      },
    ],
  },
  {
    name: "retries-pile-up",
    lab: "2b",
    sin: "A leader retries every lost RPC until it gets through, in addition to sending new heartbeats.",
    rule: "sends-in-measure",
    source: "Raft §5.3; Students' Guide to Raft",
    changes: [
      {
        find: `Math.min(this.nextIndex[peer], prevLogIndex + 1));\n`,
        replace: `Math.min(this.nextIndex[peer], prevLogIndex + 1));\n      await this.replicate(peer);\n`,
      },
    ],
  },
  {
    name: "lost-answer-never-asked-again",
    lab: "2b",
    sin: "If the reply to the last entries is lost, the leader neither resends them nor learns from a heartbeat that they arrived.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    changes: [
      {
        find: `      this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, Math.min(this.nextIndex[peer], prevLogIndex + 1));
`,
        replace: `      // leave it to the next heartbeat
`,
      },
      {
        find: `      this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);`,
        replace: `      if (args.entries.length > 0) this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);`,
      },
    ],
  },
  {
    name: "removed-entries-stay-in-the-cache",
    lab: "2b",
    sin:
      "Entries are sent from a cache that still has truncated entries, so a leader sends those instead of its current " +
      "ones.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3",
    report: "cockroachdb/cockroach#63302",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private firstIndex = 0;`,
        replace: `  private firstIndex = 0;\n  private readonly cache = new Map<number, Entry>();`,
      },
      {
        find: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);`,
        replace: `    const own = this.log.slice(prevLogIndex + 1 - this.firstIndex);
    const entries = own.map((entry, i) => this.cache.get(prevLogIndex + 1 + i) ?? entry);`,
      },
      {
        find: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));`,
        replace: `    this.log.splice(from + first - this.firstIndex, Infinity, ...entries.slice(first));
    for (const [i, entry] of entries.entries()) this.cache.set(from + i, entry);`,
      },
    ],
  },
  {
    name: "window-never-empties",
    lab: "2b",
    sin: "Lost messages count as in flight forever. After eight of them, a follower gets nothing more.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "sofastack/sofa-jraft#460, matrixarkai/TemporalStore#114",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.progress[peer]!.flying = [];
      this.send(peer);`,
        replace: `      const to = this.progress[peer]!;
      const after = Math.max(to.match, this.base);
      if (to.flying.length < MESSAGES_ON_THE_WAY) this.send(peer);
      else this.tell(peer, { kind: "append", after, afterTerm: this.termAt(after), entries: [], commit: this.committed });`,
      },
    ],
  },
  {
    name: "probe-waits-for-ever",
    lab: "2b",
    sin:
      "A leader sends only one probe to find where a follower's log diverges. If the probe is lost, it sends only " +
      "empty heartbeats.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "hashicorp/raft#612, hashicorp/raft#611",
    folder: "variants/background-saves",
    changes: [
      {
        find: `      this.progress[peer]!.flying = [];
      this.send(peer);`,
        replace: `      const to = this.progress[peer]!;
      const after = Math.max(to.match, this.base);
      if (!to.isProbing || to.flying.length === 0) this.send(peer);
      else this.tell(peer, { kind: "append", after, afterTerm: this.termAt(after), entries: [], commit: this.committed });`,
      },
      {
        find: `    if (to.isProbing) return;
    to.next += entries.length;`,
        replace: `    if (to.isProbing && entries.length > 0) to.flying = [after + entries.length];
    if (to.isProbing) return;
    to.next += entries.length;`,
      },
      {
        find: `    if (upTo < of.match) return;`,
        replace: `    if (upTo < of.match || (of.isProbing && of.flying.length > 0)) return;`,
      },
    ],
  },
  {
    name: "nothing-is-sent-again-until-asked",
    lab: "2b",
    sin: "After an unanswered call, a leader sends that follower only heartbeats until a new command is started.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    report: "hashicorp/raft#612, yugabyte/yugabyte-db#32876",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `(!hasAnswered || isUpToDate)) await this.bell(peer, reign);`,
        replace: `(!hasAnswered || isUpToDate)) await this.bell(peer, reign, hasAnswered);`,
      },
      {
        find: `private bell(peer: number, reign: Reign)`,
        replace: `private bell(peer: number, reign: Reign, isTimed: boolean)`,
      },
      {
        find: `setTimeout(() => ring(), BEAT_MS)`,
        replace: `setTimeout(() => (isTimed ? ring() : undefined), BEAT_MS)`,
      },
    ],
  },
  {
    name: "refusal-names-the-end-of-the-log",
    lab: "2b",
    sin: "After a rejection, a leader continues after the follower's last entry, even if the logs diverge earlier.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    report: "cubefs/cubefs#2428, etcd-io/etcd#12159",
    folder: "variants/sessions-and-pieces",
    changes: [{ find: `Math.min(previous, reply.lastIndex + 1)`, replace: `reply.lastIndex + 1` }],
  },
  // S1 and S2 are unreachable while S0 starts an entry. They return, but neither gets the entry, so nothing more is
  // committed.
  {
    name: "only-committed-entries-are-sent-again",
    lab: "2b",
    sin: "A new entry is sent only once. A lagging follower is sent only committed entries.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "async-raft/async-raft#123, jgroups-extras/jgroups-raft#26",
    changes: [
      {
        find: `    this.replicateToAll();\n    return { index`,
        replace: `    for (const peer of this.others()) void this.replicate(peer, true);\n    return { index`,
      },
      {
        find: `  private async replicate(peer: number): Promise<void> {`,
        replace: `  private async replicate(peer: number, isNew = false): Promise<void> {`,
      },
      {
        find: `    const prevLogIndex = this.nextIndex[peer] - 1;`,
        replace: `    const prevLogIndex = isNew ? this.lastLogIndex() - 1 : this.nextIndex[peer] - 1;
    const count = isNew ? 1 : Math.max(0, this.commitIndex - prevLogIndex);`,
      },
      {
        find: `      entries: this.entriesFrom(prevLogIndex + 1),`,
        replace: `      entries: this.entriesFrom(prevLogIndex + 1).slice(0, count),`,
      },
    ],
  },
  // S0 starts eight entries at once, in two messages. The second message reaches S1 first, so entries 5 to 8 are stored
  // at 1 to
  // 4. The first message's entries have the same terms and count as duplicates. S1 applies the wrong commands.
  {
    name: "all-messages-after-the-same-entry",
    lab: "2b",
    sin: "When a leader splits entries across several messages, every message carries the first one's prevLogIndex.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "lerna-stack/akka-entity-replication#123",
    folder: "variants/background-saves",
    changes: [
      // Splits the entries into several messages.
      { find: `const ENTRIES_A_MESSAGE = 16;`, replace: `const ENTRIES_A_MESSAGE = 4;` },
      {
        find: `      while (!to.isProbing && to.next <= this.last && to.flying.length < MESSAGES_ON_THE_WAY) this.send(peer);`,
        replace: `      const after = to.next - 1;
      while (!to.isProbing && to.next <= this.last && to.flying.length < MESSAGES_ON_THE_WAY) this.send(peer, after);`,
      },
      {
        find: `  private send(peer: number): void {`,
        replace: `  private send(peer: number, after = this.progress[peer]!.next - 1): void {`,
      },
      {
        find: `    const after = to.next - 1;
    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE);`,
        replace: `    const first = to.next - 1 - this.base;
    const entries = this.entries.slice(first, first + ENTRIES_A_MESSAGE);`,
      },
    ],
  },
  // S2 is paused for 24 s, and comes back in the same term. Then S1 is cut off. Heartbeats keep S2 from campaigning,
  // but it gets no entries for 18 s, and nothing is committed.
  {
    name: "silent-follower-waits-up-to-a-minute",
    lab: "2b",
    sin:
      "A leader doubles its retry delay after each unanswered batch, up to a minute, and keeps waiting when the " +
      "follower returns.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "atomix/copycat#326",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private async replicate(peer: number, reign: Reign): Promise<void> {`,
        replace: `  private async replicate(peer: number, reign: Reign): Promise<void> {
    let failures = 0;`,
      },
      {
        find: `      const isUpToDate = reign.next[peer]! > this.last.index;`,
        replace: `      failures = hasAnswered ? 0 : failures + 1;
      if (failures > 2) await sleep(Math.min(60_000, 10 * 2 ** failures));
      const isUpToDate = reign.next[peer]! > this.last.index;`,
      },
    ],
  },
  // S2 misses three commands: a small one, one of 5,000 characters, and another small one. It receives the first and
  // the third in one message, and applies the third at the index of the second.
  {
    name: "entry-that-doesnt-fit-is-passed-over",
    lab: "2b",
    sin: "A leader skips an entry that would make its message too large, but still includes the smaller entries after it.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "logcabin/logcabin#160, atomix/copycat#18",
    folder: "variants/background-saves",
    changes: [
      {
        find: `const ENTRIES_A_MESSAGE = 16;`,
        replace: `const ENTRIES_A_MESSAGE = 16;
const CHARS_A_MESSAGE = 2048;`,
      },
      {
        find: `    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE);`,
        replace: `    let room = CHARS_A_MESSAGE;
    const entries = this.entries.slice(after - this.base, after - this.base + ENTRIES_A_MESSAGE).filter((entry, i) => {
      const size = JSON.stringify(entry).length;
      if (i > 0 && size > room) return false;
      room -= size;
      return true;
    });`,
      },
    ],
  },
  // S2 has an empty log, and is slow. A new leader with one entry sends it two AppendEntries, and both rejections
  // arrive before any success. The leader looks up entry -1, and throws.
  {
    name: "two-refusals-step-before-the-log",
    lab: "2b",
    sin: "A leader backs up for every rejection, even a duplicate one, and so runs off the front of its log.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "andreev-io/little-raft#18",
    folder: "variants/peer-loops",
    changes: [
      {
        find: `    else if (prevLogIndex === this.nextIndex[peer] - 1) {`,
        replace: `    else if (prevLogIndex > this.matchIndex[peer]) {`,
      },
      {
        find: `Math.max(this.matchIndex[peer] + 1, Math.min(prevLogIndex, reply.logEnd + 1))`,
        replace: `Math.min(this.nextIndex[peer] - 1, reply.logEnd + 1)`,
      },
      {
        find: `return this.nextIndex[peer] <= this.base ?`,
        replace: `return this.base > 0 && this.nextIndex[peer] <= this.base ?`,
      },
    ],
  },
  // Five servers. S0 replicates entries 2 to 6 only to S1. Another leader truncates S0's log to two entries. S0 is
  // elected again, looks up entry 6 for S1, and throws.
  {
    name: "next-index-outlives-a-cut-log",
    lab: "2b",
    sin: "A re-elected leader reuses the nextIndex from its earlier term, although its log may now be shorter.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "atomix/copycat#29",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `this.next = this.peers.map(() => this.lastIndex + 1);`,
        replace: `this.next = this.peers.map((_, peer) => this.next[peer] ?? this.lastIndex + 1);`,
      },
    ],
  },
  // S2 receives one of two chunks from S0, which crashes. S1 is elected, and has no snapshot that S2 needs. S2 rejects
  // S1's entries forever, and nothing is committed.
  {
    name: "abandoned-transfer-shuts-out-entries",
    lab: "2d",
    sin: "A follower rejects entries while it has a partial snapshot, even if that transfer was abandoned.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "apache/ignite-3#4828",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    if (!isHeeded || !fits) return`,
        replace: `    if (!isHeeded || !fits || this.incoming !== undefined)
      return`,
      },
    ],
  },
  // S0 is cut off with 15 entries of its own, and the others commit 15 different ones. A new leader needs S0 for its
  // majority. It waits 10 ms before its first step back through the log, then 20 ms, and soon 10 s per step.
  {
    name: "each-step-back-waits-longer",
    lab: "2b",
    sin: "A leader treats a log mismatch as a failed call, so it doubles its retry delay each time that it backs up.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "hashicorp/raft#73",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `  private async replicate(peer: number, reign: Reign): Promise<void> {`,
        replace: `  private async replicate(peer: number, reign: Reign): Promise<void> {
    let failures = 0;`,
      },
      {
        find: `      const isThere = reign.next[peer]! > this.before.index;`,
        replace: `      const tried = reign.next[peer]!;
      const isThere = reign.next[peer]! > this.before.index;`,
      },
      {
        find: `      const isUpToDate = reign.next[peer]! > this.last.index;`,
        replace: `      if (reign.next[peer]! < tried) await sleep(10 * 2 ** Math.min(failures++, 10));
      else if (hasAnswered) failures = 0;
      const isUpToDate = reign.next[peer]! > this.last.index;`,
      },
    ],
  },
  // S2 misses a command of 5,000 characters and one more. When it is back it gets only empty messages. S1 is cut off,
  // and nothing is committed anymore.
  {
    name: "large-entry-fits-no-batch",
    lab: "2b",
    sin: "A leader trims a backlog to fit in one message, and sends no entries if the first one alone is too large.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, Figure 2 (Leaders)",
    report: "atomix/copycat#181",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `const TICK_MS = 10;`,
        replace: `const TICK_MS = 10;
const BATCH_CHARS = 4096;`,
      },
      {
        find: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);`,
        replace: `    const entries = this.log.slice(prevLogIndex + 1 - this.firstIndex);
    let room = BATCH_CHARS;
    const over = entries.length > 1 ? entries.findIndex((entry) => (room -= JSON.stringify(entry).length) < 0) : -1;
    if (over >= 0) entries.length = over;`,
      },
      {
        find: `    this.next[peer] = this.lastIndex + 1;`,
        replace: `    this.next[peer] = prevLogIndex + entries.length + 1;`,
      },
    ],
  },
  // S2 is down. S0 streams three messages to S1, and the first is lost. S1 rejects the second while the third is in
  // flight. From then on S1 gets only heartbeats: it doesn't campaign, and nothing is committed.
  {
    name: "refusal-jams-a-busy-pipeline",
    lab: "2b",
    sin: "If a follower rejects a message while later entries are in flight, it gets only heartbeats for the rest of the term.",
    rule: "next-index-backs-up",
    source: "Raft §5.3; Ongaro's thesis §10.2.2",
    report: "grafana/pyroscope#5518, hashicorp/raft#612",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  flying: number[];`,
        replace: `  flying: number[];
  isJammed?: boolean;`,
      },
      {
        find: `    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
        replace: `    if (of.flying.filter((last) => last > after).length > 1) of.isJammed = true;
    of.next = Math.max(of.match + 1, Math.min(retry, after));`,
      },
      {
        find: `    if (upTo < of.match) return;`,
        replace: `    if (upTo < of.match || of.isJammed === true) return;`,
      },
      {
        find: `    if (to.next <= this.base) return this.sendImage(peer);`,
        replace: `    if (to.isJammed === true) return this.tell(peer, { kind: "append", after: 0, afterTerm: 0, entries: [], commit: 0 });
    if (to.next <= this.base) return this.sendImage(peer);`,
      },
    ],
  },
  // Five servers. S1 replicates entry a at index 1 only to S0. S0 wins term 2, is cut off immediately, and caches entry
  // b at index 2 while trying to send it. S2 wins term 3, and replaces S0's log with entry c at index 1. S0 wins term 4
  // and accepts entry d at index 2, but sends b. S0 applies d, and the others apply b.
  {
    name: "send-cache-outlives-a-deeper-cut",
    lab: "2b",
    sin: "Truncating the log doesn't clear the cache of sent entries if the truncation starts before the first cached entry.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3",
    report: "cockroachdb/cockroach#63302",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private readonly cache = new Map<number, Entry>();`,
      },
      {
        find: `    this.log.length = index - this.base.index - 1;`,
        replace: `    this.log.length = index - this.base.index - 1;
    for (let i = index; this.cache.has(i); i++) this.cache.delete(i);`,
      },
      {
        find: `this.log.slice(from, from + MAX_BATCH);`,
        replace: `this.log.slice(from, from + MAX_BATCH).map((entry, i) => this.cache.get(f.next + i) ?? entry);
    entries.forEach((entry, i) => this.cache.set(f.next + i, entry));`,
      },
      {
        find: `    this.base = snapshot;`,
        replace: `    this.base = snapshot;
    this.cache.clear();`,
      },
    ],
  },
  // S2 is cut off while the leader S0 sends it a whole window of batches, and S0 continues with S1. When S2 is back, S0
  // still waits for the lost replies and sends it nothing. S2's pre-votes are rejected, so it never catches up.
  {
    name: "full-window-never-probed",
    lab: "2b",
    sin:
      "A leader sends nothing to a follower whose in-flight window is full, so if those batches are lost, the window " +
      "never reopens.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    report: "matrixarkai/TemporalStore#322",
    folder: "variants/actor",
    changes: [
      {
        find: `    } else {
      const entries =`,
        replace: `    } else if (follower.inFlight.length < MAX_IN_FLIGHT) {
      const entries =`,
      },
    ],
  },
  // A batch from S0 to S1 is lost. S1 rejects the next heartbeat and S0 steps back, but the lost batch still fills the
  // window. S1 gets no more entries while S0 leads.
  {
    name: "lost-batch-keeps-its-window-slot",
    lab: "2b",
    sin: "Only a reply frees a batch's slot in the in-flight window, so a lost batch holds its slot forever.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    report: "matrixarkai/TemporalStore#114",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.inFlight = [];
`,
        replace: ``,
      },
      {
        find: `    if (reply.success) this.acknowledge(`,
        replace: `    if (entries.length > 0) this.inFlight = this.inFlight.filter((last) => last !== prevLogIndex + entries.length);
    if (reply.success) this.acknowledge(`,
      },
    ],
  },
  // S1 is cut off while S0 and S2 agree on eight commands, one after another. S1 comes back and gets heartbeats, but
  // never entries, for as long as S0 leads. If S2 becomes unreachable now, nothing is committed anymore.
  {
    name: "lost-batches-use-up-the-window",
    lab: "2b",
    sin: "A leader limits the batches in flight to a follower, and never frees the slot of a batch that gets no reply.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, thesis §10.2.2",
    report: "matrixarkai/TemporalStore#114",
    folder: "variants/flusher",
    changes: [
      { find: `const CHUNKS = 4;`, replace: `const MAX_IN_FLIGHT = 8;\nconst CHUNKS = 4;` },
      { find: `  matchIndex = 0;`, replace: `  matchIndex = 0;\n  inFlight = 0;` },
      {
        find: `    const entries = this.log.slice(progress.nextIndex - this.snapshotIndex);`,
        replace: `    const entries = progress.inFlight < MAX_IN_FLIGHT ? this.log.slice(progress.nextIndex - this.snapshotIndex) : [];
    if (entries.length > 0) progress.inFlight++;`,
      },
      {
        find: `    if (reply.success) this`,
        replace: `    if (entries.length > 0) progress.inFlight--;\n    if (reply.success) this`,
      },
    ],
  },
  // S0 sends an entry to S1 and S2, and both acknowledgments are lost. No further command comes. The heartbeats
  // continue, but the entry is never committed.
  {
    name: "heartbeat-answers-restart-nothing",
    lab: "2b",
    sin: "A leader ignores heartbeat replies, so an idle cluster never recovers from a lost batch or acknowledgment.",
    rule: "next-index-backs-up",
    source: "Raft §5.3",
    report: "etcd-io/etcd#2089",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (reply.success) this.acknowledge(`,
        replace: `    if (entries.length === 0) return;
    if (reply.success) this.acknowledge(`,
      },
    ],
  },
  // S0 accepts a command at index 2 but can't commit it, and S1 replaces it with a committed one while S2 is
  // unreachable. S0 leads again and brings S2 up to date. It sends the old entry 2 from its cache, so S2 either applies
  // that or gets stuck.
  {
    name: "send-cache-outlives-the-cut",
    lab: "2b",
    sin: "A leader sends entries from a cache that isn't truncated together with the log.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3",
    report: "cockroachdb/cockroach#63302",
    folder: "variants/signals",
    changes: [
      {
        find: `  private links: Link[] = [];`,
        replace: `  private links: Link[] = [];
  private readonly cache = new Map<number, Entry>();`,
      },
      {
        find: `    this.log.push({ term: this.term, command });`,
        replace: `    this.log.push({ term: this.term, command });
    this.cache.set(this.lastIndex, { term: this.term, command });`,
      },
      {
        find: `    link.sent += entries.length;`,
        replace: `    entries.forEach((entry, i) => (entries[i] = this.cache.get(prev + 1 + i) ?? entry));
    link.sent += entries.length;`,
      },
    ],
  },
];
