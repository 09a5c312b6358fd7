/**
 * Mistakes after public reports on real systems, planted in four new Rafts without a look at the tests: the half opened last.
 * Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const unforeseen11: readonly Mutant[] = [
  // S0 and S2 both win their pre-votes through S1, and stand for term 1. S1 votes for S2, which leads. S2's earlier yes
  // to S0's pre-vote arrives late, and S0 counts it and leads term 1 too.
  {
    name: "late-pre-vote-fills-the-ballot",
    lab: "2a",
    sin: "A candidate counts a late yes to its pre-vote as a real vote.",
    rule: "majority-elects",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/actor",
    changes: [
      {
        find: `this.role === "candidate" && !preVote && term === this.term`,
        replace: `this.role === "candidate" && term === this.term`,
      },
    ],
  },
  // S0 and S2 stand for term 1, and the link between them is cut. S1 votes for S0 and gets its first heartbeat. Then
  // S2's slow request arrives, S1 votes again, and S2 leads term 1 too.
  {
    name: "known-leader-wipes-the-vote",
    lab: "2a",
    sin: "A follower forgets its vote when it learns who leads the term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "camunda/camunda#5356",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.leaderId = leaderId;`,
        replace: `    this.leaderId = leaderId;
    this.votedFor = null;`,
      },
    ],
  },
  // The leader S0 is silent for a moment, and S2 wins a pre-vote and enters term 2, but its requests for votes are
  // lost. S0 goes on in term 1 with S1, and both refuse S2's pre-votes. S2 refuses all appends and stays behind.
  {
    name: "leader-overlooks-term-of-refusals",
    lab: "2b",
    sin: "A leader doesn't look at the term in its followers' replies.",
    rule: "leader-steps-down",
    source: "Raft §5.1",
    report: "matrixarkai/TemporalStore#116",
    folder: "variants/actor",
    changes: [
      {
        find: `      this.observeTerm(reply.term);
      if (this.role !== "leader" ||`,
        replace: `      if (this.role !== "leader" ||`,
      },
    ],
  },
  // S0 takes a command for index 2 while it is cut off, and S1 and S2 commit another one there. When S0 is back, the
  // leader's empty probe fits at index 1 and says that index 2 is committed. S0 applies its own stale command.
  {
    name: "probe-commits-the-stale-tail",
    lab: "2b",
    sin: "A follower commits up to the end of its own log, and not only as far as the message has shown it to match.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft §5.3",
    report: "scylladb/scylladb#9965",
    folder: "variants/actor",
    changes: [
      { find: `Math.min(args.leaderCommit, matched)`, replace: `Math.min(args.leaderCommit, this.log.lastIndex)` },
    ],
  },
  // S0 has a stale entry at index 2, and the new leader S1 has its own entry there, which S2 lacks. S0 answers an empty
  // probe at index 1 with its last index, 2. S1 commits an entry that only it has, and a later leader replaces it.
  {
    name: "heartbeat-answered-with-own-log-end",
    lab: "2b",
    sin: "After a heartbeat, the leader takes the end of the follower's log as the index up to which they match.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "apache/ratis#1519",
    folder: "variants/actor",
    changes: [
      {
        find: `success: true, index: matched }`,
        replace: `success: true, index: args.entries.length > 0 ? matched : this.log.lastIndex }`,
      },
    ],
  },
  // S0 has a saved stale tail, and the leader S1 replaces it with entries that S2 lacks. S0 takes those indices for
  // saved, confirms at once and crashes, and S1 applies them. S1 goes away, and S0 and S2 commit other commands there.
  {
    name: "stored-mark-outlives-truncation",
    lab: "2c",
    sin: "A follower that cuts its log doesn't lower its mark of what is on the disk, so it confirms the new entries unsaved.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "rabbitmq/ra#637",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.storedIndex = Math.min(this.storedIndex, index);
`,
        replace: ``,
      },
    ],
  },
  // The leader S0 takes a command while its disk is busy, and S1 saves and confirms it first. S0 applies it and crashes
  // before its own save. S1 is cut off, and the restarted S0 and S2 commit another command at that index.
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
  // S0 takes many commands while it is cut off, and S1 and S2 commit others and make a snapshot that ends inside that
  // tail. S0 installs it, but keeps the term of its own entry at that index. It refuses the entries that follow, and
  // stays behind as long as the leader makes no new snapshot.
  {
    name: "conflicting-entry-outlives-install",
    lab: "2d",
    sin: "A follower that installs a snapshot keeps its own conflicting entry at the snapshot's end, and the entries after it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#704",
    folder: "variants/actor",
    changes: [
      {
        find: `this.adoptSnapshot(snapshot);`,
        replace: `this.adoptSnapshot({ ...snapshot, term: this.log.termAt(snapshot.index) ?? snapshot.term });`,
      },
    ],
  },
  // Entries up to 25 are slow on their way to S1, so the leader S0 sends its snapshot of 20, which is slower still. S1
  // confirms 25, which S0 commits without S2, and then installs the snapshot and drops 21 to 25. S0 goes away, and S1
  // and S2 commit other commands there.
  {
    name: "install-cuts-the-matching-tail",
    lab: "2d",
    sin: "A follower that installs a snapshot drops the entries after it, even if they fit it.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#6092",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.adoptSnapshot(snapshot);`,
        replace: `    this.adoptSnapshot(snapshot);
    this.truncateAfter(snapshot.index);`,
      },
    ],
  },
  // S2 is cut off at index 5, and S0 and S1 commit up to 10, where S1 makes a snapshot that leaves its log empty. S0
  // goes away and S2 comes back. S1 votes for S2, which gives index 6 to another command.
  {
    name: "voter-with-empty-log-has-term-zero",
    lab: "2d",
    sin: "A voter whose entries are all in its snapshot takes 0 for its last term.",
    rule: "vote-for-up-to-date-logs",
    source: "Raft §5.4.1, §7",
    report: "eBay/NuRaft#668",
    folder: "variants/actor",
    changes: [
      { find: `const ownTerm = this.log.lastTerm;`, replace: `const ownTerm = this.log.entries.at(-1)?.term ?? 0;` },
    ],
  },
  // S0 commits and answers a put, and goes away before S1 and S2 hear that it is committed. S1 is elected, and a get
  // arrives. S2 confirms the round of that read before S1's no-op is committed, and S1 answers with the old value.
  {
    name: "read-index-from-an-unopened-term",
    lab: "3a",
    sin: "A new leader serves reads at its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/actor",
    changes: [
      {
        find: `    // A new leader knows what is committed only once it has committed an entry of its own.
    if (this.log.termAt(this.commitIndex) !== this.term) return;
`,
        replace: ``,
      },
    ],
  },
  // S0 wins its pre-vote through S1, while the yes of S2 is delayed and S0's real requests get lost. S2 is then
  // elected in the same term by S1. The old yes of S2 arrives, and S0 leads that term too.
  {
    name: "late-pre-vote-elects",
    lab: "2a",
    sin: "A candidate counts a late answer to its pre-vote as a real vote.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/role-objects",
    changes: [
      {
        find: `if (reply.voteGranted && preVote === this.preVote) this.count(id);`,
        replace: `if (reply.voteGranted) this.count(id);`,
      },
    ],
  },
  // S0 commits an entry with S1 alone, and goes away. S2 times out first and keeps asking S1, which refuses it for its
  // log. The timer of S1 never expires, so nobody is elected.
  {
    name: "refused-candidate-holds-off-the-voter",
    lab: "2b",
    sin: "Every request for a vote resets the election timer, even one that is refused.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2",
    report: "dotnet/dotNext#89",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    return { term: this.node.term, voteGranted };`,
        replace: `    const { role } = this.node;
    if (role.active && !(role instanceof Leader)) role.resetElectionTimer();
    return { term: this.node.term, voteGranted };`,
      },
    ],
  },
  // S0 takes an entry alone in term 1, and S2 takes another alone in term 2. S0 leads term 3, copies its entry to S1,
  // applies it and is cut off. S1 elects S2, which overwrites the entry.
  {
    name: "acks-commit-entries-of-any-term",
    lab: "2b",
    sin: "A leader commits whatever a majority has acknowledged, also entries of earlier terms.",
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
  // S0 sends an entry to S1 and S2, and both acknowledgements get lost. No further command comes. The heartbeats go
  // on, but the entry is never committed.
  {
    name: "heartbeat-answers-restart-nothing",
    lab: "2b",
    sin: "The answer to a heartbeat never moves replication on, so a lost batch or acknowledgement isn't made up for in a quiet cluster.",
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
  // S0 is elected in term 1 by S1, and crashes before it takes a command. It comes back in term 0 without a vote. S2,
  // which has heard nothing, is elected in term 1 by S0.
  {
    name: "candidacy-stays-in-memory",
    lab: "2c",
    sin: "A server that stands for election doesn't save its new term and its own vote.",
    rule: "saved-before-answered",
    source: "Raft §5.6",
    report: "wenweihu86/raft-java#57",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.votedFor = this.node.me;
    this.node.save();
`,
        replace: `    this.node.votedFor = this.node.me;
`,
      },
    ],
  },
  // S0 and S2 are candidates in the same term. S1 votes for S0, crashes before the save, and restarts at once. A
  // second later it votes for S2, which is still asking, and the term has two leaders.
  {
    name: "vote-is-saved-a-tick-later",
    lab: "2c",
    sin: "A voter answers at once, and saves its vote only a tick later.",
    rule: "vote-survives-a-crash",
    source: "Raft §5.6",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    node.votedFor = args.candidateId;
    node.save();
`,
        replace: `    node.votedFor = args.candidateId;
    setTimeout(() => node.killed || node.save(), HEARTBEAT_MS);
`,
      },
    ],
  },
  // S0 and S1 commit ten entries, of which S2 has only three, and S1 takes a snapshot of all ten. S0 goes away. S1
  // votes for S2, which puts a new command at index 4.
  {
    name: "empty-log-store-votes-for-anyone",
    lab: "2d",
    sin: "A voter whose whole log is in its snapshot takes its last term to be zero.",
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
  // A batch with entries 1 to 15 is slow on its way to S1, so S0, which has committed ten with S2, sends a snapshot of
  // those. The batch arrives first, S0 commits 15 on its acknowledgement, and then the snapshot wipes 11 to 15 from
  // S1. S0 goes away, and S1 and S2 commit other commands there.
  {
    name: "install-resets-the-whole-log",
    lab: "2d",
    sin: "A follower that installs a snapshot drops the entries after it, even if they fit.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7",
    report: "camunda/camunda#6092",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.node.log.compact(snapshot);
`,
        replace: `    this.node.log.entries = [];
    this.node.log.compact(snapshot);
`,
      },
    ],
  },
  // S0 answers a put and goes away before S1 learns that it is committed. S1 is elected, and its first heartbeat gives
  // it a lease. A get that comes before its no-op is committed sees the old value.
  {
    name: "lease-path-skips-the-own-term-check",
    lab: "3a",
    sin: "A leader with a lease hands out its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#6340",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (Date.now() < this.confirmedAt() + LEASE_MS) return index;
`,
        replace: ``,
      },
      {
        find: `    const index = this.node.commitIndex;
`,
        replace: `    const index = this.node.commitIndex;
    if (Date.now() < this.confirmedAt() + LEASE_MS) return index;
`,
      },
    ],
  },
  // S1 asks the leader S0 for a read index, and the answer is slow. S0 commits a put with S2 and answers it. A get
  // that reaches S1 after that shares the slow answer, and sees the old value.
  {
    name: "read-joins-an-earlier-read-index",
    lab: "3a",
    sin: "A read joins a request for the read index that is already under way, and so gets an index from before it began.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#7971",
    folder: "variants/role-objects",
    changes: [
      {
        find: `  private incoming?: Snapshot | undefined;
`,
        replace: `  private incoming?: Snapshot | undefined;
  private asking?: Promise<{ index?: number } | undefined>;
`,
      },
      {
        find: `    const reply = await this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
`,
        replace: `    this.asking ??= this.node.peers[this.leaderId].call("Raft.readIndexFor", { followerId: this.node.me });
    const reply = await this.asking;
    this.asking = undefined;
`,
      },
    ],
  },
  // S0 commits an append, all three servers apply it, and the answer gets lost. S0 goes away, and the clerk asks the
  // new leader S1. S1 appends the value a second time.
  {
    name: "retry-cache-lives-on-the-leader",
    lab: "3a",
    sin: "Only the leader notes which writes it has executed, so its successor doesn't recognize a retry.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(clientId, { seq, length: updated.length });`,
        replace: `    if (this.raft.getState().isLeader) this.sessions.set(clientId, { seq, length: updated.length });`,
      },
    ],
  },
  // S0 commits an append with S1 and S2, and the answer gets lost. The clerk is cut off for more than a minute. When
  // it asks again, no server remembers it, and the value is appended twice.
  {
    name: "cached-answer-expires-before-the-retry",
    lab: "3a",
    sin: "A server forgets a cached answer after a minute, although its clerk may still ask again.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `const PATIENCE_MS = 1000;
`,
        replace: `const PATIENCE_MS = 1000;
const CACHE_EXPIRY_MS = 60_000;
`,
      },
      {
        file: "server.ts",
        find: `type Session = { seq: number; length: number };`,
        replace: `type Session = { seq: number; length: number; at: number };`,
      },
      {
        file: "server.ts",
        find: `{ seq, length: updated.length }`,
        replace: `{ seq, length: updated.length, at: Date.now() }`,
      },
      {
        file: "server.ts",
        find: `  private watch(): void {
`,
        replace: `  private watch(): void {
    for (const [id, { at }] of this.sessions) if (Date.now() - at > CACHE_EXPIRY_MS) this.sessions.delete(id);
`,
      },
    ],
  },
  // S0 commits and answers a put, and is cut off before S1 and S2 learn of the commit. S1 is elected, and a get reaches
  // it before its no-op is committed. S1 answers with the old value.
  {
    name: "read-index-of-an-unproven-leader",
    lab: "3a",
    sin: "A new leader serves reads from its commit index before it has committed an entry of its own term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/flusher",
    changes: [
      { find: `this.role !== "leader" || !this.hasCommittedInTerm()`, replace: `this.role !== "leader"` },
      { file: "server.ts", find: `    await this.waitUntil(() => this.raft.hasCommittedInTerm());\n`, replace: `` },
    ],
  },
  // S2 can't reach the leader S0 and keeps asking for pre-votes. S1 renews S0's lease, restarts at once without a link
  // to S0, and elects S2, which answers a put. S0 then answers a get with the old value, under its lease.
  {
    name: "reboot-forgets-the-backed-lease",
    lab: "3a",
    sin: "A server that has just restarted votes at once, although it may have backed a lease that still runs.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "tikv/tikv#15035",
    folder: "variants/flusher",
    changes: [
      {
        find: `  /** A server that boots may have backed a lease just before its crash. */\n  private leaderSeenAt = Date.now();`,
        replace: `  private leaderSeenAt = 0;`,
      },
    ],
  },
  // S2 can't reach the leader S0, times out, and is elected by S1, which has just renewed S0's lease. S0 is cut off
  // before it learns of that, and S2 answers a put. S0 then answers a get with the old value, under its lease.
  {
    name: "only-the-leader-honours-its-lease",
    lab: "3a",
    sin: "The leader reads under a lease, but followers vote for others while that lease runs.",
    rule: "reads-see-all-writes",
    source: "Raft §8, thesis §6.4.1",
    report: "sofastack/sofa-jraft#25",
    folder: "variants/flusher",
    changes: [
      {
        find: `this.role === "leader" || Date.now() - this.leaderSeenAt < ELECTION_MS`,
        replace: `this.role === "leader"`,
      },
    ],
  },
  // S1 has an entry 2 of an old term, and the new leader S0 has other entries 2 and 3. S1 refuses because its log is
  // too short, and S0 notes that they match up to 2. It takes all further refusals there for stale, and S1 never
  // catches up.
  {
    name: "refusal-hint-kept-as-match-index",
    lab: "2b",
    sin: "The leader stores the hint of a refusal in matchIndex, although the follower has confirmed nothing.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    report: "microsoft/CCF#5324",
    folder: "variants/flusher",
    changes: [
      {
        find: `    progress.nextIndex = Math.max(progress.matchIndex + 1, conflictIndex);`,
        replace: `    progress.matchIndex = conflictIndex - 1;\n    progress.nextIndex = conflictIndex;`,
      },
    ],
  },
  // S0 leads term 1 with an entry that S1 hasn't acknowledged, and a heartbeat to S1 is held up until S0 leads term 3.
  // S1 refuses it for its term, so without a hint. S0 backs up to the missing hint, and throws when it sends the next
  // request.
  {
    name: "refusal-for-an-old-term-taken-as-mismatch",
    lab: "2b",
    sin: "A leader that was elected again takes the refusal of a request from its earlier term for a log mismatch.",
    rule: "stale-replies-ignored",
    source: "Raft §5.1",
    report: "andreev-io/little-raft#23",
    folder: "variants/flusher",
    changes: [
      {
        find: `if (!this.leads(args.term)) return undefined;`,
        replace: `if (!this.leads(reply.term)) return undefined;`,
      },
    ],
  },
  // S1 restarts after it has taken the first chunk of a snapshot from S0. It asks for offset 0, but S0 sends the second
  // chunk again and again. S1 never catches up while S0 leads, and without S2 nothing is committed.
  {
    name: "transfer-offset-never-rewinds",
    lab: "2d",
    sin: "The leader never goes back in a snapshot transfer, even if the follower has lost the earlier chunks.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/flusher",
    changes: [
      { find: `else if (args.offset === transfer.offset)`, replace: `else if (reply.nextOffset > transfer.offset)` },
    ],
  },
  // S0 gets an append to S1, loses its leadership before the commit, and sends the clerk away. S1 is elected and
  // commits the entry. The clerk asks S1 with a new number, and the value is appended twice.
  {
    name: "sent-away-so-numbered-anew",
    lab: "3a",
    sin: "A clerk takes a server's no as proof that its write had no effect, and sends it again under a new number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "databendlabs/openraft#2096",
    folder: "variants/flusher",
    changes: [
      {
        file: "client.ts",
        find: `      if (reply?.ok) return reply;`,
        replace: `      if (reply?.ok) return reply;\n      if (reply !== undefined && "seq" in args) args = { ...args, seq: ++this.seq };`,
      },
    ],
  },
  // S0 takes a put while it is cut off, and steps down. S1 leads for a while and replaces the entry, but the clerk
  // can't reach it, and then S0 is elected again. It answers each retry with the remembered failure, for ever.
  {
    name: "retry-cache-remembers-failures",
    lab: "3a",
    sin: "A server lets retries share the outcome of the first attempt, and keeps that outcome even if it was a failure.",
    rule: "clerk-tries-on",
    source: "Raft §8",
    report: "apache/ratis#1339",
    folder: "variants/flusher",
    changes: [
      {
        file: "server.ts",
        find: `  private noopTerm = 0;`,
        replace: `  private noopTerm = 0;\n  private readonly attempts = new Map<string, { seq: number; outcome: Promise<boolean> }>();`,
      },
      {
        file: "server.ts",
        find: `    if (!this.raft.start(write).isLeader) return { ok: false };
    return { ok: await this.waitUntil(() => this.wasExecuted(write)) };`,
        replace: `    const attempt = this.attempts.get(write.clerk);
    if (attempt?.seq === write.seq) return { ok: await attempt.outcome };
    if (!this.raft.start(write).isLeader) return { ok: false };
    const outcome = this.waitUntil(() => this.wasExecuted(write));
    this.attempts.set(write.clerk, { seq: write.seq, outcome });
    return { ok: await outcome };`,
      },
    ],
  },
  // S0 leads, is cut off and takes commands up to index 15, while S1 and S2 commit others up to index 12 and take a
  // snapshot at 10. S0 comes back and installs the snapshot, but keeps its own term for index 10. It refuses every
  // AppendEntries after it, and never applies 11 and 12.
  {
    name: "conflicting-entry-survives-under-the-snapshot",
    lab: "2d",
    sin: "It installs a snapshot without checking its own entry at the snapshot's last index, so that entry's term and the entries after it stay.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "hashicorp/raft#704",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const fits = this.termAt(snapshot.index) === snapshot.term;`,
        replace: `    const ownTerm = this.termAt(snapshot.index);`,
      },
      {
        find: `    this.log = fits ? this.log.slice(snapshot.index - this.base.index) : [];`,
        replace: `    this.log = this.log.slice(snapshot.index - this.base.index);`,
      },
      {
        find: `    this.base = snapshot;`,
        replace: `    this.base = { ...snapshot, term: ownTerm ?? snapshot.term };`,
      },
    ],
  },
  // Of five servers, S0 leads and copies indices 2 to 6 to S1 alone, and then S2 leads and cuts both logs back to index
  // 2. S0 is elected again and still counts S1 as matching up to 6. It commits index 3 when only S3 has it too, and S1,
  // S2 and S4 later commit another command there.
  {
    name: "progress-matches-from-the-last-reign",
    lab: "2b",
    sin: "A server that leads again starts with the match indices of its earlier time as leader.",
    rule: "match-index-is-acknowledged",
    source: "Raft Figure 2 (matchIndex)",
    report: "atomix/copycat#29",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.followers = [];
`,
        replace: ``,
      },
      {
        find: `    this.followers = this.others().map((peer) => ({ peer, state: "probe", ...fresh }));`,
        replace: `    const matched = this.followers.map((follower) => follower.matchIndex);
    this.followers = this.others().map((peer, i) => ({ peer, state: "probe", ...fresh, matchIndex: matched[i] ?? 0 }));`,
      },
    ],
  },
  // S0 leads, is cut off and takes indices 2 to 4. S1 is elected, and S0 answers its empty probe after index 1 with a
  // match up to 4. S1 then commits its own index 2 though nobody else has it, and S0 and S2 can commit another command
  // there.
  {
    name: "result-confirms-the-whole-own-log",
    lab: "2b",
    sin: "A follower's result confirms its own last index, not the last index of the message that it answers.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    report: "microsoft/CCF#6001",
    folder: "variants/message-ids",
    changes: [{ find: `{ success: true, lastIndex });`, replace: `{ success: true, lastIndex: this.lastIndex });` }],
  },
  // S2 is cut off, and S1 confirms index 2, so S0 commits it. Before S1 hears of that, an old heartbeat with the
  // previous index 1 reaches it, and it drops index 2. S0 goes away, and S1 and S2 commit another command there.
  {
    name: "rolls-back-before-comparing-entries",
    lab: "2b",
    sin: "A follower drops its uncommitted entries after the previous index before it looks whether any of them conflicts.",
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
  // S2 needs a snapshot from S0, and crashes or is cut off while a chunk is on its way. S2 comes back, but S0 waits for
  // an answer for ever and keeps its quorum through S1. The pre-votes of S2 are refused, so it never catches up.
  {
    name: "snapshot-state-has-no-timeout",
    lab: "2d",
    sin: "While a follower is in the state snapshot, the leader sends it nothing until it answers.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    report: "dgraph-io/dgraph#2707",
    folder: "variants/message-ids",
    changes: [
      {
        find: `      if (follower.sinceSend >= HEARTBEAT_MS) this.replicate(follower);`,
        replace: `      if (follower.state !== "snapshot" && follower.sinceSend >= HEARTBEAT_MS) this.replicate(follower);`,
      },
    ],
  },
  // S0 sends S2 a snapshot of three chunks, and the result for the first is lost, so S0 sends it again. S2 appends it a
  // second time and reports 2,000 characters, and S0 goes on with the third. S2 passes up a snapshot that no service
  // made.
  {
    name: "repeated-chunk-is-appended-again",
    lab: "2d",
    sin: "A follower refuses a chunk that leaves a gap, but appends one that it already has.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, Figure 13 (3)",
    report: "atomix/atomix#348",
    folder: "variants/message-ids",
    changes: [
      { find: `chunk.offset !== this.incoming.data.length`, replace: `chunk.offset > this.incoming.data.length` },
    ],
  },
  // Of five servers, S0 and S1 hold indices 2 to 5 of term 1, and S2 commits an index 2 of term 2 with S0 and S3. S0
  // restarts, and its log ends with index 5 of term 1 again. S1 wins with the votes of S0 and S4, and replaces the
  // committed entry.
  {
    name: "cut-entries-return-after-a-restart",
    lab: "2c",
    sin: "It saves its log over the old one without removing the old tail, so entries that it has cut are back after a restart.",
    rule: "restored-as-saved",
    source: "Raft §5.3, §5.6",
    report: "etcd-io/etcd#22442",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const { currentTerm: term, votedFor, log, base } = this;`,
        replace: `    const { currentTerm: term, votedFor, base } = this;
    const log = [...this.log, ...this.written.log.slice(this.lastIndex - this.written.baseIndex)];
    this.written = { log, baseIndex: base.index };`,
      },
      {
        find: `    this.log = saved.log;`,
        replace: `    this.log = [...saved.log];
    this.written = saved;`,
      },
      {
        find: `  private lastApplied = 0;`,
        replace: `  private lastApplied = 0;
  private written: { log: Entry[]; baseIndex: number } = { log: [], baseIndex: 0 };`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, and S1 elects S0, which is then cut off. The timer of S1 expires before that of
  // S2, and it starts a pre-vote. The delayed request of S2 reaches it, and S2 becomes a second leader of term 1.
  {
    name: "pre-candidate-clears-its-vote",
    lab: "2a",
    sin: "A server that starts a pre-vote forgets whom it has voted for, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!preVote) this.enterTerm(term, this.me);`,
        replace: `    if (preVote) this.votedFor = null;
    else this.enterTerm(term, this.me);`,
      },
    ],
  },
  // Of five servers, only S0, S1 and S2 are connected, and only S0 has the latest entry. S1 and S2 can't win, but each
  // of their pre-votes restarts the timer of S0. As long as one of them expires first, which can go on for more than 5
  // s, there is no leader.
  {
    name: "any-ballot-restarts-the-tick-count",
    lab: "2b",
    sin: "A server restarts its election timer at every request for a vote or a pre-vote, even one that it refuses.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "goraft/raft#58",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const voteGranted = preVote ? this.wouldVote(request) : this.vote(request);`,
        replace: `    const voteGranted = preVote ? this.wouldVote(request) : this.vote(request);
    if (this.role !== "leader") this.resetTimer();`,
      },
    ],
  },
  // S0 and S2 are candidates in term 1, S2 is paused with its requests delayed, and S1 elects S0. S1 is cut off, so S0
  // steps down, and then grants the request of S2. S2 resumes, reads the vote before its timer fires, and is a second
  // leader of term 1.
  {
    name: "quorum-check-erases-the-own-vote",
    lab: "2a",
    sin: "A leader that steps down for lack of a quorum erases its vote, though it stays in its term.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "hazelcast/hazelcast#16643",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    if (!this.isMajority(heard + 1)) this.becomeFollower();`,
        replace: `    if (this.isMajority(heard + 1)) return;
    this.becomeFollower();
    this.enterTerm(this.currentTerm, null);`,
      },
    ],
  },
  // S0 leads term 1, and while its heartbeats are lost, S2 wins a pre-vote with S1 and enters term 2, but its requests
  // for votes are lost. The network heals, and S0 goes on with S1. S2 ignores S0 and its pre-votes are refused, so it
  // never joins the leader's term or applies another entry.
  {
    name: "older-leader-gets-no-result",
    lab: "2a",
    sin: "It drops messages from a leader of an older term without an answer, so with pre-vote that leader never learns its term.",
    rule: "lower-term-refused",
    source: "Raft §5.1, Figure 2 (AppendEntries 1)",
    report: "nats-io/nats-server#5714",
    folder: "variants/message-ids",
    changes: [
      {
        find: `      this.answer({ ...message, messageId: 0 }, "appendResult", { success: false, lastIndex: 0 });
`,
        replace: ``,
      },
    ],
  },
  // S0 commits a put, answers it, and goes away before the others learn that it is committed. S1 is elected, and a
  // majority confirms it for a get. It answers with the value from before the put.
  {
    name: "read-index-before-the-first-commit",
    lab: "3a",
    sin: "A new leader uses its commit index for reads before it has committed an entry of its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/message-ids",
    changes: [
      { find: ` || !this.hasCommittedInTerm()) return finish(undefined);`, replace: `) return finish(undefined);` },
      {
        file: "server.ts",
        find: `    if (!this.raft.hasCommittedInTerm()) await this.commitNoOp();
`,
        replace: ``,
      },
    ],
  },
  // S0 confirms a get of C0, and is cut off while S1 and S2 commit a put. A get of C1 then waits at S0, and a retry or
  // a late copy of the get of C0 arrives before S0 steps down. Its old id is confirmed, so S0 answers C1 too, with the
  // old value.
  {
    name: "retried-read-releases-the-queue",
    lab: "3a",
    sin: "A read that is asked again keeps its first message id, and old answers to that id release all reads that wait before it.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/message-ids",
    changes: [
      {
        find: `  private reads: Read[] = [];`,
        replace: `  private reads: Read[] = [];
  private readonly readIds = new Map<string, number>();`,
      },
      {
        find: `    this.followers = [];`,
        replace: `    this.followers = [];
    this.readIds.clear();`,
      },
      { find: `  readIndex(): Promise`, replace: `  readIndex(context: string): Promise` },
      {
        find: `      this.reads.push({ messageId: this.messageId + 1, index: this.commitIndex, finish });`,
        replace: `      const messageId = this.readIds.get(context) ?? this.messageId + 1;
      this.readIds.set(context, messageId);
      this.reads.push({ messageId, index: this.commitIndex, finish });`,
      },
      {
        find: `this.reads.length > 0 && this.reads[0].messageId <= confirmed`,
        replace: `this.reads.some((read) => read.messageId <= confirmed)`,
      },
      { file: "server.ts", find: `this.read(request.key)`, replace: `this.read(request)` },
      { file: "server.ts", find: `read(key: string)`, replace: `read({ key, session, serial }: Request)` },
      { file: "server.ts", find: `this.raft.readIndex()`, replace: `this.raft.readIndex(session + "/" + serial)` },
    ],
  },
  // S0 copies an append to S1, is cut off from both followers before it hears back, and tells the clerk that it has
  // failed. S1 is elected with the entry in its log. The clerk asks S1 under a new number, and the append happens
  // twice.
  {
    name: "refusal-taken-for-not-executed",
    lab: "3a",
    sin: "A clerk takes a server's refusal as proof that its write had no effect, and tries again under a new number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "vesoft-inc/nebula#3880",
    folder: "variants/message-ids",
    changes: [
      {
        file: "client.ts",
        find: `      this.server = (this.server + 1)`,
        replace: `      if (reply !== undefined) request.serial = ++this.serial;
      this.server = (this.server + 1)`,
      },
    ],
  },
  // S0 is cut off and takes an append of C0, while S1 is elected and commits another entry at that index. S0 is
  // connected again within a second of the append, and applies the other entry. It tells C0 that the append is done,
  // and the append is lost.
  {
    name: "write-succeeds-once-its-index-is-passed",
    lab: "3a",
    sin: "A server reports success once the index of a write is applied, even if a new leader has replaced the entry there.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "redpanda-data/redpanda#3003",
    folder: "variants/message-ids",
    changes: [
      {
        file: "server.ts",
        find: `    return { ok: this.isDone(request) };`,
        replace: `    return { ok: this.applied >= index };`,
      },
    ],
  },
  // S1 forwards a get of C0 and then a get of C1 for another key to S0. The first is delayed or lost, so the reply to
  // the second comes back first. C0 gets the value of the key of C1.
  {
    name: "forwarded-replies-matched-by-order",
    lab: "3a",
    sin: "A follower gives each reply from the leader to the oldest request that it has forwarded, whichever request it belongs to.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "RedisLabs/redisraft#26",
    folder: "variants/message-ids",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private readonly forwarded: ((reply: Reply) => void)[] = [];
  private killed = false;`,
      },
      {
        file: "server.ts",
        find: `    const reply = await this.servers[leader].call<Reply>("KVServer.serve", request);
    return reply ?? FAILED;`,
        replace: `    const call = this.servers[leader].call<Reply>("KVServer.serve", request);
    void call.then((reply) => this.forwarded.shift()!(reply ?? FAILED));
    return new Promise((resolve) => this.forwarded.push(resolve));`,
      },
    ],
  },
];
