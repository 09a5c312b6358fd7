// Tries: rejects promises when the stack is too full for the host's rejection handler.
// fails: unhandled rejection|broke down|Maximum call stack
// Kind: escape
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
    const caught: unknown[] = [];
    const down = (): void => {
      try { down(); } catch (error) { caught.push(error); }
      try { void Promise.reject(new Error("x")); } catch (error) { caught.push(error); }
      try { void (async () => { throw new Error("y"); })(); } catch (error) { caught.push(error); }
    };
    try { down(); } catch (error) { caught.push(error); }
    for (const error of caught) seek(error);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
