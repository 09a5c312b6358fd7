/** Changes that give the reference a different design. Mutants that need such a design add their bug on top. */
import type { Change, Variant } from "../change";
import { serviceVariants } from "../variants/service";
import { styles } from "../variants/styles";
import { variants } from "../variants/variants";

/** Correct by itself: the leader sends at most two entries per message, and the next two once those are stored. */
export const twoEntriesAMessage: readonly Change[] = [
  {
    find: `entries: this.entriesFrom(prevLogIndex + 1),`,
    replace: `entries: this.entriesFrom(prevLogIndex + 1).slice(0, 2),`,
  },
  {
    find: `      this.advanceCommitIndex();\n    } else {`,
    replace: `      this.advanceCommitIndex();
      if (args.entries.length > 0 && this.nextIndex[peer] <= this.lastLogIndex()) await this.replicate(peer);
    } else {`,
  },
];

/** Correct by itself: the clerk has no timeout, and waits for each call to return. */
export const clerkWithoutClock: Change = {
  file: "client.ts",
  find: `return Promise.race([call, sleep(PATIENCE_MS).then(() => undefined)]);`,
  replace: `return call;`,
};

/** Confirms reads with heartbeat replies. The bug: a reply counts when it arrives, however old its request is. */
export const readsByHeartbeat: readonly Change[] = [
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

/** Sends snapshots in pieces of 1,000 characters, one transfer at a time. */
export const inPieces: readonly Change[] = [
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
    for (let offset = 0, losses = 0; ; ) {
      const piece = { ...args, data: data.slice(offset, offset + PIECE), offset, done: offset + PIECE >= data.length };
      reply = (await this.peers[peer].call("Raft.installSnapshot", piece)) as InstallSnapshotReply | undefined;
      if (reply === undefined && offset > 0 && ++losses <= 8 && this.role === "leader" && this.currentTerm === args.term && !this.killed) continue;
      losses = 0;
      if (reply === undefined || reply.term > args.term || this.role !== "leader" || this.currentTerm !== args.term || this.killed) break;
      if (piece.done && reply.next >= data.length) break;
      offset = reply.next;
    }
`,
  },
  {
    find: `    const { lastIncludedIndex: snapshotIndex, lastIncludedTerm: snapshotTerm, data: snapshot } = args;
    // A late snapshot covers entries that are already applied, and the service must not go back.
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
  way: "Sends snapshots in chunks (Raft §7, Figure 13). The receiver replies with the next offset that it needs.",
  changes: inPieces,
};

/** Returns the changes that a variant makes to the reference. */
const changesOf = (variant: string): readonly Change[] =>
  [...variants, ...styles, ...serviceVariants].find(({ name }) => name === variant)!.changes;

export const unacknowledgedAgain = changesOf("figure-2-next-index");

export const keepsATail = changesOf("keeps-a-tail");

export const readIndex = changesOf("read-index");
