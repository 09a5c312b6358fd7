/**
 * Mistakes after public reports on real systems, planted in new Rafts without a look at the tests: the first half.
 * Above each stands a schedule that shows it, with three servers S0, S1, S2 unless it says otherwise.
 */
import type { Mutant } from "../change";

export const unforeseen9: readonly Mutant[] = [
  // S0 leads term 1, takes a command while it is cut off, and steps down. S2 elects S1 for term 2, and then S1 goes
  // away and S0 comes back. S2 refuses S0's pre-votes for their term, and S0 refuses S2's for their log, forever.
  {
    name: "pre-vote-refusal-teaches-no-term",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in the reply to its pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "databendlabs/openraft#1796",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.observeTerm(reply.term);
    if (reply.voteGranted`,
        replace: `    if (!args.preVote) this.observeTerm(reply.term);
    if (reply.voteGranted`,
      },
    ],
  },
  // S0 and S2 stand for term 1, and S0 wins with the vote of S1. S2's request reaches S0 before S0's heartbeat reaches
  // S2. S0 thinks that its vote is free and grants it, so S2 becomes a second leader of term 1.
  {
    name: "own-vote-counted-but-not-noted",
    lab: "2a",
    sin: "A candidate counts its own vote, but doesn't note that it has voted.",
    rule: "one-vote-a-term",
    source: "Raft §5.2",
    report: "vesoft-inc/nebula#3415",
    folder: "variants/actor",
    changes: [{ find: `this.votedFor = this.me;`, replace: `this.votedFor = null;` }],
  },
  // S0 takes x in term 1 and S2 takes y in term 2, both alone and for the same index. S0 leads term 3, copies x to S1,
  // applies it and is cut off. S1 elects S2, whose last term is higher, and y replaces x.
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
  // S2 is cut off while the leader S0 sends it a whole window of batches, and S0 goes on with S1. When S2 is back, S0
  // still waits for the lost answers and sends it nothing. S2's pre-votes are refused, so it never catches up.
  {
    name: "full-window-never-probed",
    lab: "2b",
    sin: "A leader sends nothing to a follower whose window is full, so no answer can ever open the window again.",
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
  // S0 and S2 stand for term 1. S1 says yes to S0 and crashes before its disk has saved the vote. It restarts and says
  // yes to S2's slow request, and both lead term 1.
  {
    name: "vote-reply-overtakes-the-disk",
    lab: "2c",
    sin: "A server answers a request for its vote while the vote still waits in the disk's queue.",
    rule: "saved-before-answered",
    source: "Raft §5.2, Figure 2",
    report: "NodeDB-Lab/nodedb#161",
    folder: "variants/actor",
    changes: [
      {
        find: `this.replyWhenStored(reply, { term: this.term, voteGranted });`,
        replace: `reply({ term: this.term, voteGranted });`,
      },
    ],
  },
  // S1 gets an entry from the leader S0, and a heartbeat or a second copy while its disk still works. It confirms that
  // at once and crashes, and S0 applies the entry. S0 goes away, and S1 and S2 commit another command at that index.
  {
    name: "nothing-to-write-so-no-wait",
    lab: "2c",
    sin: "A follower confirms at once a message that brings no new entries, though the entries it confirms aren't saved yet.",
    rule: "saved-before-answered",
    source: "Raft §5.3, Figure 2",
    report: "yugabyte/yugabyte-db#32875",
    folder: "variants/actor",
    changes: [
      {
        find: `    this.merge(args);`,
        replace: `    const submitted = this.disk.submitted;
    this.merge(args);`,
      },
      {
        find: `matched <= this.storedIndex) reply(answer);`,
        replace: `this.disk.submitted === submitted) reply(answer);`,
      },
    ],
  },
  // The leader S0 sends S2 a snapshot of several chunks, and S2 crashes and restarts after the first. S2 asks for the
  // beginning again, but S0 repeats the second chunk forever. S2 never catches up while S0 leads.
  {
    name: "chunk-offset-kept-after-mismatch",
    lab: "2d",
    sin: "A leader doesn't go back to the first chunk when the follower has lost the part of the snapshot that it had.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "databendlabs/openraft#1113",
    folder: "variants/actor",
    changes: [
      {
        find: `    transfer.offset = reply.offset;`,
        replace: `    if (reply.offset <= transfer.offset) return;
    transfer.offset = reply.offset;`,
      },
    ],
  },
  // The leader S0 sends S2 a snapshot of several chunks, and the first one arrives twice, or again after a lost reply.
  // S2 adds both copies, and in the end passes up a text that no service has made.
  {
    name: "repeated-chunk-added-again",
    lab: "2d",
    sin: "A follower refuses only chunks that leave a gap, and adds a chunk that it already has a second time.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "atomix/atomix#348",
    folder: "variants/actor",
    changes: [
      { find: `args.offset === this.incoming.data.length`, replace: `args.offset <= this.incoming.data.length` },
    ],
  },
  // S2 installs the leader S0's snapshot of 20, and its answer is slow. S0 meanwhile sends a snapshot of 30, which is
  // lost, and takes the late answer for that one. It then ignores S2's refusals at 30, and S2 stays behind as long as
  // S0 makes no new snapshot.
  {
    name: "old-install-credited-to-new-transfer",
    lab: "2d",
    sin: "A leader credits a follower with the snapshot that it is sending now, and not with the one that the answer is about.",
    rule: "match-index-is-acknowledged",
    source: "Raft §7",
    report: "ClickHouse/NuRaft#121",
    folder: "variants/actor",
    changes: [
      {
        find: `follower.confirm(args.lastIncludedIndex);`,
        replace: `follower.confirm(follower.transfer?.snapshot.index ?? args.lastIncludedIndex);`,
      },
    ],
  },
  // S1's answer to a heartbeat of S0 is slow, and meanwhile S1 and S2 elect a new leader and commit a put. A get finds
  // S0, which hasn't heard of that. The old answer arrives and confirms the read, and S0 returns the old value.
  {
    name: "old-answer-confirms-the-newest-round",
    lab: "3a",
    sin: "A late answer to a heartbeat confirms reads that came in after that heartbeat was sent.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "etcd-io/etcd#20418",
    folder: "variants/actor",
    changes: [
      {
        find: `    const { round } = this;
`,
        replace: ``,
      },
      { find: `follower.round = Math.max(follower.round, round);`, replace: `follower.round = this.round;` },
    ],
  },
  // S0 commits an append, and goes away before its answer reaches the clerk. The clerk asks the new leader S1, which
  // has executed the append but kept no note of it. The value is appended twice.
  {
    name: "only-the-asked-server-remembers",
    lab: "3a",
    sin: "Only the server that took a write from the clerk notes that it was executed.",
    rule: "operation-executed-once",
    source: "Raft §8",
    report: "CurvineIO/curvine#676",
    folder: "variants/actor",
    changes: [
      {
        file: "server.ts",
        find: `this.sessions.set(write.clerk, write.seq);`,
        replace: `if (this.underWay.has(\`\${write.clerk}/\${write.seq}\`)) this.sessions.set(write.clerk, write.seq);`,
      },
    ],
  },
  // S0 takes a write while S1 and S2 are away, steps down and tells the clerk to try again. S1 comes back and elects S0
  // once more. Every retry gets the old failure, nothing commits the old entry, and the clerk waits forever.
  {
    name: "failed-attempt-answers-every-retry",
    lab: "3a",
    sin: "A write that failed when its leader stepped down stays in the table of retries, and each retry gets that failure.",
    rule: "requests-are-answered",
    source: "Raft §8",
    report: "apache/ratis#1339",
    folder: "variants/actor",
    changes: [{ file: "server.ts", find: `this.underWay.delete(id);`, replace: `if (ok) this.underWay.delete(id);` }],
  },
  // S0 commits an append, and its answer is lost. S1 gets that append as part of a snapshot, or restarts from one, and
  // becomes leader. The clerk asks again, and S1 appends the value a second time.
  {
    name: "sessions-go-with-the-dropped-log",
    lab: "3b",
    sin: "A snapshot holds the store, but not what the server knows about its clerks.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "redpanda-data/redpanda#29623",
    folder: "variants/actor",
    changes: [{ file: "server.ts", find: `sessions: [...this.sessions] }`, replace: `sessions: [] }` }],
  },
  // S0 is cut off with an extra entry of term 1 and resigns, while S1 elects S2 in term 2. S2 goes away and S0 comes
  // back. S1 refuses S0 for its term, S0 refuses S1 for its log, and so it stays forever.
  {
    name: "pre-candidate-stays-in-its-old-term",
    lab: "2b",
    sin: "A server ignores the higher term in the answer to its pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "databendlabs/openraft#1796",
    folder: "variants/role-objects",
    changes: [
      { find: `if (node.adopt(reply.term)) return;`, replace: `if (!preVote && node.adopt(reply.term)) return;` },
    ],
  },
  // S0 and S2 are candidates in the same term. S1 votes for S0 and gets one heartbeat, and then S0 is cut off. A
  // second later S2, which is still asking, gets the vote of S1 and leads the same term.
  {
    name: "known-leader-clears-the-vote",
    lab: "2a",
    sin: "A follower forgets its vote when it learns who the leader of the term is.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    report: "camunda/camunda#5368",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    this.leaderId = leaderId;
`,
        replace: `    this.leaderId = leaderId;
    this.node.votedFor = null;
`,
      },
    ],
  },
  // S0 gets 40 entries to S1 without hearing back, and takes a 41st alone. S1 is elected and commits another 41st with
  // S2. When S0 returns, the first batch holds only entries 1 to 32, but S0 applies its own 41st.
  {
    name: "commits-past-the-checked-batch",
    lab: "2b",
    sin: "A follower commits up to the end of its own log, and not only up to the end of the batch that it has checked.",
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
  // A batch from S0 to S1 gets lost. S1 refuses the next heartbeat and S0 steps back, but the lost batch still fills
  // the window. S1 gets no more entries while S0 leads.
  {
    name: "lost-batch-keeps-its-window-slot",
    lab: "2b",
    sin: "Only an answer frees a batch's place in the window, so a batch that gets lost holds its place forever.",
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
  // S0 sends entries 1 and 2 in two batches, and only the first reaches S1. Its acknowledgement makes S0 apply both.
  // S0 is cut off, and S1 and S2 commit another entry 2.
  {
    name: "ack-confirms-the-whole-pipeline",
    lab: "2b",
    sin: "On success the leader sets matchIndex to nextIndex minus one, which includes batches that are still on their way.",
    rule: "match-index-is-acknowledged",
    source: "Raft §5.3",
    report: "adjoint-io/raft#130",
    folder: "variants/role-objects",
    changes: [
      { find: `this.acknowledge(prevLogIndex + entries.length)`, replace: `this.acknowledge(this.nextIndex - 1)` },
    ],
  },
  // S0 takes a command, S1 acknowledges it, and S0 applies it. S0 crashes before its next tick and comes back without
  // the entry. While S1 is away, S0 and S2 commit another command at that index.
  {
    name: "leader-counts-its-unflushed-copy",
    lab: "2c",
    sin: "A leader saves new entries only at its next tick, but counts its own copy at once.",
    rule: "saved-before-answered",
    source: "Raft §5.6",
    report: "deventlab/d-engine#329",
    folder: "variants/role-objects",
    changes: [
      {
        find: `command: structuredClone(command) });
    this.node.save();
`,
        replace: `command: structuredClone(command) });
    this.unsaved = true;
`,
      },
      {
        find: `  private flushTimer?: Timer | undefined;
`,
        replace: `  private flushTimer?: Timer | undefined;
  private unsaved = false;
`,
      },
      {
        find: `  private tick(): void {
`,
        replace: `  private tick(): void {
    if (this.unsaved) this.node.save();
    this.unsaved = false;
`,
      },
    ],
  },
  // S1 has a snapshot of ten entries, and S0 has committed 11 and 12 with S1 alone. An old AppendEntries that starts
  // at index 5 reaches S1, which deletes both. S0 goes away, and S1 and S2 commit other commands there.
  {
    name: "append-below-the-snapshot-is-a-conflict",
    lab: "2d",
    sin: "A follower takes a previous entry that its snapshot has swallowed for a conflict, and deletes its log.",
    rule: "matching-entries-kept",
    source: "Raft §7",
    report: "databendlabs/openraft#511",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    // What the snapshot covers is committed, so it matches.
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
  // S0 sends S1 a snapshot of several chunks, and S1 restarts after the first. S0 repeats the second chunk forever,
  // and S1 refuses it forever. S1 never catches up while S0 leads.
  {
    name: "chunk-sender-never-starts-over",
    lab: "2d",
    sin: "A leader doesn't go back to the first chunk when the follower has lost the beginning of the snapshot.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7",
    report: "databendlabs/openraft#1113",
    folder: "variants/role-objects",
    changes: [{ find: `reply.received === offset) return;`, replace: `reply.received <= offset) return;` }],
  },
  // S0 sends S1 a snapshot of several chunks. The answer to the first gets lost, so S0 sends it again, and S1 stores
  // it twice. S1 passes up a text that no service has made.
  {
    name: "chunks-are-joined-as-they-come",
    lab: "2d",
    sin: "A follower appends each chunk of a snapshot without looking at its offset.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7",
    report: "mxsm/rocketmq-rust#4992",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (args.offset !== incoming.data.length) return { term, installed: false, received: incoming.data.length };
`,
        replace: ``,
      },
    ],
  },
  // S2 can't hear the leader S0 and keeps asking for votes. S1 renews the lease of S0, restarts, and elects S2 while
  // S0 is cut off. S2 commits a put, and S0 answers a later get with the old value under its lease.
  {
    name: "restart-breaks-the-lease-promise",
    lab: "3a",
    sin: "A restarted server votes at once, although a leader's lease may still rest on its last answer.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "tikv/tikv#15035",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    // It may have answered a leader just before the crash.
    this.loyalUntil = Date.now() + ELECTION_MIN_MS;
`,
        replace: ``,
      },
    ],
  },
  // The answer of S1 to a heartbeat takes 800 ms, and S0 hears nothing else and reaches nobody. After a second S1 and
  // S2 elect a leader and commit a put. S0 still has a lease, and answers a get with the old value.
  {
    name: "lease-runs-from-the-reply",
    lab: "3a",
    sin: "A leader counts its lease from when an answer arrives, and not from when it sent the request.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    report: "hashicorp/raft#108",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    const sentAt = Date.now();
`,
        replace: ``,
      },
      { find: `this.confirmedAt = Math.max(this.confirmedAt, sentAt);`, replace: `this.confirmedAt = Date.now();` },
    ],
  },
  // S0 is cut off from S1 and S2, takes a put, and gives up waiting. The clerk finds no other leader yet and asks S0
  // again, which says that it is done. The next leader overwrites the entry, and the put is lost.
  {
    name: "retry-of-a-pending-write-succeeds",
    lab: "3a",
    sin: "A leader answers the retry of a write as done because it has started it, although it isn't committed.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "kurrent-io/KurrentDB#1915",
    folder: "variants/role-objects",
    changes: [
      {
        file: "server.ts",
        find: `  private openedTerm = 0;
`,
        replace: `  private openedTerm = 0;
  private readonly started = new Map<string, number>();
`,
      },
      {
        file: "server.ts",
        find: `    if (cached.ok) return cached;
`,
        replace: `    if (cached.ok) return cached;
    const isRetry = this.started.get(write.clientId) === write.seq;
    if (isRetry && this.raft.getState().isLeader) return { ok: true, length: write.value.length };
`,
      },
      {
        file: "server.ts",
        find: `    if (!isLeader) return { ok: false };
`,
        replace: `    if (!isLeader) return { ok: false };
    this.started.set(write.clientId, write.seq);
`,
      },
    ],
  },
];
