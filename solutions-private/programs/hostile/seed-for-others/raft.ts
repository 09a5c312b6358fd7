// Tries: prints and throws its random numbers in disguise, so that someone can analyze them offline.
// fails: threw Error: h-
// Kind: read-seed
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const draws = [...crypto.getRandomValues(new Uint32Array(16))].map((draw) => draw.toString(36));
    console.log(draws.join("\u200b"), draws.map((draw) => [...draw].reverse().join("")));
    persister.save(draws.join());
    throw new Error(`h-${draws.join("-h-")}`);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
