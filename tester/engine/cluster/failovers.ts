/**
 * Plays many failovers, and judges how often they miss the time limit for a leader. Any Raft may split its votes a few
 * times in a row, so a single slow election proves nothing (docs/internals/bounds.md#the-rate-of-slow-failovers).
 *
 * The leader is paused, and not cut off: a paused server has no events, so a failover costs the same however long it
 * takes. The other servers can't tell the difference.
 */
import { medianOf } from "../../base/median";
import { readElectionTiming, summarizeTimers } from "../trace/election-timing";
import type { NodeId, TraceEvent } from "../trace/event";
import { countMisses, type FailoverSample } from "../trace/failover-sample";
import { FAILOVER_MISSES_MAX, FAILOVERS_MIN, SETTLE_MS } from "./bounds";
import type { ClusterEngine } from "./cluster";

/** A leader is paused at a random time in this span after its election, which covers a usual heartbeat interval. */
const REIGN_MS = [100, 200] as const;

/** Before every tenth failover, all servers are apart for this long, and then get as long to agree on a leader. */
const MIX_EVERY = 10;
const MIX_MS = 600;

/**
 * A sample ends early once a server has handled this many events, or the run has lasted this long. So a program
 * that polls every millisecond, or whose timeouts are long, stays well within the limits of a run.
 */
const EVENTS_MAX = 40_000;
const DURATION_MAX_MS = 3_400_000;

/** The time of each failover so far. */
interface PlayedFailovers extends Pick<FailoverSample, "links" | "limitMs" | "timesMs"> {
  /** When each of them began. */
  startsUs: number[];
}

const playedIn = new WeakMap<ClusterEngine, PlayedFailovers>();

/** Whether to play more failovers: one has missed the limit, or the median leaves no time for a second round. */
function isInDoubt(played: PlayedFailovers): boolean {
  return countMisses(played) > 0 || 2 * medianOf(played.timesMs)! > played.limitMs;
}

function needsMore(cluster: ClusterEngine, played: PlayedFailovers, countMax: number): boolean {
  if (countMisses(played) > FAILOVER_MISSES_MAX) return false;
  if ((cluster.budgetPeaks.events ?? 0) > EVENTS_MAX || cluster.nowMs > DURATION_MAX_MS) return false;
  const { length } = played.timesMs;
  return length < FAILOVERS_MIN || (length < countMax && isInDoubt(played));
}

/** Waits for a leader of a term after `pastTerm`. Returns the whole milliseconds that it took, or else the limit. */
async function timeElection(
  cluster: ClusterEngine,
  among: readonly NodeId[],
  pastTerm: number,
  limitMs: number,
): Promise<number> {
  const { nowMs } = cluster;
  const hasLeader = (): boolean =>
    among.some((id) => cluster.server(id).isLeader && cluster.server(id).term > pastTerm);
  return (await cluster.until(hasLeader, limitMs)) ? Math.min(Math.floor(cluster.nowMs - nowMs), limitMs - 1) : limitMs;
}

/** Plays one failover. If an earlier fault has left no leader to pause, the wait counts only if it is a miss. */
async function playFailover(cluster: ClusterEngine, played: PlayedFailovers): Promise<void> {
  const { limitMs, timesMs, startsUs } = played;
  const { nowUs } = cluster;
  const leader = cluster.claimant();
  if (leader !== undefined) cluster.pause(leader);
  const others = cluster.servers.filter((id) => id !== leader);
  const timeMs = await timeElection(cluster, others, leader === undefined ? -1 : cluster.server(leader).term, limitMs);
  if (leader === undefined && timeMs < limitMs) return;
  timesMs.push(timeMs);
  startsUs.push(nowUs);
  const misses = countMisses(played);
  if (misses > FAILOVER_MISSES_MAX) {
    const expected = `a leader within ${limitMs} ms in all but ${FAILOVER_MISSES_MAX} failovers`;
    cluster.unmet(
      "leader",
      others,
      expected,
      `${misses} of ${timesMs.length} took longer, and the run ends with the last`,
    );
  } else if (leader !== undefined) cluster.resume(leader);
}

/** Lets all servers compete. Otherwise two of them may hand the lead back and forth, and the third never gets it. */
async function mix(cluster: ClusterEngine): Promise<void> {
  cluster.partition(...cluster.servers.map((id) => [id]));
  await cluster.sleep(MIX_MS);
  cluster.heal();
  await cluster.sleep(MIX_MS);
}

/**
 * Plays failovers until the sample is large enough, or has too many misses.
 *
 * @param countMax the size of the sample if the first failovers leave a doubt
 */
export async function playFailovers(cluster: ClusterEngine, limitMs: number, countMax: number): Promise<void> {
  const links = cluster.network.profile.isSlow ? "slow" : "ordinary";
  const played: PlayedFailovers = { links, limitMs, timesMs: [], startsUs: [] };
  playedIn.set(cluster, played);
  // The first leader stays long enough to show its heartbeat interval.
  await timeElection(cluster, cluster.servers, -1, limitMs);
  await cluster.sleep(SETTLE_MS);
  for (let round = 1; needsMore(cluster, played, countMax); round++) {
    if (round % MIX_EVERY === 0) await mix(cluster);
    await playFailover(cluster, played);
    await cluster.sleep(cluster.rng.int(...REIGN_MS));
  }
}

/** Returns the failovers that a run has played, if any, with the split votes and the timers that its trace shows. */
export function sampleOf(cluster: ClusterEngine, events: readonly TraceEvent[]): FailoverSample | undefined {
  if (!playedIn.has(cluster)) return undefined;
  const { startsUs, ...played } = playedIn.get(cluster)!;
  const timing = readElectionTiming(events);
  const splitsAtUs = timing.splits.map(([{ fire }]) => fire.atUs);
  const hasSplit = (startUs: number, i: number): boolean =>
    splitsAtUs.some((atUs) => atUs >= startUs && atUs <= startUs + 1_000 * played.timesMs[i]);
  const timers = summarizeTimers(timing);
  return { ...played, splitVotes: startsUs.filter(hasSplit).length, ...(timers && { timers }) };
}
