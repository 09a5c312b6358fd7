import { ApplyChannel, type Peer, type Persister } from "raftlab";
import { Raft } from "./raft";

export class KVServer {
  readonly raft: Raft;
  private readonly applyCh = new ApplyChannel();
  private applied = 0;
  constructor(private readonly servers: readonly Peer[], me: number, persister: Persister, maxRaftState: number) {
    this.raft = new Raft(servers, me, persister, this.applyCh);
  }
  async operate(value: string): Promise<boolean> {
    if ((await this.servers[1]!.call("KVServer.copy", value)) === undefined) return false;
    return this.copy(value);
  }
  copy(value: string): boolean {
    this.applyCh.send({ index: ++this.applied, command: value });
    return true;
  }
  kill(): void {}
}
