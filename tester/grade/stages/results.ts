/** The fourth stage of grading a class: copies the submissions and tests them. */
import { line, shownLine } from "../../base/text/shown";
import { protocolBuiltIn } from "../../course/registry";
import type { LentReplica } from "../../submission/lent";
import { testClass } from "../class/class-tests";
import { withDialects } from "../class/dialects";
import { noteEditions, noteOpenScope, noteOtherVersions, noteOwnReplicas } from "../class/language-notes";
import type { ExecutorContext } from "../class/executor";
import { graderKit } from "../execute/grader-kit";
import { withVersions } from "../execute/language-versions";
import { reasonsToRegrade } from "../folder/regrading";
import type { Candidate } from "../candidate/candidate";
import { candidatesOf } from "../candidate/candidates";
import { shardOf } from "../merge";
import { provenanceOf, type Provenance } from "../provenance";
import type { Grade, GradesFile } from "../result";
import type { LateRule } from "../time/deadline";
import { courseSettings } from "../settings";
import type { Ledger } from "./ledger";
import type { ClassPlan } from "./plan";

export interface ClassResults {
  ledger: Ledger;
  /** The submissions of this shard. */
  candidates: readonly Candidate[];
  /** Their grades, before late penalties and adjustments. */
  tested: readonly Grade[];
  provenance: Provenance;
}

interface ResultsOptions {
  /** The folder for the copies of the submissions. */
  staging: string;
  lent: LentReplica | undefined;
  /** The grades that the results will replace. */
  before: GradesFile | undefined;
  /** The late rule and the hunt are only recorded. */
  late: LateRule;
  hunt: string | undefined;
  /** Called when all input has been accepted, before the first test. */
  onStart: () => void;
}

/** Returns undefined if the command was interrupted. */
export async function resultsOf(
  { ledger, tests, shard, again }: ClassPlan,
  { staging, lent, before, late, hunt, onStart }: ResultsOptions,
  context: ExecutorContext,
): Promise<ClassResults | undefined> {
  const { submissions, roster } = ledger;
  const labs = tests.labs.map(({ lab }) => lab);
  const all = withDialects(candidatesOf(submissions, staging, protocolBuiltIn(labs), lent), roster, submissions);
  const candidates = await withVersions(shardOf(all, shard), before?.provenance?.kit);
  const part = shard.of === 1 ? undefined : `${shard.number}/${shard.of}`;
  const circumstances = { late, shard: part, settings: courseSettings(), hunt };
  const provenance = provenanceOf(all, tests, graderKit(candidates), circumstances);
  if (before !== undefined) tellReasons(reasonsToRegrade(before, provenance, again), context);
  noteEditions(all, labs, context.listener);
  noteOtherVersions(provenance.kit, context.listener);
  noteOwnReplicas(all, context.listener);
  noteOpenScope(all, context.listener);
  onStart();
  const tested = await testClass(candidates, tests, again, context);
  return tested && { ledger, candidates, tested, provenance };
}

function tellReasons(reasons: readonly string[], { options, listener }: ExecutorContext): void {
  if (reasons.length > 0)
    listener.note(line`Replacing grades in ${shownLine(options.out)}, with a backup of the old ones. Reasons:`);
  for (const reason of reasons) listener.note(line`  ${shownLine(reason)}`);
}
