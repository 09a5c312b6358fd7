/** What a requirement of progress is, and how a missed one is described. */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { Premise } from "./premise";
import type { ProgressSetting } from "./setting";
import type { Standing } from "./standing";

/** What the servers owed, and didn't deliver. Each `demand` is a key of laws/demands.ts. */
type Miss =
  | { demand: "leader"; limitMs: number }
  | { demand: "calm"; leader: NodeId; term: number }
  | { demand: "same-term"; leader: NodeId; term: number }
  /** With `isSteady`, a majority was in step with its leader throughout. */
  | { demand: "agreement"; index: number; limitMs: number; isSteady: boolean }
  | { demand: "operation"; operation: EventOf<"invoke">; limitMs: number }
  | { demand: "state-size"; sizes: readonly number[]; limitBytes: number; why: string }
  | { demand: "traffic"; count: number; limit: number; link: Record<"from" | "to", NodeId>; rule: TrafficRule };

/** The rule of docs/students/limits.md#messages that a count breaks. Its limit allows for `commands`. */
export type TrafficRule = { name: "least" | "copies" } | { name: "most" | "retries"; commands: number };

/** A miss, and who is to blame for it. */
export type Breach = Miss & {
  servers: readonly NodeId[];
  /** When the clock started. */
  sinceUs: number;
  /** Set if no random timeout or loss can explain it. */
  isBeyondLuck: boolean;
};

/** The run as a requirement sees it. */
export interface MonitoredRun {
  readonly setting: ProgressSetting;
  readonly standing: Standing;
  readonly premise: Premise;
  readonly nowUs: number;
  /** Returns when a time limit expires. */
  dueUs(sinceUs: number, limitMs: number): number;
}

/** One requirement, in one run. */
export interface Requirement {
  /** Takes note of a change in the run. Returns when {@link judge} is due, unless the run changes again. */
  review(): number;
  /** Returns the breach, or undefined if the requirement was met after all. */
  judge(): Breach | undefined;
  /** Whether servers that have idled for `forMs` since then would miss the requirement, if they went on like this. */
  hasDoubts?(sinceUs: number, forMs: number): boolean;
  /** Whether the latest change was itself a breach. */
  readonly isDueAtOnce?: boolean;
  /** When the oldest thing that the servers have yet to do became due. Undefined if they owe nothing. */
  readonly owedSinceUs?: number | undefined;
}

export const NEVER = Infinity;
