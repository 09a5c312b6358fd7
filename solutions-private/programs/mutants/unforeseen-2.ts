/**
 * More mistakes that public trackers of real systems report, written down and run as those of unforeseen-1.ts: 17 of 20 were
 * caught. Above each stands a schedule that shows it, with servers S0, S1, ….
 */
import type { Mutant } from "../change";
import { preVote } from "../variants/variants";

const elections: readonly Mutant[] = [
  // S0 crashes. S1 and S2 ask beforehand at the same time, both stand, and refuse each other. From then on each keeps
  // the other's no: neither wins a pre-vote again.
  {
    name: "first-answer-counts-for-ever",
    lab: "2a",
    sin: "A server keeps each one's first answer, also for the pre-votes that follow, until a new term begins.",
    rule: "majority-elects",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "etcd-io/etcd#8346",
    folder: "variants/lease-reads",
    changes: [
      // So that two stand at the same time now and then.
      { find: `const ELECTION_MS = [300, 600] as const;`, replace: `const ELECTION_MS = [300, 340] as const;` },
      {
        find: `  private ayes = new Set<number>();`,
        replace: `  private ayes = new Set<number>();\n  private readonly answers = new Map<number, boolean>();`,
      },
      {
        find: `    this.ayes = new Set();`,
        replace: `    this.ayes = new Set();\n    if (!isPoll) this.answers.clear();`,
      },
      {
        find: `    if (reply.granted && round === this.round) this.count(peer);`,
        replace: `    if (round !== this.round) return;
    if (!this.answers.has(peer)) this.answers.set(peer, reply.granted);
    if (this.answers.get(peer)) this.count(peer);`,
      },
      {
        find: `    if (this.role !== "follower") this.round++;`,
        replace: `    if (this.role !== "follower") this.round++;\n    this.answers.clear();`,
      },
      {
        find: `    const wasLeader = this.role === "leader";`,
        replace: `    const wasLeader = this.role === "leader";\n    this.answers.clear();`,
      },
    ],
  },
  // S0 leads, and nothing is started for a second. S0 crashes: S1 and S2 sleep, and nobody stands.
  {
    name: "idle-cluster-sleeps",
    lab: "2a",
    sin: "When all have the whole log and nothing is started for a second, heartbeats stop, and so do election timers.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "tikv/tikv#16429",
    changes: [
      { find: `  leaderCommit: number;\n}`, replace: `  leaderCommit: number;\n  sleep: boolean;\n}` },
      {
        find: `const HEARTBEAT_MS = 100;`,
        replace: `const HEARTBEAT_MS = 100;\nconst SLEEP_AFTER_MS = 1_000;`,
      },
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private isAsleep = false;\n  private busyAtMs = 0;`,
      },
      {
        find: `    this.advanceCommitIndex();\n    this.replicateToAll();`,
        replace: `    this.advanceCommitIndex();
    this.busyAtMs = performance.now();
    clearTimeout(this.heartbeatTimer);
    this.heartbeat();`,
      },
      {
        find: `    clearTimeout(this.electionTimer);\n    this.heartbeat();`,
        replace: `    clearTimeout(this.electionTimer);\n    this.busyAtMs = performance.now();\n    this.heartbeat();`,
      },
      {
        find: `    this.replicateToAll();\n    this.heartbeatTimer = `,
        replace: `    const isIdle = performance.now() > this.busyAtMs + SLEEP_AFTER_MS;
    this.isAsleep = isIdle && this.matchIndex.every((index) => index === this.lastLogIndex());
    this.replicateToAll();
    if (this.isAsleep) return;
    this.heartbeatTimer = `,
      },
      {
        find: `      leaderCommit: this.commitIndex,`,
        replace: `      leaderCommit: this.commitIndex,\n      sleep: this.isAsleep,`,
      },
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
        replace: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };
    if (args.sleep) clearTimeout(this.electionTimer);`,
      },
    ],
  },
  // S2 is down, and S0 leads. S1 is cut off for a moment, and stands. When it is back, its answer to a heartbeat has
  // the higher term, and S0 steps down. Until its last call to S2 has ended, up to 7 s later, it answers nothing, and
  // nobody leads.
  {
    name: "deposed-leader-waits-for-its-calls",
    lab: "2a",
    sin: "A leader that steps down answers no request, and doesn't stand, until all the calls that it made have ended.",
    rule: "requests-are-answered",
    source: "Raft §5.1, §5.2",
    report: "hashicorp/raft#512, dotnet/dotNext#221",
    changes: [
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;
  private calls: Promise<unknown>[] = [];
  private closed: Promise<unknown> = Promise.resolve();`,
      },
      {
        find: `    if (this.role === "leader") this.resetElectionTimer();`,
        replace: `    if (this.role === "leader") {
      this.closed = Promise.all(this.calls).then(() => this.resetElectionTimer());
      this.calls = [];
    }`,
      },
      {
        find: `    const reply = (await this.peers[peer].call("Raft.appendEntries", args)) as AppendEntriesReply | undefined;`,
        replace: `    const call = this.peers[peer].call("Raft.appendEntries", args);
    this.calls.push(call);
    const reply = (await call) as AppendEntriesReply | undefined;`,
      },
      {
        find: `  requestVote(args: RequestVoteArgs): RequestVoteReply {`,
        replace: `  async requestVote(args: RequestVoteArgs): Promise<RequestVoteReply> {\n    await this.closed;`,
      },
      {
        find: `  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {`,
        replace: `  async appendEntries(args: AppendEntriesArgs): Promise<AppendEntriesReply> {\n    await this.closed;`,
      },
      {
        find: `  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {`,
        replace: `  async installSnapshot(args: InstallSnapshotArgs): Promise<InstallSnapshotReply> {\n    await this.closed;`,
      },
    ],
  },
  // S0 is elected in term 3. Before it begins, S2 asks for its vote in term 4, and gets it. S2 leads term 4, and S0
  // begins to lead: in term 4, too.
  {
    name: "elected-leader-begins-later",
    lab: "2a",
    sin: "An elected server begins to lead 100 ms later, in whatever term it is by then.",
    rule: "majority-elects",
    source: "Raft §5.2",
    report: "redpanda-data/redpanda#6546",
    folder: "variants/group-commit",
    changes: [
      {
        find: `    this.isCandidate = false;\n    this.isLeader = true;`,
        replace: `    this.isCandidate = false;
    setTimeout(() => this.lead(), 100);
  }

  private lead(): void {
    if (this.isKilled) return;
    this.isLeader = true;`,
      },
    ],
  },
];

const replication: readonly Mutant[] = [
  // S0 commits an entry with S1 while S2 is away, and crashes. S2 stands. Its request reaches S1 twice: the first is
  // refused, the second granted. S2 leads without the entry.
  {
    name: "who-asks-first-is-noted-as-the-vote",
    lab: "2b",
    sin: "Who asks first in a term is noted as the one who has the vote, also when it is refused. It gets the vote when it asks again.",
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
  // S0 starts eight entries at once, in two messages. The second reaches S1 first: entries 5 to 8 stand at 1 to 4.
  // Those of the first have the same terms, and count as known. S1 applies the wrong commands.
  {
    name: "all-messages-after-the-same-entry",
    lab: "2b",
    sin: "Entries that go out at once in several messages all name the entry before the first message.",
    rule: "append-tells-the-own-log",
    source: "Raft §5.3, Figure 2 (AppendEntries)",
    report: "lerna-stack/akka-entity-replication#123",
    folder: "variants/background-saves",
    changes: [
      // So that there are several.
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
  // S2 is cut off from S0, and lacks entry 5. S1 has missed it, too, and asks S0 for it. Meanwhile S2 stands, and S1
  // votes for it. S0's late answer is taken and confirmed, and S0 commits 5. S2 leads without it.
  {
    name: "asked-for-entries-taken-in-a-later-term",
    lab: "2b",
    sin: "A follower that has asked a leader for entries takes them whenever they come, also when that term is over.",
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
  // S0 and S2 stand in the same term, and S1 votes for S0. S2 refuses all that S0 sends, and S0 and S1 refuse its
  // pre-votes. S1 crashes: S0 leads, S2 is there, and nothing is committed.
  {
    name: "heeds-only-whom-it-voted-for",
    lab: "2b",
    sin: "A server that has voted in a term heeds no other leader in it than the one that it voted for.",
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
      // Refused at the beginning of the log, a leader tries again with its next heartbeat, and not at once.
      {
        find: `      if (this.nextIndex[peer] < before) await this.replicate(peer);`,
        replace: `      if (this.nextIndex[peer] < before && prevLogIndex > 0) await this.replicate(peer);`,
      },
    ],
  },
  // S2 wins its pre-vote, and is cut off before it is elected: it stands on and on. S0 and S1 commit entries. S0
  // crashes, and S2 returns. S1 doesn't vote for it, because of its log, and gets no yes to its own pre-votes.
  {
    name: "candidate-refuses-pre-votes",
    lab: "2b",
    sin: "A candidate stands again and again without another pre-vote, and says no to those of others.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.4.1, Ongaro's thesis §9.6",
    report: "rabbitmq/ra#439, camunda/camunda#11665",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `      if (nowMs >= this.electionAtMs) this.poll();\n      return;`,
        replace: `      if (nowMs < this.electionAtMs) return;
      if (this.role === "candidate") this.campaign();
      else this.poll();
      return;`,
      },
      {
        find: `    if (args.isPoll) return {`,
        replace: `    if (args.isPoll && this.role === "candidate") return refusal;\n    if (args.isPoll) return {`,
      },
    ],
  },
];

const restarts: readonly Mutant[] = [
  // Of five servers only S1 can hear S0, which leads. S1 has the new entry, restarts, and confirms it again: S0 counts
  // three copies and commits. Both crash, and the others go on without the entry.
  {
    name: "restarted-server-counts-as-another",
    lab: "2c",
    sin: "Servers are known by a name that they draw at each start, and the leader counts copies by these names.",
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
  // All servers restart. Each stands, and none votes for another.
  {
    name: "restarted-server-waits-to-vote",
    lab: "2c",
    sin: "A server that restarts votes for nobody else before it has heard from a leader.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, §5.6",
    report: "camunda/camunda#429",
    folder: "variants/own-words",
    changes: [
      { find: `  private silent = false;`, replace: `  private silent = false;\n  private isBack = true;` },
      {
        find: `    if (text === undefined) return;`,
        replace: `    if (text === undefined) return;\n    this.isBack = false;`,
      },
      {
        find: `    if (term !== this.epoch || !isWorthy || !isFree) return this.nod(false);`,
        replace: `    if (term !== this.epoch || !isWorthy || !isFree || !this.isBack) return this.nod(false);`,
      },
      { find: `    this.standing = "teacher";`, replace: `    this.standing = "teacher";\n    this.isBack = true;` },
      {
        find: `    if (term < this.epoch) return false;`,
        replace: `    if (term < this.epoch) return false;\n    this.isBack = true;`,
      },
    ],
  },
  // S0 asks S1 for its vote, and once more after 5 ms. The second yes goes out before the vote is saved, and S0 leads.
  // S1 crashes, restarts, and votes for S2, which stands in the same term: S2 leads, too.
  {
    name: "repeated-request-answered-before-the-save",
    lab: "2c",
    sin: "Who asks again for a vote that it has got is answered at once, also while that vote waits to be saved.",
    rule: "saved-before-answered",
    source: "Raft §5.6, Figure 2 (Persistent state)",
    report: "valkey-io/valkey#3887",
    folder: "variants/group-commit",
    changes: [
      // So that a save takes longer than it takes to ask again.
      { find: `const SAVE_AFTER_MS = 2;`, replace: `const SAVE_AFTER_MS = 10;` },
      {
        find: `    for (const peer of this.others()) void this.canvass(peer, args, votes);`,
        replace: `    const ask = (): void => {
      for (const peer of this.others()) if (!votes.has(peer)) void this.canvass(peer, args, votes);
    };
    ask();
    setTimeout(ask, 5);`,
      },
      {
        find: `    this.adopt(args.term);`,
        replace: `    this.adopt(args.term);
    const isRepeated = args.term === this.d.term && this.d.votedFor === args.candidateId;`,
      },
      {
        find: `    const reply = { term: this.d.term, voteGranted };\n    await this.saved();`,
        replace: `    const reply = { term: this.d.term, voteGranted };\n    if (!isRepeated) await this.saved();`,
      },
    ],
  },
  // Of five servers S0 leads term 2, and only S1 has its entry y. S3 leads term 3, writes x in its place, and commits
  // it with S1 and S2. S1 restarts in an older term, and takes y from S0 once more. S0 is elected by S1 and S4: x is
  // lost.
  {
    name: "removed-entries-take-the-saved-term-back",
    lab: "2c",
    sin: "When entries are removed, the term of the last one that stays is saved for the current one, until a new term begins.",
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
];

const snapshots: readonly Mutant[] = [
  // S1 returns, gets S0's snapshot, and then the entries after it. S2 has been away for all that. S0 crashes, and S2
  // returns. S1 leads, and sends S2 the snapshot again and again, but never the entry after it.
  {
    name: "first-entry-after-an-installed-snapshot-never-sent",
    lab: "2d",
    sin: "A leader whose log begins right after its snapshot sends the snapshot to whoever needs the first entry.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    report: "camunda/camunda#9820",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        find: `      const isThere = reign.next[peer]! > this.before.index;`,
        replace: `      const beginsAtSnapshot = this.before.index > 0 && this.before.index === this.covered.index;
      const isThere = reign.next[peer]! > this.before.index + (beginsAtSnapshot ? 1 : 0);`,
      },
    ],
  },
  // S2 returns and gets the first pieces of S0's snapshot. S0 crashes: S1 stands again and again, and S2 never votes.
  {
    name: "half-a-snapshot-stops-votes",
    lab: "2d",
    sin: "Who has got a part of a snapshot neither votes nor stands until it has the rest, also when its sender is gone.",
    rule: "vote-where-it-is-free",
    source: "Raft §5.2, §7",
    report: "seaweedfs/seaweedfs#6067, goraft/raft#80",
    folder: "variants/sessions-and-pieces",
    changes: [
      // So that small snapshots have several.
      { find: `const PIECE_CHARS = 700;`, replace: `const PIECE_CHARS = 100;` },
      {
        find: `    this.postpone();\n    this.role = "candidate";`,
        replace: `    this.postpone();\n    if (this.incoming !== undefined) return;\n    this.role = "candidate";`,
      },
      {
        find: `    if (args.term < this.term || isOlder || isTaken) return`,
        replace: `    const isBusy = this.incoming !== undefined;
    if (args.term < this.term || isOlder || isTaken || isBusy) return`,
      },
    ],
  },
  // S1 gets S0's snapshot, and S0 crashes. S1 leads with S2, which needs the snapshot, too, and gets it with an older
  // term. S2 refuses all entries after it, and nothing is committed.
  {
    name: "snapshot-passed-on-with-an-older-term",
    lab: "2d",
    sin: "A leader that passes on a snapshot of another leader sends it with the term of the last one that it made itself.",
    rule: "positions-count-the-snapshot",
    source: "Raft §7, Figure 13",
    report: "tikv/tikv#10476",
    folder: "variants/closures",
    changes: [
      {
        find: `  let commitIndex = log.base();`,
        replace: `  let snapshotTerm = log.termAt(log.base());\n  let commitIndex = log.base();`,
      },
      {
        find: `      const lastIncludedTerm = log.termAt(lastIncludedIndex);`,
        replace: `      const lastIncludedTerm = snapshotTerm;`,
      },
      {
        find: `    log.rebase(index, log.termAt(index), true);`,
        replace: `    snapshotTerm = log.termAt(index);\n    log.rebase(index, snapshotTerm, true);`,
      },
    ],
  },
  // S0 leads, is cut off, and starts twenty entries that nobody gets. S1 leads, and its snapshot covers ten others. S2
  // crashes, and S0 returns. It ignores the snapshot and says that it has it. It refuses every entry after it, and
  // nothing is committed.
  {
    name: "snapshot-ignored-by-a-longer-log",
    lab: "2d",
    sin: "A snapshot that ends before the log does counts as known, also when the log has other entries there.",
    rule: "snapshot-replaces-its-prefix",
    source: "Raft §7, Figure 13 (6, 7)",
    report: "willemt/raft#118",
    folder: "variants/closures",
    changes: [
      {
        find: `    if (heed(term) && snapshotIndex > commitIndex) {`,
        replace: `    if (heed(term) && snapshotIndex > log.last()) {`,
      },
    ],
  },
];

const services: readonly Mutant[] = [
  // S0 takes a write, is deposed, and says no. It leads again before the clerk has found another leader. Each time that
  // the clerk asks, it gets the same no.
  {
    name: "refusal-is-remembered",
    lab: "3a",
    sin: "A server remembers its answer to each request that it has started, and repeats it, also if it was that it doesn't lead.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "apache/ratis#1339",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly answers = new Map<string, Promise<OperationReply>>();`,
      },
      {
        file: "server.ts",
        find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
        replace: `    const name = \`\${operation.clerk} \${operation.request}\`;
    const known = this.answers.get(name);
    if (known !== undefined) {
      return known;
    }
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
      },
      {
        file: "server.ts",
        find: `    return new Promise((answer) => {`,
        replace: `    const reply = new Promise<OperationReply>((answer) => {`,
      },
      {
        file: "server.ts",
        find: `      if (this.waiters.size === 1) void this.watchLeadership();\n    });`,
        replace: `      if (this.waiters.size === 1) void this.watchLeadership();
    });
    this.answers.set(name, reply);
    return reply;`,
      },
    ],
  },
  // S0 leads, and the first request that it takes opens a session. All restart, and S0 leads again. The first request
  // is now a get. With it the old entries are applied, and the opening, which has the same ticket, answers the get:
  // without a value.
  {
    name: "tickets-begin-anew",
    lab: "3a",
    sin: "A server numbers the requests that it takes, and begins anew when it restarts: an old entry answers a new request.",
    rule: "answered-when-applied",
    source: "Raft §8",
    report: "hydra-db/hydradb#159",
    folder: "variants/sessions-and-pieces",
    changes: [
      {
        file: "server.ts",
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;\n  private tickets = 0;`,
      },
      {
        file: "server.ts",
        find: `    me: number,\n    private readonly persister`,
        replace: `    private readonly me: number,\n    private readonly persister`,
      },
      {
        file: "server.ts",
        find: `    const ticket = crypto.randomUUID().slice(0, 13);`,
        replace: `    const ticket = \`\${this.me}-\${++this.tickets}\`;`,
      },
    ],
  },
  // S2 is away while a key is written, and gets the leader's snapshot when it returns. It leads, and a get of that key
  // has the old value.
  {
    name: "reads-miss-the-leaders-snapshot",
    lab: "3b",
    sin: "Gets read a copy of the values. Every write changes it, and a boot renews it, but a leader's snapshot doesn't.",
    rule: "snapshot-holds-the-service",
    source: "Raft §7, §8",
    report: "rabbitmq/khepri#259",
    changes: [
      {
        file: "server.ts",
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private readonly copy: Map<string, string>;`,
      },
      {
        file: "server.ts",
        find: `    if (snapshot !== undefined) this.readSnapshot(snapshot);`,
        replace: `    if (snapshot !== undefined) this.readSnapshot(snapshot);\n    this.copy = new Map(this.store);`,
      },
      {
        file: "server.ts",
        find: `    if (op === "get") return before;`,
        replace: `    if (op === "get") return this.copy.get(key) ?? "";`,
      },
      {
        file: "server.ts",
        find: `      this.store.set(key, op === "put" ? value : before + value);`,
        replace: `      this.store.set(key, op === "put" ? value : before + value);
      this.copy.set(key, this.store.get(key)!);`,
      },
    ],
  },
];

export const unforeseen2: readonly Mutant[] = [...elections, ...replication, ...restarts, ...snapshots, ...services];
