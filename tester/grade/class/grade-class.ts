/** Grades a class: validates all input, runs the tests, and writes the grades. */
import { join } from "node:path";
import { attribute } from "../roster/attribution";
import { candidatesOf } from "../intake/candidates";
import { adjusted } from "../folder/adjustments-file";
import { ClassList } from "../folder/class-list";
import type { Copies } from "../folder/copies";
import { MEMORY_FILE, memoryText } from "../folder/memory-file";
import { reasonsToRegrade } from "../folder/regrading";
import { withVersions } from "../execute/language-versions";
import { graderKit } from "../execute/grader-kit";
import type { HandedIn, Holdings } from "../intake/handed-in";
import { shardOf } from "../merge";
import { provenanceOf, type Provenance } from "../provenance";
import type { GradesFile } from "../result";
import type { Roster } from "../roster/roster";
import { wantedTimelines } from "../pages/timelines";
import { writeWholeFile } from "../../base/whole-file";
import { isWithin } from "../../base/real-path";
import { EXIT } from "../../run/outcome";
import { labNames, protocolBuiltIn } from "../../course/registry";
import { line, shown, shownLine } from "../../base/text/shown";
import type { Confined } from "../../run/sandbox/choose-confinement";
import { withDialects } from "./dialects";
import type { ExecutorOptions } from "../execute/executor";
import { contextFrom, withGradebook } from "./format-options";
import { testClass, verified, type Testing } from "./class-tests";
import { planFrom } from "./plan-options";
import { choicesAmong } from "../folder/choice-texts";
import { adjustmentsIn, HeldFolder, makeOut, pastOf } from "../folder/graded-folder";
import { gradesFileIn, hasGrades, tellGrades } from "../folder/grades-file";
import { noteEditions, noteOpenScope, noteOwnReplicas } from "./language-notes";
import { assignmentFrom } from "../hunt/assignment";
import { Recall, type MemoryAsked } from "../folder/recall";
import { Publication, tellComparison } from "./publication";
import { replicaFrom } from "./replica-option";
import { lateRuleFrom, rosterFrom, tellRoster } from "../roster/roster-options";
import { checkMatches, withMatches } from "./match-options";
import { courseSettings } from "../settings";
import { someNames, submissionsIn } from "../intake/open-submissions";
import { drawTimelines } from "./draw-timelines";
import { nearest, UsageError } from "../../base/usage-error";
import { noListener, type Listener } from "../listener";
import { OptionError } from "../option-error";

/** The options of `raftlab grade`. Omitted options default to those that the folder remembers, or to the course's settings. */
export interface GradeOptions extends ExecutorOptions, MemoryAsked {
  confined: Confined;
  force?: boolean;
  failed?: boolean;
  compare?: string;
  /** The number of submissions to grade a second time, as a check. */
  verify?: number | undefined;
}

export interface GradedClass {
  /** The contents of grades.json, or undefined if the grading was stopped before all submissions were tested. */
  graded: GradesFile | undefined;
  /** 0 if every submission has a grade, 2 if some have none yet, 3 after a kit or machine error. */
  exitCode: number;
}

/**
 * Grades the submissions in `folder`, and writes all outputs into `options.out`. It resumes an earlier grading in that folder.
 * @param signal stops the grading; finished lab parts stay in the journal
 * @throws UsageError for bad input, before anything is graded
 * @throws MachineFault if the machine can't grade
 */
export async function gradeClass(
  folder: string,
  options: GradeOptions,
  listener: Listener = noListener,
  signal: AbortSignal = new AbortController().signal,
): Promise<GradedClass> {
  const held = submissionsIn(folder, listener);
  checkOut(folder, options.out);
  const input = checkedInput(submissionsOf(held, folder, listener), options, listener);
  makeOut(options.out);
  const { confinement, notice } = options.confined;
  if (notice !== undefined) listener.note(shown(notice));
  const out = new HeldFolder(options.out, listener);
  try {
    return await gradeInto(input, out.copies, { plan: input.plan, options, confinement, signal, listener });
  } finally {
    out.release();
  }
}

type CheckedInput = ReturnType<typeof checkedInput>;

/** Reads all options and files up front, so that mistakes are caught before anything is written. @throws UsageError */
function checkedInput(found: readonly HandedIn[], typed: GradeOptions, listener: Listener) {
  const past = pastOf(typed.out, listener, [...(typed.forget ?? []), ...Object.keys(choicesAmong(typed))]);
  const recall = new Recall(typed, past, listener);
  const assignment = assignmentFrom(recall.options.hunt);
  const salt = typed.salt ?? typed.env.RAFTLAB_SALT;
  const plan = planFrom({ ...recall.options, ...assignment.asked, salt }, listener);
  recall.check(plan);
  const { options } = recall;
  const { shard = { number: 1, of: 1 } } = options;
  const context = contextFrom(plan, options, options.env);
  const submissions = withGradebook(withMatches(found, typed, options), options, listener);
  const late = lateRuleFrom(options, recall.zone);
  const labs = { graded: plan.labs.map(({ lab }) => lab), all: labNames() };
  const roster = rosterFrom(options.roster, { ...late, labs }, listener) ?? assignment.roster;
  checkMatches(submissions, options, roster);
  const list = classListOf(submissions, roster);
  const only = options.only?.flatMap((name) => submissionsNamed(name, list, shardOf(submissions, shard)));
  for (const caution of options.only?.flatMap((name) => list.cautionFor(name)) ?? []) listener.note(shownLine(caution));
  return {
    submissions,
    options,
    past,
    assignment,
    plan,
    lent: replicaFrom(options.replica, plan),
    late,
    roster,
    shard,
    again: { force: options.force, failed: options.failed, only },
    wanted: { ...options, held: submissions, memory: recall.memory(plan.salt, late.dueMs), context },
    adjustments: adjustmentsIn(options.out, list, listener),
    compared: options.compare === undefined ? undefined : gradesFileIn(options.compare),
  };
}

/** Tests the class and writes the outputs. No output changes until every submission has been tested. */
async function gradeInto(input: CheckedInput, copies: Copies, testing: Testing): Promise<GradedClass> {
  const { submissions, options, past, assignment, plan, late, roster, shard, wanted, compared } = input;
  const { out, verify: sample } = options;
  const { listener } = testing;
  const labs = plan.labs.map(({ lab }) => lab);
  const protocol = protocolBuiltIn(labs);
  const all = withDialects(candidatesOf(submissions, copies.path, protocol, input.lent), roster, submissions);
  const part = await withVersions(shardOf(all, shard), past.before?.provenance?.kit);
  const settings = courseSettings();
  const of = shard.of === 1 ? undefined : `${shard.number}/${shard.of}`;
  const provenance = provenanceOf(all, plan, graderKit(part), { late, shard: of, settings, hunt: assignment.hunt });
  tellReasons(input, provenance, listener);
  noteEditions(all, labs, listener);
  noteOwnReplicas(all, listener);
  noteOpenScope(all, listener);
  // Save the options early, so that an interrupted first grading can resume. Later gradings save them with the grades.
  if (!hasGrades(out)) writeWholeFile(join(out, MEMORY_FILE), memoryText(wanted.memory, out));
  const tested = await testClass(part, testing, input.again);
  if (tested === undefined) return { graded: undefined, exitCode: EXIT.unknown };

  // If a lab part has been removed from the settings, it keeps its weight from the previous grading.
  const worth = assignment.worth({ ...past.before?.grades.at(0)?.worth, ...settings.grading.labs });
  const attributed = attribute(assignment.judged(tested, part, submissions), submissions, { late, roster, worth });
  const grades = adjusted(attributed.grades, input.adjustments);
  const graded: GradesFile = { format: "raftlab/grades/1", provenance, grades, absent: attributed.absent };
  const timelines = wantedTimelines(grades, graderKit(), {
    choice: options.timelines,
    showHidden: options.showHiddenRuns,
  });
  const undecided = [...attributed.undecided.keys()];
  const publication = new Publication(graded, { ...wanted, timelines, undecided }, past, listener);
  publication.write(copies);
  const code = tellGrades(grades, out, listener);
  tellRoster(attributed, listener);
  const drawn = await drawTimelines(timelines, { ...testing, out, atOnce: options.jobs });
  publication.writeOutputs();
  publication.tell();
  if (compared !== undefined) tellComparison(compared, graded, listener);
  const isVerified = sample === undefined || (await verified(part, tested, sample, testing));
  return { graded, exitCode: worstOf([code, drawn, isVerified ? EXIT.pass : EXIT.unknown]) };
}

function tellReasons({ past, again, options }: CheckedInput, provenance: Provenance, listener: Listener): void {
  const reasons = past.before === undefined ? [] : reasonsToRegrade(past.before, provenance, again);
  if (reasons.length > 0)
    listener.note(line`Replacing grades in ${shownLine(options.out)}, with a backup of the old ones. Reasons:`);
  for (const reason of reasons) listener.note(line`  ${shownLine(reason)}`);
}

function classListOf(submissions: readonly HandedIn[], roster: Roster | undefined): ClassList {
  const entries = submissions.map((each) => ({
    submission: each.name,
    students: roster?.ownersOf(each.name, each) ?? [],
  }));
  return new ClassList(entries, roster?.students);
}

/** Returns the submissions that an argument of --only refers to. @throws UsageError */
function submissionsNamed(name: string, list: ClassList, part: readonly HandedIn[]): string[] {
  const meant = list.meantBy(name);
  if ("objection" in meant && meant.isUnknown)
    throw new UsageError(`There is no submission "${name}". Did you mean ${nearest(name, list.names)}?`);
  if ("objection" in meant) throw new UsageError(`--only "${name}" ${meant.objection}.`);
  const names = meant.entries.map(({ submission }) => submission);
  if (part.some((each) => names.includes(each.name))) return names;
  throw new UsageError(`--only "${name}" is in another shard of the class.`);
}

/** Returns the worst exit code. From worst to best, the codes are 3, 1, 2 and 0. */
function worstOf(codes: readonly number[]): number {
  const order = [EXIT.testerError, EXIT.fail, EXIT.unknown];
  return order.find((each) => codes.includes(each)) ?? EXIT.pass;
}

function submissionsOf({ submissions, strays }: Holdings, folder: string, listener: Listener): readonly HandedIn[] {
  if (strays.length > 0)
    listener.note(line`These files were ignored, because their authors have another submission: ${someNames(strays)}.`);
  if (submissions.length > 0) return submissions;
  throw new UsageError(`${folder} has no submissions in it. It must contain a folder or a zip for each submission.`);
}

function checkOut(folder: string, out: string): void {
  if (isWithin(folder, out)) {
    throw new OptionError(
      (nameOf) => `${nameOf("out")} ${out} is inside the folder of submissions. Name a folder outside of it.`,
    );
  }
}
