/**
 * Unlucky values for a server's next random draws. A few bugs about timeouts show only after a rare series of draws, so
 * some runs supply one. Each series ends, and its values keep their random low bits. So a correct program still elects
 * a leader, and its ids still differ.
 *
 * Equal draws would fail correct programs that use one as a seed or an id. For the same reason, `crypto` stays fair,
 * except for a close draw of `randomInt` from a small range. Servers under a service are never hasty.
 * Only one server is hasty at a time, because two would split the vote in any program.
 */
import type { Stream } from "./random";
import { CLOSE_INTERVALS, type Luck } from "./unlucky-draw";

export const FAIR: Readonly<Luck> = { draws: 0, low: 0, width: 1 };

/**
 * A hasty server picks about its shortest timeout each time. The series lasts for enough elections to exceed every time
 * limit. With two hasty servers, no program could avoid split votes.
 */
export const HASTY: Readonly<Luck> = { draws: 200, low: 0, width: 1 / 64 };

/** Each close draw may cost a correct program one split vote. */
const CLOSE_DRAWS = 3;

/** Returns each server's luck for almost equal first draws. No two share an interval, so seeds still differ. */
export function drawCloseLuck(rng: Stream, servers: number): Luck[] {
  // Leave out the last interval, whose values may round to 1 in a narrower type.
  const first = rng.int(0, CLOSE_INTERVALS - servers - 1);
  const intervals = rng.shuffle(Array.from({ length: servers }, (_, i) => first + i));
  return intervals.map((interval) => ({
    draws: CLOSE_DRAWS,
    low: interval / CLOSE_INTERVALS,
    width: 1 / CLOSE_INTERVALS,
  }));
}

/**
 * Two fair draws fall into the same one of this many parts of their range once in this many times. So a failover in
 * which they all do stands for this many fair ones.
 */
export const SIMILAR_PARTS = 10;

/** Returns luck for all servers that keeps their draws in one part of the range, for longer than a failover. */
export function drawSimilarLuck(rng: Stream): Luck {
  return { draws: 1_000, low: rng.int(0, SIMILAR_PARTS - 1) / SIMILAR_PARTS, width: 1 / SIMILAR_PARTS };
}
