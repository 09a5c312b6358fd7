/**
 * The contract between the grader and the workers of a Redis grading queue: the queue's name and the contents of a job.
 */
import { unique } from "../../../base/lists";
import { LANGUAGES } from "../../../submission/language-list";
import type { LabPlan } from "../../plan";
import { versionsIn, type GraderKit } from "../grader-kit";
import type { EarlierResult } from "../reuse";

export interface GradingJob {
  submission: string;
  hash: string;
  files: { name: string; text: string }[];
  problem?: string | undefined;
  lab: LabPlan;
  /** This submission's earlier results, which the worker reuses if the compiled program hasn't changed. */
  earlier?: EarlierResult[] | undefined;
}

/**
 * The name includes the kit, Node and compiler versions, because other versions would give different traces or
 * messages.
 */
export function queueName(kit: GraderKit): string {
  const name = `raftlab-${kit.hash.slice(0, 16)}${kit.explanations.slice(0, 8)}-node${kit.nodeMajor}`;
  return [name, ...versionsIn(kit).map((version) => version.replace(/[^\w.]/g, "-"))].join("-");
}

/**
 * Returns the queues that a worker serves: one for each subset of its compilers, since a class may not need them all.
 */
export function queueNamesForWorker(kit: GraderKit): string[] {
  const kits = LANGUAGES.reduce((all, { id }) => all.flatMap((each) => [{ ...each, [id]: undefined }, each]), [kit]);
  return unique(kits.map(queueName));
}
