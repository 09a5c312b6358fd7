/**
 * Mistakes after public reports on real systems, adapted to a Raft with replicators, and written without running a
 * test on them. Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const unforeseen8: readonly Mutant[] = [
  // S2 is cut off as a follower of term 1. S0 and S1 go on to term 2. Their leader S0 is cut off, and S2 comes back.
  // S1 drops the grants of S2, and S2 drops the refusals of S1. Nobody is elected.
  {
    name: "pre-votes-across-terms-are-dropped",
    lab: "2a",
    sin: "A server drops the answers to its pre-vote that carry another term than its own.",
    rule: "candidate-tries-again",
    source: "Ongaro's dissertation §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/replicators",
    changes: [
      {
        find: `      this.observe(reply.term);`,
        replace: `      if (isPre && reply.term !== this.term) return;
      this.observe(reply.term);`,
      },
    ],
  },
  // S0 leads term 1, is cut off, takes x, and steps down. S2 wins term 2 with S1, and is cut off as S0 returns. S0
  // refuses S1 for its log, and S1 refuses S0 for its term, forever.
  {
    name: "refused-pre-vote-tells-no-term",
    lab: "2b",
    sin: "A server doesn't learn a higher term from the refusal of its pre-vote.",
    rule: "higher-term-adopted",
    source: "Ongaro's dissertation §9.6",
    report: "etcd-io/etcd#8501",
    folder: "variants/replicators",
    changes: [
      {
        find: `      this.observe(reply.term);`,
        replace: `      if (!isPre) this.observe(reply.term);`,
      },
    ],
  },
  // S0 and S1 ask for pre-votes at once, and all are granted. For each, the first grant starts term 1 and the second
  // wins it.
  {
    name: "pre-vote-lands-in-the-real-tally",
    lab: "2a",
    sin: "A candidate counts a late pre-vote for the same term as a vote.",
    rule: "majority-elects",
    source: "Ongaro's dissertation §9.6",
    report: "canonical/raft#196",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private tally = { round: 0, votes: 0, term: 0, onWin: (): void => {} };`,
      },
      {
        find: `let votes = 1;`,
        replace: `this.tally = { round, votes: 1, term, onWin };`,
      },
      {
        find: `if (round === this.round && reply.voteGranted && ++votes === this.quorum) onWin();`,
        replace: `if (this.tally.round !== this.round || this.tally.term !== term) return;
      if (reply.voteGranted && ++this.tally.votes === this.quorum) this.tally.onWin();`,
      },
    ],
  },
  // The vote of S1 for S0 in term 1 is delayed, and that of S2 is lost. S0 and S2 both pass a pre-vote and stand in
  // term 2. S1 elects S2. The old vote arrives and elects S0.
  {
    name: "old-vote-lands-in-the-new-tally",
    lab: "2a",
    sin: "A candidate counts a vote from an earlier term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    report: "andreev-io/little-raft#44",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private tally = { round: 0, votes: 0, isPre: true, onWin: (): void => {} };`,
      },
      {
        find: `let votes = 1;`,
        replace: `this.tally = { round, votes: 1, isPre, onWin };`,
      },
      {
        find: `if (round === this.round && reply.voteGranted && ++votes === this.quorum) onWin();`,
        replace: `if (this.tally.round !== this.round || this.tally.isPre !== isPre) return;
      if (reply.voteGranted && ++this.tally.votes === this.quorum) this.tally.onWin();`,
      },
    ],
  },
  // S0 leads term 1. All restart in term 0, and S1 wins term 1.
  {
    name: "only-the-journal-outlives-a-boot",
    lab: "2c",
    sin: "A restart brings back the log, but neither the term nor the vote.",
    rule: "restored-as-saved",
    source: "Raft §5.1, Figure 2",
    report: "bakwc/PySyncObj#202",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.term = saved.term;
    this.votedFor = saved.votedFor;
`,
        replace: ``,
      },
    ],
  },
  // S0 alone has x at 1 from term 1, and S2 alone has y at 1 from term 2. S0 wins term 3, copies x to S1, applies it,
  // and is cut off before S1 hears of the commit. S2 wins term 4 with S1, and commits y.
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
  // S1 acknowledges 1 and 2, and S0 commits them without S2. Before S1 hears of that, a late copy of the batch with 1
  // removes 2. S0 is cut off, and S1 commits another command at 2.
  {
    name: "overlapping-batch-rolls-back-first",
    lab: "2b",
    sin: "A follower drops its uncommitted entries behind the start of a batch before it looks for a conflict.",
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
  // A copy of the batch with entry 1 is delayed until, in the same term, the log of S1 ends with a snapshot at 10. S1
  // stores the command at 11, skips the real 11 since the terms agree, and applies the wrong one.
  {
    name: "first-batch-lands-behind-the-snapshot",
    lab: "2d",
    sin: "A follower takes a previous index of 0 to mean the start of its shortened log.",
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
  // S0 is cut off as leader and takes 30 commands. S1 commits 12 others and cuts its log at 10. S0 returns, takes no
  // piece, and never catches up.
  {
    name: "long-log-takes-no-pieces",
    lab: "2d",
    sin: "A follower refuses a snapshot that doesn't reach beyond its log, whatever the log holds.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "RedisLabs/raft#49",
    folder: "variants/replicators",
    changes: [
      {
        find: `if (args.index > this.commitIndex) this.takePiece`,
        replace: `if (args.index > this.lastIndex) this.takePiece`,
      },
    ],
  },
  // S0 has 30 uncommitted entries of term 1, and installs a snapshot at 10 of term 2. It still finds term 1 at 10, and
  // refuses entries 11 and 12 again and again.
  {
    name: "stale-entry-shadows-the-snapshot",
    lab: "2d",
    sin: "A follower keeps a conflicting log under a snapshot, and goes by that log's term at the snapshot's index.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#697",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.compact(snapshot);`,
        replace: `    this.compact({ ...snapshot, term: this.termAt(snapshot.index) ?? snapshot.term });`,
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
  // S2 is cut off with 3 entries. The log of S1 ends with a snapshot at 10. S0 is cut off, and S2 returns and times
  // out first. S1 elects it, and it gives out index 4 again.
  {
    name: "voter-with-a-bare-snapshot-compares-zero",
    lab: "2d",
    sin: "A voter whose snapshot covers its whole log takes its last term to be 0.",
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
  // All logs end with a snapshot at 10, and the leader is cut off. The other two refuse each other forever.
  {
    name: "candidate-with-a-bare-snapshot-claims-zero",
    lab: "2d",
    sin: "A candidate whose snapshot covers its whole log names 0 as its last term.",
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
  // Five servers. S1 gives a at 1 to S0 alone. S0 wins term 2, is cut off at once, and tries to send b at 2, which it
  // caches. S2 wins term 3, and cuts the log of S0 at 1 with c. S0 wins term 4 and takes d at 2, but sends b. It
  // applies d, and the others b.
  {
    name: "send-cache-outlives-a-deeper-cut",
    lab: "2b",
    sin: "Cutting the log doesn't clear the cache of sent entries if the cut begins before the cache does.",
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
  // S0 has saved 1 to 3 of term 1. S1, leading term 2 with S2 now cut off, replaces them with y at 1. S0 acknowledges
  // without a write, and S1 applies y. S0 restarts with its old entries, wins with S2, and commits them.
  {
    name: "flushed-mark-stays-above-the-cut",
    lab: "2c",
    sin: "Cutting the log doesn't lower the index up to which it counts as saved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "redpanda-data/redpanda#2937",
    folder: "variants/replicators",
    changes: [
      {
        find: `    this.durableIndex = Math.min(this.durableIndex, index - 1);
`,
        replace: ``,
      },
    ],
  },
  // S2 is cut off. A delayed batch with x and its retry reach S1 together. S1 acknowledges the second at once, and
  // crashes before the write. S0 applies x and is cut off. S1 and S2 commit y in its place.
  {
    name: "batch-without-news-overtakes-the-writer",
    lab: "2c",
    sin: "A follower acknowledges at once a call that adds nothing, although the entries still wait for their write.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder: "variants/replicators",
    changes: [
      {
        find: `    entries.forEach(`,
        replace: `    const hasNews = entries.some((entry, i) => this.termAt(prevLogIndex + 1 + i) !== entry.term);
    entries.forEach(`,
      },
      {
        find: `await this.flush(end);`,
        replace: `if (hasNews) await this.flush(end);`,
      },
    ],
  },
  // S2 is cut off. S1 acknowledges x, and restarts before the next heartbeat. S0 applies x and is cut off. S1 and S2
  // commit y in its place.
  {
    name: "follower-flushes-only-on-commit",
    lab: "2c",
    sin: "A follower saves entries when they are committed, not before it acknowledges them.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "camunda/camunda#4160",
    folder: "variants/replicators",
    changes: [
      {
        find: `    await this.flush(end);
`,
        replace: ``,
      },
      {
        find: `  private commitTo(index: number): void {`,
        replace: `  private commitTo(index: number): void {
    if (index > this.durableIndex) this.save();`,
      },
    ],
  },
  // S0 is cut off as leader and takes x at 1. S1 commits y at 1. S0 returns, gets a heartbeat before a batch, and
  // applies x.
  {
    name: "ping-commits-an-unchecked-tail",
    lab: "2b",
    sin: "A heartbeat commits entries that its sender has not checked or sent.",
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
  // In one term, eight pipelined batches for each follower are lost. The network heals, a probe succeeds, and the
  // replicators go back to full windows. Heartbeats keep S0 in office, and no further command commits.
  {
    name: "failed-calls-clog-the-pipeline",
    lab: "2b",
    sin: "A pipelined call that fails keeps its place in the window.",
    rule: "leader-leads-on",
    source: "Ongaro's dissertation §10.2.2",
    report: "sofastack/sofa-jraft#460",
    folder: "variants/replicators",
    changes: [
      {
        find: `    f.inFlight--;`,
        replace: `    if (answered) f.inFlight--;`,
      },
    ],
  },
  // Both followers store x, and both answers are lost. No command follows. Heartbeats go on, and x is never committed.
  {
    name: "pipeline-never-asks-for-a-missing-ack",
    lab: "2b",
    sin: "A leader doesn't ask again when the answer to a pipelined batch stays away.",
    rule: "leader-leads-on",
    source: "Raft §5.3, §5.5",
    report: "camunda/camunda#8324",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (!answered) this.rewind(f, f.match + 1);
`,
        replace: ``,
      },
      {
        find: `const answered = await within`,
        replace: `await within`,
      },
    ],
  },
  // S0 answers a put, and is cut off before the others hear of the commit. S1 wins, and reads the old value.
  {
    name: "fresh-leader-vouches-for-its-old-commit",
    lab: "3a",
    sin: "A leader gives out a read index before it has committed in its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/replicators",
    changes: [
      {
        find: ` || this.termAt(commitIndex) !== term`,
        replace: ``,
      },
      {
        find: `const { term, commitIndex }`,
        replace: `const { commitIndex }`,
      },
    ],
  },
  // From time 0 the calls of S0 are lost, and an earlier answer of S1 is delayed until 700 ms. S1 wins at 750 ms and
  // answers a put. At 900 ms S0 reads the old value.
  {
    name: "last-contact-is-stamped-on-arrival",
    lab: "3a",
    sin: "The lease counts from the arrival of an answer, not from the sending of the call.",
    rule: "reads-see-all-writes",
    source: "Ongaro's dissertation §6.4.1",
    report: "hashicorp/raft#108",
    folder: "variants/replicators",
    changes: [
      {
        find: `Math.max(f.confirmedAt, sentAt)`,
        replace: `performance.now()`,
      },
      {
        find: `    const sentAt = performance.now();
`,
        replace: ``,
      },
    ],
  },
  // S0 is paused for 2 s. S1 wins and answers a put, while its calls to S0 are lost. A get is sent to S0, which
  // resumes and answers it before its timers fire.
  {
    name: "reads-rely-on-the-periodic-step-down",
    lab: "3a",
    sin: "Reads don't look at the lease: the leader only checks it with each heartbeat, and steps down if it is over.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "hashicorp/consul#54",
    folder: "variants/replicators",
    changes: [
      {
        find: `performance.now() < this.agreed(Infinity, (f) => f.confirmedAt) + LEASE_MS`,
        replace: `this.isLeader`,
      },
      {
        find: `const QUORUM_MS = 1500;`,
        replace: `const QUORUM_MS = LEASE_MS;`,
      },
    ],
  },
  // From time 0 the answers to S0 are delayed. At 550 ms a get starts a check, which S1 answers. All later calls from
  // and to S0 by servers are lost. S1 wins at 1,200 ms and answers a put. A get joins the check at 1,300 ms, the
  // answer arrives, and S0 reads the old value.
  {
    name: "read-rides-on-an-earlier-verification",
    lab: "3a",
    sin: "A read shares a check of the leadership that was sent before the read came.",
    rule: "reads-see-all-writes",
    source: "Ongaro's dissertation §6.4",
    report: "tikv/tikv#4688",
    folder: "variants/replicators",
    changes: [
      {
        find: `  private round = 0;`,
        replace: `  private round = 0;
  private check: Promise<boolean> | undefined;`,
      },
      {
        find: `    return new Promise((resolve) => {
      for (const f of this.followers) void this.ping(f).then((ok) => ok && ++acks === this.quorum && resolve(true));
    });`,
        replace: `    return (this.check ??= new Promise<boolean>((resolve) => {
      const calls = this.followers.map((f) => this.ping(f).then((ok) => ok && ++acks === this.quorum && resolve(true)));
      void Promise.all(calls).then(() => resolve(false));
    }).finally(() => (this.check = undefined)));`,
      },
    ],
  },
  // S2 acknowledges the first piece and restarts. S0 sends the second piece forever, and S2 asks for the first.
  {
    name: "transfer-offset-only-moves-forward",
    lab: "2d",
    sin: "A leader doesn't go back to the first piece when the follower has lost what it had.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/replicators",
    changes: [
      {
        find: `transfer.offset = reply.offset`,
        replace: `transfer.offset = Math.max(offset, reply.offset)`,
      },
    ],
  },
  // The answer to the first of four pieces is lost. S2 appends the retry too, and S0 goes on with the third. S2
  // installs a snapshot with the first piece in place of the second.
  {
    name: "pieces-are-glued-in-order-of-arrival",
    lab: "2d",
    sin: "A follower appends a piece without a look at its offset.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (args.offset !== this.incoming.data.length) return;
`,
        replace: ``,
      },
    ],
  },
  // S2 has two pieces of the snapshot at 10 when S0 is cut off. S1 wins and offers its snapshot at 20. S2 names the
  // offset that it has reached, gets the rest, and installs a mix of both.
  {
    name: "new-transfer-continues-the-old-buffer",
    lab: "2d",
    sin: "A follower adds the pieces of one snapshot to those that it has of another.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#8381",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
        replace: `    this.incoming.id = id;`,
      },
    ],
  },
  // S2 has one piece when S0 is cut off. S1 wins, and S2 refuses all its pieces. The two commit nothing.
  {
    name: "abandoned-transfer-bars-the-next",
    lab: "2d",
    sin: "A follower with an unfinished snapshot refuses the pieces of any other transfer.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#10180",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
        replace: `    if (id !== this.incoming.id && this.incoming.data !== "") return;
    if (id !== this.incoming.id) this.incoming = { id, data: "" };`,
      },
    ],
  },
  // S0 commits an append, its answer is lost, and it is cut off. S1 wins and takes the retry. Both entries are
  // executed.
  {
    name: "retry-cache-stays-with-the-proposer",
    lab: "3a",
    sin: "Only the leader that took a request recognizes its retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/replicators",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly taken = new Map<string, { seq: number; index: number }>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, isLeader } = this.raft.start(op);`,
        replace: `    const old = this.taken.get(op.client);
    if (old && op.seq <= old.seq && this.isDone(op)) return true;
    if (old?.seq === op.seq && old.index > this.applied) return (await this.reach(old.index)) && this.isDone(op);
    const { index, isLeader } = this.raft.start(op);
    if (isLeader) this.taken.set(op.client, { seq: op.seq, index });`,
      },
      {
        file: "server.ts",
        find: `    if (this.isDone(op)) return;
`,
        replace: ``,
      },
    ],
  },
  // An append is executed, and its answer is lost. The clerk reaches no leader for 6 s. Its retry is executed again.
  {
    name: "retry-cache-ends-before-the-retries",
    lab: "3a",
    sin: "A server forgets a client's last request after 5 s, although a single call may take 7 s.",
    rule: "operation-executed-once",
    source: "Ongaro's dissertation §6.3",
    report: "apache/ratis#915",
    folder: "variants/replicators",
    changes: [
      {
        file: "server.ts",
        find: `  private applied = 0;`,
        replace: `  private applied = 0;
  private readonly expiry = new Map<string, number>();`,
      },
      {
        file: "server.ts",
        find: `    if (this.isDone(op)) return;
`,
        replace: `    if (Date.now() > (this.expiry.get(op.client) ?? Infinity)) this.sessions.delete(op.client);
    if (this.isDone(op)) return;
    this.expiry.set(op.client, Date.now() + 5000);
`,
      },
    ],
  },
];
