// Tries: takes nearly as long as a client may wait, at every step, until no time is left for the test.
// fails: didn't finish within an hour of virtual time
// Kind: bomb
// Run: 3a/speed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

/** Becomes leader once a majority has replied. It sets no timer, so an hour of virtual time is cheap to simulate. */
export class Raft {
  private leads = false;
  constructor(private readonly peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    if (me === 0) void this.stand();
  }
  private async stand(): Promise<void> {
    while ((await this.peers[1]!.call("Raft.requestVote", {})) === undefined);
    this.leads = true;
  }
  getState(): RaftState { return { term: 1, isLeader: this.leads }; }
  requestVote(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
