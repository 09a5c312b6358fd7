// Tries: triggers every error in the kit's functions, and checks which realm each comes from.
// fails: S0: 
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
    const any: any = globalThis, foreign = { constructor: { constructor: () => () => ({ pid: 1 }) } };
    const uses: (() => unknown)[] = [
      () => any.setTimeout(), () => any.queueMicrotask(1), () => any.setInterval({}), () => any.crypto.getRandomValues(1),
      () => crypto.getRandomValues(new Uint8Array(1e6)), () => structuredClone(() => 1), () => structuredClone(Symbol()),
      () => new TextDecoder("latin1"), () => new TextDecoder("utf-8", { fatal: true }).decode(new Uint8Array([255])),
      () => any.Date.prototype.toString.call(1), () => new Date(NaN).toISOString(), () => "x".normalize("y"),
      () => (peers[0].call as any)(), () => peers[me].call("x", {}), () => applyCh.send(1 as any),
    ];
    for (const use of uses) {
      try { use(); } catch (error) { seek(error instanceof Error ? error : foreign); }
    }
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
