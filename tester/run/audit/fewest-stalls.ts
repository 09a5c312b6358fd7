/** Reduces a failing audit's stalls to those that it needs, so that the report can name the segment at fault. */
import type { ContinuationAudit } from "../../engine/trace/edit";
import { isStall, roundOf, roundsOf } from "../../engine/trace/stalls";

/** An audit that fails, with the stalls and the rounds that happen in it. */
type FailingAudit = ContinuationAudit & { only: readonly number[] };

/** Plays an audit. Returns undefined if it passes. */
type Play = (audit: ContinuationAudit) => Promise<FailingAudit | undefined>;

/** The maximum number of rounds for removing chunks, and again for trying without stalls. */
const ROUNDS_MAX = 50;

/** Other starting events change the timing. These are their distances from the audit's own. */
const SHIFTS = [0, 20, 40, 60, 80];

/** Returns undefined if the audit passes. */
export async function withFewestStalls(audit: ContinuationAudit, play: Play): Promise<FailingAudit | undefined> {
  const first = await play(audit);
  if (first === undefined) return undefined;
  // Most failures show in the round that causes them, and a run with one round is cheap.
  const last = first.only.filter(isStall).at(-1) ?? first.only.at(-1)!;
  const lastRound = first.only.filter((number) => roundOf(number) === roundOf(last));
  const best = await withoutChunks((await withAnyTiming({ ...first, only: lastRound }, play)) ?? first, play);
  if (!best.only.some(isStall) || roundsOf(best.only).length * SHIFTS.length > ROUNDS_MAX) return best;
  // A stall may only have changed the timing for an ordinary bug. A run without stalls blames no segment, and gets a
  // full diagnosis.
  return (await withAnyTiming({ ...best, only: roundsOf(best.only) }, play)) ?? best;
}

async function withAnyTiming(audit: FailingAudit, play: Play): Promise<FailingAudit | undefined> {
  for (const shift of SHIFTS) {
    const failing = await play({ ...audit, n: audit.n + shift });
    if (failing !== undefined) return failing;
  }
  return undefined;
}

/** Removes chunks of decreasing size, the earliest stalls first. A round goes with its last stall. */
async function withoutChunks(first: FailingAudit, play: Play): Promise<FailingAudit> {
  let best = first;
  let rounds = 0;
  for (let size = best.only.length; size > 1;) {
    size = Math.ceil(Math.min(size, best.only.length) / 2);
    for (let at = 0; at < best.only.length && size < best.only.length && rounds < ROUNDS_MAX;) {
      const only = [...best.only.slice(0, at), ...best.only.slice(at + size)];
      const failing = await play({ ...best, only });
      rounds += roundsOf(only).length;
      if (failing !== undefined && failing.only.length < best.only.length) best = failing;
      else at += size;
    }
  }
  return best;
}
