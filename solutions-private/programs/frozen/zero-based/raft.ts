/** A Raft whose log begins with the last entry of its snapshot. Messages count entries from 0, and servers have names. */
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

interface LogEntry {
  term: number;
  command: Json;
}

interface Append {
  term: number;
  leaderId: string;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

export class Raft {
  private readonly name: string;
  private readonly nodes = new Map<string, Peer>();
  private currentTerm = 0;
  private votedFor = "";
  /** log[0] stands for everything up to `base`. */
  private log: LogEntry[] = [{ term: 0, command: null }];
  private base = 0;
  private image: string | undefined;
  private commitIndex = 0;
  private lastApplied = 0;
  private status: "follower" | "candidate" | "leader" = "follower";
  private nextIndex: Record<string, number> = {};
  private matchIndex: Record<string, number> = {};
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setInterval> | undefined;
  private stopped = false;

  constructor(
    private readonly peers: readonly Peer[],
    me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.name = `node-${me}`;
    peers.forEach((peer, id) => id !== me && this.nodes.set(`node-${id}`, peer));
    const saved = persister.readRaftState();
    if (saved !== undefined) {
      ({ term: this.currentTerm, vote: this.votedFor, log: this.log, base: this.base } = JSON.parse(saved));
      this.image = persister.readSnapshot();
      this.commitIndex = this.lastApplied = this.base;
    }
    this.waitForLeader();
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.status === "leader" };
  }

  start(command: Json): StartResult {
    const isLeader = this.status === "leader";
    if (isLeader) {
      this.log.push({ term: this.currentTerm, command });
      this.persist();
      this.commit();
    }
    return { index: this.last, term: this.currentTerm, isLeader };
  }

  snapshot(index: number, snapshot: string): void {
    if (index <= this.base) return;
    this.log = this.log.slice(index - this.base);
    this.base = index;
    this.image = snapshot;
    this.persister.save(this.state(), snapshot);
  }

  kill(): void {
    this.stopped = true;
    clearTimeout(this.electionTimer);
    clearInterval(this.heartbeatTimer);
  }

  requestVote(args: { term: number; candidateId: string; lastLogIndex: number; lastLogTerm: number }) {
    this.notice(args.term);
    const lastTerm = this.termAt(this.last);
    const isBehind =
      args.lastLogTerm < lastTerm || (args.lastLogTerm === lastTerm && args.lastLogIndex + 1 < this.last);
    if (args.term < this.currentTerm || isBehind || (this.votedFor !== "" && this.votedFor !== args.candidateId)) {
      return { term: this.currentTerm, voteGranted: false };
    }
    this.votedFor = args.candidateId;
    this.persist();
    this.waitForLeader();
    return { term: this.currentTerm, voteGranted: true };
  }

  appendEntries(args: Append) {
    this.notice(args.term);
    if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };
    this.status = "follower";
    this.waitForLeader();
    const prev = args.prevLogIndex + 1;
    if (prev > this.last) return { term: this.currentTerm, success: false, conflictIndex: this.last };
    if (prev >= this.base && this.termAt(prev) !== args.prevLogTerm) {
      let first = prev;
      while (first > this.base + 1 && this.termAt(first - 1) === this.termAt(prev)) first -= 1;
      return { term: this.currentTerm, success: false, conflictIndex: first - 1 };
    }
    args.entries.forEach((entry, n) => {
      const index = prev + 1 + n;
      if (index <= this.base || (index <= this.last && this.termAt(index) === entry.term)) return;
      this.log.splice(index - this.base);
      this.log.push(entry);
    });
    if (args.entries.length > 0) this.persist();
    const known = Math.min(args.leaderCommit + 1, prev + args.entries.length);
    if (known > this.commitIndex) {
      this.commitIndex = known;
      this.apply();
    }
    return { term: this.currentTerm, success: true };
  }

  installSnapshot(args: {
    term: number;
    leaderId: string;
    lastIncludedIndex: number;
    lastIncludedEntry: LogEntry;
    data: string;
  }) {
    this.notice(args.term);
    const index = args.lastIncludedIndex + 1;
    if (args.term < this.currentTerm) return { term: this.currentTerm };
    this.waitForLeader();
    if (index <= this.commitIndex) return { term: this.currentTerm };
    const isKnown = index <= this.last && this.termAt(index) === args.lastIncludedEntry.term;
    this.log = isKnown ? this.log.slice(index - this.base) : [args.lastIncludedEntry];
    this.base = index;
    this.image = args.data;
    this.commitIndex = this.lastApplied = index;
    this.persister.save(this.state(), args.data);
    this.applyCh.send({ snapshot: args.data, snapshotIndex: index, snapshotTerm: args.lastIncludedEntry.term });
    return { term: this.currentTerm };
  }

  private get last(): number {
    return this.base + this.log.length - 1;
  }

  private termAt(index: number): number {
    return this.log[index - this.base].term;
  }

  private state(): string {
    return JSON.stringify({ term: this.currentTerm, vote: this.votedFor, log: this.log, base: this.base });
  }

  private persist(): void {
    this.persister.save(this.state());
  }

  private apply(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied += 1;
      this.applyCh.send({ index: this.lastApplied, command: this.log[this.lastApplied - this.base].command });
    }
  }

  private notice(term: number): void {
    if (term <= this.currentTerm) return;
    if (this.status === "leader") this.waitForLeader();
    this.currentTerm = term;
    this.votedFor = "";
    this.status = "follower";
    this.persist();
  }

  private waitForLeader(): void {
    clearTimeout(this.electionTimer);
    clearInterval(this.heartbeatTimer);
    if (!this.stopped) this.electionTimer = setTimeout(() => void this.runForOffice(), 300 + 300 * Math.random());
  }

  private async runForOffice(): Promise<void> {
    this.status = "candidate";
    const term = ++this.currentTerm;
    this.votedFor = this.name;
    this.persist();
    this.waitForLeader();
    let votes = 1;
    const args = {
      term,
      candidateId: this.name,
      lastLogIndex: this.last - 1,
      lastLogTerm: this.termAt(this.last),
    };
    if (votes > this.peers.length / 2) this.takeOffice();
    await Promise.all(
      [...this.nodes.values()].map(async (node) => {
        const reply = await node.call<any>("Raft.requestVote", args);
        if (reply === undefined || this.stopped) return;
        this.notice(reply.term);
        if (this.currentTerm !== term || this.status !== "candidate" || !reply.voteGranted) return;
        votes += 1;
        if (votes > this.peers.length / 2) this.takeOffice();
      }),
    );
  }

  private takeOffice(): void {
    this.status = "leader";
    clearTimeout(this.electionTimer);
    for (const name of this.nodes.keys()) {
      this.nextIndex[name] = this.last + 1;
      this.matchIndex[name] = 0;
    }
    const all = () => [...this.nodes.keys()].forEach((name) => void this.replicate(name));
    this.heartbeatTimer = setInterval(all, 75);
    all();
  }

  private async replicate(name: string): Promise<void> {
    if (this.nextIndex[name] <= this.base) return this.ship(name);
    const term = this.currentTerm;
    const prev = this.nextIndex[name] - 1;
    const entries = this.log.slice(prev + 1 - this.base);
    const args: Append = {
      term,
      leaderId: this.name,
      prevLogIndex: prev - 1,
      prevLogTerm: this.termAt(prev),
      entries,
      leaderCommit: this.commitIndex - 1,
    };
    const reply = await this.nodes.get(name)!.call<any>("Raft.appendEntries", args);
    if (reply === undefined || this.stopped) return;
    this.notice(reply.term);
    if (this.status !== "leader" || this.currentTerm !== term) return;
    if (reply.success) {
      this.matchIndex[name] = Math.max(this.matchIndex[name], prev + entries.length);
      this.nextIndex[name] = this.matchIndex[name] + 1;
      this.commit();
    } else if (this.nextIndex[name] === prev + 1) {
      this.nextIndex[name] = Math.max(this.matchIndex[name], Math.min(reply.conflictIndex, prev - 1)) + 1;
      await this.replicate(name);
    }
  }

  private async ship(name: string): Promise<void> {
    const term = this.currentTerm;
    const index = this.base;
    const reply = await this.nodes.get(name)!.call<any>("Raft.installSnapshot", {
      term,
      leaderId: this.name,
      lastIncludedIndex: index - 1,
      lastIncludedEntry: this.log[0],
      data: this.image!,
    });
    if (reply === undefined || this.stopped) return;
    this.notice(reply.term);
    if (this.status !== "leader" || this.currentTerm !== term) return;
    this.matchIndex[name] = Math.max(this.matchIndex[name], index);
    this.nextIndex[name] = this.matchIndex[name] + 1;
  }

  private commit(): void {
    const copies = [...Object.values(this.matchIndex), this.last].sort((a, b) => a - b);
    const index = copies[Math.floor((copies.length - 1) / 2)];
    if (index <= this.commitIndex || this.termAt(index) !== this.currentTerm) return;
    this.commitIndex = index;
    this.apply();
  }
}
