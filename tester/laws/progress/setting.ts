import type { Differences } from "../../engine/cluster/protocol-differences";
import type { NetworkProfile } from "../../engine/net/profile";
import type { NodeId } from "../../engine/trace/event";
import type { Majority } from "../../engine/trace/majority";

/** What the monitor of progress needs to know about a run, besides its events. */
export interface ProgressSetting {
  servers: number;
  majority: Majority;
  differences: Differences;
  /** The network at the start. */
  network: NetworkProfile;
  /** What the lab part and the scope require. */
  requires: readonly string[];
  /** Whether nothing is judged until `begin`. */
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
  /** Returns the size of a saved state, as the server's program measures it. */
  sizeOf(server: NodeId, state: string): number;
}
