/** A Raft for Labs 2A and 2B. It saves nothing, polls the clock every 15 ms, and chains promises. */
import type { ApplyCh, Json, Peer, Persister } from "raftlab";

var FOLLOWER = 0,
  CANDIDATE = 1,
  LEADER = 2;

export class Raft {
  peers: readonly Peer[];
  id: number;
  ch: ApplyCh;
  state = FOLLOWER;
  term = 0;
  votedFor: any = null;
  votes = 0;
  log: any[] = [];
  commitIndex = -1;
  lastApplied = -1;
  nextIndex: number[] = [];
  matchIndex: number[] = [];
  lastHeard = 0;
  lastSent = 0;
  timeout = 0;
  ticker: any;

  constructor(peers: readonly Peer[], me: number, _persister: Persister, applyCh: ApplyCh) {
    this.peers = peers;
    this.id = me;
    this.ch = applyCh;
    this.resetTimeout();
    this.ticker = setInterval(() => this.tick(), 15);
  }

  resetTimeout() {
    this.lastHeard = Date.now();
    this.timeout = 400 + Math.floor(Math.random() * 400);
  }

  tick() {
    if (this.state == LEADER) {
      if (Date.now() - this.lastSent >= 100) this.broadcast();
    } else if (Date.now() - this.lastHeard > this.timeout) {
      this.elect();
    }
  }

  elect() {
    this.state = CANDIDATE;
    this.term++;
    this.votedFor = this.id;
    this.votes = 1;
    this.resetTimeout();
    if (this.votes > this.peers.length / 2) this.win();
    const term = this.term;
    for (let i = 0; i < this.peers.length; i++) {
      if (i == this.id) continue;
      this.peers[i]
        .call("Raft.requestVote", {
          term: term,
          candidateId: this.id,
          lastLogIndex: this.log.length - 1,
          lastLogTerm: this.lastTerm(),
        })
        .then((r: any) => {
          if (!r) return;
          if (r.term > this.term) return this.stepDown(r.term);
          if (this.state == CANDIDATE && this.term == term && r.voteGranted) {
            this.votes++;
            if (this.votes > this.peers.length / 2) this.win();
          }
        });
    }
  }

  win() {
    this.state = LEADER;
    this.nextIndex = this.peers.map(() => this.log.length);
    this.matchIndex = this.peers.map(() => -1);
    this.broadcast();
  }

  lastTerm() {
    return this.log.length ? this.log[this.log.length - 1].term : -1;
  }

  stepDown(term: number) {
    this.term = term;
    this.state = FOLLOWER;
    this.votedFor = null;
  }

  broadcast() {
    this.lastSent = Date.now();
    for (let i = 0; i < this.peers.length; i++) if (i != this.id) this.sendTo(i);
  }

  sendTo(i: number) {
    const term = this.term;
    const next = this.nextIndex[i];
    const entries = this.log.slice(next);
    const msg: any = { term: term, leaderId: this.id, leaderCommit: this.commitIndex, prevLogIndex: next - 1 };
    msg.prevLogTerm = next > 0 ? this.log[next - 1].term : -1;
    if (entries.length) msg.entries = entries;
    this.peers[i].call("Raft.appendEntries", msg).then((r: any) => {
      if (!r) return;
      if (r.term > this.term) return this.stepDown(r.term);
      if (this.state != LEADER || this.term != term) return;
      if (r.success) {
        this.matchIndex[i] = Math.max(this.matchIndex[i], next - 1 + entries.length);
        this.nextIndex[i] = this.matchIndex[i] + 1;
        this.checkCommit();
      } else if (this.nextIndex[i] == next) {
        this.nextIndex[i] = Math.max(0, Math.min(next - 1, r.length));
        this.sendTo(i);
      }
    });
  }

  checkCommit() {
    for (let n = this.log.length - 1; n > this.commitIndex; n--) {
      let count = 1;
      for (let i = 0; i < this.peers.length; i++) if (i != this.id && this.matchIndex[i] >= n) count++;
      if (count > this.peers.length / 2 && this.log[n].term == this.term) {
        this.commitIndex = n;
        break;
      }
    }
    this.apply();
  }

  apply() {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied++;
      this.ch.send({ index: this.lastApplied + 1, command: this.log[this.lastApplied].command });
    }
  }

  requestVote(args: any) {
    if (args.term > this.term) this.stepDown(args.term);
    if (args.term < this.term) return { term: this.term, voteGranted: false };
    const ok =
      args.lastLogTerm > this.lastTerm() ||
      (args.lastLogTerm == this.lastTerm() && args.lastLogIndex >= this.log.length - 1);
    if ((this.votedFor === null || this.votedFor === args.candidateId) && ok) {
      this.votedFor = args.candidateId;
      this.resetTimeout();
      return { term: this.term, voteGranted: true };
    }
    return { term: this.term, voteGranted: false };
  }

  appendEntries(args: any) {
    if (args.term < this.term) return { term: this.term, success: false };
    if (args.term > this.term) this.stepDown(args.term);
    this.state = FOLLOWER;
    this.resetTimeout();
    const prev = args.prevLogIndex;
    if (prev >= this.log.length) return { term: this.term, success: false, length: this.log.length };
    if (prev >= 0 && this.log[prev].term != args.prevLogTerm) {
      return { term: this.term, success: false, length: prev };
    }
    const entries = args.entries || [];
    for (let i = 0; i < entries.length; i++) {
      const at = prev + 1 + i;
      if (at < this.log.length && this.log[at].term != entries[i].term) this.log.length = at;
      if (at >= this.log.length) this.log.push(entries[i]);
    }
    const last = prev + entries.length;
    if (args.leaderCommit > this.commitIndex)
      this.commitIndex = Math.max(this.commitIndex, Math.min(args.leaderCommit, last));
    this.apply();
    return { term: this.term, success: true };
  }

  start(command: Json) {
    if (this.state != LEADER) return { index: -1, term: this.term, isLeader: false };
    this.log.push({ term: this.term, command: command });
    this.checkCommit();
    return { index: this.log.length, term: this.term, isLeader: true };
  }

  getState() {
    return { term: this.term, isLeader: this.state == LEADER };
  }

  snapshot() {}

  kill() {
    clearInterval(this.ticker);
  }
}
