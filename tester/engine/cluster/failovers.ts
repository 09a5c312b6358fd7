/**
 * Plays many failovers, and judges how often they miss the time limit for a leader. Any Raft may split its votes a few
 * times in a row, so a single slow election proves nothing (docs/internals/bounds.md#the-rate-of-slow-failovers).
 *
 * The leader is paused, and not cut off: a paused server has no events, so a failover costs the same however long it
 * takes. To the other servers, it is a peer that doesn't answer.
 *
 * The sample stops at 100 unless there is a miss, or the median is over half of the limit. In that case, a single split
 * vote means a miss, and on ordinary links that happens too rarely for 100 failovers to show it. Timeouts of 3,000 to
 * 3,300 ms miss in about 0.8 % of failovers, and so pass 1,000 of them in 1 grade of 100.
 *
 * If such a program also polls, all its servers later draw from the same random tenth of their range. Fair draws do
 * that once in ten times, so each such failover counts as ten, and the rate that is judged stays the same. Curves and
 * margins leave these failovers out. Ending a sample early can only save a program. One with such long timeouts may
 * still pass, with advice, if it polls every millisecond, or polls and has its own random generator.
 */
import { medianOf } from "../../base/median";
import { drawSimilarLuck, SIMILAR_PARTS } from "../sim/luck";
import type { NodeId, TraceEvent } from "../trace/event";
import { countMisses, type FailoverSample } from "../trace/failover-sample";
import { measureFailovers, type FailoverTimes } from "../trace/measure-failovers";
import { FAILOVER_MISSES_MAX, FAILOVERS_MIN, SETTLE_MS } from "./bounds";
import type { ClusterEngine } from "./cluster";

/** A leader is paused at a random time in this span after its election, which covers a usual heartbeat interval. */
const REIGN_MS = [100, 200] as const;

/** Before every tenth failover, all servers are apart for this long, and then get as long to agree on a leader. */
const MIX_EVERY = 10;
const MIX_MS = 600;

/**
 * A program that polls has many events. Once a server has handled this many, a sample that leaves no doubt ends, unless
 * it has fewer than `FAILOVERS_FEW` failovers.
 */
const EVENTS_USUAL = 40_000;
const FAILOVERS_FEW = 20;

/** Fair draws come first, since a program with its own generator has no others. */
const EVENTS_FAIR = 80_000;

/** Every sample ends here, well within the limits of a run. */
const EVENTS_MAX = 120_000;
const DURATION_MAX_MS = 3_400_000;

/** The failovers so far. */
interface PlayedFailovers extends Pick<FailoverSample, "links" | "limitMs">, FailoverTimes {
  /** The times of further failovers with similar timeouts. They aren't typical, so only their misses count. */
  similarTimesMs: number[];
}

const playedIn = new WeakMap<ClusterEngine, PlayedFailovers>();

function countAllMisses({ timesMs, similarTimesMs, limitMs }: PlayedFailovers): number {
  return countMisses({ timesMs: [...timesMs, ...similarTimesMs], limitMs });
}

/**
 * Returns which random draws the next failover has, or undefined if the sample is complete. If the median leaves no
 * time for a second round, each split vote is a miss. Similar timeouts then show the rate with a tenth of the events.
 */
function chooseDraws(cluster: ClusterEngine, played: PlayedFailovers, countMax: number) {
  const { timesMs, similarTimesMs, limitMs } = played;
  const events = cluster.budgetPeaks.events ?? 0;
  const misses = countAllMisses(played);
  const count = timesMs.length + SIMILAR_PARTS * similarTimesMs.length;
  if (misses > FAILOVER_MISSES_MAX || count >= countMax) return undefined;
  if (events > EVENTS_MAX || cluster.nowMs > DURATION_MAX_MS) return undefined;
  if (2 * (medianOf(timesMs) ?? 0) > limitMs) return events > EVENTS_FAIR ? "similar" : "fair";
  return misses > 0 || count < (events > EVENTS_USUAL ? FAILOVERS_FEW : FAILOVERS_MIN) ? "fair" : undefined;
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
async function playFailover(cluster: ClusterEngine, played: PlayedFailovers, isSimilar: boolean): Promise<void> {
  const { limitMs, timesMs, similarTimesMs, startsUs } = played;
  const { nowUs } = cluster;
  const leader = cluster.claimant();
  if (leader !== undefined) cluster.pause(leader);
  const others = cluster.servers.filter((id) => id !== leader);
  const timeMs = await timeElection(cluster, others, leader === undefined ? -1 : cluster.server(leader).term, limitMs);
  if (leader === undefined && timeMs < limitMs) return;
  (isSimilar ? similarTimesMs : timesMs).push(timeMs);
  if (!isSimilar) startsUs.push(nowUs);
  const misses = countAllMisses(played);
  if (misses > FAILOVER_MISSES_MAX) {
    const expected = `a leader within ${limitMs} ms in all but ${FAILOVER_MISSES_MAX} failovers`;
    const note = isSimilar ? `the last ${similarTimesMs.length} had similar timeouts` : "the run ends with the last";
    const got = `${misses} of ${timesMs.length + similarTimesMs.length} took longer, and ${note}`;
    cluster.unmet("leader", others, expected, got);
  } else if (leader !== undefined) cluster.resume(leader);
}

/** Leaves the new leader in peace. */
function stayCalm(cluster: ClusterEngine, { calms }: PlayedFailovers, ms: number): Promise<void> {
  calms.push([cluster.nowUs, cluster.nowUs + 1_000 * ms]);
  return cluster.sleep(ms);
}

/** Makes all servers draw from the same part of their range. The timeouts of the current failover are drawn already. */
function makeDrawsSimilar(cluster: ClusterEngine): void {
  const luck = drawSimilarLuck(cluster.rng);
  for (const server of cluster.simulatedHost.servers) server.newLuck = luck;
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
  const played: PlayedFailovers = { links, limitMs, timesMs: [], startsUs: [], calms: [], similarTimesMs: [] };
  playedIn.set(cluster, played);
  // The first leader stays long enough to show its heartbeat interval.
  await timeElection(cluster, cluster.servers, -1, limitMs);
  await stayCalm(cluster, played, SETTLE_MS);
  for (let round = 1; ; round++) {
    const draws = chooseDraws(cluster, played, countMax);
    if (draws === undefined) return;
    if (round % MIX_EVERY === 0) await mix(cluster);
    if (draws === "similar") makeDrawsSimilar(cluster);
    await playFailover(cluster, played, draws === "similar");
    await stayCalm(cluster, played, cluster.rng.int(...REIGN_MS));
  }
}

/** Returns the failovers that a run has played, if any, with the split votes and the timers that its trace shows. */
export function sampleOf(cluster: ClusterEngine, events: readonly TraceEvent[]): FailoverSample | undefined {
  if (!playedIn.has(cluster)) return undefined;
  const played = playedIn.get(cluster)!;
  const { links, limitMs, timesMs } = played;
  return { links, limitMs, timesMs, ...measureFailovers(events, played) };
}
