import { engineOf } from "../../engine/cluster/cluster";
import type { Cluster } from "../../engine/cluster/verbs";
import { reaches, type Goal } from "./goal";
import { IndexedRun } from "./run-view";

/**
 * Whether the run has reached a goal so far, so that a scenario can stop early or try another way. It reads the whole
 * trace, so call it between rounds, and not in the condition of a wait. On real processes, it always returns false.
 */
export function hasReached(cluster: Cluster, goal: Goal): boolean {
  const { events, marks } = engineOf(cluster);
  return events !== undefined && reaches(new IndexedRun(events, marks.all), goal);
}
