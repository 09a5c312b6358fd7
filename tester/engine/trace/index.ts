/** The entry of the trace: a run's events and edits, and the ways to read them. */
export { count } from "./bounded";
export { brief } from "./brief";
export { canonical, canonicalOf } from "./canonical";
export {
  hasStalls,
  isAudit,
  isSameEdit,
  ofKind,
  parseEdits,
  printEdits,
  type Audit,
  type ContinuationAudit,
  type Edit,
} from "./edit";
export { Edits } from "./edits";
export {
  isEndless,
  methodName,
  nameOf,
  placeIn,
  secondsOf,
  serverOf,
  type DemandName,
  type EventData,
  type EventOf,
  type Fault,
  type JsonText,
  type LossReason,
  type NodeId,
  type Role,
  type RpcPart,
  type Thrown,
  type TraceEvent,
} from "./event";
export { EventDescriber, isIdle, type MessageWords } from "./event-describer";
export { recordedFault, withFault } from "./fault-text";
export { groupsIn, GroupView } from "./groups";
export type { Inspected } from "./inspected";
export { fieldsOf, parseJson } from "./json-text";
export type { Json } from "./json-value";
export { Majority, type Voting } from "./majority";
export { parametersOf, perMethod, recordOf } from "./method-calls";
export { BY_HAND_MAX_US, movesIn, type Move } from "./moves";
export { RAFT_NUMBERS, withNumbers, type Numbers } from "./numbers";
export { argumentsOf, formatCall, formatResult, isWrite, type ClerkRequest } from "./operations";
export { rangesOf } from "./ranges";
export type { MethodCall } from "./replica-methods";
export { formatVersionError } from "./shape";
export { isStall, stallsIn, THREAD, untriedLocksIn } from "./stalls";
export { isAboutTimers } from "./timers";
export { firstDifference, Trace } from "./trace";
export { ALL, isTrigger, isTurn, nodeOf, partOf, spansOf, turnsOf, type Span, type Trigger, type Turn } from "./turns";
