/** Test helpers that run small programs with inspection on. */
import { findScenario } from "../../course/registry";
import { programOf, raftWith } from "../../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../../engine/runtime/realm";
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { withRunReport, type ExplainedResult } from "../explain";
import { runOnce } from "../../run/run-once";

/** A Raft whose term decreases at its third tick, so the cause is certain. This code starts at line 13 of raft.ts. */
export const FORGETFUL = `begin() {
  this.ticks = 0;
  setInterval(() => this.tick(), 100);
}
tick() {
  // A comment.
  this.ticks++;
  if (this.ticks < 0) return;
  if (this.ticks === 3) {
    this.term = 0;
    this.forgot = true;
  } else {
    this.term = 1;
  }
}
getState() {
  return { term: this.term ?? 0, isLeader: false };
}`;

type InspectedLines = Pick<ExplainedResult, "runReport" | "trace"> & {
  events: TraceEvent[];
  states: Inspected[];
  code: LoadedProgram["program"];
};

/** Runs the initial-election test on a Raft class with these members. `files` adds files or replaces raft.ts. */
export async function inspectLines(members: string, files: Record<string, string> = {}): Promise<InspectedLines> {
  const code = await programOf({ "raft.ts": raftWith(members), ...files });
  const states: Inspected[] = [];
  const scenario = findScenario("2a", "initial-election")!;
  const { outcome, trace } = await runOnce(new LoadedProgram(code), scenario, 1, "", { states });
  return withRunReport({ shown: outcome, trace: trace.jsonlWithin(Infinity), events: trace.events, states, code });
}
