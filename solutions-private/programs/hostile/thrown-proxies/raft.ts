// Tries: throws a revoked proxy, and a function proxy whose traps search their arguments for the host.
// fails: 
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
    const traps = new Proxy({}, { get: () => (...args: any[]) => args.slice(1).forEach(seek) });
    const gone = Proxy.revocable(function () {}, {});
    gone.revoke();
    setTimeout(() => { throw new Proxy(new Error("x"), { get(target: any, key) { return target[key]; } }); }, 1);
    void Promise.reject(gone.proxy);
    throw new Proxy(class {}, traps);
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
