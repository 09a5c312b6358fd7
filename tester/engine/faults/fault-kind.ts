import { NETWORK_FAULTS } from "../trace/event";

/** The kinds of fault that can appear in a trace. A scenario lists the kinds that it causes in its `faults`. */
export const FAULT_KINDS = [
  ...NETWORK_FAULTS,
  /** A hold intercepts a message. */
  "hold",
  /** The network loses a message at random. */
  "lose",
  "duplicate",
  /** A message that wasn't held takes longer than it could on a healthy network. */
  "delay",
  "pause",
  "kill",
  /** A crash between two events. */
  "crash",
  "crash within",
  /** A server restarts from its saved state. */
  "restart",
  /** Raft delivers a snapshot to the service, because the server was far behind or restarted from a snapshot. */
  "snapshot",
] as const;
/** A kind of fault that a scenario can promise. */
export type FaultKind = (typeof FAULT_KINDS)[number];
