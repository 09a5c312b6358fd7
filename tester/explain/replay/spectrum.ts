/**
 * Measures how specific a piece of code is to a turn (a node's handling of one event), as spectrum-based fault
 * localization does, so that a failure report prefers rarely run code. A **path** is the list of branches that a turn
 * took. Drivers and dispatchers lie on most paths, so they are poor suspects. Code that is on few paths is a good one.
 */
import type { Branch } from "../../engine/runtime/program";
import type { Inspected } from "../../engine/trace/inspected";
import type { RunLines } from "./lines-that-ran";

/** Code on a smaller share of the paths than this is hardly any more specific. */
const RARE_SHARE = 0.05;

export class Spectrum {
  private readonly paths: number;
  /** Has a branch once for each path that includes it. */
  private readonly uses: ReadonlyMap<Branch, Branch[]>;

  constructor(lines: RunLines, states: readonly Inspected[]) {
    const paths = [...new Set(states.map(({ ran }) => ran))];
    this.paths = paths.length;
    this.uses = Map.groupBy(
      paths.flatMap((ran = "") => lines.branchesOf({ ran })),
      (branch) => branch,
    );
  }

  /** Returns the share of the paths that include a branch. Code outside of any branch counts as part of all. */
  shareOf(branch: Branch | undefined): number {
    return branch === undefined ? 1 : (this.uses.get(branch)?.length ?? 0) / this.paths;
  }

  /** Returns a weight that is near 1 for a branch on a single path, and near 0 for a branch on all. */
  rarityOf(branch: Branch | undefined): number {
    return RARE_SHARE / (RARE_SHARE + this.shareOf(branch));
  }
}
