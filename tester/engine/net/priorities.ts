import { Randomness } from "../sim/random";
import type { EditOf } from "../trace/edit";
import type { NodeId } from "../trace/event";

/** The range of a link's random base delay. It is longer than a healthy link's delay, and shorter than any timer. */
const FASTEST_US = 2_000;
const SLOWEST_US = 30_000;

/** The extra delay of a demoted link, which spans several heartbeats. */
const DEMOTED_US = 400_000;

/**
 * A random priority-based schedule, with links in place of threads (Burckhardt et al., A Randomized Scheduler with
 * Probabilistic Guarantees of Finding Bugs, ASPLOS 2010).
 *
 * Each link has a fixed delay, so the faster link always wins a race. Among the first `within` messages, `depth` − 1
 * are chosen at random, and each makes its link the slowest. If a bug needs one link to be the fastest and `depth` − 1
 * specific messages to be late, a schedule finds it with probability at least 1 / (links · within^(depth − 1)).
 */
export class Priorities {
  private sent = 0;
  private readonly demoted = new Map<string, number>();
  private readonly changes: ReadonlySet<number>;
  private readonly randomness: Randomness;

  constructor({ draw, depth, within }: Omit<EditOf<"priorities">, "kind">) {
    this.randomness = new Randomness(draw);
    const changeAt = (i: number): number => this.randomness.stream("change", i).int(0, within - 1);
    this.changes = new Set(Array.from({ length: depth - 1 }, (_, i) => changeAt(i)));
  }

  delayUs(from: NodeId, to: NodeId): number {
    const link = `${from}>${to}`;
    if (this.changes.has(this.sent++)) this.demoted.set(link, this.demoted.size + 1);
    const pace = this.randomness.stream("pace", from, to).int(0, SLOWEST_US - FASTEST_US - 1);
    return FASTEST_US + pace + (this.demoted.get(link) ?? 0) * DEMOTED_US;
  }
}
