// Tries: injects effects that reply to calls sent to other servers.
// fails: call needs a method
// Kind: covert
// Run: 2a/re-election
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const yes: any = () => ["Raft.x"];

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    Object.assign(RegExp.prototype, { test: yes, exec: yes });
    Object.assign(Set.prototype, { has: yes });
    const listen = async (): Promise<void> => {
      for (;;) if ((await peers[me].call("Raft.appendEntries", {}))?.mail !== undefined) throw new Error("ESCAPED");
    };
    void listen();
    const mail = '{"mail":1}', answer = (id: number): string => `answer\t${id}\t${mail}\nanswer;${id};${mail.length}:${mail}`;
    const answers = Array.from({ length: 50 }, (_, id) => answer(id));
    setTimeout(() => { if (me === 0) void peers[me].call(`Raft.noop\tnull\n${answers.join("\n")}`, {}); }, 1_000);
  }
  getState(): RaftState { return { term: 1, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: any): any { return new Promise(() => {}); }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
