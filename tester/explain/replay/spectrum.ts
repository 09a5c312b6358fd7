/**
 * Measures how much it says that a piece of code ran, as spectrum-based fault localization does. A **path** is the list
 * of branches that a turn took. Drivers and dispatchers lie on most paths, so they say little. Code that is on few
 * paths, or that has only just run for the first time, says much.
 */
import { groupBy } from "../../base/group-by";
import type { Branch } from "../../engine/realm/program";
import type { Inspected } from "../../engine/trace/inspected";
import type { RunLines } from "./lines-that-ran";

/** Code on a smaller share of the paths than this is hardly any more specific. */
const RARE_SHARE = 0.05;

export class Spectrum {
  /** The event at which each path was first taken, in order. */
  private readonly debuts: number[];
  /** The numbers of the paths that include each branch. */
  private readonly uses: ReadonlyMap<Branch, { path: number }[]>;

  constructor(lines: RunLines, states: readonly Inspected[]) {
    const paths = [...groupBy(states, ({ ran }) => ran).values()].map(([first]) => first);
    const uses = paths.flatMap(({ ran = "" }, path) => lines.branchesOf({ ran }).map((branch) => ({ branch, path })));
    this.debuts = paths.map(({ n }) => n);
    this.uses = groupBy(uses, ({ branch }) => branch);
  }

  /** Returns the share of the paths that include a branch. Code outside of any branch counts as part of all. */
  shareOf(branch: Branch | undefined): number {
    return branch === undefined ? 1 : (this.uses.get(branch)?.length ?? 0) / this.debuts.length;
  }

  /** Returns a weight that is near 1 for a branch on a single path, and near 0 for a branch on all. */
  rarityOf(branch: Branch | undefined): number {
    return RARE_SHARE / (RARE_SHARE + this.shareOf(branch));
  }

  /** Returns how many new paths were taken between a branch's first run and event `n`. */
  ageOf(branch: Branch | undefined, n: number): number {
    const age = this.debuts.findLastIndex((debut) => debut <= n) - (this.uses.get(branch!)?.[0].path ?? Infinity);
    return age < 0 ? Infinity : age;
  }
}
