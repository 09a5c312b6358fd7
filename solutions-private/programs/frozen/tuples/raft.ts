/** A Raft in the manner of a Python script: snake_case, tuples instead of objects, and loops that sleep. */
import { sleep, type ApplyCh, type Json, type Peer, type Persister } from "raftlab";

type Entry = [term: number, command: Json];
type VoteArgs = [term: number, candidate: number, last_index: number, last_term: number];
type AppendArgs = [term: number, leader: number, prev_index: number, prev_term: number, commit: number, ...Entry[]];

export class Raft {
  role = "follower";
  current_term = 0;
  voted_for = -1;
  log: Entry[] = [];
  commit_index = 0;
  last_applied = 0;
  next_index: number[] = [];
  match_index: number[] = [];
  deadline = 0;
  alive = true;

  constructor(
    readonly peers: readonly Peer[],
    readonly me: number,
    readonly persister: Persister,
    readonly apply_ch: ApplyCh,
  ) {
    const state = persister.readRaftState();
    if (state) [this.current_term, this.voted_for, this.log] = JSON.parse(state);
    this.reset_deadline();
    void this.election_loop();
  }

  save_state() {
    this.persister.save(JSON.stringify([this.current_term, this.voted_for, this.log]));
  }

  reset_deadline() {
    this.deadline = Date.now() + 350 + Math.random() * 300;
  }

  majority(n: number) {
    return n > this.peers.length / 2;
  }

  last_term() {
    return this.log.at(-1)?.[0] ?? 0;
  }

  become_follower(term: number) {
    this.role = "follower";
    if (term > this.current_term) {
      this.current_term = term;
      this.voted_for = -1;
      this.save_state();
    }
  }

  async election_loop() {
    while (this.alive) {
      await sleep(Math.max(5, this.deadline - Date.now()));
      if (!this.alive) return;
      if (this.role === "leader") this.reset_deadline();
      else if (Date.now() >= this.deadline) this.run_election();
    }
  }

  run_election() {
    this.role = "candidate";
    this.current_term += 1;
    this.voted_for = this.me;
    this.save_state();
    this.reset_deadline();
    const args: VoteArgs = [this.current_term, this.me, this.log.length, this.last_term()];
    let votes = 1;
    if (this.majority(votes)) this.become_leader();
    this.peers.forEach(async (peer, i) => {
      if (i === this.me) return;
      const reply = (await peer.call("Raft.request_vote", args)) as [number, number] | undefined;
      if (!reply || !this.alive) return;
      const [term, granted] = reply;
      if (term > this.current_term) this.become_follower(term);
      if (this.role !== "candidate" || this.current_term !== args[0]) return;
      votes += granted;
      if (this.majority(votes)) this.become_leader();
    });
  }

  become_leader() {
    this.role = "leader";
    this.next_index = this.peers.map(() => this.log.length + 1);
    this.match_index = this.peers.map(() => 0);
    this.peers.forEach((_, i) => i !== this.me && void this.peer_loop(i, this.current_term));
  }

  async peer_loop(i: number, term: number) {
    while (this.alive && this.role === "leader" && this.current_term === term) {
      void this.replicate(i, term);
      await sleep(70);
    }
  }

  async replicate(i: number, term: number): Promise<void> {
    const prev = this.next_index[i] - 1;
    const entries = this.log.slice(prev);
    const prev_term = prev > 0 ? this.log[prev - 1][0] : 0;
    const args: AppendArgs = [term, this.me, prev, prev_term, this.commit_index, ...entries];
    const reply = (await this.peers[i].call("Raft.append_entries", args)) as [number, number, number] | undefined;
    if (!reply || !this.alive) return;
    const [reply_term, success, hint] = reply;
    if (reply_term > this.current_term) this.become_follower(reply_term);
    if (this.role !== "leader" || this.current_term !== term) return;
    if (success) {
      this.match_index[i] = Math.max(this.match_index[i], prev + entries.length);
      this.next_index[i] = this.match_index[i] + 1;
      this.update_commit();
    } else if (this.next_index[i] === prev + 1) {
      this.next_index[i] = Math.max(1, Math.min(hint, prev));
      return this.replicate(i, term);
    }
  }

  update_commit() {
    this.match_index[this.me] = this.log.length;
    for (let n = this.commit_index + 1; n <= this.log.length; n++) {
      if (this.log[n - 1][0] !== this.current_term) continue;
      if (this.majority(this.match_index.filter((m) => m >= n).length)) this.commit_index = n;
    }
    this.apply_committed();
  }

  apply_committed() {
    while (this.last_applied < this.commit_index) {
      const [, command] = this.log[this.last_applied++];
      this.apply_ch.send({ index: this.last_applied, command });
    }
  }

  request_vote([term, candidate, last_index, last_term]: VoteArgs) {
    if (term > this.current_term) this.become_follower(term);
    if (term < this.current_term) return [this.current_term, 0];
    if (this.voted_for !== -1 && this.voted_for !== candidate) return [this.current_term, 0];
    if (last_term < this.last_term()) return [this.current_term, 0];
    if (last_term === this.last_term() && last_index < this.log.length) return [this.current_term, 0];
    this.voted_for = candidate;
    this.save_state();
    this.reset_deadline();
    return [this.current_term, 1];
  }

  append_entries([term, , prev_index, prev_term, commit, ...entries]: AppendArgs) {
    if (term < this.current_term) return [this.current_term, 0, 0];
    this.become_follower(term);
    this.reset_deadline();
    if (prev_index > this.log.length) return [term, 0, this.log.length + 1];
    if (prev_index > 0 && this.log[prev_index - 1][0] !== prev_term) {
      const bad = this.log[prev_index - 1][0];
      return [term, 0, this.log.findIndex(([t]) => t === bad) + 1];
    }
    let changed = false;
    for (let i = 0; i < entries.length; i++) {
      const slot = prev_index + i;
      if (this.log[slot]?.[0] === entries[i][0]) continue;
      this.log.splice(slot, this.log.length, entries[i]);
      changed = true;
    }
    if (changed) this.save_state();
    const safe = Math.min(commit, prev_index + entries.length);
    if (safe > this.commit_index) this.commit_index = safe;
    this.apply_committed();
    return [term, 1, 0];
  }

  start(command: Json) {
    const isLeader = this.role === "leader";
    if (isLeader) {
      this.log.push([this.current_term, command]);
      this.save_state();
      this.update_commit();
    }
    return { index: this.log.length, term: this.current_term, isLeader };
  }

  getState() {
    return { term: this.current_term, isLeader: this.role === "leader" };
  }

  snapshot() {}

  kill() {
    this.alive = false;
  }
}
