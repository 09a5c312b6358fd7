/**
 * A seventh set of mistakes after public reports on real systems, written without a look at the tests. Above each
 * stands a schedule that shows it, with servers S0, S1, … and clerks C0, C1, ….
 */
import type { Mutant } from "../change";

export const unforeseen7: readonly Mutant[] = [
  // Three servers. S0 and S1 get S2's pre-vote and stand in term 1. S1's pre-vote for S0 is delayed. S2 elects S1. The
  // pre-vote reaches S0 before S1's first append does: two leaders of term 1.
  {
    name: "late-pre-vote-tallied-in-the-election",
    lab: "2a",
    sin: "A candidate counts a late pre-vote for its term as a vote.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2",
    report: "canonical/raft#196",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `else if (term === this.term) onReply`,
        replace: `else if (term === this.term || args.term === this.term) onReply`,
      },
      {
        find: `if (this.role === role) this.tally`,
        replace: `if (this.role === role || this.role === "candidate") this.tally`,
      },
    ],
  },
  // Three servers. S0 and S1 stand in term 1, and S2 elects S0. S2 hears nothing for 400 ms, becomes a pre-candidate,
  // and then gets a heartbeat. S1, cut off so far and with a timeout of 750 ms, reaches S2 and is elected in term 1,
  // too.
  {
    name: "yielding-campaigner-frees-its-vote",
    lab: "2a",
    sin: "A candidate or pre-candidate that yields to the leader of its own term forgets its vote.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2, Figure 2",
    report: "microsoft/CCF#8094",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (this.role !== "follower") this.become("follower");`,
        replace: `    if (this.role !== "follower") this.adopt(term);`,
      },
    ],
  },
  // Five servers. S0 and S2 stand in term 1. S1's vote for S0 takes 100 ms, so S0 asks again, gets it twice, and leads.
  // S3 and S4 elect S2.
  {
    name: "voter-asked-again-counts-again",
    lab: "2a",
    sin: "A candidate counts grants, not voters.",
    rule: "majority-elects",
    source: "Raft §5.2, Figure 2",
    report: "butaneprotocol/oracles#18",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `  private timeout = 0;`,
        replace: `  private timeout = 0;
  private grants = 0;`,
      },
      {
        find: `    this.ballots = new Map();`,
        replace: `    this.ballots = new Map();
    this.grants = 0;`,
      },
      {
        find: `[...this.ballots.values()].filter(Boolean).length <`,
        replace: `!granted || ++this.grants <`,
      },
    ],
  },
  // Three servers. S0 leads term 1, is cut off, takes a command, and steps down for want of a quorum. S2 elects S1 in
  // term 2; no command follows. S1 is cut off, and S0 comes back. S2 refuses S0 for its term, and S0 refuses S2 for its
  // log, forever.
  {
    name: "pre-candidate-learns-no-term-from-refusals",
    lab: "2b",
    sin: "A pre-candidate ignores the higher term in a reply.",
    rule: "higher-term-adopted",
    source: "Raft §5.1; Ongaro's thesis §9.6",
    report: "databendlabs/openraft#1796, etcd-io/etcd#8501",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `if (reply.term > this.term) this.adopt`,
        replace: `if (reply.term > this.term && this.role !== "preCandidate") this.adopt`,
      },
    ],
  },
  // Three servers. S0 is cut off with its own entry 1. S1 commits another entry 1 in term 2. S0 comes back, gets a
  // heartbeat first, and applies its own.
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
  // S1 acknowledges entries 1 and 2, and S0 commits them. A copy of the append with entry 1 arrives, and S1 drops entry
  // 2. The next heartbeat commits beyond its log, and S1 throws.
  {
    name: "overlapping-batch-rewrites-the-tail",
    lab: "2b",
    sin: "A follower cuts its log where a batch begins, even without a conflict.",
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
  // Three servers. S2 is cut off while S0 takes eight commands. It comes back and answers heartbeats, but gets no entry
  // again. When S1 is cut off, S0 leads on and commits nothing.
  {
    name: "lost-appends-fill-the-window-for-good",
    lab: "2b",
    sin: "Only a reply to an append frees a place in the window.",
    rule: "leader-leads-on",
    source: "Raft §5.3, Figure 2",
    report: "matrixarkai/TemporalStore#114",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (peer.paused) peer.inflight.shift();`,
        replace: `    if (peer.paused && peer.state === "replicate") return;
    if (peer.paused) peer.inflight.shift();`,
      },
    ],
  },
  // Five servers. S0 sends entries 1 to 3 to S1 alone. S2 leads term 2, and commits another entry 1 on all but S1. S0
  // leads term 3, and S1 comes back. A heartbeat tells it to commit entry 1, and it applies the old one.
  {
    name: "progress-outlives-the-cut-of-the-own-log",
    lab: "2b",
    sin: "A server that leads again keeps the match indices of its earlier term.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2",
    report: "vesoft-inc/nebula#2316",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    this.become("leader");`,
        replace: `    this.become("leader");
    const known = this.progress;`,
      },
      {
        find: `    for (const peer of this.progress) this.sendAppend(peer);`,
        replace: `    known.forEach(({ match }, i) => (this.progress[i].match = match));
    for (const peer of this.progress) this.sendAppend(peer);`,
      },
    ],
  },
  // Five servers. S0 and S1 alone have entries 1 to 3 of term 1. S2 commits another entry 1 in term 2 with S3 and S0,
  // whose log still ends in term 1. S0 and S4 elect S1, which commits entry 4 and applies the old entry 1.
  {
    name: "short-batch-overwrites-without-cutting",
    lab: "2b",
    sin: "Conflicting entries are overwritten, but those behind the batch stay.",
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
  // Three servers. S0 alone has saved entry 1 of term 1. S1 replaces it in term 2; S0 acknowledges that, and never
  // writes it. S0 restarts, is told to commit entry 1, and applies the old one.
  {
    name: "stable-mark-stays-above-a-cut",
    lab: "2c",
    sin: "Cutting the log doesn't lower the index up to which it counts as written.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "rabbitmq/ra#637",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    this.stable = Math.min(this.stable, keep);
`,
        replace: ``,
      },
    ],
  },
  // S0 comes back with an entry of its own, and takes a snapshot. Within the 3 ms of that write it gets S1's entry for the
  // same index. The new entry counts as stable, and the disk keeps the old one. S0 restarts, and applies the old one.
  {
    name: "finished-write-vouches-for-its-replacement",
    lab: "2d",
    sin: "The end of a write notices a log that was cut meanwhile, but not one that was cut and has grown again.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "redpanda-data/redpanda#16105",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `if (this.has(written))`,
        replace: `if (this.termAt(written.index) !== undefined)`,
      },
    ],
  },
  // S1 gets entry 1 and S0's next, empty append within 3 ms, after a delay or a pause. It acknowledges entry 1 in reply
  // to the second, and crashes before the write ends. S0 commits. After the restart a heartbeat commits beyond S1's
  // log, and S1 throws.
  {
    name: "append-without-news-overtakes-the-write",
    lab: "2c",
    sin: "An append that brings nothing new is acknowledged at once, though its entries may still wait for the disk.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `  append(args: AppendArgs): Promise<Reply> {`,
        replace: `  append(args: AppendArgs): Promise<Reply> {
    const known = [args.prev, ...args.entries].every((entry) => this.log.has(entry));
    if (known && args.term === this.disk.term && this.follow(args)) {
      return Promise.resolve({ ...this.takeEntries(args), term: this.term });
    }`,
      },
    ],
  },
  // Three servers. S0 is cut off, and saves exactly one entry of its own. S1 replaces and commits that index in term 2.
  // S0 restarts, and applies its old entry.
  {
    name: "disk-cannot-cut-just-its-last-entry",
    lab: "2c",
    sin: "The disk misses a conflict at its very last entry, and keeps the old one.",
    rule: "saved-before-answered",
    source: "Raft Figure 2 (Persistent state)",
    report: "qdrant/qdrant#2508",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    const { base, last, stable, committed, snapshot } = this.log;`,
        replace: `    const { base, last, committed, snapshot } = this.log;
    const end = this.disk.entries.at(-1)?.index ?? 0;
    const stable = this.log.stable + 1 < end ? this.log.stable : Math.max(end, this.log.stable);`,
      },
    ],
  },
  // Three servers. S0 comes back with its own entry 1, and gets S1's entry 1 with commit index 1. It crashes between
  // the two saves, restarts, and applies its own entry at the next heartbeat.
  {
    name: "hard-state-lands-before-its-entries",
    lab: "2c",
    sin: "The commit index is saved before the entries that it covers, in a save of its own.",
    rule: "restored-as-saved",
    source: "Raft Figure 2 (Persistent state)",
    report: "cockroachdb/cockroach#2592, CurvineIO/curvine#1368",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    await sleep(DISK_MS);`,
        replace: `    if (!this.killed && committed > this.disk.commit) {
      this.persister.save(JSON.stringify({ ...this.disk, term: this.term, vote: this.vote, commit: committed }));
    }
    await sleep(DISK_MS);`,
      },
    ],
  },
  // All three servers take a snapshot at their last entry. The leader is cut off. The other two refuse each other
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
  // S2 needs a snapshot, and crashes while a chunk is on its way. After the restart it gets heartbeats and nothing
  // else, as long as S0 leads.
  {
    name: "failed-transfer-is-never-reported",
    lab: "2d",
    sin: "A leader waits forever for the answer to a chunk.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "dgraph-io/dgraph#2707, etcd-io/etcd#10225",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `return this.sendChunk(peer, peer.transfer);`,
        replace: `return;`,
      },
    ],
  },
  // S2 acknowledges the first chunk, and restarts. It asks for offset 0, and S0 repeats the second chunk forever.
  {
    name: "transfer-never-rewinds",
    lab: "2d",
    sin: "A leader doesn't go back when the follower asks for an earlier chunk.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `if (reply.offset === offset) return;`,
        replace: `if (reply.offset <= offset) return;`,
      },
    ],
  },
  // The reply to the second chunk is lost, and S0 sends it again. S2 passes up a snapshot whose middle is there twice.
  {
    name: "chunks-joined-as-they-arrive",
    lab: "2d",
    sin: "A follower adds each chunk to the end, whatever its offset.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (offset !== this.incoming.data.length) return { offset: this.incoming.data.length };
`,
        replace: ``,
      },
    ],
  },
  // Three servers. S2 has one chunk from S0 when S0 is cut off. S1 leads, and sends its own snapshot. S2 refuses the
  // first chunk forever, and nothing is committed.
  {
    name: "abandoned-transfer-blocks-the-next",
    lab: "2d",
    sin: "A follower keeps half a snapshot, and refuses the chunks of any other.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#10180",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `this.incoming?.id !== id && offset === 0`,
        replace: `this.incoming === undefined && offset === 0`,
      },
    ],
  },
  // S2 has two chunks of S0's snapshot at 10, and is cut off. Later S1 leads, and sends its snapshot at 20, which
  // begins differently. S2 asks for the rest only, and passes up a mix of the two.
  {
    name: "transfer-resumes-on-another-snapshot",
    lab: "2d",
    sin: "A follower takes the chunks of a new snapshot for the rest of an unfinished one.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#8381",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `\`\${term}/\${base.index}\``,
        replace: `"pending"`,
      },
      {
        find: `{ term, base, offset, data, done }`,
        replace: `{ base, offset, data, done }`,
      },
    ],
  },
  // S0 is cut off, and takes 15 commands. S1 commits 12 others, and takes a snapshot at 10. S0 comes back, refuses
  // every chunk, and never catches up.
  {
    name: "long-stale-log-turns-chunks-away",
    lab: "2d",
    sin: "A follower refuses a snapshot that ends before its log does, even if the log conflicts with it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "RedisLabs/raft#49",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (base.index <= this.log.committed) return { match: this.log.committed };`,
        replace: `    if (base.index <= this.log.committed) return { match: this.log.committed };
    if (base.index < this.log.last.index) return {};`,
      },
    ],
  },
  // S1 leads term 2, and sends S2 a snapshot that ends in term 1. S2 answers two chunks in term 2, and is in term 1
  // after the third.
  {
    name: "last-chunk-sets-the-current-term",
    lab: "2d",
    sin: "A follower takes the term of an installed snapshot as its current term.",
    rule: "terms-only-grow",
    source: "Raft §5.1, Figure 13",
    report: "jgroups-extras/jgroups-raft#23",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    this.log.restore(base, this.incoming.data);`,
        replace: `    this.log.restore(base, this.incoming.data);
    this.term = base.term;`,
      },
    ],
  },
  // S2 loses the appends of entries 9 and 10, and that of entry 11 is delayed. S0 sends its snapshot at 10. The append
  // arrives within 3 ms after the last chunk. S2 applies entry 11 right after entry 8.
  {
    name: "entries-in-the-same-ready-hide-the-snapshot",
    lab: "2d",
    sin: "A received snapshot isn't passed up if entries have come to follow it before it is written.",
    rule: "applied-once-in-order",
    source: "Raft §7, Figure 13",
    report: "atomix/atomix#417",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `      this.applyCh.send({ snapshot,`,
        replace: `      if (this.log.entries.length === 0) this.applyCh.send({ snapshot,`,
      },
    ],
  },
  // S0 answers a put, and is cut off before the others learn that it is committed. S1 is elected, has a get confirmed,
  // and answers with the old value.
  {
    name: "read-index-from-an-inherited-commit",
    lab: "3a",
    sin: "A new leader serves reads before it has committed an entry of its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "etcd-io/etcd#7331, tikv/tikv#6340",
    folder: "variants/ready-loop",
    changes: [
      {
        find: ` && this.log.termAt(this.log.committed) === this.term;`,
        replace: `;`,
      },
    ],
  },
  // S0 is cut off with C0, and needs over a second to notice. After 500 ms S1 leads, and answers C1's put. Then C0
  // reads the old value from S0.
  {
    name: "caught-up-leader-reads-before-the-round",
    lab: "3a",
    sin: "A leader that has applied all it has committed answers a read without waiting for the heartbeats.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "deventlab/d-engine#381",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `      this.reads.push({`,
        replace: `      if (this.applied >= this.log.committed) return resolve(this.log.committed);
      this.reads.push({`,
      },
    ],
  },
  // Three servers. S1's reply to a heartbeat is delayed for 900 ms, and all else between S0 and its peers is lost. S2
  // is elected, and answers a put. A get reaches S0, then the old reply does, and S0 answers with the old value.
  {
    name: "old-heartbeat-reply-releases-newer-reads",
    lab: "3a",
    sin: "A reply to a heartbeat confirms reads that began after the heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    report: "etcd-io/etcd#20418, antflydb/antfly#599",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `const round = ++this.round;`,
        replace: `this.round++;`,
      },
      {
        find: `Math.max(peer.round, round)`,
        replace: `this.round`,
      },
    ],
  },
  // C0's append is applied, but C0 is cut off before the answer arrives. After six seconds it is back and tries again.
  // The value is there twice.
  {
    name: "retry-cache-expires-before-the-retry",
    lab: "3a",
    sin: "A server remembers a write for five seconds, though a clerk may try again later than that.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly expiry = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `  private isDone({ client, seq }: Write): boolean {`,
        replace: `  private isDone({ client, seq }: Write): boolean {
    if (Date.now() > (this.expiry.get(client) ?? Infinity)) return false;`,
      },
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    this.sessions.set(write.client, write.seq);
    this.expiry.set(write.client, Date.now() + 5000);`,
      },
    ],
  },
  // S0 replicates C0's append, hears no acknowledgement, and turns C0 away after 600 ms. S1 leads with that entry,
  // takes the append under its new number, and applies both.
  {
    name: "refusal-taken-for-proof-of-no-effect",
    lab: "3a",
    sin: "A clerk that is turned away sends its write again under a new number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2096, tidwall/summitdb#5",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "client.ts",
        find: `      if (answer?.ok) return answer.value ?? "";`,
        replace: `      if (answer?.ok) return answer.value ?? "";
      if (answer !== undefined && "seq" in args) args.seq = ++this.seq;`,
      },
    ],
  },
  // S0 is cut off with C0, and takes its put. S1 leads, and replaces that entry with another clerk's. S0 rejoins and
  // leads again before C0 reaches another leader. It finds the put pending at each retry, and never proposes it.
  {
    name: "retry-joins-a-proposal-that-is-gone",
    lab: "3a",
    sin: "A retry waits for the pending proposal of the same write, even after a change of leader has dropped it.",
    rule: "requests-are-answered",
    source: "Raft §8",
    report: "atomix/atomix#466",
    folder: "variants/ready-loop",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly pending = new Map<string, { seq: number; index: number; isLeader: boolean }>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, isLeader } = this.raft.start(write);`,
        replace: `    const pending = this.pending.get(write.client);
    const { index, isLeader } = pending?.seq === write.seq ? pending : this.raft.start(write);
    if (isLeader) this.pending.set(write.client, { seq: write.seq, index, isLeader });`,
      },
    ],
  },
];
