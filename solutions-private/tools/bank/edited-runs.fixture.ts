import { percent, Randomness, type Stream } from "../../../tester/engine/sim/random";

/** The number of different edit types. */
const KINDS = 7;

/** The number of clerks that may be removed. Their ids follow the servers' ids. */
const CLERKS = 5;

/**
 * Generates random edits like those that shrinking makes: skipped faults, commands and waits, shorter waits, messages
 * exempt from faults, fewer servers, and nodes that never boot. Correct programs must pass with any of them.
 */
export function drawEdits(draw: number, servers: number): string {
  const rng = new Randomness(draw).stream("edits");
  const parts: string[] = [];
  for (const kind of rng.sample(["f", "c", "w", "v", "m", "s", "k"], rng.int(1, KINDS))) {
    if (kind === "m") parts.push(rng.chance(percent(50)) ? "m" : exemption(rng, servers));
    else if (kind === "s") parts.push(...(rng.chance(percent(60)) ? [`s${rng.int(1, servers)}`] : []));
    else if (kind === "k") parts.push(`k${rng.int(0, servers + CLERKS - 1)}`);
    else if (kind === "v") for (let i = rng.int(1, 9); i > 0; i--) parts.push(`w${i}.${rng.int(1, 500)}`);
    else for (let i = rng.int(1, 4); i > 0; i--) parts.push(kind + stretch(rng));
  }
  return parts.join(",");
}

function exemption(rng: Stream, servers: number): string {
  const from = rng.int(0, servers - 1);
  const to = rng.int(0, servers);
  const first = rng.int(0, 100);
  return `m${from}-${to}.${first}-${first + rng.int(0, 100)}`;
}

/** Returns a random number or range. Small numbers are more likely, because most scenarios are short. */
function stretch(rng: Stream): string {
  const first = rng.int(1, rng.pick([6, 20, 100]));
  return rng.chance(percent(50)) ? `${first}` : `${first}-${first + rng.int(1, rng.pick([3, 20, 300]))}`;
}
