/** "raftlab/kit": the API for writing labs, scenarios and laws. A submission can't import it. */

// A course checks these sources with its own tsconfig.json, which may name an older library.
/// <reference lib="es2025" />

// Definitions.
export {
  scenario,
  type ScenarioContext,
  type ScenarioData,
  type ScenarioDefinition,
  type ScenarioWithGoals,
} from "./course/scenario";
export { goal, type Goal } from "./laws/goals/goal";
export type { Delivery, RunView, TermAndRole } from "./laws/goals/run-view";
export { hasReached } from "./laws/goals/so-far";
export { myCounterexample, myScenario, type MySettings } from "./course/own-scenario";
export { law, type LawContext, type LawData, type LawFinding, type LawHandlers } from "./course/lab-law";
export type { LabStep } from "./course/lab-step";
export { lab, withPoints, type LabDefinition, type LabPart } from "./course/lab-part";
export type { LabScope } from "./course/scope";
export type { ServiceTables } from "./submission/language-list";
export { service, type Service, type ServiceDefinition } from "./course/service";
export type { ServiceModel } from "./laws/service-model";
export { keyValueLaw } from "./laws/key-value-law";

// Functions for scripts that use the kit as a library.
export { checkHistory, gradeClass, run } from "./run/library";
export type { ClassOptions, HistoryOptions, HistoryResult, RunResult, SubmissionGrade } from "./run/library";

// The events that a law receives.
export type { Json } from "./engine/trace/json-value";
export { regroup } from "./engine/faults/regroup";
export { isVoterChange, type VoterChange } from "./api";
export type { EventData } from "./engine/trace/event";
export type { EventOf, TraceEvent } from "./course/public-events";
export { argumentsOf, resultOf } from "./engine/trace/operations";

// Servers and clerks.
export type { Clients } from "./engine/cluster/clients";
export type { Clerk } from "./engine/cluster/clerk";
export type { Started } from "./engine/cluster/host";
export type { Group, NodeId } from "./engine/trace/event";
export type { AnswerOptions, GroupDemands, Groups } from "./engine/cluster/groups";
export type { GroupSetting } from "./engine/cluster/layout";

// A scenario's actions and demands.
export type { Counted, Demands } from "./engine/cluster/demands";
export type { LimitUse } from "./engine/cluster/limit-uses";
export type { Capture, Cluster, ClusterView, Hold, Redelivery, ScenarioRng, ServerState } from "./engine/cluster/verbs";
export type { Message, Selector } from "./engine/net/message";
export { duplicating, even, reliable, reordering, slow, unreliable, type NetworkProfile } from "./engine/net/profile";

// Steps that steer a run, and schedules of random faults.
export { percent } from "./engine/sim/random";
export { blackouts } from "./engine/faults/blackout";
export { everyoneRestarts } from "./engine/faults/everyone-restarts";
export { repartition } from "./engine/faults/repartition";
export {
  ARRIVAL_MS,
  committed,
  elect,
  isUnsolicited,
  SAVED_MS,
  untilRequestFrom,
  untilNotDeposed,
} from "./engine/faults/steering";
export { dropMessage, holdMessage, timeOut, type SentMessage } from "./engine/faults/single-steps";
export { swarm, SWARM_CRASHES, SWARM_FAULTS } from "./engine/faults/swarm";

// Plans for `cluster.crashWithin`.
export type { CrashPlan } from "./engine/cluster/process";
export {
  afterAnswer,
  afterSave,
  afterSnapshot,
  answeredUnsaved,
  beforeAnswer,
  beforeSave,
  betweenSaveAndSend,
  betweenSaves,
  betweenSendAndSave,
  drawCrash,
  firstOf,
} from "./engine/faults/crash-plans";

// The limits that every correct program stays within.
export {
  AGREE_WITHIN_MS,
  CHANGE_WITHIN_MS,
  ELECTION_GRACE_MS,
  ENTRY_OVERHEAD_BYTES,
  KILL_GRACE_MS,
  LEADER_WITHIN_MS,
  QUIET_MESSAGES_A_SECOND,
  SETTLE_MS,
  STATE_OVERHEAD_BYTES,
} from "./engine/cluster/bounds";
export {
  heartbeatLimit,
  logStateLimit,
  SERVICE_IDLE_MS,
  serviceStateLimit,
  type IdleLimit,
} from "./engine/cluster/idle-limits";
