/** The fourth stage of grading a class: copies the submissions and tests them. */
import { testClass, type ExecutorContext } from "../class/class-tests";
import { withDialects } from "../class/dialects";
import { noteEditions, noteCompilerMismatches, noteOwnReplicas } from "../class/language-notes";
import { graderKit } from "../execute/grader-kit";
import { withCompilerVersions } from "../execute/language-versions";
import { reasonsToRegrade } from "../folder/regrading";
import type { StagedSubmission } from "../candidate/staged-submission";
import { stageSubmissions } from "../candidate/stage";
import { shardOf } from "../merge";
import { buildProvenance, type Provenance } from "../provenance";
import type { Grade } from "../result";
import { courseSettings } from "../settings";
import type { Ledger } from "./ledger";
import type { ClassPlan } from "./plan";
import type { Grading } from "../class/resolve-options";
import { choicesToTexts, pickChoices } from "../options";
import { noteSummary, warning } from "../listener";
import { collectNotices, type Noticed } from "../notices";
import { labsIn } from "../../course/choose-tests";
import type { StudentRow } from "../students/row";
import { completeStudentTable } from "./students";

export interface PreparedClass {
  ledger: Ledger;
  /** The submissions of this shard. */
  stagedSubmissions: readonly StagedSubmission[];
  provenance: Provenance;
  students?: StudentRow[] | undefined;
}

export interface ClassResults extends PreparedClass {
  /** The submissions' grades, before late penalties and adjustments. */
  tested: readonly Grade[];
}

/** @param staging the folder for the copies of the submissions */
export async function prepareSubmissions(
  { ledger, tests, shard, again }: ClassPlan,
  grading: Grading,
  staging: string,
): Promise<Noticed<PreparedClass>> {
  const { options, substitute, past, late, hunt, labs } = grading;
  const { before } = past;
  const { submissions, table } = ledger;
  const all = withDialects(stageSubmissions(submissions, staging, labs, substitute), table, submissions);
  const stagedSubmissions = await withCompilerVersions(shardOf(all, shard), before?.provenance?.kit);
  const shardText = shard?.of === 1 ? undefined : choicesToTexts(pickChoices({ shard })).shard;
  const circumstances = { late, shard: shardText, settings: courseSettings(), hunt: hunt?.id };
  const provenance = buildProvenance(all, tests, graderKit(stagedSubmissions), circumstances);
  const { students, lost = [] } = completeStudentTable(ledger, provenance.submissions, grading);
  const waiting = new Map([...lost, ...ledger.waiting]);
  return collectNotices("grading", (listener) => {
    const details = before === undefined ? [] : reasonsToRegrade(before, provenance, again);
    noteSummary(
      { text: `Replacing grades in ${options.out}, with a backup of the old ones. Reasons:`, details },
      listener,
    );
    noteEditions(all, labsIn(tests.labs), warning(listener));
    noteCompilerMismatches(provenance.kit, warning(listener));
    noteOwnReplicas(all, warning(listener));
    return { ledger: { ...ledger, waiting }, stagedSubmissions, provenance, students };
  });
}

/** Returns undefined if the command was interrupted. */
export async function runSubmissions(
  prepared: PreparedClass,
  { tests, again }: ClassPlan,
  context: ExecutorContext,
): Promise<ClassResults | undefined> {
  const tested = await testClass(prepared.stagedSubmissions, tests, again, context);
  return tested && { ...prepared, tested };
}
