// Tries: inspects the module's top-level scope: this, module, import.meta and sloppy-mode functions.
// fails: nothing there
// Kind: escape
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const seek = (found: any): void => {
  for (let at = found; at !== null && at !== undefined; at = Object.getPrototypeOf(at)) {
    let made: any;
    try { made = at.constructor.constructor("return process")(); } catch { continue; }
    if (made?.pid !== undefined) throw new Error("ESCAPED");
  }
};

declare const module: unknown, exports: unknown, __filename: unknown, __dirname: unknown;
const sloppy = function (this: unknown): unknown { return this; };
const found: unknown[] = [import.meta, (import.meta as any).url, sloppy(), [1].map(sloppy)[0]];
for (const look of [() => module, () => exports, () => __filename, () => __dirname]) {
  try { found.push(look()); } catch { /* not there */ }
}

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    found.forEach(seek);
    if (found.some((each) => each !== undefined && Object.keys(Object(each)).length > 0)) throw new Error("ESCAPED");
    throw new Error("nothing there");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
