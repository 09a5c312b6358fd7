/** The entry of the engine, for code that hosts servers itself: programs, realms, the network and the clock. */
export { BUDGETS } from "./cluster/budget";
export { answerOf, eventOf } from "./cluster/clerk";
export { ClusterEngine, type ClusterSetting } from "./cluster/cluster";
export { Disk } from "./cluster/disk";
export type { Hosting, HostOptions, Started } from "./cluster/host";
export { marksOfRuns, type Mark } from "./cluster/marks";
export { Server } from "./cluster/server";
export { Calls, type Nodes } from "./net/calls";
export { Links } from "./net/links";
export type { Selector } from "./net/message";
export { duplicating, reliable, reordering, unreliable, type NetworkProfile } from "./net/profile";
export { EffectChecker } from "./realm/effects";
export {
  entriesOf,
  HUNT_FILE,
  type ReplicaClass,
  type Role,
  type RoleInterface,
  type ServerClass,
  type ServiceInterface,
} from "./realm/entries";
export { EventLoop, type LoopClock } from "./realm/event-loop";
export {
  misuse,
  type Boot,
  type Bootable,
  type Effect,
  type EventIn,
  type Mailbox,
  type RunWarning,
  type ThrownHow,
  type Window,
} from "./realm/mailbox";
export { NODE_SPECIFIERS } from "./realm/node-modules/names";
export { endIfOrphaned } from "./realm/orphan";
export type { Branch, Code, Liberty, Probe, Program, UncheckedLaws } from "./realm/program";
export { QuickJSProgram } from "./realm/quickjs";
export { LoadedProgram, type Realm } from "./realm/realm";
export { thrownOf } from "./realm/thrown";
export {
  EFFECT_COUNT_MAX,
  EFFECTS_MAX,
  EPOCH_MS,
  IMMEDIATE_US,
  REPORTS_MAX,
  STEPS_MAX,
  THROWN_TEXT_MAX,
  TIMER_MAX_MS,
  TIMER_MIN_US,
  type WireField,
} from "./realm/wire";
export { DueQueue } from "./sim/queue";
export { Randomness, type Stream } from "./sim/random";
export { Scheduled, type RunClock } from "./sim/simulator";
