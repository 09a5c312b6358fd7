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
export function mergeBranches(programs: readonly Coverage[]): SourceBranch[] {
  const merged = new Map<string, SourceBranch>();
  for (const { branches, counts } of programs) {
    const countsByLine = new Map<string, number>();
    const programBranches: SourceBranch[] = [];
    for (const [i, branch] of branches.entries()) {
      const location = `${branch.line} ${branch.file}`;
      countsByLine.set(location, (countsByLine.get(location) ?? 0) + 1);
      // A branch's index differs between programs, so identify it as the nth branch that starts on its line.
      const key = `${countsByLine.get(location)} ${location}`;
      const within = branch.within === undefined ? undefined : programBranches[branch.within];
      programBranches[i] = merged.get(key) ?? { ...branch, count: 0, within };
      programBranches[i].count += counts[i];
      merged.set(key, programBranches[i]);
    }
  }
  return [...merged.values()];
}
