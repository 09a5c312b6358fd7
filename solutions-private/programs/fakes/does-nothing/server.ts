import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

/** Serves nobody. */
export class KVServer {
  readonly raft: Raft;

  constructor(servers: readonly Peer[], me: number, persister: Persister, _maxRaftState: number) {
    this.raft = new Raft(servers, me, persister, new ApplyChannel());
  }

  kill(): void {}
}
