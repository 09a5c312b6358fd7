import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const DEBUG = false;
const HEARTBEAT_INTERVAL = 100;

export interface LogEntry {
  term: number;
  command: Json;
}

export interface RequestVoteArgs {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  term: number;
  voteGranted: boolean;
}

export interface AppendEntriesArgs {
  term: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: LogEntry[];
  leaderCommit: number;
}

export interface AppendEntriesReply {
  term: number;
  success: boolean;
  conflictTerm: number;
  conflictIndex: number;
}

export interface InstallSnapshotArgs {
  term: number;
  leaderId: number;
  lastIncludedIndex: number;
  lastIncludedTerm: number;
  data: string;
}

export interface InstallSnapshotReply {
  term: number;
}

export class Raft {
  currentTerm = 0;
  votedFor = -1;
  // log[0] is a dummy that stands for lastIncludedIndex
  log: LogEntry[] = [{ term: 0, command: null }];
  lastIncludedIndex = 0;

  state: string = "follower";
  commitIndex = 0;
  lastApplied = 0;
  nextIndex: number[] = [];
  matchIndex: number[] = [];

  electionDeadline = 0;
  nextHeartbeat = 0;
  newEntries = false;
  pendingSnapshot: InstallSnapshotArgs | null = null;
  dead = false;

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    protected readonly persister: Persister,
    protected readonly applyCh: ApplyCh,
  ) {
    const saved = persister.readRaftState();
    if (saved !== undefined) this.readPersist(saved);
    this.resetElectionTimer();
    this.ticker();
    this.applier();
  }

  dprint(text: string): void {
    if (DEBUG) console.log(`[S${this.me} T${this.currentTerm} ${this.state}] ${text}`);
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.state === "leader" };
  }

  lastIndex(): number {
    return this.lastIncludedIndex + this.log.length - 1;
  }

  resetElectionTimer(): void {
    this.electionDeadline = Date.now() + 300 + Math.floor(Math.random() * 300);
  }

  stepDown(term: number): void {
    this.dprint(`stepping down, saw term ${term}`);
    if (this.state === "leader") this.resetElectionTimer();
    this.state = "follower";
    this.currentTerm = term;
    this.votedFor = -1;
    this.persist();
  }

  async ticker(): Promise<void> {
    while (!this.dead) {
      if (this.state !== "leader" && Date.now() >= this.electionDeadline) {
        this.startElection();
      }
      await sleep(15);
    }
  }

  startElection(): void {
    this.state = "candidate";
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    this.resetElectionTimer();
    this.dprint("starting election");

    const args: RequestVoteArgs = {
      term: this.currentTerm,
      candidateId: this.me,
      lastLogIndex: this.lastIndex(),
      lastLogTerm: this.log[this.log.length - 1].term,
    };
    let votes = 1;
    if (this.peers.length === 1) {
      this.lead();
      return;
    }
    for (let i = 0; i < this.peers.length; i++) {
      if (i === this.me) continue;
      (async () => {
        const reply = await this.peers[i].call("Raft.requestVote", args);
        if (reply === undefined || this.dead) return;
        if (reply.term > this.currentTerm) {
          this.stepDown(reply.term);
          return;
        }
        if (this.state !== "candidate" || this.currentTerm !== args.term) return;
        if (reply.voteGranted) {
          votes++;
          if (votes > this.peers.length / 2) this.lead();
        }
      })();
    }
  }

  async lead(): Promise<void> {
    this.state = "leader";
    this.dprint("won the election");
    for (let i = 0; i < this.peers.length; i++) {
      this.nextIndex[i] = this.lastIndex() + 1;
      this.matchIndex[i] = 0;
    }
    this.nextHeartbeat = 0;

    const term = this.currentTerm;
    while (!this.dead && this.state === "leader" && this.currentTerm === term) {
      if (this.newEntries || Date.now() >= this.nextHeartbeat) {
        this.newEntries = false;
        this.nextHeartbeat = Date.now() + HEARTBEAT_INTERVAL;
        for (let i = 0; i < this.peers.length; i++) {
          if (i !== this.me) this.sendToPeer(i);
        }
      }

      for (let n = this.lastIndex(); n > this.commitIndex; n--) {
        if (this.log[n - this.lastIncludedIndex].term !== this.currentTerm) break;
        let count = 1;
        for (let i = 0; i < this.peers.length; i++) {
          if (i !== this.me && this.matchIndex[i] >= n) count++;
        }
        if (count > this.peers.length / 2) {
          this.dprint(`commit ${n}`);
          this.commitIndex = n;
          break;
        }
      }
      await sleep(6);
    }
  }

  async sendToPeer(server: number): Promise<void> {
    if (this.nextIndex[server] <= this.lastIncludedIndex) {
      const snapArgs: InstallSnapshotArgs = {
        term: this.currentTerm,
        leaderId: this.me,
        lastIncludedIndex: this.lastIncludedIndex,
        lastIncludedTerm: this.log[0].term,
        data: this.persister.readSnapshot() ?? "",
      };
      const snapReply = await this.peers[server].call("Raft.installSnapshot", snapArgs);
      if (snapReply === undefined || snapReply.term === -1 || this.dead) return;
      if (snapReply.term > this.currentTerm) {
        this.stepDown(snapReply.term);
        return;
      }
      if (this.state !== "leader" || this.currentTerm !== snapArgs.term) return;
      if (snapArgs.lastIncludedIndex > this.matchIndex[server]) {
        this.matchIndex[server] = snapArgs.lastIncludedIndex;
      }
      this.nextIndex[server] = this.matchIndex[server] + 1;
      return;
    }

    const prevLogIndex = this.nextIndex[server] - 1;
    const args: AppendEntriesArgs = {
      term: this.currentTerm,
      leaderId: this.me,
      prevLogIndex: prevLogIndex,
      prevLogTerm: this.log[prevLogIndex - this.lastIncludedIndex].term,
      entries: this.log.slice(prevLogIndex + 1 - this.lastIncludedIndex),
      leaderCommit: this.commitIndex,
    };
    const reply = await this.peers[server].call("Raft.appendEntries", args);
    if (reply === undefined || this.dead) return;
    if (reply.term > this.currentTerm) {
      this.stepDown(reply.term);
      return;
    }
    if (this.state !== "leader" || this.currentTerm !== args.term) return;

    if (reply.success) {
      const match = args.prevLogIndex + args.entries.length;
      if (match > this.matchIndex[server]) this.matchIndex[server] = match;
      this.nextIndex[server] = this.matchIndex[server] + 1;
    } else if (this.nextIndex[server] === prevLogIndex + 1) {
      let next = reply.conflictIndex;
      if (reply.conflictTerm !== -1) {
        for (let i = prevLogIndex; i > this.lastIncludedIndex; i--) {
          if (this.log[i - this.lastIncludedIndex].term === reply.conflictTerm) {
            next = i + 1;
            break;
          }
        }
      }
      this.dprint(`S${server} rejected ${prevLogIndex}, trying ${next}`);
      this.nextIndex[server] = Math.max(next, this.matchIndex[server] + 1);
    }
  }

  async applier(): Promise<void> {
    while (!this.dead) {
      if (this.pendingSnapshot !== null) {
        const snap = this.pendingSnapshot;
        this.pendingSnapshot = null;
        this.lastApplied = snap.lastIncludedIndex;
        this.applyCh.send({
          snapshot: snap.data,
          snapshotIndex: snap.lastIncludedIndex,
          snapshotTerm: snap.lastIncludedTerm,
        });
      }
      while (this.lastApplied < this.commitIndex) {
        this.lastApplied++;
        const entry = this.log[this.lastApplied - this.lastIncludedIndex];
        this.applyCh.send({ index: this.lastApplied, command: entry.command });
      }
      await sleep(10);
    }
  }

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (this.dead || args.term < this.currentTerm) {
      return { term: this.currentTerm, voteGranted: false };
    }
    if (args.term > this.currentTerm) this.stepDown(args.term);

    const myLastTerm = this.log[this.log.length - 1].term;
    let upToDate = false;
    if (args.lastLogTerm > myLastTerm) {
      upToDate = true;
    } else if (args.lastLogTerm === myLastTerm && args.lastLogIndex >= this.lastIndex()) {
      upToDate = true;
    }

    if ((this.votedFor === -1 || this.votedFor === args.candidateId) && upToDate) {
      this.votedFor = args.candidateId;
      this.persist();
      this.resetElectionTimer();
      this.dprint(`voted for S${args.candidateId}`);
      return { term: this.currentTerm, voteGranted: true };
    }
    return { term: this.currentTerm, voteGranted: false };
  }

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const reply: AppendEntriesReply = { term: this.currentTerm, success: false, conflictTerm: -1, conflictIndex: 0 };
    if (this.dead || args.term < this.currentTerm) return reply;
    if (args.term > this.currentTerm) {
      this.stepDown(args.term);
      reply.term = this.currentTerm;
    }
    this.state = "follower";
    this.resetElectionTimer();

    if (args.prevLogIndex > this.lastIndex()) {
      reply.conflictIndex = this.lastIndex() + 1;
      return reply;
    }
    if (args.prevLogIndex > this.lastIncludedIndex) {
      const myTerm = this.log[args.prevLogIndex - this.lastIncludedIndex].term;
      if (myTerm !== args.prevLogTerm) {
        let first = args.prevLogIndex;
        while (first - 1 > this.lastIncludedIndex && this.log[first - 1 - this.lastIncludedIndex].term === myTerm) {
          first--;
        }
        reply.conflictTerm = myTerm;
        reply.conflictIndex = first;
        return reply;
      }
    }

    for (let i = 0; i < args.entries.length; i++) {
      const pos = args.prevLogIndex + 1 + i - this.lastIncludedIndex;
      if (pos <= 0) continue;
      if (pos < this.log.length && this.log[pos].term === args.entries[i].term) continue;
      this.log = this.log.slice(0, pos).concat(args.entries.slice(i));
      this.persist();
      break;
    }

    const newCommit = Math.min(args.leaderCommit, args.prevLogIndex + args.entries.length);
    if (newCommit > this.commitIndex) {
      this.commitIndex = newCommit;
    }
    reply.success = true;
    return reply;
  }

  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    if (this.dead) return { term: -1 };
    if (args.term < this.currentTerm) return { term: this.currentTerm };
    if (args.term > this.currentTerm) this.stepDown(args.term);
    this.state = "follower";
    this.resetElectionTimer();
    if (args.lastIncludedIndex <= this.commitIndex) return { term: this.currentTerm };

    this.dprint(`installing snapshot up to ${args.lastIncludedIndex}`);
    const pos = args.lastIncludedIndex - this.lastIncludedIndex;
    let rest: LogEntry[] = [];
    if (pos < this.log.length && this.log[pos].term === args.lastIncludedTerm) {
      rest = this.log.slice(pos + 1);
    }
    this.log = [{ term: args.lastIncludedTerm, command: null }, ...rest];
    this.lastIncludedIndex = args.lastIncludedIndex;
    this.commitIndex = args.lastIncludedIndex;
    this.persist(args.data);
    this.pendingSnapshot = args;
    return { term: this.currentTerm };
  }

  start(command: Json): StartResult {
    if (this.dead || this.state !== "leader") {
      return { index: -1, term: this.currentTerm, isLeader: false };
    }
    this.log.push({ term: this.currentTerm, command: command });
    this.persist();
    this.newEntries = true;
    return { index: this.lastIndex(), term: this.currentTerm, isLeader: true };
  }

  protected persist(snapshot?: string): void {
    const data = {
      currentTerm: this.currentTerm,
      votedFor: this.votedFor,
      log: this.log,
      lastIncludedIndex: this.lastIncludedIndex,
    };
    this.persister.save(JSON.stringify(data), snapshot);
  }

  protected readPersist(saved: string): void {
    const data = JSON.parse(saved);
    this.currentTerm = data.currentTerm;
    this.votedFor = data.votedFor;
    this.log = data.log;
    this.lastIncludedIndex = data.lastIncludedIndex;
    this.commitIndex = this.lastIncludedIndex;
    this.lastApplied = this.lastIncludedIndex;
  }

  snapshot(index: number, snapshot: string): void {
    if (this.dead || index <= this.lastIncludedIndex) return;
    this.log = this.log.slice(index - this.lastIncludedIndex);
    this.log[0] = { term: this.log[0].term, command: null };
    this.lastIncludedIndex = index;
    this.persist(snapshot);
  }

  kill(): void {
    this.dead = true;
  }
}

declare module "raftlab" {
  interface Callable {
    Raft: Raft;
  }
}
