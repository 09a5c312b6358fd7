/** The fourth stage of grading a class: copies the submissions and tests them. */
import { testClass, type ExecutorContext } from "../class/class-tests";
import { withDialects } from "../class/dialects";
import { noteEditions, noteOpenScope, noteOtherVersions, noteOwnReplicas } from "../class/language-notes";
import { graderKit } from "../execute/grader-kit";
import { withVersions } from "../execute/language-versions";
import { reasonsToRegrade } from "../folder/regrading";
import type { Candidate } from "../candidate/candidate";
import { candidatesOf } from "../candidate/candidates";
import { shardOf } from "../merge";
import { provenanceOf, type Provenance } from "../provenance";
import type { Grade } from "../result";
import { courseSettings } from "../settings";
import type { Ledger } from "./ledger";
import type { ClassPlan } from "./plan";
import type { Grading } from "../class/resolve-options";
import { textsOf, choicesIn } from "../options";
import { tellSummary, warning } from "../listener";
import { noticing, type Noticed } from "../notices";
import { labsIn } from "../../course/choose-tests";
import type { StudentRow } from "../students/row";
import { studentsOf } from "./students";

export interface PreparedClass {
  ledger: Ledger;
  /** The submissions of this shard. */
  candidates: readonly Candidate[];
  provenance: Provenance;
  students?: StudentRow[] | undefined;
}

export interface ClassResults extends PreparedClass {
  /** The candidates' grades, before late penalties and adjustments. */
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
  const all = withDialects(candidatesOf(submissions, staging, labs, substitute), table, submissions);
  const candidates = await withVersions(shardOf(all, shard), before?.provenance?.kit);
  const part = shard?.of === 1 ? undefined : textsOf(choicesIn({ shard })).shard;
  const circumstances = { late, shard: part, settings: courseSettings(), hunt: hunt?.id };
  const provenance = provenanceOf(all, tests, graderKit(candidates), circumstances);
  const { students, lost = [] } = studentsOf(ledger, provenance.submissions, grading);
  const waiting = new Map([...lost, ...ledger.waiting]);
  return noticing("grading", (listener) => {
    const details = before === undefined ? [] : reasonsToRegrade(before, provenance, again);
    tellSummary(
      { text: `Replacing grades in ${options.out}, with a backup of the old ones. Reasons:`, details },
      listener,
    );
    noteEditions(all, labsIn(tests.labs), warning(listener));
    noteOtherVersions(provenance.kit, warning(listener));
    noteOwnReplicas(all, warning(listener));
    noteOpenScope(all, warning(listener));
    return { ledger: { ...ledger, waiting }, candidates, provenance, students };
  });
}

/** Returns undefined if the command was interrupted. */
export async function runSubmissions(
  prepared: PreparedClass,
  { tests, again }: ClassPlan,
  context: ExecutorContext,
): Promise<ClassResults | undefined> {
  const tested = await testClass(prepared.candidates, tests, again, context);
  return tested && { ...prepared, tested };
}
