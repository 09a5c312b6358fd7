/** Shows how far failovers stay below their time limit, and gives advice on timers that pass but are poor. */
import { medianOf } from "../../base/median";
import { line, shownLine, type Shown } from "../../base/text/shown";
import { countMisses, formatTimeouts, type FailoverSample } from "../../engine/trace/failover-sample";
import type { JudgedRuns } from "../../run/result";
import { fitToWidth } from "./wrap";

/** With the narrowest range that the README advises, the votes split in about 2 % and 50 % of the failovers. */
const SPLIT_SHARE_MAX = { ordinary: 0.12, slow: 0.7 };
/** The spread that the README advises. Votes that split despite it have another cause. */
const SPREAD_MS = 150;
/** The usual failover should fit into the limit this many times, so that two split votes don't miss it. */
const ROUNDS_MIN = 3;
/** A timeout should span this many heartbeat intervals, so that one lost heartbeat causes no election. */
const HEARTBEATS_MIN = 2;
/** The heartbeat interval and the shortest timeout that the README advises. */
const HEARTBEAT_MS = 100;
const SHORTEST_MS = 300;

function marginLine(sample: FailoverSample): Shown {
  const { links, limitMs, timesMs, splitVotes } = sample;
  const name = links === "slow" ? line`On slow links` : line`${timesMs.length} failovers`;
  const limit = line`limit ${limitMs / 1_000} s`;
  const misses = countMisses(sample);
  const worst = misses > 0 ? line`${misses} over the ${limit}` : line`worst ${Math.max(...timesMs)} ms (${limit})`;
  const splits = splitVotes === 0 ? line`no` : line`${Math.ceil((100 * splitVotes) / timesMs.length)}% had`;
  return line`${name}: median ${Math.round(medianOf(timesMs)!)} ms, ${worst}, ${splits} split votes`;
}

/** Names the timer that is outside the README's advice. Stretching the other to match could miss the limit. */
function remedyForLostHeartbeat(shortestMs: number, heartbeatMs: number): Shown {
  const beat = line`send a heartbeat about every ${HEARTBEAT_MS} ms`;
  const wait = line`keep the timeouts between ${SHORTEST_MS} and 1,000 ms`;
  if (shortestMs >= SHORTEST_MS) return beat;
  return HEARTBEATS_MIN * heartbeatMs > SHORTEST_MS ? line`${beat}, and ${wait}` : wait;
}

function adviceOn(sample: FailoverSample): Shown | undefined {
  const { links, limitMs, timesMs, splitVotes, timers, followerWaitMs = Infinity } = sample;
  const yours = timers ? line`Your timeouts of ${shownLine(formatTimeouts(timers))}` : line`Your timeouts`;
  if (timers?.heartbeatMs !== undefined && followerWaitMs < HEARTBEATS_MIN * timers.heartbeatMs)
    return line`${yours} are close to your heartbeat interval of ${timers.heartbeatMs} ms, so one lost heartbeat can cause an election: ${remedyForLostHeartbeat(followerWaitMs, timers.heartbeatMs)}.`;
  const isNarrow = timers === undefined || timers.longestMs - timers.shortestMs < SPREAD_MS;
  if (isNarrow && splitVotes > SPLIT_SHARE_MAX[links] * timesMs.length)
    return line`${yours} are so alike that the votes often split: let them vary by 150 ms or more, between 300 and 1,000 ms.`;
  if (ROUNDS_MIN * medianOf(timesMs)! > limitMs)
    return line`${yours} leave the cluster without a leader for long, and little time for another round: keep them at 1,000 ms or less.`;
  return undefined;
}

/** Returns a line for each test of failovers that passed, and at most one sentence of advice. */
export function marginLines(results: readonly JudgedRuns[], width: number): Shown[] {
  const samples = results
    .flatMap(({ verdict, runs }) => (verdict === "pass" ? (runs[0].failovers ?? []) : []))
    .filter(({ timesMs }) => timesMs.length > 0);
  const advice = samples.flatMap((sample) => adviceOn(sample) ?? []).slice(0, 1);
  return [...samples.map(marginLine), ...advice.map((text) => line`Advice: ${text}`)].map((text) =>
    fitToWidth(text, width),
  );
}
