/** Mutants that mishandle higher or lower terms. */
import type { Mutant } from "../change";
import { preVote } from "../variants/variants";

export const terms: readonly Mutant[] = [
  {
    name: "higher-term-keeps-vote",
    lab: "2a",
    sin: "A server adopts a higher term, but keeps its vote from the older term.",
    rule: "higher-term-adopted",
    source: "Raft §5.2, Figure 2 (votedFor)",
    changes: [
      { find: `    this.currentTerm = term;\n    this.votedFor = null;`, replace: `    this.currentTerm = term;` },
    ],
  },
  {
    name: "higher-term-in-replies-ignored",
    lab: "2a",
    sin: "Candidates and leaders ignore a higher term in a reply, and stay in their own term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Figure 2 (Rules for All Servers)",
    indistinguishable:
      "In a healthy majority, a server with a higher term either hears that term's leader, which the stale server also " +
      "hears, or times out and requests its vote. So the term arrives one timeout later, and no bound is that tight. " +
      "With one-way cuts, where no request arrives, only safety is required, and staying in an old term is safe.",
    changes: [
      {
        find: `    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);`,
        replace: `    if (reply.term > this.currentTerm) return;`,
      },
      { find: `      this.becomeFollower(reply.term);\n    } else if`, replace: `      return;\n    } else if` },
    ],
  },
  {
    name: "higher-term-in-append-not-adopted",
    lab: "2a",
    sin: "A follower obeys a leader with a higher term, but stays in its own term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Figure 2 (Rules for All Servers)",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    this.role = "follower";`,
        replace: `    this.role = "follower";`,
      },
    ],
  },
  {
    name: "higher-term-in-request-vote-not-adopted",
    lab: "2a",
    sin: "A RequestVote of a higher term is answered without adopting that term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Figure 2 (Rules for All Servers)",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    const free`,
        replace: `    const free`,
      },
      { find: `args.term === this.currentTerm && free`, replace: `args.term >= this.currentTerm && free` },
    ],
  },
  {
    name: "older-term-in-reply-adopted",
    lab: "2a",
    sin: "A candidate adopts any different term in a late reply, even an older one.",
    rule: "terms-only-grow",
    source: "Raft §5.1",
    changes: [
      {
        find: `    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);`,
        replace: `    if (reply.term !== this.currentTerm) return this.becomeFollower(reply.term);`,
      },
    ],
  },
  {
    name: "leader-goes-on-in-a-higher-term",
    lab: "2a",
    sin: "A leader that sees a higher term adopts it and remains the leader.",
    rule: "leader-steps-down",
    source: "Raft §5.1, §5.2",
    changes: [
      {
        find: `    this.role = "follower";\n    clearTimeout(this.heartbeatTimer);`,
        replace: `    if (this.role === "candidate") this.role = "follower";`,
      },
    ],
  },
  {
    name: "votes-in-a-past-term",
    lab: "2a",
    sin: "A server grants a late RequestVote for a term that it has left, regardless of how it voted in that term.",
    rule: "lower-term-refused",
    source: "Raft §5.1, Figure 2 (RequestVote 1)",
    changes: [
      {
        find: `const free = this.votedFor === null ||`,
        replace: `const free = args.term < this.currentTerm || this.votedFor === null ||`,
      },
      {
        find: `const voteGranted = args.term === this.currentTerm && free`,
        replace: `const voteGranted = free`,
      },
      { find: `    if (voteGranted) {\n`, replace: `    if (voteGranted && args.term === this.currentTerm) {\n` },
      { find: `return { term: this.currentTerm, voteGranted };`, replace: `return { term: args.term, voteGranted };` },
    ],
  },
  {
    name: "stale-vote-replies-counted",
    lab: "2a",
    sin: "A candidate counts votes from an older term, and they make it leader of the current term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    changes: [
      {
        find: `if (this.role !== "candidate" || this.currentTerm !== args.term || !reply.voteGranted) return;`,
        replace: `if (this.role !== "candidate" || !reply.voteGranted) return;`,
      },
    ],
  },
  {
    name: "candidate-does-not-yield",
    lab: "2a",
    sin: "A candidate rejects AppendEntries from its own term's leader, and starts another election.",
    rule: "candidate-yields",
    source: "Raft §5.2",
    changes: [
      {
        find: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);\n    this.role = "follower";`,
        replace: `    if (args.term > this.currentTerm) this.becomeFollower(args.term);
    if (this.role === "candidate") return false;`,
      },
    ],
  },
  {
    name: "deposed-leader-has-no-timer",
    lab: "2a",
    sin: "A leader that steps down doesn't start its election timer.",
    rule: "leader-steps-down",
    source: "Raft §5.2",
    changes: [{ find: `    if (this.role === "leader") this.resetElectionTimer();\n`, replace: `` }],
  },
  {
    name: "stale-append-replies-acted-on",
    lab: "2b",
    sin: "A leader acts on a reply to an AppendEntries that it sent when it led an earlier term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    changes: [
      {
        find: `if (this.killed || this.role !== "leader" || this.currentTerm !== args.term) return;`,
        replace: `if (this.killed || this.role !== "leader") return;`,
      },
    ],
  },
  {
    name: "stale-append-accepted",
    lab: "2b",
    sin: "An AppendEntries from an older term is handled as if it came from the current leader.",
    rule: "lower-term-refused",
    source: "Raft §5.1, Figure 2 (AppendEntries 1)",
    changes: [
      {
        find: `    if (args.term < this.currentTerm) return false;\n`,
        replace: ``,
      },
    ],
  },
  {
    name: "leader-state-used-after-a-wait",
    lab: "2b",
    sin: "A leader builds a message shortly after deciding to send it, without checking that it is still the leader.",
    rule: "leader-steps-down",
    source: "Raft §5.1, §5.3",
    changes: [
      {
        find: `    const prevLogIndex = this.nextIndex[peer] - 1;\n    const args`,
        replace: `    await new Promise<void>((resolve) => setTimeout(resolve, 5));
    const prevLogIndex = Math.min(this.nextIndex[peer] - 1, this.lastLogIndex());
    const args`,
      },
    ],
  },
  {
    name: "install-snapshot-heeds-old-leaders",
    lab: "2d",
    sin: "A snapshot from a leader of an older term resets the timer and makes a leader a follower.",
    rule: "lower-term-refused",
    source: "Raft §5.1, Figure 13 (1: reply immediately if term < currentTerm)",
    changes: [
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm };\n    const {`,
        replace: `    this.heeds({ term: Math.max(args.term, this.currentTerm) });\n    const {`,
      },
    ],
  },
  {
    name: "reply-counts-for-the-leader-of-now",
    lab: "2b",
    sin: "A leader checks only its role when a successful reply arrives, so after it is re-elected it counts replies from its earlier term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.3, Figure 2 (matchIndex)",
    changes: [
      {
        find: `    if (this.killed || this.role !== "leader" || this.currentTerm !== args.term) return;`,
        replace: `    if (this.killed || this.role !== "leader") return;
    if (reply !== undefined && reply.term < args.term) return;`,
      },
    ],
  },
  {
    name: "refused-pre-vote-teaches-no-term",
    lab: "2b",
    sin:
      "A server that requests pre-votes for a stale term doesn't learn the current one, so it keeps asking for the " +
      "same term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Ongaro's thesis §9.6",
    report: "etcd-io/etcd#8243, databendlabs/openraft#1796",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    if (reply === undefined || this.isKilled) return;
    if (reply.term > this.term) return this.enter(reply.term);
    if (reply.granted`,
        replace: `    if (reply === undefined || this.isKilled) return;
    if (reply.term > this.term && args.isPoll) return;
    if (reply.term > this.term) return this.enter(reply.term);
    if (reply.granted`,
      },
    ],
  },
  {
    name: "old-leader-heard-after-a-vote",
    lab: "2a",
    sin: "A follower that hasn't heard from its new term's leader yet returns to an older term when the old leader contacts it.",
    rule: "terms-only-grow",
    source: "Raft §5.1",
    report: "vesoft-inc/nebula#2405",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    if (args.term < this.term) return refusal;`,
        replace: `    const hasLeader = this.role !== "follower" || this.leaderId !== undefined;
    if (args.term < this.term && hasLeader) return refusal;`,
      },
      { find: `    if (term > this.term) this.enter(term);`, replace: `    if (term !== this.term) this.enter(term);` },
    ],
  },
  {
    name: "lost-candidate-never-taken-back",
    lab: "2b",
    sin:
      "A leader ignores a higher term in a follower's reply. That follower can't win an election either, so it gets no " +
      "more entries.",
    rule: "leader-steps-down",
    source: "Raft §5.1, Ongaro's thesis §4.2.3",
    report: "etcd-io/etcd#5468, tikv/raft-rs#84",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `    if (reply.term > this.term) return this.enter(reply.term);
    this.confirm(peer, sentAtMs);
    if (reply.success)`,
        replace: `    if (reply.term > this.term) return;
    this.confirm(peer, sentAtMs);
    if (reply.success)`,
      },
    ],
  },
  {
    name: "deposed-leader-sends-its-last-batch",
    lab: "2b",
    sin: "A leader that is deposed just before it sends a batch sends it anyway, with the new term.",
    rule: "leader-steps-down",
    source: "Raft §5.1, §5.3",
    report: "nats-io/nats-server#7297",
    folder: "variants/background-saves",
    changes: [
      { find: `    if (this.role !== "leader" || this.isKilled) return;`, replace: `    if (this.isKilled) return;` },
    ],
  },
  {
    name: "votes-of-the-election-before",
    lab: "2a",
    sin:
      "A candidate that has started a new election still counts votes from the previous one, and becomes leader of the " +
      "new term.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    report: "eatonphil/raft-rs#3, eliben/raft#25",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `this.role === "candidate" && this.term === term && ++votes`,
        replace: `this.role === "candidate" && ++votes`,
      },
    ],
  },
  // S2 is unreachable while S1 becomes leader of a new term. S1 crashes, and S2 returns. Its vote for S0 has an older
  // term and doesn't count, and it never learns the new term.
  {
    name: "pre-votes-within-one-term",
    lab: "2a",
    sin: "Pre-vote replies count only if they come from the same term, and no server adopts a higher term from them.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Ongaro's thesis §9.6",
    report: "canonical/raft#279",
    changes: [
      ...preVote,
      {
        find: `    if (reply.term > this.currentTerm) return this.becomeFollower(reply.term);\n    const isMoot`,
        replace: `    if (reply.term !== this.currentTerm) return;\n    const isMoot`,
      },
    ],
  },
  // S0 leads. No message arrives anywhere for 0.7 s, so S0 steps down. Its heartbeats then keep the others from
  // starting elections, and they reject it when it starts one.
  {
    name: "lonely-leader-goes-on-beating",
    lab: "2a",
    sin: "A leader that loses contact with a majority steps down, but keeps sending heartbeats until a new term starts.",
    rule: "leader-steps-down",
    source: "Raft §5.2, Ongaro's thesis §6.2",
    report: "databendlabs/openraft#2080",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private reads: Read[] = [];`,
        replace: `  private reads: Read[] = [];\n  private ledTerm = -1;`,
      },
      { find: `    this.role = "leader";`, replace: `    this.role = "leader";\n    this.ledTerm = this.term;` },
      {
        find: `      if (nowMs >= this.electionAtMs) this.poll();`,
        replace: `      if (this.ledTerm === this.term && nowMs >= this.heartbeatAtMs) this.beat();
      if (nowMs >= this.electionAtMs) this.poll();`,
      },
      {
        find: `  private postponeElection(): void {`,
        replace: `  private beat(): void {
    this.heartbeatAtMs = performance.now() + HEARTBEAT_MS;
    const args: AppendArgs = {
      term: this.term, leaderId: this.me, prevLogIndex: this.firstIndex, prevLogTerm: this.log[0]!.term,
      entries: [], leaderCommit: 0,
    };
    for (const peer of this.others) void this.peers[peer]!.call("Raft.append", args);
  }

  private postponeElection(): void {`,
      },
    ],
  },
  // S0 and S1 are candidates in term 2. S2 lacks the entries in a snapshot from term 1. It votes for S1, gets the
  // snapshot, and falls back to term 1. S0's request arrives late, and S2 votes for S0 as well. Both become leaders.
  {
    name: "snapshot-takes-the-term-back",
    lab: "2d",
    sin: "A server that installs a snapshot adopts the term of its last entry as the current term.",
    rule: "terms-only-grow",
    source: "Raft §5.1, §7",
    report: "jgroups-extras/jgroups-raft#23",
    changes: [
      {
        find: `    this.lastIncludedTerm = snapshotTerm;\n    this.persist(snapshot);`,
        replace: `    this.lastIncludedTerm = snapshotTerm;\n    this.currentTerm = snapshotTerm;\n    this.persist(snapshot);`,
      },
    ],
  },
  // S2 is cut off from S0 and lacks entry 5. S1 has missed it too, and asks S0 for it. Meanwhile S2 starts an election,
  // and S1 votes for it. S1 accepts and confirms S0's late reply, and S0 commits 5. S2 leads without it.
  {
    name: "asked-for-entries-taken-in-a-later-term",
    lab: "2b",
    sin:
      "A follower that has asked a leader for entries accepts them whenever they arrive, even after that term has " +
      "ended.",
    rule: "lower-term-refused",
    source: "Raft §5.1, Figure 2 (AppendEntries 1)",
    report: "nats-io/nats-server#6072",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private asked = { leaderId: -1, from: 0 };`,
      },
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
        replace: `    const isAskedFor = this.asked.leaderId === args.leaderId && this.asked.from === args.prevLogIndex + 1;
    if (!this.heeds(args) && !isAskedFor) return { term: this.currentTerm, success: false };`,
      },
      {
        find: `      return { term: this.currentTerm, success: false, retryFrom: this.firstIndexOfConflict(args.prevLogIndex) };`,
        replace: `      const retryFrom = this.firstIndexOfConflict(args.prevLogIndex);
      this.asked = { leaderId: args.leaderId, from: retryFrom };
      return { term: this.currentTerm, success: false, retryFrom };`,
      },
      {
        find: `    return { term: this.currentTerm, success: true };`,
        replace: `    return { term: args.term, success: true };`,
      },
    ],
  },
  // S0 and S2 are candidates in the same term, and S1 votes for S0. S2 rejects everything from S0, and S0 and S1 reject
  // its pre-votes. S1 crashes. Although S0 leads and S2 is up, nothing is committed.
  {
    name: "heeds-only-whom-it-voted-for",
    lab: "2b",
    sin: "After a server has voted in a term, it ignores that term's leader unless it voted for that server.",
    rule: "candidate-yields",
    source: "Raft §5.2, Figure 2 (Candidates)",
    report: "sile/noraft#24",
    changes: [
      ...preVote,
      {
        find: `  private heeds(args: { term: number }): boolean {
    if (args.term < this.currentTerm) return false;`,
        replace: `  private heeds(args: { term: number; leaderId: number }): boolean {
    if (args.term < this.currentTerm) return false;
    const isOwnChoice = this.votedFor === null || this.votedFor === args.leaderId;
    if (args.term === this.currentTerm && !isOwnChoice) return false;`,
      },
      // After a rejection at the start of the log, the leader retries with its next heartbeat instead of immediately.
      {
        find: `      if (this.nextIndex[peer] < before) await this.replicate(peer);`,
        replace: `      if (this.nextIndex[peer] < before && prevLogIndex > 0) await this.replicate(peer);`,
      },
    ],
  },
  // Five servers. S0 leads term 2, and only S1 has its entry y. S3 leads term 3, writes x in its place, and commits it
  // with S1 and S2. S1 restarts in an older term, and accepts y from S0 once more. S0 is elected by S1 and S4: x is
  // lost.
  {
    name: "removed-entries-take-the-saved-term-back",
    lab: "2c",
    sin: "After truncating its log, a server saves the last remaining entry's term as currentTerm, until a new term starts.",
    rule: "terms-only-grow",
    source: "Raft §5.1, Figure 2 (currentTerm)",
    report: "nats-io/nats-server#5975",
    folder: "variants/own-words",
    changes: [
      {
        find: `  private silent = false;`,
        replace: `  private silent = false;\n  private savedEpoch: number | undefined;`,
      },
      {
        find: `      this.terms.splice(index - 1 - this.floor, Infinity, ...terms.slice(i));`,
        replace: `      if (index <= this.length()) this.savedEpoch = this.termOf(index - 1);
      this.terms.splice(index - 1 - this.floor, Infinity, ...terms.slice(i));`,
      },
      { find: `    this.epoch = term;`, replace: `    this.epoch = term;\n    this.savedEpoch = undefined;` },
      { find: `    this.epoch++;`, replace: `    this.epoch++;\n    this.savedEpoch = undefined;` },
      {
        find: `    const numbers = [this.epoch, this.choice,`,
        replace: `    const numbers = [this.savedEpoch ?? this.epoch, this.choice,`,
      },
    ],
  },
  // S0 leads term 1, and nothing is started. S2 is cut off, and campaigns repeatedly. When it is back, S0's next
  // heartbeat takes it from term 4 to term 1. It may vote in terms 2 to 4 once more.
  {
    name: "candidate-goes-back-to-an-older-leader",
    lab: "2a",
    sin: "A candidate follows a leader of a lower term, as long as that term is higher than the candidate's last log term.",
    rule: "terms-only-grow",
    source: "Raft §5.1, Figure 2 (currentTerm)",
    report: "nats-io/nats-server#5671",
    folder: "variants/closures",
    changes: [
      {
        find: `  function heed(term: number): boolean {\n    moveTo(term);`,
        replace: `  function heed(term: number): boolean {
    if (isCandidate && term < currentTerm && term > log.termAt(log.last())) {
      currentTerm = term;
      votedFor = null;
      persist();
    }
    moveTo(term);`,
      },
    ],
  },
  // S0 leads term 1, is cut off, starts x, and crashes. S1 leads term 2 with S2's vote. S1 crashes, and S0 restarts. S0
  // requests votes for term 2, which S2 is already in. S2 requests votes for term 3, and S0 denies its vote because of
  // x, and stays in term 1.
  {
    name: "term-raised-only-when-elected",
    lab: "2b",
    sin:
      "A candidate enters the new term only if it wins, and a voter only if it grants its vote, so a denied vote " +
      "changes no term.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, Figure 2 (All Servers, Candidates)",
    report: "vesoft-inc/nebula#2315",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `    this.term += 1;
    this.votedFor = this.me;
    this.save();
    const { term } = this;`,
        replace: `    const term = this.term + 1;`,
      },
      {
        find: `      if (vote === undefined || this.isKilled || this.stepsDownFor(vote.term)) return;
      if (vote.granted && this.role === "candidate" && this.term === term && ++votes > this.peers.length / 2)
        this.ascend();`,
        replace: `      if (vote === undefined || this.isKilled || !vote.granted) return;
      if (this.role !== "candidate" || this.term !== term - 1 || ++votes <= this.peers.length / 2) return;
      this.term = term;
      this.votedFor = this.me;
      this.save();
      this.ascend();`,
      },
      { find: `    this.stepsDownFor(args.term);\n    const { last } = this;`, replace: `    const { last } = this;` },
      {
        find: `    const isTaken = this.votedFor !== null && this.votedFor !== args.candidateId;
    if (args.term < this.term || isOlder || isTaken) return { term: this.term, granted: false };`,
        replace: `    if (args.term <= this.term || isOlder) return { term: this.term, granted: false };
    this.stepsDownFor(args.term);`,
      },
    ],
  },
  // A heartbeat that S0 sent in term 1 is delayed until S0 leads term 3. S1 rejects it in term 3, without a log
  // position. S0 looks up entry NaN, and throws.
  {
    name: "refusal-for-the-term-has-no-position",
    lab: "2a",
    sin:
      "A follower rejects an older term's message without a log position, but the leader reads a position from every " +
      "rejection.",
    rule: "stale-replies-ignored",
    source: "Raft §5.1, Figure 2",
    report: "andreev-io/little-raft#23",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    if (kind === "elect" || kind === "append" || kind === "image")`,
        replace: `    if (kind === "append") this.tell(from, { kind: "gap" });
    if (kind === "elect" || kind === "image")`,
      },
    ],
  },
  // S0 leads term 1, is cut off, accepts a command, and steps down because it has no quorum. S2 elects S1 in term 2; no
  // command follows. S1 is cut off, and S0 comes back. S2 rejects S0 because of its term, and S0 rejects S2 because of
  // its log, forever.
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
  // S0 leads term 1, is cut off, accepts x, and steps down. S2 wins term 2 with S1, and is cut off as S0 returns. S0
  // rejects S1 because of its log, and S1 rejects S0 because of its term, forever.
  {
    name: "refused-pre-vote-tells-no-term",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in a rejection of its pre-vote.",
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
  // S1's vote for S0 in term 1 is delayed, and S2's is lost. S0 and S2 both pass a pre-vote and are candidates in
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
  // S0 leads term 1, accepts a command while it is cut off, and steps down. S2 elects S1 for term 2, and then S1 is
  // disconnected and S0 comes back. S2 rejects S0's pre-votes because of their term, and S0 rejects S2's because of
  // their log, forever.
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
  // S0 is cut off with an extra entry of term 1 and resigns, while S1 elects S2 in term 2. S2 is disconnected and S0
  // comes back. S1 rejects S0 because of its term, S0 rejects S1 because of its log, and this repeats forever.
  {
    name: "pre-candidate-stays-in-its-old-term",
    lab: "2b",
    sin: "A server ignores the higher term in the reply to its pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "databendlabs/openraft#1796",
    folder: "variants/role-objects",
    changes: [
      { find: `if (node.adopt(reply.term)) return;`, replace: `if (!preVote && node.adopt(reply.term)) return;` },
    ],
  },
  // S0 is cut off in term 1 with one more entry and steps down, while S1 and S2 go to term 2. Then S2 is disconnected
  // and S0 comes back. S1 rejects S0 because of its term, S0 rejects S1 because of its log, and there is never a
  // leader.
  {
    name: "straw-poll-answers-leave-the-term-behind",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in the reply to a pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1, thesis §9.6",
    report: "databendlabs/openraft#1796",
    folder: "variants/flusher",
    changes: [
      {
        find: `        this.observeTerm(reply.term);\n        if (reply.voteGranted`,
        replace: `        if (method === "Raft.requestVote") this.observeTerm(reply.term);\n        if (reply.voteGranted`,
      },
    ],
  },
  // For more than a second the replies to the leader S0 are lost, but its heartbeats arrive, so it gives up and
  // campaigns again. The network heals. Its heartbeats make S1 and S2 reject every pre-vote, and there is never a
  // leader again.
  {
    name: "resigned-leader-keeps-its-heartbeat",
    lab: "2a",
    sin: "A leader that steps down within its term keeps sending heartbeats, which keep the others from voting.",
    rule: "leader-steps-down",
    source: "Raft §5.2, thesis §6.2, §9.6",
    report: "databendlabs/openraft#1839",
    folder: "variants/flusher",
    changes: [
      { find: `  private readRound = 0;`, replace: `  private readRound = 0;\n  private heartbeatTerm = -1;` },
      {
        find: `    this.role = "leader";`,
        replace: `    this.role = "leader";\n    this.heartbeatTerm = this.currentTerm;`,
      },
      { find: `    else if (now >= this.heartbeatDeadline) this.broadcast();\n`, replace: `` },
      {
        find: `      await sleep(10);`,
        replace: `      if (this.heartbeatTerm === this.currentTerm && Date.now() >= this.heartbeatDeadline) this.broadcast();
      await sleep(10);`,
      },
    ],
  },
  // S0 leads term 1, is cut off and accepts a command, while S1 is elected in term 2 and accepts none. S2 is
  // disconnected, and both leaders step down before S0 and S1 are connected again. S1 rejects S0 because of its term
  // and S0 rejects S1 because of its log, forever.
  {
    name: "term-in-a-pre-vote-result-is-skipped",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in the reply to a pre-vote.",
    rule: "higher-term-adopted",
    source: "Raft §5.1",
    report: "databendlabs/openraft#1796",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    this.observeTerm(result.term);
    const awaited`,
        replace: `    if (!result.preVote) this.observeTerm(result.term);
    const awaited`,
      },
    ],
  },
  // The leader S0 is silent for a moment, and S2 wins a pre-vote and enters term 2, but its requests for votes are
  // lost. S0 continues in term 1 with S1, and both reject S2's pre-votes. S2 rejects all appends and stays behind.
  {
    name: "leader-overlooks-term-of-refusals",
    lab: "2b",
    sin: "A leader ignores the term in its followers' replies.",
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
  // S0 wins its pre-vote through S1, while S2's grant is delayed and S0's real requests are lost. S2 is then elected in
  // the same term by S1. The old grant from S2 arrives, and S0 leads that term too.
  {
    name: "late-pre-vote-elects",
    lab: "2a",
    sin: "A candidate counts a late reply to its pre-vote as a real vote.",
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
  // S0 leads term 1 with an entry that S1 hasn't acknowledged, and a heartbeat to S1 is delayed until S0 leads term 3.
  // S1 rejects the heartbeat because of its term, so the reply has no conflict index. S0 uses the missing index anyway,
  // and throws when it sends the next request.
  {
    name: "refusal-for-an-old-term-taken-as-mismatch",
    lab: "2b",
    sin: "A reelected leader treats the rejection of a request from its earlier term as a log mismatch.",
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
  // S0 leads term 1, and while its heartbeats are lost, S2 wins a pre-vote with S1 and enters term 2, but its requests
  // for votes are lost. The network heals, and S0 continues with S1. S2 ignores S0 and its pre-votes are rejected, so
  // it never joins the leader's term or applies another entry.
  {
    name: "older-leader-gets-no-result",
    lab: "2a",
    sin: "A server doesn't reply to a leader of an older term, so with pre-vote that leader never learns the newer term.",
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
  // S0 has the longest log and is a follower in term 2, S1 has a shorter log and has reached term 3, and S2 is down. S1
  // rejects S0 because of its term, and S0 rejects S1 because of its log. No term ever changes, and there is no leader.
  {
    name: "two-camps-refuse-each-others-canvass",
    lab: "2b",
    sin: "A server doesn't adopt the higher term in a rejection of its pre-vote.",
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
  // S1 wins a pre-vote and enters term 2, but its requests for votes are lost, and S2 hears from the leader S0 again.
  // S1 rejects every heartbeat, and its pre-votes are rejected. S0 stays in term 1, and S1 never follows a leader.
  {
    name: "beat-refusal-dropped-with-its-term",
    lab: "2a",
    sin: "A leader discards the rejection of a heartbeat without checking for a higher term.",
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
  // S1 votes for S0 in term 1, and the reply is slow. S0 and S2 are both candidates in term 2, and S2 wins with S1's
  // vote. The old reply arrives, and S0 leads term 2 as well.
  {
    name: "roles-votes-of-the-election-before",
    lab: "2a",
    sin: "A candidate counts a vote that was granted in one of its earlier elections.",
    rule: "stale-replies-ignored",
    source: "Raft §5.2",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    const reply = await node.peers[id].call("Raft.requestVote", args);`,
        replace: `    const reply = await node.peers[id].call("Raft.requestVote", args);
    const current = node.role;
    if (reply?.voteGranted && !preVote && current instanceof Candidate && current.active && !current.preVote) {
      return current.count(id);
    }`,
      },
    ],
  },
  // S0 still leads term 1 while S1 has committed index 2 in term 2 with S2. S0 accepts a command for index 2 and learns
  // of term 2 from a reply in the next millisecond. Its batch goes out in term 2, and S2 replaces the committed entry.
  {
    name: "roles-deposed-leader-sends-its-last-batch",
    lab: "2b",
    sin: "A leader that is deposed just before it sends a batch sends it anyway, with the new term.",
    rule: "leader-steps-down",
    source: "Raft §5.1",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    if (this.flushTimer !== undefined) clearTimeout(this.flushTimer);`,
        replace: `    if (this.node.killed && this.flushTimer !== undefined) clearTimeout(this.flushTimer);`,
      },
    ],
  },
];
