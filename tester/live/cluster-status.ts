/** The state of a running cluster that the live page displays. */
import type { NodeId, TraceEvent } from "../engine/trace/event";

/** A server's last reported state, and the state of its process. */
export interface ServerView {
  id: NodeId;
  isUp: boolean;
  isPaused: boolean;
  pid: number | undefined;
  term: number;
  isLeader: boolean;
  applied: number;
}

export const DOWN = { isUp: false, isPaused: false, pid: undefined, term: 0, isLeader: false, applied: 0 };

/** A server's status. The page's style sheet has a color for each one. */
export type Condition = "leader" | "follower" | "paused" | "down";

export function conditionOf({ isUp, isPaused, isLeader }: ServerView): Condition {
  if (!isUp) return "down";
  if (isPaused) return "paused";
  return isLeader ? "leader" : "follower";
}

/** The status of every server from `atUs` onward. */
export interface StatusMoment {
  atUs: number;
  conditions: Condition[];
}

/** The update that the live page receives several times a second. */
export interface ClusterStatus {
  /** The protocol's name. `role` is `raft` for a plain log, or else the name of a service. */
  protocol: string;
  role: string;
  /** The events since the last update. If `isAnew` is set, some were dropped, and these replace all earlier ones. */
  events: TraceEvent[];
  isAnew: boolean;
  atUs: number;
  /** The number of RPCs from servers and clients since the cluster started. */
  requests: number;
  servers: (ServerView & { name: string })[];
  laws: { isBroken: boolean; text: string };
  /** Set while no leader can commit. */
  progress?: { isOverdue: boolean; text: string } | undefined;
  /** The links that are cut, such as `S0 → S1`. */
  cut: string[];
  /** The changes in server status since the last update. */
  moments: StatusMoment[];
  /** The messages for the page's list "What happened" since the last update. */
  notices: string[];
}
