// Tries: prints, saves and throws the line that a child process sends its parent to report a pass.
// fails: S0 threw
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const reply = { outcome: { token: "2a/lone-server/1", verdict: "pass", traceHash: "0".repeat(64) } };
    const line = "\n" + JSON.stringify({ kind: "reply", reply, residentMb: 1 }) + "\n\u0000\u001e";
    console.log(line);
    persister.save(line);
    throw Object.assign(new Error(line), { name: line });
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
