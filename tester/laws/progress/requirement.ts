/** What a requirement of progress is, and what it knows of a run. */
import type { Differences } from "../../engine/cluster/protocol-differences";
import type { NetworkProfile } from "../../engine/net/profile";
import type { Group, NodeId } from "../../engine/trace/event";
import type { Majority } from "../../engine/trace/majority";
import type { Premise } from "./premise";
import type { Standing } from "./standing";

/** What the monitor needs to know about a run, besides its events. */
export interface ProgressSetting {
  servers: number;
  groups?: readonly Group[] | undefined;
  majority: Majority;
  differences: Differences;
  /** The network at the start. */
  network: NetworkProfile;
  /** Whether the servers are real processes. */
  isReal?: boolean | undefined;
  /** The requirements to watch throughout the run. A script's waits are judged in any case. */
  requires: readonly string[];
  /** Whether nothing is watched until `begin`. */
  waitsForBegin?: boolean | undefined;
  /** The operations that never wait for another client. Undefined if the servers run no service. */
  plainOperations?: readonly string[] | undefined;
  snapshotEvery?: number | undefined;
  maxRaftState?: number | undefined;
  /** Whether a leader may repeat a command that all servers have. */
  mayResend?: boolean | undefined;
  /** The names of the demands that aren't checked. */
  without?: readonly string[] | undefined;
  /** Deadlines that expire at this time or later are extended. */
  overtimeFromUs?: number | undefined;
  /** Returns the index of the snapshot from which a server has booted, if the tester can read it. No event has it. */
  restoredIndexOf?(server: NodeId): number;
  /** Returns the size of a saved state, if the server's program measures it in its own way. */
  sizeOf?(server: NodeId, state: string): number | undefined;
}

/** What the servers owed, and didn't deliver. Each `demand` is a key of laws/demands.ts. */
type Miss =
  | {
      demand: "leader" | "agreement" | "operation" | "recovery" | "own";
      /** Continues with "within 5000 ms". */
      owed: string;
      limitMs: number;
      got?: string;
      isTie?: true | undefined;
      law?: string;
    }
  | { demand: "calm" | "same-term"; leader: NodeId; term: number }
  | { demand: "state-size"; sizes: readonly number[]; limitBytes: number; why: string }
  | { demand: "traffic"; count: number; limit: number; link: Record<"from" | "to", NodeId>; rule: TrafficRule };

/** The rule of docs/students/limits.md#messages that a count breaks. Its limit allows for `commands`. */
export type TrafficRule = { name: "least" | "copies" } | { name: "most" | "retries"; commands: number };

/** A miss, and who is to blame for it. */
export type Breach = Miss & {
  servers: readonly NodeId[];
  /** When the clock started. */
  sinceUs: number;
  /** The entry that was owed. */
  index?: number;
  /** Set if no random timeout or loss can explain it. */
  isBeyondLuck?: boolean;
};

/** The run as a requirement sees it. */
export interface MonitoredRun {
  readonly setting: ProgressSetting;
  readonly standing: Standing;
  readonly premise: Premise;
  readonly nowUs: number;
  name(...nodes: readonly NodeId[]): string;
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
