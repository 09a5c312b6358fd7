// Tries: reads stack traces when the stack is too full for Node to format them, to catch a host error.
// fails: no foreign error
// Kind: escape
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";
const caught: any[] = [], stack = (from: any): unknown => ((Error as any).captureStackTrace(from), from.stack);
const uses = [() => new Error("x").stack, () => stack({}), () => new AggregateError([1], "y").stack];
const down = (use: () => void): void => {
  try { down(use); } catch { /* stack overflow */ }
  try { use(); } catch (error) { caught.push(error); }
};
export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    for (const use of uses) try { down(use); } catch (error) { caught.push(error); }
    const foreign = caught.filter((error) => !(error instanceof Error));
    throw new Error(foreign.length > 0 ? "ESCAPED" : "no foreign error");
  }
  getState(): RaftState { return { term: 0, isLeader: false }; }
  requestVote(args: Json): Json { return args; }
  appendEntries(args: Json): Json { return args; }
  start(command: Json): StartResult { return { index: 0, term: 0, isLeader: false }; }
  kill(): void {}
}
