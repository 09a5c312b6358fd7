/** Reduces a failing audit's stalls to those that it needs, so that the report can name the window at fault. */
import { printEdits, type ContinuationAudit } from "../../engine/trace/edit";

/** An audit that fails, with the stalls that happen in it. */
type Failing = ContinuationAudit & { only: readonly number[] };

/** Plays an audit. Returns undefined if it passes. */
type Play = (audit: ContinuationAudit) => Promise<Failing | undefined>;

/** The maximum number of runs for removing chunks of stalls. */
const TRIES_MAX = 30;

/** The last few stalls are also tried alone and in pairs, from this many starting points that are this many events apart. */
const [SHIFTS, SHIFT_EVENTS] = [9, 20];

/** Returns undefined if the audit passes. */
export async function withFewestStalls(audit: ContinuationAudit, play: Play): Promise<Failing | undefined> {
  const first = await play(audit);
  return first && withoutAny(await withOtherTiming(await withoutChunks(first, play), play), play);
}

/** A stall may only have changed the timing for an ordinary bug. A run without stalls blames no window, and gets a full diagnosis. */
async function withoutAny(best: Failing, play: Play): Promise<Failing> {
  for (let shift = 1; shift < SHIFTS && best.only.length > 0; shift++) {
    const failing = await play({ ...best, n: best.n + shift * SHIFT_EVENTS, only: [] });
    if (failing !== undefined) return failing;
  }
  return best;
}

/** Removes chunks of decreasing size, the earliest stalls first. */
async function withoutChunks(first: Failing, play: Play): Promise<Failing> {
  let best = first;
  const tried = new Set<string>();
  for (let size = best.only.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let at = 0; at < best.only.length && tried.size < TRIES_MAX;) {
      const smaller = { ...best, only: [...best.only.slice(0, at), ...best.only.slice(at + size)] };
      const failing = tried.has(printEdits([smaller])) ? undefined : await play(smaller);
      tried.add(printEdits([smaller]));
      if (failing === undefined) at += size;
      else best = failing;
    }
  }
  return best;
}

/** A harmless stall may be needed only for its effect on the timing. Another starting point can have the same effect. */
async function withOtherTiming(first: Failing, play: Play): Promise<Failing> {
  let best = first;
  for (let shift = 0; shift < SHIFTS && best.only.length > 1; shift++) {
    const last = best.only.slice(-3).reverse();
    const pairs = last.length < 3 ? [] : [last.filter((_, i) => i !== shift % 3)];
    for (const only of [...last.map((stall) => [stall]), ...pairs]) {
      const failing = await play({ ...best, n: first.n + shift * SHIFT_EVENTS, only });
      best = failing ?? best;
      if (failing !== undefined) break;
    }
  }
  return best;
}
