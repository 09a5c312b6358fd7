/**
 * Merges branch coverage across programs. A file that several programs load, such as raft.ts under a service, counts
 * once.
 */
import type { Branch } from "../../engine/runtime/program";
import type { Coverage } from "../../run/coverage";

export interface SourceBranch extends Omit<Branch, "within"> {
  /** The number of test seeds on which the branch ran. */
  count: number;
  within: SourceBranch | undefined;
}

/** Returns the merged branches. An outer branch comes before the branches inside it. */
export function sourceBranches(programs: readonly Coverage[]): SourceBranch[] {
  const all = new Map<string, SourceBranch>();
  for (const { branches, counts } of programs) {
    const inLine = new Map<string, number>();
    const own: SourceBranch[] = [];
    for (const [i, branch] of branches.entries()) {
      const place = `${branch.line} ${branch.file}`;
      inLine.set(place, (inLine.get(place) ?? 0) + 1);
      const key = `${inLine.get(place)} ${place}`;
      const within = branch.within === undefined ? undefined : own[branch.within];
      own[i] = all.get(key) ?? { ...branch, count: 0, within };
      own[i].count += counts[i];
      all.set(key, own[i]);
    }
  }
  return [...all.values()];
}
