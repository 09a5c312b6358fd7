/**
 * Removes the stalls that a failing audit doesn't need, so that the report can point to the code where a delay does
 * harm. An audit is an extra run that injects faults into a replay of a passing run, from event `n` on.
 *
 * An audit with stalls plays in rounds, each with its own stalls. Its `only` lists what to play, by number: 39183 means
 * that stall of round 3, and 30000 means round 3 without any stall.
 */
import type { ContinuationAudit } from "../../engine/trace/edit";
import { isStall, roundOf, roundsOf } from "../../engine/trace/stalls";

/** An audit that fails, with the stalls and the rounds that happen in it. */
type FailingAudit = ContinuationAudit & { only: readonly number[] };

/** Plays an audit. Returns undefined if it passes. */
type Play = (audit: ContinuationAudit) => Promise<FailingAudit | undefined>;

/**
 * The budget of rounds to play while removing chunks. The attempt without stalls has a second budget of the same size.
 */
const ROUNDS_MAX = 50;

/** Offsets to the audit's starting event. Each gives a different timing, which may bring a failure back. */
const SHIFTS = [0, 20, 40, 60, 80];

/** Returns the audit with as few stalls as still make it fail, or undefined if it passes. */
export async function minimizeStalls(audit: ContinuationAudit, play: Play): Promise<FailingAudit | undefined> {
  const first = await play(audit);
  if (first === undefined) return undefined;
  // Most failures show in the round that causes them, and a run with one round is cheap.
  const lastStallOrRound = first.only.filter(isStall).at(-1) ?? first.only.at(-1)!;
  const lastRound = first.only.filter((number) => roundOf(number) === roundOf(lastStallOrRound));
  const best = await removeChunks((await findFailureAtAnyShift({ ...first, only: lastRound }, play)) ?? first, play);
  // Stop here if no stall is left, or if the attempt without stalls would exceed its budget.
  if (!best.only.some(isStall) || roundsOf(best.only).length * SHIFTS.length > ROUNDS_MAX) return best;
  // A stall may only have changed the timing for an ordinary bug, so try without any. Such a run blames no particular
  // lines, and gets a full diagnosis.
  return (await findFailureAtAnyShift({ ...best, only: roundsOf(best.only) }, play)) ?? best;
}

async function findFailureAtAnyShift(audit: FailingAudit, play: Play): Promise<FailingAudit | undefined> {
  for (const shift of SHIFTS) {
    const failing = await play({ ...audit, n: audit.n + shift });
    if (failing !== undefined) return failing;
  }
  return undefined;
}

/** Removes chunks of decreasing size, the earliest stalls first. A round is removed along with its last stall. */
async function removeChunks(first: FailingAudit, play: Play): Promise<FailingAudit> {
  let best = first;
  let roundsPlayed = 0;
  for (let size = best.only.length; size > 1;) {
    size = Math.ceil(Math.min(size, best.only.length) / 2);
    for (let at = 0; at < best.only.length && size < best.only.length && roundsPlayed < ROUNDS_MAX;) {
      const only = [...best.only.slice(0, at), ...best.only.slice(at + size)];
      const failing = await play({ ...best, only });
      roundsPlayed += roundsOf(only).length;
      if (failing !== undefined && failing.only.length < best.only.length) best = failing;
      else at += size;
    }
  }
  return best;
}
