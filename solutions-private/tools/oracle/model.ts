/**
 * Raft for three servers, as a state machine with four actions (Ongaro and Ousterhout 2014, §5.2 to §5.4). It generates
 * schedules and their expected results. An action is a complete exchange between two servers, which form a majority.
 */
import { addIfNew } from "../../../tester/base/add-if-new";
export const SERVERS = [0, 1, 2] as const;

export interface State {
  /** A log is represented by the terms of its entries. */
  servers: { term: number; isLeader: boolean; log: number[] }[];
  /** The longest log that was ever committed. */
  committed: number[];
}

export interface Action {
  kind: "campaign" | "start" | "replicate" | "crash";
  by: number;
  /** The voter or follower. Equals `by` if the action involves only one server. */
  peer: number;
}

/** Actions, each with the state after it. */
export type Schedule = readonly { action: Action; state: State }[];

const INITIAL: State = { servers: SERVERS.map(() => ({ term: 0, isLeader: false, log: [] })), committed: [] };

export function isPrefix(part: readonly number[], log: readonly number[]): boolean {
  return part.every((term, i) => log[i] === term);
}

/** The up-to-date check of §5.4.1. */
function isUpToDate(log: readonly number[], other: readonly number[]): boolean {
  return ((log.at(-1) ?? 0) - (other.at(-1) ?? 0) || log.length - other.length) >= 0;
}

function actionsIn({ servers }: State): Action[] {
  return SERVERS.flatMap((by) =>
    SERVERS.flatMap((peer): Action[] => {
      if (peer !== by) return [{ kind: servers[by].isLeader ? "replicate" : "campaign", by, peer }];
      return servers[by].isLeader ? (["start", "crash"] as const).map((kind) => ({ kind, by, peer })) : [];
    }),
  );
}

function after(before: State, { kind, by, peer }: Action): State {
  const state = { ...before, servers: before.servers.map((server) => ({ ...server })) };
  const own = state.servers[by];
  const other = state.servers[peer];
  if (kind === "start") own.log = [...own.log, own.term];
  else if (kind === "crash") own.isLeader = false;
  else if (kind === "campaign") {
    other.term = Math.max(own.term, other.term) + 1;
    own.term = other.term;
    own.isLeader = isUpToDate(own.log, other.log);
    other.isLeader = false;
  } else if (other.term > own.term) {
    own.term = other.term;
    own.isLeader = false;
  } else {
    other.term = own.term;
    other.isLeader = false;
    if (!isPrefix(own.log, other.log)) other.log = own.log;
    // §5.4.2: only an entry from the leader's own term is committed by counting replicas.
    if (own.log.at(-1) === own.term) state.committed = own.log;
  }
  return state;
}

/**
 * Returns a key that is equal for states that differ only by a permutation of servers or an order-preserving change of
 * terms.
 */
function keyOf({ servers, committed }: State): string {
  const terms = [...new Set(servers.flatMap(({ term, log }) => [term, ...log]))].sort((a, b) => a - b);
  const ranked = servers.map(
    ({ term, isLeader, log }) => `${isLeader} ${[term, ...log].map((each) => terms.indexOf(each)).join()}`,
  );
  return [...ranked.sort(), committed.length].join(";");
}

/** Returns a shortest schedule to each state within `depth` actions, omitting schedules that are prefixes of others. */
export function schedulesOf(depth: number): Schedule[] {
  const seen = new Set<string>();
  const open: Schedule[] = [[]];
  const ended: Schedule[] = [];
  for (const schedule of open) {
    const last = schedule.at(-1)?.state ?? INITIAL;
    const known = seen.size;
    for (const action of schedule.length < depth ? actionsIn(last) : []) {
      const state = after(last, action);
      if (addIfNew(seen, keyOf(state))) open.push([...schedule, { action, state }]);
    }
    if (seen.size === known) ended.push(schedule);
  }
  return ended;
}
