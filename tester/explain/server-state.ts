/** What a picture knows of one server at one instant, whatever its protocol. */
import type { JsonText } from "../engine/trace/event";

/** Drawn as a line, a ladder and a band. A protocol maps its own roles to these. */
export type Role = "follower" | "candidate" | "leader";

/** A value and where it comes from; without a value nobody knows it. */
export interface Known<T> {
  value?: T;
  isInferred?: true;
}

/** An entry of a log. */
export interface Entry {
  term: number | undefined;
  command: JsonText;
  /** Where the entry itself says it. */
  index?: number | undefined;
}

/** The entries of a log, from one index on. */
export interface Log {
  /** Index of the first entry; what is before lies in a snapshot. */
  first: number;
  /** `entries` may hold further ones, which came later: logs that only grow share them. */
  length: number;
  entries: readonly Entry[];
}

/** One server at one instant. What it says of a server that is down is what it was. */
export interface ServerState {
  isUp: boolean;
  isPaused: boolean;
  /** Cut off from at least one other, by a partition or a cut link. */
  isCut: boolean;
  role: Known<Role>;
  term: Known<number>;
  commitIndex: Known<number>;
  lastApplied: Known<number>;
  log: Known<Log>;
}

export const inferred = <T>(value: T): Known<T> => ({ value, isInferred: true });

/** Before its first boot. */
export const BLANK_STATE: ServerState = {
  isUp: false,
  isPaused: false,
  isCut: false,
  role: {},
  term: {},
  commitIndex: {},
  lastApplied: {},
  log: {},
};
