/**
 * Tells whether a program's timers are why its cluster got no leader, or lost one: the votes split, a timeout is
 * shorter than the heartbeats, or it is too long. No single event proves that, so a rule is named only if the measured
 * timers account for the failure.
 *
 * The timeouts come from engine/trace/election-timing.ts. The code frame is the line that set the timer, so a program
 * that polls a deadline gets none.
 */
import { medianOf } from "../base/median";
import {
  isEarly,
  JITTER_US,
  readElectionTiming,
  retriesAmong,
  summarizeTimers,
  timeoutRangeOf,
  type Candidacy,
  type ElectionTiming,
  type Timeout,
} from "../engine/trace/election-timing";
import type { TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import { protocolIn } from "../protocols/protocols";
import { findStartOfWait } from "../run/order/beginning";
import type { Finding, Cited } from "./finding";
import { isKind } from "./search-lists";
import type { TIMING_RULES } from "./timing-rule";
import { RECENT_US } from "./trace-index";

/** The advice of the READMEs (docs/internals/bounds.md#the-rate-of-slow-failovers). */
const SHORTEST_US = 300_000;
const LONGEST_US = 1_000_000;
const SPREAD_US = 150_000;
/** This many split votes in one wait are no coincidence. */
const SPLITS_MIN = 3;

export type TimingMistake = { timers: NonNullable<ReturnType<typeof summarizeTimers>> } & TimerFault;

type TimerFault =
  | { kind: "before-heartbeat"; timeoutUs: number; areHeartbeatsRare: boolean }
  | { kind: "before-votes"; roundTripUs: number }
  | { kind: "racing"; timeoutUs: number }
  /** `retries` is set if the timeouts after a split vote vary less than the others. */
  | {
      kind: "split-votes";
      splits: number;
      rival: Candidacy;
      own: Candidacy;
      isSteady: boolean;
      retries: ReturnType<typeof timeoutRangeOf> | undefined;
    }
  | { kind: "too-long"; splits: number; hasCandidates: boolean; waitedUs: number };

/** The demands that timers alone can break. */
const ELECTION_DEMANDS: readonly string[] = ["leader", "calm", "same-term"];
/** With timeouts below this, a server may exceed its budget of terms. */
const RACING_US = 20_000;

/** The end of a failed run. Its round trips are those of the last wait, since earlier faults may have slowed others. */
interface Scene extends ElectionTiming {
  violation: Violation;
  /** How long the cluster had been without a leader, if that is its failure. */
  waitedUs: number;
  /** The candidacies and the split votes of that time, among the servers that had to elect one. */
  attempts: Candidacy[];
  recentSplits: Candidacy[][];
}

interface Verdict {
  rule: keyof typeof TIMING_RULES;
  /** The candidacy that shows the mistake. There is none if nobody ran during the wait. */
  witness: Candidacy | undefined;
  fault: TimerFault;
  /** Set if the mistake may as well be in another timer, so that no code is shown. */
  isUnplaced?: boolean;
}

/** Returns the shortest and the longest of some timeouts. */
function rangeOf(timeouts: readonly Timeout[]): [number, number] {
  const lengths = timeouts.map(({ lengthUs }) => lengthUs).sort((a, b) => a - b);
  return [lengths[0], lengths.at(-1)!];
}

function spreadOf(timeouts: readonly Timeout[]): number {
  const [shortestUs, longestUs] = rangeOf(timeouts);
  return longestUs - shortestUs;
}

/** Finds a follower that ran before the next heartbeat was due, or candidates that give up before any reply is back. */
function findTooShort(scene: Scene): Verdict | undefined {
  const { candidacies, attempts, timeouts, heartbeatUs, roundTrips, violation } = scene;
  const rule = "timeouts-outlast-heartbeats";
  const witness = candidacies.findLast(
    ({ fire, timeout }) => violation.atUs - fire.atUs < RECENT_US && isEarly(timeout, heartbeatUs),
  );
  if (witness !== undefined) {
    const [shortestUs] = rangeOf(timeouts);
    const fault = {
      kind: "before-heartbeat",
      timeoutUs: witness.timeout!.lengthUs,
      areHeartbeatsRare: shortestUs >= SHORTEST_US,
    } as const;
    return { rule, witness, fault, isUnplaced: shortestUs >= SHORTEST_US / 2 };
  }
  const roundTripUs = medianOf(roundTrips.map(({ lengthUs }) => lengthUs)) ?? 0;
  if (attempts.length < SPLITS_MIN || rangeOf(timeouts)[1] >= roundTripUs) return undefined;
  return { rule, witness: attempts.at(-1)!, fault: { kind: "before-votes", roundTripUs } };
}

/** Finds timeouts so short that the terms race. The first one shows that the servers don't just skip a longer wait. */
function findRacingTerms({ candidacies, timeouts }: Scene): Verdict | undefined {
  const [witness] = candidacies;
  if (witness?.timeout?.after !== "boot" || rangeOf(timeouts)[1] >= RACING_US) return undefined;
  return {
    rule: "timeouts-outlast-heartbeats",
    witness,
    fault: { kind: "racing", timeoutUs: witness.timeout.lengthUs },
  };
}

/** Finds votes that split in most rounds, between candidates whose timeouts hardly differ. */
function findSplitVotes({ attempts, recentSplits, timeouts: all }: Scene): Verdict | undefined {
  const timeouts = retriesAmong(attempts);
  const rounds = new Set(attempts.map(({ term }) => term)).size;
  if (recentSplits.length < Math.max(SPLITS_MIN, rounds / 2) || timeouts.length < SPLITS_MIN) return undefined;
  if (spreadOf(timeouts) >= SPREAD_US) return undefined;
  const [rival, own] = recentSplits.at(-1)!;
  const isSteady = [...Map.groupBy(all, ({ server }) => server).values()].every(
    (ofServer) => spreadOf(ofServer) <= JITTER_US / 3,
  );
  const retries = spreadOf(all) < SPREAD_US || isSteady ? undefined : timeoutRangeOf(timeouts);
  return {
    rule: "timeouts-differ",
    witness: own,
    fault: { kind: "split-votes", splits: recentSplits.length, rival, own, isSteady, retries },
  };
}

/** Finds timeouts that leave no time for a second round, or only for those that ended in split votes. */
function findTooLong({ attempts, recentSplits, timeouts, waitedUs }: Scene): Verdict | undefined {
  const [, longestUs] = rangeOf(timeouts);
  const splits = recentSplits.length;
  const hasOnlySplits = recentSplits.flat().length === attempts.length;
  const rounds = 1 + (hasOnlySplits ? Math.max(1, splits) : 1);
  // A few long waits among short ones show that something else has held the server up.
  const usualUs = medianOf(timeouts.map(({ lengthUs }) => lengthUs))!;
  if (waitedUs === 0 || usualUs <= LONGEST_US || rounds * longestUs < waitedUs) return undefined;
  const fault = { kind: "too-long", splits, hasCandidates: attempts.length > 0, waitedUs } as const;
  return { rule: "timeouts-fit-the-limit", witness: attempts.at(-1), fault };
}

/** A program that polls may show no timeout except its first: a long silence of all servers, which a candidacy ends. */
function findLongFirstTimeout(events: readonly TraceEvent[], [first]: readonly Candidacy[]): Timeout[] {
  if (first === undefined) return [];
  const before = events.slice(0, first.fire.n);
  if (before.some(isKind("send", "pause"))) return [];
  const lengthUs = first.fire.atUs - before.findLast(isKind("boot"))!.atUs;
  return lengthUs > LONGEST_US ? [{ server: first.server, lengthUs, after: "boot" }] : [];
}

function sceneOf(events: readonly TraceEvent[], violation: Violation): Scene {
  const timing = readElectionTiming(events);
  const sinceUs = violation.law === "leader" ? (findStartOfWait(events)?.atUs ?? violation.atUs) : violation.atUs;
  const isInWait = ({ fire, server }: Candidacy) => fire.atUs > sinceUs && violation.servers.includes(server);
  // Where leaders take turns, all servers rightly move to the same term on their own.
  const splits = protocolIn(events).differences?.takesTurns === undefined ? timing.splits : [];
  return {
    ...timing,
    roundTrips: timing.roundTrips.filter(({ sentAtUs }) => sentAtUs > sinceUs),
    timeouts: timing.timeouts.length > 0 ? timing.timeouts : findLongFirstTimeout(events, timing.candidacies),
    violation,
    waitedUs: violation.atUs - sinceUs,
    attempts: timing.candidacies.filter(isInWait),
    recentSplits: splits.map((split) => split.filter(isInWait)).filter(({ length }) => length > 1),
  };
}

/** Returns the rule of timing that a failed run breaks, if its timers explain the failure. */
export function findTimingMistake(
  events: readonly TraceEvent[],
  violation: Violation,
): Finding<keyof typeof TIMING_RULES, TimingMistake> | undefined {
  const last = events.at(violation.n);
  const isRacing = last?.kind === "overrun" && last.budget === "terms";
  if (!isRacing && !ELECTION_DEMANDS.includes(violation.law)) return undefined;
  const scene = sceneOf(events, violation);
  if (scene.timeouts.length === 0) return undefined;
  const verdict = isRacing
    ? findRacingTerms(scene)
    : (findTooShort(scene) ?? findSplitVotes(scene) ?? findTooLong(scene));
  if (verdict === undefined) return undefined;
  const { server, fire, timeout } = verdict.witness ?? { server: violation.servers[0], fire: violation };
  return {
    rule: verdict.rule,
    servers: [server],
    n: fire.n,
    atUs: fire.atUs,
    mistake: { ...verdict.fault, timers: summarizeTimers(scene)! },
    // A server that polls has no line that sets this timer.
    ...((verdict.isUnplaced === true || timeout?.arm === undefined) && { subcase: "unplaced-timer" }),
  };
}

export type EarlyCandidate = Cited & { kind: "early-candidate"; heartbeatUs: number };

/** Finds that a leader lost its term to a follower that ran too early, for an unknown reason. */
export function findEarlyCandidate(events: readonly TraceEvent[], { law }: Violation): EarlyCandidate | undefined {
  if (law !== "calm" && law !== "same-term") return undefined;
  const { candidacies, heartbeatUs } = readElectionTiming(events);
  return heartbeatUs !== undefined && candidacies.at(-1)?.isUnexplained
    ? { kind: "early-candidate", heartbeatUs }
    : undefined;
}
