/** Reduces a failing audit's stalls to those that it needs, so that the report can name the window at fault. */
import { printEdits, type Sequel } from "../../engine/trace/edit";

/** A sequel that fails, with the stalls that happen in it. */
type Failing = Sequel & { only: readonly number[] };

/** Plays a sequel. Returns undefined if it passes. */
type Play = (sequel: Sequel) => Promise<Failing | undefined>;

/** The maximum number of runs for removing chunks of stalls. */
const TRIES_MAX = 30;

/** The last few stalls are also tried alone, in a sequel that starts this many events later. */
const [ALONE_MAX, SHIFTS] = [4, [0, 20, 40, 60]];

/** Returns undefined if the sequel passes. */
export async function withFewestStalls(sequel: Sequel, play: Play): Promise<Failing | undefined> {
  const first = await play(sequel);
  if (first === undefined) return undefined;
  const best = await withoutChunks(first, play);
  return best.only.length > 1 ? ((await withOneStall(best, play)) ?? best) : best;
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
async function withOneStall(best: Failing, play: Play): Promise<Failing | undefined> {
  for (const shift of SHIFTS) {
    for (const stall of best.only.slice(-ALONE_MAX).reverse()) {
      const failing = await play({ ...best, n: best.n + shift, only: [stall] });
      if (failing !== undefined) return failing;
    }
  }
  return undefined;
}
