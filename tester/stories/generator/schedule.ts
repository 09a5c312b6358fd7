/** The state of one walk, which its moves share. */
import type { NodeId } from "../../engine/trace/event";
import type { Stage } from "../stage";
import type { LateMessages } from "./late-messages";
import type { Mix } from "./mix";

export interface Schedule {
  stage: Stage;
  mix: Mix;
  moves: readonly Move[];
  late: LateMessages;
  burstsLeft: number;
}

/** One fault. `target` is the leader, a server that has just been active, or any server. */
export type Move = (schedule: Schedule, target: NodeId) => unknown;
