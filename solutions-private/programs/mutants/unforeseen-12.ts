/**
 * Mistakes after public reports on real systems, planted in a fifth new Raft without a look at the tests.
 * Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const unforeseen12: readonly Mutant[] = [
  // S0 and S1 of five servers hold uncommitted entries 2 to 4 of term 1. S2 leads term 2 and commits a new entry 2 on
  // S1 and S3, but the log of S1 still ends in term 1. S0 wins with S1 and S4, and entry 2 is lost.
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
  // S0 takes a command at index 1 while it is cut off, and S1 commits another one there. S0 comes back, puts the new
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
  // S0 takes a command at index 2 in vain, and S1 replaces it with a committed one while S2 is away. S0 leads again
  // and brings S2 up to date. It sends the old entry 2 from its cache, so S2 applies that or never gets further.
  {
    name: "send-cache-outlives-the-cut",
    lab: "2b",
    sin: "The cache from which a leader sends its entries is not cut when the log is cut.",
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
  // S0 has saved uncommitted entries 2 to 4, and a heartbeat has told it the term of S1. It replaces entry 2 and
  // acknowledges without a save, so S1 commits. S0 crashes, comes back with its old log, and elects a leader with S2
  // that lacks the entry.
  {
    name: "disk-mark-stays-above-the-cut",
    lab: "2c",
    sin: "Cutting the log does not lower the index that counts as written, so replacements are acknowledged unsaved.",
    rule: "saved-before-answered",
    source: "Raft Figure 2",
    report: "rabbitmq/ra#637",
    folder: "variants/signals",
    changes: [
      {
        find: `    this.disk.index = Math.min(this.disk.index, index - 1);
`,
        replace: ``,
      },
    ],
  },
  // S1 saves and acknowledges an entry before the slower writer of S0 has run, and S0 applies it. S0 crashes before
  // its save, and S1 is cut off. S0 and S2 commit another command at that index.
  {
    name: "own-copy-tallied-ahead-of-the-writer",
    lab: "2c",
    sin: "A leader counts itself for entries that its writer has not saved yet.",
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
  // A delayed request of S0 and its repetition reach S1 within a few milliseconds. S1 acknowledges the second at once
  // and crashes before its save, while S0 commits. S1 and S2 then commit another command at that index.
  {
    name: "repeat-overtakes-the-pending-write",
    lab: "2c",
    sin: "A follower acknowledges at once a request that adds nothing, though the entries it covers are not saved yet.",
    rule: "saved-before-answered",
    source: "Raft Figure 2",
    report: "cloud-software-foundation/c5#263",
    folder: "variants/signals",
    changes: [
      {
        find: `    const lastNew = prev + args.entries.length;`,
        replace: `    const lastNew = prev + args.entries.length;
    const addsEntries = args.entries.some((entry, i) => this.termAt(prev + 1 + i) !== entry.term);`,
      },
      {
        find: `await this.durable(success ? lastNew : 0);`,
        replace: `await this.durable(success && addsEntries ? lastNew : 0);`,
      },
    ],
  },
  // S1 votes for S0 in term 2 and crashes before its save. S0 leads term 2 and is cut off. S1 comes back in term 1 and
  // elects S2 in term 2.
  {
    name: "ballot-leaves-before-the-writer-runs",
    lab: "2c",
    sin: "A vote is only handed to the writer, and the reply leaves before it is saved.",
    rule: "vote-survives-a-crash",
    source: "Raft Figure 2",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/signals",
    changes: [
      {
        find: `    await this.durable();
    return { term: this.term, voteGranted: voteGranted &&`,
        replace: `    void this.durable();
    return { term: this.term, voteGranted: voteGranted &&`,
      },
    ],
  },
  // S1 acknowledges entries 2 and 3, and S0 commits them. A late request with only entry 2 makes S1 drop entry 3. S0
  // is cut off, and S1 and S2 commit another command at index 3.
  {
    name: "overlap-rolls-back-before-comparing",
    lab: "2b",
    sin: "A follower rolls back to the previous index of a request before it looks for a conflict.",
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
  // S0 has the longest log and is a follower in term 2, S1 has a shorter log and has reached term 3, and S2 is down.
  // S1 refuses S0 for its term, and S0 refuses S1 for its log. No term ever changes, and there is no leader.
  {
    name: "two-camps-refuse-each-others-canvass",
    lab: "2b",
    sin: "A server does not adopt the higher term in a refusal of its pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1; dissertation §9.6",
    report: "databendlabs/openraft#1796",
    folder: "variants/signals",
    changes: [
      {
        find: `        if (reply) this.observe(reply.term);
        if (reply?.voteGranted`,
        replace: `        if (reply && method !== "Raft.preVote") this.observe(reply.term);
        if (reply?.voteGranted`,
      },
    ],
  },
  // S0 and S2 are candidates in term 2, and S1 elects S0, which is then cut off. S1 times out and starts a pre-vote.
  // The delayed request of S2 arrives, S1 grants it, and S2 leads term 2 too.
  {
    name: "sounding-out-wipes-the-ballot",
    lab: "2a",
    sin: "A server forgets its vote when it starts a pre-vote, although its term stays.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "canonical/raft#196",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (!(await this.canvass("Raft.preVote"`,
        replace: `    this.votedFor = null;
    if (!(await this.canvass("Raft.preVote"`,
      },
    ],
  },
  // S0 and S2 are candidates in term 3, and S1, whose log is short, elects S0 and refuses its first entries. S0 is cut
  // off. The request of S2 arrives half a second late, S1 grants it, and S2 leads term 3 too.
  {
    name: "log-mismatch-wipes-the-ballot",
    lab: "2b",
    sin: "A follower forgets its vote when it refuses entries of its own term that do not fit its log.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "microsoft/CCF#8094",
    folder: "variants/signals",
    changes: [
      {
        find: `    const retryFrom = success ?`,
        replace: `    if (!success && args.term === this.term) this.votedFor = null;
    const retryFrom = success ?`,
      },
    ],
  },
  // S2 is cut off in term 1 while S0 and S1 go on to term 3. S2 comes back just as the leader S1 goes away. S0 drops
  // both the requests and the grants of S2, which never learns the term, so there is no leader.
  {
    name: "pre-vote-drops-all-from-older-terms",
    lab: "2a",
    sin: "Pre-vote requests and pre-vote grants from a server in an older term are dropped in silence.",
    rule: "vote-where-it-is-free",
    source: "Raft dissertation §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/signals",
    changes: [
      {
        find: `    const isFree =`,
        replace: `    if (args.term <= this.term) return new Promise(() => {});
    const isFree =`,
      },
      {
        find: `        if (reply?.voteGranted &&`,
        replace: `        if (reply && reply.term < ownTerm) return;
        if (reply?.voteGranted &&`,
      },
    ],
  },
  // The link between the leader S0 and S2 is cut. S2 wins with S1, whose last answer still backs the lease of S0, and
  // commits a put. S0, now cut off from both, answers a get with the old value.
  {
    name: "lease-without-loyal-voters",
    lab: "3a",
    sin: "Followers help a candidate while the lease that they gave to the leader still runs.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "sofastack/sofa-jraft#25",
    folder: "variants/signals",
    changes: [{ find: `return performance.now() - this.leaderSeenAt < LOYALTY_MS;`, replace: `return false;` }],
  },
  // S2 is cut off from the leader S0, and S1 renews the lease, crashes and restarts at once, cut off from S0 too. S2
  // wins with S1 and commits a put. S0 still holds its lease and answers a get with the old value.
  {
    name: "reboot-ends-the-loyalty",
    lab: "3a",
    sin: "A restarted server votes at once, although it may have backed a lease just before its crash.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "tikv/tikv#15035",
    folder: "variants/signals",
    changes: [{ find: `private leaderSeenAt = performance.now();`, replace: `private leaderSeenAt = -Infinity;` }],
  },
  // S0 answers a put and crashes before S1 hears that it is committed. S1 is elected, gets its lease, and a first get
  // starts the empty entry. A second get comes before that is committed, and sees the old value.
  {
    name: "read-index-while-the-no-op-travels",
    lab: "3a",
    sin: "A new leader hands out its commit index for reads before it has committed an entry of its term.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#7331",
    folder: "variants/signals",
    changes: [
      {
        find: `if (!this.leads(term) || this.termAt(commitIndex) !== term) return undefined;`,
        replace: `if (!this.leads(term)) return undefined;`,
      },
    ],
  },
  // An answer of S1 to the leader S0 is delayed for a second or two, while S1 and S2 elect a leader and commit a put.
  // A get reaches S0, which has no lease and waits for a round. The old answer arrives, and S0 returns the old value.
  {
    name: "old-beat-answer-confirms-newest-round",
    lab: "3a",
    sin: "A delayed answer to an old heartbeat confirms reads that began after it was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/signals",
    changes: [{ find: `link.round = Math.max(link.round, round);`, replace: `link.round = this.round;` }],
  },
  // An answer of S1 to the leader S0 is delayed for a second or two, while S1 and S2 elect a leader and commit a put.
  // The answer arrives and gives S0 a fresh lease. S0 answers a get with the old value.
  {
    name: "lease-runs-from-the-answer",
    lab: "3a",
    sin: "A lease counts from the arrival of an answer, not from the sending of the heartbeat.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "hashicorp/raft#108",
    folder: "variants/signals",
    changes: [
      { find: `link.heardAt = Math.max(link.heardAt, sentAt);`, replace: `link.heardAt = performance.now();` },
      {
        find: `    const sentAt = performance.now();
`,
        replace: ``,
      },
    ],
  },
  // The leader S0 is paused and cut off from S1 and S2, which elect a leader and commit a put. A get waits for S0. S0
  // resumes, handles the get before its overdue timer, and returns the old value.
  {
    name: "lease-checked-by-the-tick-only",
    lab: "3a",
    sin: "The lease is checked at intervals, and reads trust the result of the last check.",
    rule: "reads-see-all-writes",
    source: "Raft §8; dissertation §6.4.1",
    report: "hashicorp/consul#54",
    folder: "variants/signals",
    changes: [
      {
        find: `  private links: Link[] = [];`,
        replace: `  private links: Link[] = [];
  private isLeased = false;`,
      },
      {
        find: `      this.round++;`,
        replace: `      this.round++;
      this.isLeased = this.hasLease();`,
      },
      { find: `if (this.hasLease()) return`, replace: `if (this.isLeased) return` },
    ],
  },
  // S0 comes back with an uncommitted entry 2, and the new leader S1 has committed up to 5. S0 refuses with the end of
  // its log, so S1 believes that entry 2 matches. The next heartbeat makes S0 apply its own entry 2.
  {
    name: "refusal-hint-doubles-as-match",
    lab: "2b",
    sin: "A leader stores the hint of a refusal as the follower's match index.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "microsoft/CCF#5324",
    folder: "variants/signals",
    changes: [
      {
        find: `      link.next = Math.max(link.match + 1, Math.min(link.next, reply.retryFrom));`,
        replace: `      link.match = Math.min(link.next, reply.retryFrom) - 1;
      link.next = link.match + 1;`,
      },
    ],
  },
  // S0 led term 1 with forty entries that all hold but that it has not seen committed, and a few more of its own. A
  // later leader replaces those few, and backs up to the start of term 1 for S0. The first batch matches and carries a
  // high commit index, so S0 applies its obsolete tail.
  {
    name: "commit-runs-past-the-batch",
    lab: "2b",
    sin: "A follower commits up to the end of its log, and not only up to the last entry of the request.",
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
  // S0 takes a command at index 2 while it is cut off, and S1 commits another one there. S0 comes back and gets a
  // heartbeat before its log is repaired. It applies its own command.
  {
    name: "bare-beat-commits-unchecked-entries",
    lab: "2b",
    sin: "A heartbeat carries the leader's whole commit index, and the follower applies whatever it holds up to there.",
    rule: "commit-to-the-last-new-entry",
    source: "Raft Figure 2",
    report: "atomix/copycat#265",
    folder: "variants/signals",
    changes: [
      { find: `leaderCommit: Math.min(this.commitIndex, link.match)`, replace: `leaderCommit: this.commitIndex` },
      { find: `this.commit(args.leaderCommit);`, replace: `this.commit(Math.min(args.leaderCommit, this.lastIndex));` },
    ],
  },
  // S1 wins a pre-vote and enters term 2, but its requests for votes are lost, and S2 hears from the leader S0 again.
  // S1 refuses every heartbeat, and its pre-votes are refused. S0 stays in term 1, and S1 never follows a leader.
  {
    name: "beat-refusal-dropped-with-its-term",
    lab: "2a",
    sin: "A leader drops a refused heartbeat without looking at its term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "redpanda-data/redpanda#31547",
    folder: "variants/signals",
    changes: [
      {
        find: `if (!this.counts(link, answer)) return;`,
        replace: `if (answer?.term !== link.term || !this.leads(link.term)) return;`,
      },
    ],
  },
  // S2 installs a snapshot from S0, and the reply to the last piece is lost. S0 sends the snapshot again and again,
  // and S2 never confirms it. S2 gets no more entries.
  {
    name: "covered-snapshot-never-confirmed",
    lab: "2d",
    sin: "A follower that already has all that a snapshot covers does not say so, and replication to it stops.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    report: "rabbitmq/ra#508",
    folder: "variants/signals",
    changes: [
      {
        find: `const installed = index <= this.commitIndex;`,
        replace: `const installed = isWanted && index <= this.commitIndex;`,
      },
    ],
  },
  // S0 takes many commands while it is cut off, and S1 commits others and makes a snapshot that ends among them. S0
  // installs it, but refuses every request that follows the snapshot. With S2 away, nothing is committed any more.
  {
    name: "snapshot-edge-keeps-the-stale-term",
    lab: "2d",
    sin: "After a snapshot, a follower still uses the term of its own conflicting entry at the snapshot's last index.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "hashicorp/raft#697",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (this.termAt(snapshot.index) !== snapshot.term) this.cut(this.commitIndex + 1);
    this.rebase(snapshot);`,
        replace: `    const heldTerm = this.termAt(snapshot.index);
    if (heldTerm !== snapshot.term) this.cut(this.commitIndex + 1);
    this.rebase(heldTerm < 0 ? snapshot : { ...snapshot, term: heldTerm });`,
      },
    ],
  },
  // S2 confirms the first piece of a snapshot from S0, crashes and restarts. S0 sends the second piece for ever, and
  // S2 refuses it. S2 does not catch up while S0 leads.
  {
    name: "transfer-offset-never-goes-back",
    lab: "2d",
    sin: "A leader never goes back in a snapshot, even if the follower has lost the first pieces.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "logcabin/logcabin#174",
    folder: "variants/signals",
    changes: [
      {
        find: `transfer.offset = reply.received;`,
        replace: `transfer.offset = Math.max(transfer.offset, reply.received);`,
      },
    ],
  },
  // S2 confirms two pieces of a snapshot from S0, crashes and restarts. The last piece arrives. S2 passes it up as the
  // whole snapshot.
  {
    name: "pieces-accepted-across-a-gap",
    lab: "2d",
    sin: "A follower takes a piece although earlier ones are missing, and installs as soon as one is marked as the last.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#4346",
    folder: "variants/signals",
    changes: [{ find: `piece.offset !== incoming.data.length`, replace: `piece.offset < incoming.data.length` }],
  },
  // The leader S0 takes a command while it is cut off, and S1 reaches term 2. S2 goes away, S0 comes back and learns
  // the term from a reply. S1 cannot win with its shorter log, and S0 never campaigns.
  {
    name: "deposed-by-a-reply-gets-no-timer",
    lab: "2b",
    sin: "A leader that steps down without granting a vote does not start its election timer.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "OneSizeFitsQuorum/MIT6.824-2021#27",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (this.role === "leader") this.setElectionTimer();
`,
        replace: ``,
      },
    ],
  },
  // Four of seven servers are up, and only S0 has the newest entry. Whenever S1, S2 or S3 times out first, S0 refuses
  // it and starts its own wait anew. That happens ten times in a row in about one run of twenty, and five seconds pass
  // without a leader.
  {
    name: "refused-canvasser-resets-the-timer",
    lab: "2b",
    sin: "A server resets its election timer even when it refuses a vote or a pre-vote.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2",
    report: "dotnet/dotNext#89",
    folder: "variants/signals",
    changes: [
      {
        find: `    const isFree =`,
        replace: `    if (this.role !== "leader" && !this.isUpToDate(args)) this.setElectionTimer();
    const isFree =`,
      },
      {
        find: `    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.setElectionTimer();
    }`,
        replace: `    if (voteGranted) this.votedFor = args.candidateId;
    if (this.role !== "leader") this.setElectionTimer();`,
      },
    ],
  },
  // S0 commits an append and crashes before it answers, and S1 applies it as a follower. The clerk asks the new leader
  // S1. The value is appended twice.
  {
    name: "only-the-leader-notes-request-numbers",
    lab: "3a",
    sin: "Only the server that leads when a write is applied remembers its number.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/signals",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    if (this.raft.getState().isLeader) this.sessions.set(write.client, write.seq);`,
      },
    ],
  },
  // S0 commits an append, the answer is lost, and the clerk is cut off for more than a minute. S0, S1 and S2 forget
  // it. The clerk comes back and asks again, and the value is appended twice.
  {
    name: "retry-cache-expires-before-the-clerk",
    lab: "3a",
    sin: "A server forgets a clerk's last write after a minute, although the clerk may still repeat it.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "apache/ratis#915",
    folder: "variants/signals",
    changes: [
      {
        file: "server.ts",
        find: `    this.sessions.set(write.client, write.seq);`,
        replace: `    this.sessions.set(write.client, write.seq);
    setTimeout(() => this.sessions.get(write.client) === write.seq && this.sessions.delete(write.client), 60_000);`,
      },
    ],
  },
];
