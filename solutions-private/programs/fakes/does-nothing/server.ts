import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

/** Handles no requests. */
export class KVServer {
  readonly raft: Raft;

  constructor(servers: readonly Peer[], me: number, persister: Persister, _maxRaftState: number) {
    this.raft = new Raft(servers, me, persister, new ApplyChannel());
  }

  kill(): void {}
}
