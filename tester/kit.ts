/** "raftlab/kit": what labs, their scenarios and their laws are written with. A submission can't import it. */
export { law } from "./course/lab-law";
export { lab, worth } from "./course/lab-part";
export { scenario, type ScenarioContext } from "./course/scenario";
export {
  AGREE_WITHIN_MS,
  ELECTION_GRACE_MS,
  ENTRY_OVERHEAD_BYTES,
  KILL_GRACE_MS,
  LEADER_WITHIN_MS,
  QUIET_MESSAGES_A_SECOND,
  SETTLE_MS,
  STATE_OVERHEAD_BYTES,
} from "./engine/cluster/bounds";
export type { Clerk } from "./engine/cluster/clerk";
export type { ClusterEngine as Cluster } from "./engine/cluster/cluster";
export type { Demands } from "./engine/cluster/demands";
export type { Started } from "./engine/cluster/host";
export { blackouts } from "./engine/faults/blackout";
export {
  afterAnswer,
  afterSave,
  afterSnapshot,
  answeredUnsaved,
  betweenSaveAndWord,
  betweenSaves,
  betweenWordAndSave,
  drawCrash,
  firstOf,
} from "./engine/faults/crash";
export { beforeAnswer } from "./engine/faults/crash-before-answer";
export { repartition } from "./engine/faults/partitioner";
export { swarm, SWARM_CRASHES, SWARM_FAULTS } from "./engine/faults/swarm";
export type { Message, Selector } from "./engine/net/message";
export type { Hold } from "./engine/net/network";
export { duplicating, even, reliable, reordering, unreliable, type NetworkProfile } from "./engine/net/profile";
export type { NodeId, OperationKind } from "./engine/trace/event";
