/** Counts the runs that reached each branch of a submission. */
import type { Branch, Program } from "../engine/runtime/program";
import { NEVER, type BranchTimes } from "./branch-log";

/** The coverage of one program, which is a submission compiled for one role. */
export interface Coverage extends Pick<Program, "role" | "protocol" | "hash"> {
  /** The file that defines the replica's class. */
  replicaFile: string;
  branches: Branch[];
  /** For each branch, the number of runs that reached it. */
  counts: number[];
  /** The tests that ran, such as `2a/re-election`. */
  tests: string[];
}

export function emptyCoverage({ role, protocol, hash, replica, branches = [] }: Program): Coverage {
  return { role, protocol, hash, replicaFile: replica.file, branches, counts: branches.map(() => 0), tests: [] };
}

export function addRun({ counts, tests }: Coverage, test: string, times: BranchTimes): void {
  if (!tests.includes(test)) tests.push(test);
  for (const branch of counts.keys()) if ((times[branch] ?? NEVER) !== NEVER) counts[branch]++;
}

/**
 * Merges new coverage into a list. Counts for the same program are added; an older program of the same role is
 * replaced.
 */
export function mergeCoverage(older: readonly Coverage[], newer: Coverage): Coverage[] {
  const isSameRole = ({ role, protocol }: Coverage): boolean => role === newer.role && protocol === newer.protocol;
  const same = older.find((each) => isSameRole(each) && each.hash === newer.hash);
  const counts = newer.counts.map((count, branch) => count + (same?.counts[branch] ?? 0));
  const tests = [...new Set([...(same?.tests ?? []), ...newer.tests])];
  return [...older.filter((each) => !isSameRole(each)), { ...newer, counts, tests }];
}
