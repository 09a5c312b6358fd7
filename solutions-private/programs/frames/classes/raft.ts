import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
import { Applier } from "./applier";
import { Ballot } from "./election";
import type { Log } from "./log";
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  RequestVoteArgs,
  RequestVoteReply,
} from "./messages";
import { Replicator, type Leadership } from "./replicator";
import { DurableState } from "./storage";
import { Timer } from "./timer";

enum Role {
  Follower,
  Candidate,
  Leader,
}

function electionTimeout(): number {
  return 350 + Math.random() * 300;
}

export class Raft {
  readonly #state: DurableState;
  readonly #applier: Applier;
  readonly #electionTimer = new Timer(electionTimeout, () => this.#becomeCandidate());
  #role = Role.Follower;
  #replicators: Replicator[] = [];
  #killed = false;

  constructor(
    protected readonly peers: readonly Peer[],
    protected readonly me: number,
    persister: Persister,
    applyCh: ApplyCh,
  ) {
    this.#state = new DurableState(persister);
    this.#applier = new Applier(this.#log, applyCh);
    this.#electionTimer.restart();
  }

  get #log(): Log {
    return this.#state.log;
  }

  get #term(): number {
    return this.#state.term;
  }

  get #isLeader(): boolean {
    return this.#role === Role.Leader;
  }

  get #majority(): number {
    return Math.floor(this.peers.length / 2) + 1;
  }

  get #otherIds(): number[] {
    return this.peers.map((_, id) => id).filter((id) => id !== this.me);
  }

  getState(): RaftState {
    return { term: this.#term, isLeader: this.#isLeader };
  }

  start(command: Json): StartResult {
    if (!this.#isLeader) return { index: -1, term: this.#term, isLeader: false };
    const index = this.#log.append({ term: this.#term, command });
    this.#state.save();
    this.#replicators.forEach((replicator) => replicator.nudge());
    this.#advanceCommit();
    return { index, term: this.#term, isLeader: true };
  }

  snapshot(index: number, snapshot: string): void {
    if (this.#killed || index <= this.#log.snapshotIndex) return;
    this.#state.storeSnapshot(index, this.#log.termAt(index), snapshot);
  }

  kill(): void {
    this.#killed = true;
    this.#becomeFollower();
    this.#electionTimer.stop();
  }

  requestVote(args: RequestVoteArgs): RequestVoteReply {
    this.#observeTerm(args.term);
    const voteGranted = this.#deservesVote(args);
    if (voteGranted) this.#grantVote(args.candidateId);
    return { term: this.#term, voteGranted };
  }

  appendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (!this.#acceptLeader(args.term)) return { term: this.#term, success: false };
    if (!this.#log.matches(args.prevLogIndex, args.prevLogTerm)) {
      return { term: this.#term, success: false, retryFrom: this.#log.retryPoint(args.prevLogIndex) };
    }
    if (this.#log.merge(args.prevLogIndex, args.entries)) this.#state.save();
    const lastNewIndex = args.prevLogIndex + args.entries.length;
    this.#applier.commitUpTo(Math.min(args.leaderCommit, lastNewIndex));
    return { term: this.#term, success: true };
  }

  installSnapshot(args: InstallSnapshotArgs): InstallSnapshotReply | null {
    if (this.#killed) return null;
    if (this.#acceptLeader(args.term) && this.#isNews(args)) {
      this.#state.storeSnapshot(args.lastIncludedIndex, args.lastIncludedTerm, args.data);
      this.#applier.deliverSnapshot(args.data, args.lastIncludedIndex, args.lastIncludedTerm);
    }
    return { term: this.#term };
  }

  #isNews(args: InstallSnapshotArgs): boolean {
    return args.lastIncludedIndex > this.#applier.commitIndex;
  }

  #observeTerm(term: number): void {
    if (this.#killed || term <= this.#term) return;
    this.#state.enterTerm(term);
    this.#becomeFollower();
  }

  #acceptLeader(term: number): boolean {
    if (this.#killed || term < this.#term) return false;
    this.#observeTerm(term);
    this.#becomeFollower();
    this.#electionTimer.restart();
    return true;
  }

  #deservesVote(args: RequestVoteArgs): boolean {
    if (this.#killed || args.term < this.#term) return false;
    return this.#state.canVoteFor(args.candidateId) && !this.#log.isAheadOf(args.lastLogIndex, args.lastLogTerm);
  }

  #grantVote(candidate: number): void {
    this.#state.recordVote(candidate);
    this.#electionTimer.restart();
  }

  #becomeFollower(): void {
    this.#role = Role.Follower;
    this.#replicators.forEach((replicator) => replicator.stop());
    this.#replicators = [];
    this.#electionTimer.ensureRunning();
  }

  #becomeCandidate(): void {
    this.#role = Role.Candidate;
    this.#state.enterTerm(this.#term + 1);
    this.#state.recordVote(this.me);
    this.#electionTimer.restart();
    const ballot = new Ballot(this.#term, this.#majority);
    for (const id of this.#otherIds) void this.#solicitVote(id, ballot);
    this.#countVote(this.me, ballot);
  }

  async #solicitVote(id: number, ballot: Ballot): Promise<void> {
    const args: RequestVoteArgs = {
      term: ballot.term,
      candidateId: this.me,
      lastLogIndex: this.#log.lastIndex,
      lastLogTerm: this.#log.lastTerm,
    };
    const reply = await this.peers[id].call("Raft.requestVote", args);
    if (reply === undefined) return;
    this.#observeTerm(reply.term);
    if (reply.voteGranted) this.#countVote(id, ballot);
  }

  #countVote(voter: number, ballot: Ballot): void {
    if (this.#role !== Role.Candidate || ballot.term !== this.#term) return;
    ballot.add(voter);
    if (ballot.isWon) this.#becomeLeader();
  }

  #becomeLeader(): void {
    this.#role = Role.Leader;
    this.#electionTimer.stop();
    const leadership: Leadership = {
      id: this.me,
      term: this.#term,
      state: this.#state,
      applier: this.#applier,
      onTerm: (term) => this.#observeTerm(term),
      onProgress: () => this.#advanceCommit(),
    };
    this.#replicators = this.#otherIds.map((id) => new Replicator(this.peers[id], leadership));
    this.#replicators.forEach((replicator) => replicator.send());
  }

  #copiesOf(index: number): number {
    return 1 + this.#replicators.filter((replicator) => replicator.matchIndex >= index).length;
  }

  #advanceCommit(): void {
    for (let index = this.#log.lastIndex; index > this.#applier.commitIndex; index--) {
      if (this.#log.termAt(index) !== this.#term) return;
      if (this.#copiesOf(index) >= this.#majority) return this.#applier.commitUpTo(index);
    }
  }
}

declare module "raftlab" {
  interface Callable {
    Raft: Raft;
  }
}
