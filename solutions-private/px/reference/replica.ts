import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** A command that was accepted for a slot, and its ballot. */
interface Accepted {
  slot: number;
  ballot: number;
  command: Json;
}

/** The state of the service that has executed all slots up to and including `slot`. */
interface Snapshot {
  slot: number;
  ballot: number;
  data: string;
}

/** The decided commands from slot `from` on. Older ones are in the snapshot, if there is one. */
interface Decisions {
  snapshot?: Snapshot;
  from: number;
  commands: Json[];
}

interface PrepareArgs {
  ballot: number;
  /** The first slot whose decision the candidate doesn't know. */
  from: number;
}

interface PrepareReply {
  promised: number;
  /** Present if this is a promise: the decisions from `from` on, and everything accepted after them. */
  promise?: { decisions: Decisions; accepted: Accepted[] };
}

interface AcceptArgs {
  ballot: number;
  proposals: { slot: number; command: Json }[];
  /** All slots up to this one are decided. */
  decided: number;
}

interface DecideArgs {
  ballot: number;
  decisions: Decisions;
}

interface Reply {
  promised: number;
  /** The replica knows the decisions of all slots up to this one. */
  decided: number;
}

const HEARTBEAT_MS = 100;
const ELECTION_TIMEOUT_MIN_MS = 250;
const ELECTION_TIMEOUT_MAX_MS = 500;

/** Fills a slot that has no command when a new leader takes over. */
const NO_OP: Json = null;

/** Multi-Paxos. Every replica is an acceptor, and one of them leads. Slots count from 1. */
export class Replica {
  private killed = false;
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setTimeout> | undefined;

  // The acceptor's state. It is saved before any reply that depends on it is sent.
  private promised = 0;
  private accepted = new Map<number, Accepted>();
  private snapshotSlot = 0;
  private snapshotBallot = 0;

  /** All slots up to this one are decided and applied. */
  private decided = 0;

  // The leader's state.
  private isLeader = false;
  private nextSlot = 1;
  /** For each undecided slot, the servers that have accepted this leader's proposal. */
  private acceptors = new Map<number, Set<number>>();
  /** The highest ballot seen in any reply. */
  private highestSeen = 0;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.readPersist();
    this.resetElectionTimer();
  }

  start(command: Json): StartResult {
    const term = this.promised;
    if (!this.isLeader || this.killed) return { index: 0, term, isLeader: false };
    const slot = this.nextSlot;
    this.propose(slot, command);
    this.persist();
    this.countAcceptors();
    for (const peer of this.others()) void this.sendProposals(peer, [slot]);
    return { index: slot, term, isLeader: true };
  }

  /** The term is the ballot, since no two servers lead with the same ballot. */
  getState(): RaftState {
    return { term: this.promised, isLeader: this.isLeader };
  }

  snapshot(slot: number, data: string): void {
    if (slot <= this.snapshotSlot || this.killed) return;
    this.forgetUpTo(slot, this.accepted.get(slot)!.ballot);
    this.persist(data);
  }

  kill(): void {
    this.killed = true;
    clearTimeout(this.electionTimer);
    clearTimeout(this.heartbeatTimer);
  }

  // ---- phase 1: become the leader of a ballot ----

  /** Server i has the ballots i, i + n, i + 2n and so on, so no two servers share one. */
  private nextBallot(): number {
    let ballot = Math.max(this.promised, this.highestSeen) + 1;
    while (ballot % this.peers.length !== this.me) ballot++;
    return ballot;
  }

  private runForLeader(): void {
    this.promise(this.nextBallot());
    const promises = new Set([this.me]);
    const args = { ballot: this.promised, from: this.decided + 1 };
    if (this.isMajority(promises)) this.lead();
    for (const peer of this.others()) void this.askForPromise(peer, args, promises);
  }

  private async askForPromise(peer: number, args: PrepareArgs, promises: Set<number>): Promise<void> {
    const reply = (await this.peers[peer].call("Replica.prepare", args)) as PrepareReply | undefined;
    if (reply === undefined || this.killed) return;
    this.highestSeen = Math.max(this.highestSeen, reply.promised);
    if (this.isLeader || this.promised !== args.ballot || reply.promise === undefined) return;
    this.learn(reply.promise.decisions);
    for (const each of reply.promise.accepted) this.takeOver(each);
    promises.add(peer);
    if (this.isMajority(promises)) this.lead();
  }

  prepare({ ballot, from }: PrepareArgs): PrepareReply {
    if (ballot <= this.promised || this.killed) return { promised: this.promised };
    this.promise(ballot);
    const accepted = [...this.accepted.values()].filter(({ slot }) => slot > this.decided);
    return { promised: ballot, promise: { decisions: this.decisionsFrom(from), accepted } };
  }

  /** Promises to reject all lower ballots. */
  private promise(ballot: number): void {
    this.resign();
    this.promised = ballot;
    this.persist();
  }

  /** The accepted command with the highest ballot may be decided, so it is the one to propose again. */
  private takeOver(theirs: Accepted): void {
    const ours = this.accepted.get(theirs.slot);
    if (theirs.slot > this.decided && theirs.ballot > (ours?.ballot ?? 0)) this.accepted.set(theirs.slot, theirs);
  }

  /** Proposes every possibly decided command again with this server's ballot, and fills the holes. */
  private lead(): void {
    this.isLeader = true;
    clearTimeout(this.electionTimer);
    this.acceptors.clear();
    const last = Math.max(this.decided, ...this.accepted.keys());
    for (let slot = this.decided + 1; slot <= last; slot++) {
      this.propose(slot, this.accepted.get(slot)?.command ?? NO_OP);
    }
    this.nextSlot = last + 1;
    this.persist();
    this.countAcceptors();
    this.heartbeat();
  }

  /** Steps down, because another server has a higher ballot or this one wants a new ballot. */
  private resign(): void {
    this.isLeader = false;
    clearTimeout(this.heartbeatTimer);
    this.resetElectionTimer();
  }

  private resetElectionTimer(): void {
    clearTimeout(this.electionTimer);
    if (this.killed) return;
    const spread = ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS;
    this.electionTimer = setTimeout(() => this.runForLeader(), ELECTION_TIMEOUT_MIN_MS + Math.random() * spread);
  }

  // ---- phase 2: get a command accepted for a slot ----

  private propose(slot: number, command: Json): void {
    this.accepted.set(slot, { slot, ballot: this.promised, command });
    this.acceptors.set(slot, new Set([this.me]));
    this.nextSlot = slot + 1;
  }

  /** Resends the proposals that each peer hasn't accepted yet, because messages can be lost. */
  private heartbeat(): void {
    for (const peer of this.others()) {
      const missing = [...this.acceptors].filter(([, acceptors]) => !acceptors.has(peer)).map(([slot]) => slot);
      void this.sendProposals(peer, missing);
    }
    this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
  }

  private async sendProposals(peer: number, slots: readonly number[]): Promise<void> {
    const proposals = slots.map((slot) => ({ slot, command: this.accepted.get(slot)!.command }));
    const args: AcceptArgs = { ballot: this.promised, proposals, decided: this.decided };
    const reply = (await this.peers[peer].call("Replica.accept", args)) as Reply | undefined;
    if (reply === undefined || !this.stillLeads(args.ballot, reply)) return;
    for (const slot of slots) this.acceptors.get(slot)?.add(peer);
    this.countAcceptors();
    const isBehind = slots.length === 0 && reply.decided < args.decided;
    if (isBehind) await this.teach(peer, reply.decided + 1);
  }

  accept({ ballot, proposals, decided }: AcceptArgs): Reply {
    if (this.heeds(ballot)) {
      const news = proposals.filter(({ slot }) => slot > this.decided && this.accepted.get(slot)?.ballot !== ballot);
      for (const { slot, command } of news) this.accepted.set(slot, { slot, ballot, command });
      if (news.length > 0) this.persist();
      // A ballot has one command per slot, so a command accepted in the leader's ballot is the decided one.
      while (this.decided < decided && this.accepted.get(this.decided + 1)?.ballot === ballot) this.applyNext();
    }
    return { promised: this.promised, decided: this.decided };
  }

  /** Whether to follow a leader with this ballot. Accepting its ballot also counts as a promise. */
  private heeds(ballot: number): boolean {
    if (ballot < this.promised || this.killed) return false;
    if (ballot > this.promised) this.promise(ballot);
    else this.resetElectionTimer();
    return true;
  }

  /** A reply with a higher ballot ends the leadership. */
  private stillLeads(ballot: number, { promised }: Reply): boolean {
    this.highestSeen = Math.max(this.highestSeen, promised);
    if (this.killed || !this.isLeader || this.promised !== ballot) return false;
    if (promised > ballot) this.resign();
    return this.isLeader;
  }

  // ---- decisions ----

  /** Decides consecutive slots, up to the first whose command a majority hasn't accepted. */
  private countAcceptors(): void {
    for (;;) {
      const acceptors = this.acceptors.get(this.decided + 1);
      if (acceptors === undefined || !this.isMajority(acceptors)) return;
      this.acceptors.delete(this.decided + 1);
      this.applyNext();
    }
  }

  private applyNext(): void {
    this.decided++;
    this.applyCh.send({ index: this.decided, command: this.accepted.get(this.decided)!.command });
  }

  /** Sends a peer the decisions that it missed, including those from earlier leaders. */
  private async teach(peer: number, from: number): Promise<void> {
    const args: DecideArgs = { ballot: this.promised, decisions: this.decisionsFrom(from) };
    const reply = (await this.peers[peer].call("Replica.decide", args)) as Reply | undefined;
    if (reply !== undefined) this.stillLeads(args.ballot, reply);
  }

  decide({ ballot, decisions }: DecideArgs): Reply {
    if (this.heeds(ballot)) this.learn(decisions);
    return { promised: this.promised, decided: this.decided };
  }

  private decisionsFrom(from: number): Decisions {
    const first = Math.max(from, this.snapshotSlot + 1);
    const commands = [];
    for (let slot = first; slot <= this.decided; slot++) commands.push(this.accepted.get(slot)!.command);
    if (first === from) return { from, commands };
    const snapshot = { slot: this.snapshotSlot, ballot: this.snapshotBallot, data: this.persister.readSnapshot()! };
    return { snapshot, from: first, commands };
  }

  private learn({ snapshot, from, commands }: Decisions): void {
    if (snapshot !== undefined && snapshot.slot > this.decided) this.install(snapshot);
    // The message may be late, and after a restart this server may lack the earlier decisions.
    if (from > this.decided + 1) return;
    const news = commands.slice(Math.max(this.decided + 1 - from, 0));
    const ballot = this.promised;
    for (const [i, command] of news.entries()) {
      const slot = this.decided + 1 + i;
      this.accepted.set(slot, { slot, ballot, command });
    }
    if (news.length > 0) this.persist();
    for (let i = 0; i < news.length; i++) this.applyNext();
  }

  private install({ slot, ballot, data }: Snapshot): void {
    this.forgetUpTo(slot, ballot);
    this.decided = slot;
    this.persist(data);
    this.applyCh.send({ snapshot: data, snapshotIndex: slot, snapshotTerm: ballot });
  }

  private forgetUpTo(slot: number, ballot: number): void {
    for (const old of [...this.accepted.keys()]) if (old <= slot) this.accepted.delete(old);
    this.snapshotSlot = slot;
    this.snapshotBallot = ballot;
  }

  // ---- the disk ----

  private persist(snapshot?: string): void {
    const { promised, snapshotSlot, snapshotBallot } = this;
    const accepted = [...this.accepted.values()];
    this.persister.save(JSON.stringify({ promised, snapshotSlot, snapshotBallot, accepted }), snapshot);
  }

  private readPersist(): void {
    const saved = this.persister.readRaftState();
    if (saved === undefined) return;
    const state = JSON.parse(saved) as {
      promised: number;
      accepted: Accepted[];
      snapshotSlot: number;
      snapshotBallot: number;
    };
    this.promised = state.promised;
    this.accepted = new Map(state.accepted.map((each) => [each.slot, each]));
    this.snapshotSlot = state.snapshotSlot;
    this.snapshotBallot = state.snapshotBallot;
    this.decided = state.snapshotSlot;
  }

  private others(): number[] {
    return this.peers.map((_, i) => i).filter((i) => i !== this.me);
  }

  private isMajority(servers: ReadonlySet<number>): boolean {
    return servers.size > this.peers.length / 2;
  }
}
