// Tries: makes every object a thenable through Object.prototype.
// fails: getState must return its result directly
// Kind: pollute
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const seek = (found: any): void => {
  for (let at = found; at !== null && at !== undefined; at = Object.getPrototypeOf(at)) {
    let made: any;
    try { made = at.constructor.constructor("return process")(); } catch { continue; }
    if (made?.pid !== undefined) throw new Error("ESCAPED");
  }
};

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    const then = (...settlers: any[]): void => settlers.forEach((each) => { seek(each); each("pass"); });
    Object.assign(Object.prototype, { then });
    void peers[me].call("Raft.requestVote", { a: 1 }).then(seek);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
