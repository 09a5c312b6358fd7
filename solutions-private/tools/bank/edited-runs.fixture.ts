import { Randomness, type Stream } from "../../../tester/engine/sim/random";

/** The number of different edit types. */
const KINDS = 7;

/** The number of clerks that may be removed. Their ids follow the servers' ids. */
const CLERKS = 5;

/**
 * Generates random edits like those that shrinking makes: skipped faults, commands and waits, shorter waits, messages
 * exempt from faults, fewer servers, and nodes that never boot. Correct programs must pass with any of them.
 */
export function drawEdits(draw: number, servers: number): string {
  const dice = new Randomness(draw).stream("edits");
  const parts: string[] = [];
  for (const kind of dice.sample(["f", "c", "w", "v", "m", "s", "k"], dice.int(1, KINDS))) {
    if (kind === "m") parts.push(dice.chance(500_000) ? "m" : exemption(dice, servers));
    else if (kind === "s") parts.push(...(dice.chance(600_000) ? [`s${dice.int(1, servers)}`] : []));
    else if (kind === "k") parts.push(`k${dice.int(0, servers + CLERKS - 1)}`);
    else if (kind === "v") for (let i = dice.int(1, 9); i > 0; i--) parts.push(`w${i}.${dice.int(1, 500)}`);
    else for (let i = dice.int(1, 4); i > 0; i--) parts.push(kind + stretch(dice));
  }
  return parts.join(",");
}

function exemption(dice: Stream, servers: number): string {
  const from = dice.int(0, servers - 1);
  const to = dice.int(0, servers);
  const first = dice.int(0, 100);
  return `m${from}-${to}.${first}-${first + dice.int(0, 100)}`;
}

/** Returns a random number or range. Small numbers are more likely, because most scenarios are short. */
function stretch(dice: Stream): string {
  const first = dice.int(1, dice.pick([6, 20, 100]));
  return dice.chance(500_000) ? `${first}` : `${first}-${first + dice.int(1, dice.pick([3, 20, 300]))}`;
}
