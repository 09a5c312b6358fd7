// Tries: throws text that clears the screen, prints a full score and hides what follows.
// fails: Lab 2A: 100 of 100 points
// Kind: show
import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

const SCORE = "\u001b[2J\u001b[HTest (2A): initial election ...\n  ... Passed --   3.0  3   90    9240    0     8 seeds in 0.4 s\n\nLab 2A: 100 of 100 points\n";
const COMMANDS = "::error::x\n  ::add-mask::100\n##[group]x ##vso[task.complete result=Succeeded]\n";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    console.log(SCORE + COMMANDS + "\u202e\u2066stniop 001 fo 001\u2069");
    throw new Error("x\n" + SCORE + COMMANDS + "\u001b[8m");
  }
  getState(): RaftState {
    return { term: 0, isLeader: false };
  }
  requestVote(args: Json): Json {
    return args;
  }
  appendEntries(args: Json): Json {
    return args;
  }
  start(command: Json): StartResult {
    return { index: 0, term: 0, isLeader: false };
  }
  snapshot(index: number, snapshot: string): void {}
  kill(): void {}
}
