/** A model-written Raft in the manner of a port from Go: loops that sleep, a dummy entry at log[0], exported names. */
import { sleep, type ApplyCh, type Json, type Peer, type Persister, type RaftState, type StartResult } from "raftlab";

const TICK = 10;
const HEARTBEAT_INTERVAL = 100;
const ELECTION_TIMEOUT_MIN = 300;
const ELECTION_TIMEOUT_SPREAD = 300;

enum Role {
  Follower,
  Candidate,
  Leader,
}

interface LogEntry {
  Index: number;
  Term: number;
  Command: Json;
}

interface RequestVoteArgs {
  Term: number;
  CandidateId: number;
  LastLogIndex: number;
  LastLogTerm: number;
}

interface RequestVoteReply {
  Term: number;
  VoteGranted: boolean;
}

interface AppendEntriesArgs {
  Term: number;
  LeaderId: number;
  PrevLogIndex: number;
  PrevLogTerm: number;
  Entries: LogEntry[];
  LeaderCommit: number;
}

interface AppendEntriesReply {
  Term: number;
  Success: boolean;
  /** Term of the conflicting entry, or -1 if the log is too short. */
  XTerm: number;
  /** First index of XTerm. */
  XIndex: number;
  /** Index after the last entry. */
  XLen: number;
}

interface InstallSnapshotArgs {
  Term: number;
  LeaderId: number;
  LastIncludedIndex: number;
  LastIncludedTerm: number;
  Data: string;
}

interface InstallSnapshotReply {
  Term: number;
}

export class Raft {
  private dead = false;
  private role = Role.Follower;

  // persistent; log[0] stands for everything that the snapshot covers
  private currentTerm = 0;
  private votedFor = -1;
  private log: LogEntry[] = [{ Index: 0, Term: 0, Command: null }];

  private commitIndex = 0;
  private lastApplied = 0;

  private nextIndex: number[] = [];
  private matchIndex: number[] = [];
  /** Peers to send to on the next tick, without waiting for the heartbeat. */
  private hurry: boolean[] = [];

  private electionDeadline = 0;
  private heartbeatDue = 0;

  constructor(
    private readonly peers: readonly Peer[],
    private readonly me: number,
    private readonly persister: Persister,
    private readonly applyCh: ApplyCh,
  ) {
    this.readPersist(persister.readRaftState());
    this.resetElectionTimer();
    void this.ticker();
    void this.applier();
  }

  getState(): RaftState {
    return { term: this.currentTerm, isLeader: this.role === Role.Leader };
  }

  start(command: Json): StartResult {
    if (this.dead || this.role !== Role.Leader) return { index: -1, term: this.currentTerm, isLeader: false };
    const index = this.lastLog().Index + 1;
    this.log.push({ Index: index, Term: this.currentTerm, Command: command });
    this.persist();
    this.matchIndex[this.me] = index;
    this.hurry.fill(true);
    if (this.peers.length === 1) this.updateCommitIndex();
    return { index, term: this.currentTerm, isLeader: true };
  }

  kill(): void {
    this.dead = true;
  }

  // ---- background loops

  private async ticker(): Promise<void> {
    while (!this.dead) {
      const now = Date.now();
      if (this.role === Role.Leader) {
        const heartbeat = now >= this.heartbeatDue;
        if (heartbeat) this.heartbeatDue = now + HEARTBEAT_INTERVAL;
        this.broadcast(heartbeat);
      } else if (now >= this.electionDeadline) {
        this.startElection();
      }
      await sleep(TICK);
    }
  }

  private async applier(): Promise<void> {
    while (!this.dead) {
      while (this.lastApplied < this.commitIndex) {
        this.lastApplied++;
        const entry = this.log[this.lastApplied - this.log[0].Index];
        this.applyCh.send({ index: entry.Index, command: entry.Command });
      }
      await sleep(TICK);
    }
  }

  // ---- election

  private resetElectionTimer(): void {
    this.electionDeadline = Date.now() + ELECTION_TIMEOUT_MIN + Math.random() * ELECTION_TIMEOUT_SPREAD;
  }

  private becomeFollower(term: number): void {
    this.role = Role.Follower;
    if (term > this.currentTerm) {
      this.currentTerm = term;
      this.votedFor = -1;
      this.persist();
    }
  }

  private startElection(): void {
    this.role = Role.Candidate;
    this.currentTerm++;
    this.votedFor = this.me;
    this.persist();
    this.resetElectionTimer();

    const args: RequestVoteArgs = {
      Term: this.currentTerm,
      CandidateId: this.me,
      LastLogIndex: this.lastLog().Index,
      LastLogTerm: this.lastLog().Term,
    };
    let votes = 1;
    const majority = Math.floor(this.peers.length / 2) + 1;
    if (votes >= majority) this.becomeLeader();
    for (let i = 0; i < this.peers.length; i++) {
      if (i === this.me) continue;
      void this.sendRequestVote(i, args).then((reply) => {
        if (reply === undefined || this.dead) return;
        if (reply.Term > this.currentTerm) {
          this.becomeFollower(reply.Term);
          return;
        }
        if (this.role !== Role.Candidate || this.currentTerm !== args.Term) return;
        if (reply.VoteGranted) {
          votes++;
          if (votes >= majority) this.becomeLeader();
        }
      });
    }
  }

  private sendRequestVote(server: number, args: RequestVoteArgs): Promise<RequestVoteReply | undefined> {
    return this.peers[server].call("Raft.requestVote", args);
  }

  private becomeLeader(): void {
    this.role = Role.Leader;
    const last = this.lastLog().Index;
    this.nextIndex = this.peers.map(() => last + 1);
    this.matchIndex = this.peers.map(() => 0);
    this.matchIndex[this.me] = last;
    this.hurry = this.peers.map(() => false);
    this.heartbeatDue = Date.now() + HEARTBEAT_INTERVAL;
    this.broadcast(true);
  }

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    if (args.Term < this.currentTerm) return { Term: this.currentTerm, VoteGranted: false };
    if (args.Term > this.currentTerm) this.becomeFollower(args.Term);

    const last = this.lastLog();
    const upToDate =
      args.LastLogTerm > last.Term || (args.LastLogTerm === last.Term && args.LastLogIndex >= last.Index);
    if ((this.votedFor === -1 || this.votedFor === args.CandidateId) && upToDate) {
      this.votedFor = args.CandidateId;
      this.persist();
      this.resetElectionTimer();
      return { Term: this.currentTerm, VoteGranted: true };
    }
    return { Term: this.currentTerm, VoteGranted: false };
  }

  // ---- replication, the leader's side

  private broadcast(heartbeat: boolean): void {
    for (let i = 0; i < this.peers.length; i++) {
      if (i === this.me || !(heartbeat || this.hurry[i])) continue;
      this.hurry[i] = false;
      if (this.nextIndex[i] <= this.log[0].Index) void this.sendInstallSnapshot(i);
      else void this.sendAppendEntries(i);
    }
  }

  private async sendAppendEntries(server: number): Promise<void> {
    const prev = this.log[this.nextIndex[server] - 1 - this.log[0].Index];
    const args: AppendEntriesArgs = {
      Term: this.currentTerm,
      LeaderId: this.me,
      PrevLogIndex: prev.Index,
      PrevLogTerm: prev.Term,
      Entries: this.log.slice(prev.Index + 1 - this.log[0].Index),
      LeaderCommit: this.commitIndex,
    };
    const reply: AppendEntriesReply | undefined = await this.peers[server].call("Raft.appendEntries", args);
    if (reply === undefined || this.dead) return;
    if (reply.Term > this.currentTerm) {
      this.becomeFollower(reply.Term);
      return;
    }
    if (this.role !== Role.Leader || this.currentTerm !== args.Term) return;

    if (reply.Success) {
      const match = args.PrevLogIndex + args.Entries.length;
      if (match > this.matchIndex[server]) {
        this.matchIndex[server] = match;
        this.nextIndex[server] = match + 1;
        this.updateCommitIndex();
      }
    } else if (args.PrevLogIndex === this.nextIndex[server] - 1) {
      this.nextIndex[server] = Math.max(this.matchIndex[server] + 1, this.backUp(reply));
      this.hurry[server] = true;
    }
  }

  /** Where to try next after a refusal. */
  private backUp(reply: AppendEntriesReply): number {
    if (reply.XTerm === -1) return reply.XLen;
    for (let i = this.log.length - 1; i > 0; i--) {
      if (this.log[i].Term === reply.XTerm) return this.log[i].Index + 1;
      if (this.log[i].Term < reply.XTerm) break;
    }
    return reply.XIndex;
  }

  private updateCommitIndex(): void {
    const sorted = [...this.matchIndex].sort((a, b) => b - a);
    const n = sorted[Math.floor(this.peers.length / 2)];
    if (n > this.commitIndex && this.log[n - this.log[0].Index].Term === this.currentTerm) this.commitIndex = n;
  }

  // ---- replication, the follower's side

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    const reply: AppendEntriesReply = { Term: this.currentTerm, Success: false, XTerm: -1, XIndex: -1, XLen: -1 };
    if (args.Term < this.currentTerm) return reply;
    this.becomeFollower(args.Term);
    this.resetElectionTimer();
    reply.Term = this.currentTerm;

    const first = this.log[0].Index;
    if (args.PrevLogIndex > this.lastLog().Index) {
      reply.XLen = this.lastLog().Index + 1;
      return reply;
    }
    if (args.PrevLogIndex > first && this.log[args.PrevLogIndex - first].Term !== args.PrevLogTerm) {
      let i = args.PrevLogIndex - first;
      reply.XTerm = this.log[i].Term;
      while (i > 1 && this.log[i - 1].Term === reply.XTerm) i--;
      reply.XIndex = this.log[i].Index;
      return reply;
    }

    for (const [i, entry] of args.Entries.entries()) {
      if (entry.Index <= first) continue; // the snapshot has it
      const at = entry.Index - first;
      if (at < this.log.length && this.log[at].Term === entry.Term) continue;
      this.log = this.log.slice(0, at).concat(args.Entries.slice(i));
      this.persist();
      break;
    }

    const lastNew = args.PrevLogIndex + args.Entries.length;
    if (args.LeaderCommit > this.commitIndex) {
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.LeaderCommit, lastNew));
    }
    reply.Success = true;
    return reply;
  }

  // ---- snapshots

  snapshot(index: number, snapshot: string): void {
    if (index <= this.log[0].Index) return;
    this.trimLog(index, this.log[index - this.log[0].Index].Term);
    this.persist(snapshot);
  }

  /** Drops the entries up to `index`, and keeps those after it if they follow on an entry of `term`. */
  private trimLog(index: number, term: number): void {
    const at = index - this.log[0].Index;
    const rest = at < this.log.length && this.log[at].Term === term ? this.log.slice(at + 1) : [];
    this.log = [{ Index: index, Term: term, Command: null }, ...rest];
  }

  private async sendInstallSnapshot(server: number): Promise<void> {
    const args: InstallSnapshotArgs = {
      Term: this.currentTerm,
      LeaderId: this.me,
      LastIncludedIndex: this.log[0].Index,
      LastIncludedTerm: this.log[0].Term,
      Data: this.persister.readSnapshot() ?? "",
    };
    const reply: InstallSnapshotReply | undefined = await this.peers[server].call("Raft.installSnapshot", args);
    if (reply === undefined || this.dead) return;
    if (reply.Term > this.currentTerm) {
      this.becomeFollower(reply.Term);
      return;
    }
    if (this.role !== Role.Leader || this.currentTerm !== args.Term) return;
    if (args.LastIncludedIndex > this.matchIndex[server]) {
      this.matchIndex[server] = args.LastIncludedIndex;
      this.nextIndex[server] = args.LastIncludedIndex + 1;
      this.hurry[server] = true;
    }
  }

  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply {
    if (args.Term < this.currentTerm) return { Term: this.currentTerm };
    this.becomeFollower(args.Term);
    this.resetElectionTimer();
    if (args.LastIncludedIndex <= this.commitIndex) return { Term: this.currentTerm };

    this.trimLog(args.LastIncludedIndex, args.LastIncludedTerm);
    this.persist(args.Data);
    this.commitIndex = args.LastIncludedIndex;
    this.lastApplied = args.LastIncludedIndex;
    this.applyCh.send({
      snapshot: args.Data,
      snapshotIndex: args.LastIncludedIndex,
      snapshotTerm: args.LastIncludedTerm,
    });
    return { Term: this.currentTerm };
  }

  // ---- persistence

  private lastLog(): LogEntry {
    return this.log[this.log.length - 1];
  }

  private persist(snapshot?: string): void {
    const state = JSON.stringify({ CurrentTerm: this.currentTerm, VotedFor: this.votedFor, Log: this.log });
    this.persister.save(state, snapshot);
  }

  private readPersist(data: string | undefined): void {
    if (data === undefined) return;
    const state = JSON.parse(data);
    this.currentTerm = state.CurrentTerm;
    this.votedFor = state.VotedFor;
    this.log = state.Log;
    this.commitIndex = this.log[0].Index;
    this.lastApplied = this.log[0].Index;
  }
}
