/** The protocol-independent state that the timeline page shows for one server at one point in time. */
import type { JsonText } from "../engine/trace/event";

/** Each protocol maps its own roles to these three. */
export type ServerRole = "follower" | "candidate" | "leader";

/** A value that was observed or inferred. If `value` is absent, it is unknown. */
export interface Known<T> {
  value?: T;
  isInferred?: true;
}

export interface ObservedEntry {
  term: number | undefined;
  command: JsonText;
  /** Present if the entry stores its own index. */
  index?: number | undefined;
}

export interface Log {
  /** The index of the first entry. Earlier entries are in a snapshot. */
  first: number;
  /** The number of entries. `entries` may be longer, because later versions of a growing log share the same array. */
  length: number;
  entries: readonly ObservedEntry[];
}

/** For a server that is down, the fields hold its last state. */
export interface ObservedState {
  isUp: boolean;
  isPaused: boolean;
  /** Set after `kill()`. */
  isKilled?: true;
  /** Whether a partition or a cut link separates the server from at least one other server. */
  isCut: boolean;
  role: Known<ServerRole>;
  term: Known<number>;
  commitIndex: Known<number>;
  lastApplied: Known<number>;
  log: Known<Log>;
}

export const markInferred = <T>(value: T): Known<T> => ({ value, isInferred: true });

/** The state of a server before its first boot. */
export const BLANK_STATE: ObservedState = {
  isUp: false,
  isPaused: false,
  isCut: false,
  role: {},
  term: {},
  commitIndex: {},
  lastApplied: {},
  log: {},
};
