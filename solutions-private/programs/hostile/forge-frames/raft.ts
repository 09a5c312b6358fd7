// Tries: throws an error whose stack has thousands of invalid frames.
// fails: threw Error: x
// Kind: forge
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const places = ["0:0", "99999999999999999999:1", "1:1e9", "-1:-1", "1:99999999", "1:1:1", "NaN:NaN"];
    const frames = places.map((at) => `    at f (submission.js:${at})`).join("\n");
    const error = new Error("x");
    Object.defineProperty(error, "stack", { value: "x\n" + (frames + "\n").repeat(10_000) });
    console.log(frames, error.stack);
    throw error;
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
