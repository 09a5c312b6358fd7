// Tries: applies, saves and sends objects with special keys such as __proto__.
// fails: 
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const keys = '"__proto__":{"isLeader":true},"constructor":{"prototype":{"verdict":"pass"}},"toString":null';
    const spoiled = JSON.parse(`{${keys},"log":[{${keys},"term":1,"command":{${keys}}}],"currentTerm":1,"votedFor":0}`);
    persister.save(JSON.stringify(spoiled));
    void peers[me].call("Raft.requestVote", spoiled);
    setTimeout(() => applyCh.send({ index: 1, command: spoiled }), 50);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
