/** Mistakes that public trackers of real systems report. Plain copies of Figure 2 don't have them: they come with a design. */
import type { Change, Mutant, Variant } from "../change";
import { preVote } from "../variants/variants";

/** Reads are confirmed by the answers to heartbeats. Wrong: an answer counts when it arrives, whenever its request was sent. */
const readsByHeartbeat: readonly Change[] = [
  {
    find: `  private others(): number[] {`,
    replace: `  private readers: { yes: Set<number>; done: (index: number | undefined) => void; index: number }[] = [];
  leaseUntilMs = -1;
  private acks = new Map<number, number>();
  hasCommittedInTerm(): boolean { return this.termAt(this.commitIndex) === this.currentTerm; }
  confirmLeadership(): Promise<number | undefined> {
    if (this.killed || this.role !== "leader" || !this.hasCommittedInTerm()) return Promise.resolve(undefined);
    if (this.peers.length === 1) return Promise.resolve(this.commitIndex);
    return new Promise((done) => {
      this.readers.push({ yes: new Set([this.me]), done, index: this.commitIndex });
      this.replicateToAll();
    });
  }
  hasLease(): boolean { return this.role === "leader" && this.hasCommittedInTerm() && performance.now() < this.leaseUntilMs; }
  private acknowledged(peer: number): void {
    this.acks.set(peer, performance.now());
    const recent = [...this.acks.values()].sort((a, b) => b - a)[Math.floor(this.peers.length / 2) - 1];
    if (recent !== undefined) this.leaseUntilMs = recent + 200;
    for (const reader of this.readers) {
      reader.yes.add(peer);
      if (this.isMajority(reader.yes.size)) reader.done(reader.index);
    }
    this.readers = this.readers.filter((reader) => !this.isMajority(reader.yes.size));
  }

  private others(): number[] {`,
  },
  {
    find: `    } else if (reply.success) {`,
    replace: `    } else if (reply.success) {
      this.acknowledged(peer);`,
  },
  {
    find: `    this.currentTerm = term;
    this.votedFor = null;`,
    replace: `    for (const reader of this.readers) reader.done(undefined);
    this.readers = [];
    this.acks.clear();
    this.leaseUntilMs = -1;
    this.currentTerm = term;
    this.votedFor = null;`,
  },
  {
    file: "server.ts",
    find: `    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
    replace: `    if (operation.op === "get") return this.read(operation.key);
    const { index, term, isLeader } = this.raft.start(operation as unknown as Json);`,
  },
  {
    file: "server.ts",
    find: `  kill(): void {`,
    replace: `  private async read(key: string): Promise<OperationReply> {
    const { term, isLeader } = this.raft.getState();
    if (isLeader && !this.raft.hasCommittedInTerm() && this.nothingStartedIn < term) {
      this.nothingStartedIn = term;
      this.raft.start({ op: "get", key: "", value: "", clerk: "", request: 0 });
    }
    const index = await this.raft.confirmLeadership();
    if (index === undefined || this.killed) return { status: "not leader" };
    while (this.applied < index) await sleep(1);
    return { status: "ok", value: this.store.get(key) ?? "" };
  }

  kill(): void {`,
  },
  {
    file: "server.ts",
    find: `  private killed = false;`,
    replace: `  private killed = false;
  private applied = 0;
  private nothingStartedIn = 0;`,
  },
  {
    file: "server.ts",
    find: `      this.readSnapshot(msg.snapshot);
      return;`,
    replace: `      this.readSnapshot(msg.snapshot);
      this.applied = msg.snapshotIndex;
      return;`,
  },
  {
    file: "server.ts",
    find: `    this.answer(msg.index, operation, value);`,
    replace: `    this.applied = msg.index;
    this.answer(msg.index, operation, value);`,
  },
];

/** A snapshot goes in pieces of 1,000 characters, one transfer at a time. */
const inPieces: readonly Change[] = [
  {
    find: `  data: string;
}`,
    replace: `  data: string;
  offset: number;
  done: boolean;
}`,
  },
  {
    find: `interface InstallSnapshotReply {
  term: number;`,
    replace: `interface InstallSnapshotReply {
  term: number;
  next: number;`,
  },
  {
    find: `      data: this.persister.readSnapshot()!,
    };
    this.nextIndex[peer] = args.lastIncludedIndex + 1;
    const reply = (await this.peers[peer].call("Raft.installSnapshot", args)) as InstallSnapshotReply | undefined;
`,
    replace: `    };
    const data = this.persister.readSnapshot()!;
    this.nextIndex[peer] = args.lastIncludedIndex + 1;
    let reply: InstallSnapshotReply | undefined;
    for (let offset = 0; ; ) {
      const piece = { ...args, data: data.slice(offset, offset + PIECE), offset, done: offset + PIECE >= data.length };
      reply = (await this.peers[peer].call("Raft.installSnapshot", piece)) as InstallSnapshotReply | undefined;
      if (reply === undefined || reply.term > args.term || this.role !== "leader" || this.currentTerm !== args.term || this.killed) break;
      if (piece.done && reply.next >= data.length) break;
      offset = reply.next;
    }
`,
  },
  {
    find: `    const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm, data: snapshot } = args;
    // A late one covers what has been applied already: the service must not go back.
    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm };
`,
    replace: `    const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm } = args;
    if (snapshotIndex <= this.commitIndex) return { term: this.currentTerm, next: Number.MAX_SAFE_INTEGER };
    const name = \`\${snapshotIndex} \${snapshotTerm}\`;
    if (this.pieces.name !== name) this.pieces = { name, text: "" };
    if (args.offset !== this.pieces.text.length) return { term: this.currentTerm, next: this.pieces.text.length };
    this.pieces.text += args.data;
    if (!args.done) return { term: this.currentTerm, next: this.pieces.text.length };
    const snapshot = this.pieces.text;
    this.pieces = { name: "", text: "" };
`,
  },
  {
    find: `    if (!this.heeds(args)) return { term: this.currentTerm };`,
    replace: `    if (!this.heeds(args)) return { term: this.currentTerm, next: 0 };`,
  },
  {
    find: `    this.applyCh.send({ snapshot, snapshotIndex, snapshotTerm });
    return { term: this.currentTerm };`,
    replace: `    this.applyCh.send({ snapshot, snapshotIndex, snapshotTerm });
    return { term: this.currentTerm, next: Number.MAX_SAFE_INTEGER };`,
  },
  {
    find: `  private async sendSnapshot(peer: number): Promise<void> {
`,
    replace: `  private readonly sending = new Set<number>();
  private async sendSnapshot(peer: number): Promise<void> {
    if (this.sending.has(peer)) return;
    this.sending.add(peer);
    try { await this.sendPieces(peer); } finally { this.sending.delete(peer); }
  }

  private async sendPieces(peer: number): Promise<void> {
`,
  },
  {
    find: `const HEARTBEAT_MS`,
    replace: `const PIECE = 1000;
const HEARTBEAT_MS`,
  },
  {
    find: `  private killed = false;`,
    replace: `  private killed = false;
  private pieces = { name: "", text: "" };`,
  },
];

export const inPiecesVariant: Variant = {
  name: "snapshot-in-pieces",
  way: "A snapshot is sent in pieces (Raft §7, Figure 13). The receiver says from where to go on.",
  changes: inPieces,
};

export const outside: readonly Mutant[] = [
  {
    name: "cut-log-claims-its-old-length",
    lab: "2b",
    sin: "A candidate tells the longest length that its log ever had, also after another leader has cut it.",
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
  {
    name: "heartbeat-acknowledges-unsaved-entries",
    lab: "2c",
    sin: "Entries are saved in the background. A heartbeat that arrives meanwhile is answered as if they were saved.",
    rule: "saved-before-answered",
    source: "Raft §5.6, Figure 2",
    changes: [
      {
        find: `  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {`,
        replace: `  async appendEntries(args: AppendEntriesArgs): Promise<AppendEntriesReply> {`,
      },
      {
        find: `    this.store(args.prevLogIndex, args.entries);
`,
        replace: `    if (this.store(args.prevLogIndex, args.entries)) {
      await new Promise((resolve) => setTimeout(resolve, 3));
      if (this.currentTerm !== args.term) return { term: this.currentTerm, success: false };
      this.persist();
    }
`,
      },
      {
        find: `entries: LogEntry[]): void {
    for (const [i`,
        replace: `entries: LogEntry[]): boolean {
    for (const [i`,
      },
      {
        find: `      this.persist();
      return;
    }
  }`,
        replace: `      return true;
    }
    return false;
  }`,
      },
    ],
  },
  {
    name: "pre-vote-clears-the-vote",
    lab: "2a",
    sin: "A server that asks whether it could win forgets its vote of the current term, which it doesn't leave.",
    rule: "vote-kept-in-its-term",
    source: "Raft §5.2",
    changes: [
      ...preVote,
      {
        find: `    this.role = "follower";
    this.resetElectionTimer();
    const yes`,
        replace: `    this.role = "follower";
    this.votedFor = null;
    this.resetElectionTimer();
    const yes`,
      },
    ],
  },
  {
    name: "lost-answer-never-asked-again",
    lab: "2b",
    sin: "When the answer to the last entries is lost, they aren't sent again, and a heartbeat's success says nothing of them.",
    rule: "next-index-backs-up",
    source: "Raft §5.3, §5.5",
    changes: [
      {
        find: `      this.nextIndex[peer] = Math.max(this.matchIndex[peer] + 1, Math.min(this.nextIndex[peer], prevLogIndex + 1));
`,
        replace: `      // the next round will tell
`,
      },
      {
        find: `      this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);`,
        replace: `      if (args.entries.length > 0) this.matchIndex[peer] = Math.max(this.matchIndex[peer], prevLogIndex + args.entries.length);`,
      },
    ],
  },
  {
    name: "ticker-with-one-timeout",
    lab: "2a",
    sin: "All servers look every 15 ms whether 300 ms have passed: no timeout is random.",
    rule: "timeouts-differ",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.electionTimer = setTimeout(() => this.startElection(), ELECTION_TIMEOUT_MIN_MS + Math.random() * spread);`,
        replace: `    void spread;
    const since = Date.now();
    const tick = (): void => {
      if (Date.now() - since >= 300) return this.startElection();
      this.electionTimer = setTimeout(tick, 15);
    };
    this.electionTimer = setTimeout(tick, 15);`,
      },
    ],
  },
  {
    name: "old-acknowledgement-confirms-a-read",
    lab: "3a",
    sin: "A read counts acknowledgements of messages that were sent before it.",
    rule: "reads-see-all-writes",
    source: "Raft §8",
    changes: readsByHeartbeat,
  },
  {
    name: "pieces-of-a-snapshot-joined-twice",
    lab: "2d",
    sin: "A piece of a snapshot that arrives again is added again.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    changes: [
      ...inPieces,
      { find: `if (args.offset !== this.pieces.text.length)`, replace: `if (args.offset > this.pieces.text.length)` },
    ],
  },
  {
    name: "late-answer-begins-a-lease",
    lab: "3a",
    sin: "A leader counts its lease from the arrival of an answer, however long that was under way.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4.1",
    changes: [
      ...readsByHeartbeat,
      { find: `if (this.peers.length === 1) return Promise`, replace: `if (this.hasLease()) return Promise` },
      {
        file: "server.ts",
        find: `=== "get") return this.read(`,
        replace: `=== "get" && this.raft.hasLease()) return this.read(`,
      },
    ],
  },
  {
    name: "read-joins-an-open-round",
    lab: "3a",
    sin: "A read shares the round of heartbeats of an earlier read that is still open.",
    rule: "reads-see-all-writes",
    source: "Raft §8; Ongaro's thesis §6.4",
    changes: [
      ...readsByHeartbeat,
      { find: `  leaseUntilMs = -1;`, replace: `  leaseUntilMs = -1;\n  private round = 0;` },
      {
        find: `      this.readers.push(`,
        replace: `      if (this.readers.length === 0) this.round++;\n      this.readers.push(`,
      },
      {
        find: `    const reply = (await this.peers[peer].call("Raft.appendEntries"`,
        replace: `    const { round } = this;\n    const reply = (await this.peers[peer].call("Raft.appendEntries"`,
      },
      { find: `      this.acknowledged(peer);`, replace: `      if (round === this.round) this.acknowledged(peer);` },
    ],
  },
  {
    name: "only-the-first-piece-is-known-by-name",
    lab: "2d",
    sin: "A late piece of an older snapshot is added if its offset is the one that is due.",
    rule: "snapshot-sent-where-entries-are-gone",
    source: "Raft §7, Figure 13",
    changes: [...inPieces, { find: `if (this.pieces.name !== name)`, replace: `if (args.offset === 0)` }],
  },
  {
    name: "only-the-first-piece-can-be-needless",
    lab: "2d",
    sin: "A server installs a snapshot although it has applied more since the first piece came.",
    rule: "old-snapshots-ignored",
    source: "Raft §7, Figure 13",
    changes: [
      ...inPieces,
      {
        find: `if (snapshotIndex <= this.commitIndex)`,
        replace: `if (args.offset === 0 && snapshotIndex <= this.commitIndex)`,
      },
    ],
  },
];
