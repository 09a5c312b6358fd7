/** The fourth stage of grading a class: copies the submissions and tests them. */
import { join } from "node:path";
import { groupsBy } from "../../base/lists";
import { removeAll } from "../../base/disk";
import { testClass, type ExecutorContext } from "../class/class-tests";
import { withDialects } from "../class/dialects";
import { noteEditions, noteCompilerMismatches, noteOwnReplicas } from "../class/language-notes";
import { graderKit, withCompilerVersions } from "../execute/grader-kit";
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
import { indexBy } from "../../base/index-by";
import { attributeGrades } from "../students/attribution";
import { ConfirmedMatches } from "../students/match/confirmed";
import { matchSubmission } from "../students/match/owners";
import { rowsOfDeparted } from "../students/join/join";
import { withLossesSettled } from "../students/published";
import { labelOfRow } from "../students/table";
import { deadlineOf, type LateRule, type OwnDeadline } from "../time/deadline";
import { formatIsoTime } from "../time/parse-date";
import type { HandedIn } from "../intake/handed-in";
import { chooseBetter } from "./better-attempt";

export interface PreparedClass {
  ledger: Ledger;
  /** The submissions of this shard. */
  stagedSubmissions: readonly StagedSubmission[];
  /** Their earlier attempts that may count, newest first. */
  stagedRivals: readonly StagedSubmission[];
  provenance: Provenance;
  students?: StudentRow[] | undefined;
}

export interface ClassResults extends Omit<PreparedClass, "stagedRivals"> {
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
  const stage = (some: readonly HandedIn[], folder: string): readonly StagedSubmission[] =>
    withDialects(stageSubmissions(some, folder, labs, substitute), table, submissions);
  const all = stage(submissions, staging);
  const stagedSubmissions = await withCompilerVersions(shardOf(all, shard), before?.provenance?.kit);
  const rivals = stagedSubmissions
    .flatMap(({ name }) => ledger.rivals?.get(name)?.slice(1) ?? [])
    .flatMap(({ attempt }, i) => stage([attempt], join(staging, ".rivals", String(i))));
  const stagedRivals = await withCompilerVersions(rivals, before?.provenance?.kit);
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
    return { ledger: { ...ledger, waiting }, stagedSubmissions, stagedRivals, provenance, students };
  });
}

/** Returns undefined if the command was interrupted. */
export async function runSubmissions(
  prepared: PreparedClass,
  { tests, again }: ClassPlan,
  grading: Pick<Grading, "late" | "worth">,
  context: ExecutorContext,
): Promise<ClassResults | undefined> {
  const { stagedSubmissions, stagedRivals } = prepared;
  const attempts = [...stagedSubmissions, ...stagedRivals];
  const grades = await testClass(attempts, tests, again, context);
  if (grades === undefined) return undefined;
  const all = attempts.map((staged, i) => ({ staged, grade: grades[i] }));
  const bySubmission = groupsBy(all, ({ staged }) => staged.name);
  const { ledger, counting } = chooseBetter(prepared.ledger, bySubmission, grading);
  if (stagedRivals.length > 0) removeAll(join(stagedRivals[0].impl, "../.."));
  const tested = counting.map(({ grade }) => grade);
  return { ...prepared, ledger, stagedSubmissions: counting.map(({ staged }) => staged), tested };
}

type StudentsOptions = Pick<Grading, "late" | "typedMatches" | "students">;

/** Returns her deadline as a time, unless it is the class's. */
function ownDeadlineOf(student: OwnDeadline, late: LateRule): string | undefined {
  if (late.dueMs === undefined) return student.extension || undefined;
  const ownMs = deadlineOf(student, late);
  return ownMs === late.dueMs ? undefined : formatIsoTime(ownMs, late.zone);
}

/**
 * Completes the table of students once the submissions have their hashes, and before anything is tested.
 *
 * Returns the table of students, and those whose previously graded work is missing from the download. Returns neither
 * if the folder knows no students.
 */
function completeStudentTable(
  { table, submissions, waiting }: Ledger,
  files: Provenance["submissions"],
  { late, typedMatches, students: stored }: StudentsOptions,
): Partial<ReturnType<typeof withLossesSettled>> {
  if (table === undefined) return stored.some(({ published }) => published) ? { students: rowsOfDeparted(stored) } : {};
  const typed = new ConfirmedMatches(typedMatches);
  const hashes = new Map(files.map(({ name, hash }) => [name, hash]));
  // There are no grades yet. This call only finds out which submissions each student has.
  const { attempts } = attributeGrades([], submissions, { late, roster: table, hashes });
  const rows = table.students.map((student): StudentRow => {
    const { key, row, status, isOffRoster } = student;
    const own = attempts.get(key) ?? [];
    // She is waiting if an undecided submission may be hers. Her work is missing if the platform says that she
    // submitted, but the download has nothing of hers.
    const isWaiting = (own.length === 0 && waiting.has(key)) || undefined;
    const isMissing = (status?.hasSubmitted && own.length === 0 && !isWaiting && !isOffRoster) || undefined;
    return { ...row, submissions: own, extension: ownDeadlineOf(student, late), isMissing, isWaiting };
  });
  const byName = indexBy(submissions, "name");
  const { students, lost } = withLossesSettled(rows, {
    names: new Set(byName.keys()),
    isDecided: (name) => typed.of(name) !== undefined,
    wordFor(name) {
      const { owners } = matchSubmission(table.directory, name, byName.get(name));
      return owners.map((owner) => table.directory.uniqueNameOf(owner) ?? "LOGIN").join("+");
    },
  });
  // A student may only seem to have no submission because a cell in her row is unreadable.
  for (const { key, row, problem } of table.students)
    if (problem && !attempts.has(key))
      lost.set(key, { open: `${labelOfRow(row)} has no grade yet. ${problem}`, mayOwn: [] });
  return { students, lost };
}
