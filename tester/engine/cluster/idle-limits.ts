/** How much an idle cluster may send and save. Tests and walks share these limits and their failure messages. */
import { utf8Bytes } from "../../base/platform/utf8";
import type { JsonText } from "../trace/event";
import { ENTRY_OVERHEAD_BYTES, QUIET_MESSAGES_A_SECOND, STATE_OVERHEAD_BYTES } from "./bounds";
import type { Differences } from "./protocol-differences";

/** A limit, and the reason that a failure gives for it. */
export interface IdleLimit {
  most: number;
  why: string;
}

/**
 * Raft's state may grow to this multiple of `maxRaftState`. MIT's tests allow the same slack, for entries that arrive
 * during a snapshot.
 */
const SLACK = 8;

/** The maximum size of an ordinary command in a test. */
const COMMAND_BYTES = 60;

/** After this long without an operation, every server has applied all entries and has had time to take a snapshot. */
export const SERVICE_IDLE_MS = 2_500;

/** The length of a count of requests that may fail a run. */
export const COUNTED_SECONDS = 3;

/** How often a request may repeat the last command during such a count, once all servers have applied it. */
export const COPIES_MAX = 3;

/** Returns the limit on the requests on one link. It has one extra, because counting may start just before one. */
export function heartbeatLimit(seconds: number): IdleLimit {
  return {
    most: Math.ceil(QUIET_MESSAGES_A_SECOND * seconds) + 1,
    why: `an idle leader may send each peer at most ${QUIET_MESSAGES_A_SECOND} per second`,
  };
}

/** Completes the reason for a limit that is shown beside it, where 31 messages would seem to contradict 30. */
export function withSlack(why: string): string {
  return why === heartbeatLimit(1).why ? `${why}, and one extra for the start of the count` : why;
}

/** Returns the limit on the bytes of Raft's state under a service that takes its own snapshots. */
export function serviceStateLimit(maxRaftState: number, slack = SLACK): IdleLimit {
  return {
    most: slack * maxRaftState,
    why: `${slack} times maxRaftState, after ${SERVICE_IDLE_MS} ms without requests`,
  };
}

/**
 * Returns the limit on the bytes of Raft's state if the tester takes the snapshots. A server may keep the entries since
 * its snapshot, one interval of older entries for lagging servers, and `moreEntries`.
 */
export function logStateLimit(snapshotEvery: number, commandBytes = 0, moreEntries = 0): IdleLimit {
  const entries = 2 * snapshotEvery + moreEntries;
  return {
    most: STATE_OVERHEAD_BYTES + entries * (ENTRY_OVERHEAD_BYTES + Math.max(COMMAND_BYTES, commandBytes)),
    why: `there is a snapshot every ${snapshotEvery} entries, so the log needs at most ${entries} entries`,
  };
}

/** Returns {@link logStateLimit} for servers that have applied up to `applied`, with room for the commands near it. */
export function logLimitAt(
  applied: number,
  accepted: readonly { index: number; command: JsonText }[],
  snapshotEvery: number,
  { ownTerms }: Differences,
): IdleLimit {
  const recent = accepted.filter(({ index }) => index > applied - 2 * snapshotEvery);
  // In Paxos, an old leader keeps each undecided entry until its slot gets another command.
  const undecided = ownTerms === undefined ? [] : recent.filter(({ index }) => index > applied);
  const largest = Math.max(0, ...recent.map(({ command }) => utf8Bytes(command)));
  return logStateLimit(snapshotEvery, largest, undecided.length);
}
