/** Finds what is poor about timers that have passed the tests of failovers, and whether they can fail a grade. */
import { medianOf } from "../../base/median";
import { sumBy } from "../../base/sum";
import { line, shownLine, type Shown } from "../../base/text/shown";
import {
  countMisses,
  formatTimeouts,
  type FailoverSample,
  type TimeoutRange,
  poolFailovers,
} from "../../engine/trace/failover-sample";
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
/** At this rate of misses, the tests of failovers alone fail about one grade in a thousand. */
const MISS_RATE_MAX = 5e-4;

type Flaw =
  | { kind: "drawn once" | "alike" | "long" | "slow elections" }
  | { kind: "retries alike"; retries: TimeoutRange }
  | { kind: "close to heartbeats"; waitMs: number; heartbeatMs: number };

/** Estimates how often a failover misses the limit: as often as all rounds that fit into the limit split. */
function estimateMissRate({ timesMs, limitMs, splitRounds }: FailoverSample): number {
  const rounds = timesMs.length + splitRounds;
  // A sample without a split vote doesn't show that there are none.
  const splitRate = (splitRounds + 1) / (rounds + 1);
  const roundMs = sumBy(timesMs, Number) / rounds;
  // Rounds vary, so one counts only if it usually ends half a round before the limit.
  return splitRate ** (Math.round(limitMs / roundMs) - 1);
}

function isNearLimit(sample: FailoverSample): boolean {
  return countMisses(sample) > 0 || estimateMissRate(sample) > MISS_RATE_MAX;
}

function isNarrow({ shortestMs, longestMs }: TimeoutRange): boolean {
  return longestMs - shortestMs < SPREAD_MS;
}

/** Returns why the failovers take long, if they do. */
function findSlowness(sample: FailoverSample): Flaw | undefined {
  const { links, limitMs, timesMs, splitVotes, timers, retries } = sample;
  const splitsOften = splitVotes > SPLIT_SHARE_MAX[links] * timesMs.length;
  const isRisky = isNearLimit(sample);
  if (splitsOften && (timers === undefined || isNarrow(timers))) return { kind: "alike" };
  if ((splitsOften || isRisky) && retries && isNarrow(retries)) return { kind: "retries alike", retries };
  if (ROUNDS_MIN * medianOf(timesMs)! > limitMs) return { kind: "long" };
  return isRisky ? { kind: "slow elections" } : undefined;
}

function findCloseness({ timers, followerWaitMs: waitMs = Infinity }: FailoverSample): Flaw | undefined {
  const heartbeatMs = timers?.heartbeatMs ?? 0;
  return waitMs < HEARTBEATS_MIN * heartbeatMs ? { kind: "close to heartbeats", waitMs, heartbeatMs } : undefined;
}

interface Advice {
  flaw: Flaw;
  timers: TimeoutRange | undefined;
  canFail: boolean;
}

function findAdvice(sample: FailoverSample): Advice | undefined {
  const { timers, isDrawnOnce } = sample;
  if (isDrawnOnce) return { flaw: { kind: "drawn once" }, timers, canFail: true };
  const canFail = isNearLimit(sample);
  const flaw = canFail ? findSlowness(sample) : (findCloseness(sample) ?? findSlowness(sample));
  return flaw && { flaw, timers, canFail };
}

/** Names the timer that is outside the README's advice. Stretching the other to match could miss the limit. */
function remedyForLostHeartbeat(shortestMs: number, heartbeatMs: number): Shown {
  const beat = line`send a heartbeat about every ${HEARTBEAT_MS} ms`;
  const wait = line`keep the timeouts between ${SHORTEST_MS} and 1,000 ms`;
  if (shortestMs >= SHORTEST_MS) return beat;
  return HEARTBEATS_MIN * heartbeatMs > SHORTEST_MS ? line`${beat}, and ${wait}` : wait;
}

/** Returns what is wrong, and what to do. */
function describeFlaw({ flaw, timers }: Advice): [problem: Shown, remedy: Shown] {
  const yours = timers ? line`Your timeouts of ${shownLine(formatTimeouts(timers))}` : line`Your timeouts`;
  const vary = line`vary by 150 ms or more, between 300 and 1,000 ms`;
  switch (flaw.kind) {
    case "drawn once":
      return [
        line`Each server's timeout is the same every time. If two servers draw the same one, their votes can split forever`,
        line`draw a new timeout for each wait`,
      ];
    case "alike":
      return [line`${yours} are so alike that the votes often split`, line`let them ${vary}`];
    case "retries alike":
      return [
        line`Your candidates run again after ${shownLine(formatTimeouts(flaw.retries))}, so a vote that has split often splits again`,
        line`let that wait ${vary}`,
      ];
    case "long":
      return [
        line`${yours} leave the cluster without a leader for long, and little time for another round`,
        line`keep them at 1,000 ms or less`,
      ];
    case "slow elections":
      return [line`Your slowest elections come close to the limit`, line`let your timeouts ${vary}`];
    case "close to heartbeats":
      return [
        line`${yours} are close to your heartbeat interval of ${flaw.heartbeatMs} ms, so one lost heartbeat can cause an election`,
        remedyForLostHeartbeat(flaw.waitMs, flaw.heartbeatMs),
      ];
  }
}

/** Returns at most one piece of advice. A flaw that can fail a grade comes first. */
export function adviceOnTimers(samples: readonly FailoverSample[]): Shown[] {
  const all = samples.flatMap((sample) => findAdvice(sample) ?? []);
  const advice = all.find(({ canFail }) => canFail) ?? all.at(0);
  if (advice === undefined) return [];
  const [problem, remedy] = describeFlaw(advice);
  return [line`Advice: ${problem}${advice.canFail ? ". That can fail a grade" : ""}: ${remedy}.`];
}

function marginLine(sample: FailoverSample): Shown {
  const { links, limitMs, timesMs, splitVotes } = sample;
  const name = links === "slow" ? line`On slow links` : line`${timesMs.length} failovers`;
  const limit = line`limit ${limitMs / 1_000} s`;
  const misses = countMisses(sample);
  const worst =
    misses > 0
      ? line`${misses} over the ${limit}`
      : line`worst ${timesMs.reduce((a, b) => Math.max(a, b))} ms (${limit})`;
  const splits = splitVotes === 0 ? line`no` : line`${Math.ceil((100 * splitVotes) / timesMs.length)}% had`;
  return line`${name}: median ${Math.round(medianOf(timesMs)!)} ms, ${worst}, ${splits} split votes`;
}

/** Returns the samples that get a margin and advice: those of the tests that passed. */
export function passedSamples(results: readonly JudgedRuns[]): FailoverSample[] {
  return results.flatMap(({ verdict, runs }) => (verdict === "pass" ? poolFailovers(runs) : []));
}

/** Returns a line for each test of failovers that passed, and at most one piece of advice. */
export function marginLines(results: readonly JudgedRuns[], width: number): Shown[] {
  const samples = passedSamples(results);
  return [...samples.map(marginLine), ...adviceOnTimers(samples)].map((text) => fitToWidth(text, width));
}
