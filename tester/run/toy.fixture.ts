/** Test fixtures: submissions that implement the interface and do little or nothing. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { PlannedScenario } from "./order/tally";

/** Returns a well-typed raft.ts whose constructor runs `statements`. */
export function toyRaft(statements: string): string {
  return `import type { ApplyCh, Json, Peer, Persister, RaftState, StartResult } from "raftlab";

export class Raft {
  constructor(peers: readonly Peer[], me: number, persister: Persister, applyCh: ApplyCh) {
    ${statements}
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
`;
}

/** Throws at random in a server's first event, so only some seeds fail. */
export const MOODY = `if (Math.random() < 0.2) throw new Error("a bad day");`;

/** Temporary submission folders, which exist until {@link remove}. */
export class ToyFolders {
  private readonly root = mkdtempSync(join(tmpdir(), "submissions-"));

  /** Creates a folder with `text` as its raft.ts, or an empty folder. */
  add(text?: string): string {
    const folder = mkdtempSync(join(this.root, "raft-"));
    if (text !== undefined) writeFileSync(join(folder, "raft.ts"), text);
    return folder;
  }

  remove(): void {
    rmSync(this.root, { recursive: true });
  }
}

/** The fastest real scenario, with a single server. */
export const LONE: PlannedScenario = { lab: "2a", name: "lone-server", title: "a cluster of one", points: 3 };
/** A real scenario with three servers. */
export const THREE: PlannedScenario = { lab: "2a", name: "initial-election", title: "initial election", points: 8 };
