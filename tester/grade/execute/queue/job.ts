/** What the grader and the workers of a queue agree on: its name, and what a job holds. */
import type { LabPlan } from "../../plan";
import type { GraderKit } from "../grader-kit";

/** What a worker needs to grade a lab part. */
export interface GradingJob {
  submission: string;
  hash: string;
  files: { name: string; text: string }[];
  problem?: string | undefined;
  lab: LabPlan;
}

/** Workers of another kit or another Node would come to other traces or messages: they never see these jobs. */
export function queueName({ hash, explanations = "", nodeMajor }: GraderKit): string {
  return `raftlab-${hash.slice(0, 16)}${explanations.slice(0, 8)}-node${nodeMajor}`;
}
