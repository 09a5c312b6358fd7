/** `raftlab grade`: reads and checks all that a grading needs, has the class tested, and publishes the grades. */
import { join, resolve, sep } from "node:path";
import { attribute } from "../../../grade/roster/attribution";
import { candidatesOf } from "../../../grade/intake/candidates";
import { showName } from "../../../submission/file-name";
import { adjusted } from "../../../grade/folder/adjustments-file";
import { ClassList } from "../../../grade/folder/class-list";
import type { Copies } from "../../../grade/folder/copies";
import { MEMORY_FILE, memoryText } from "../../../grade/folder/memory-file";
import { reasonsToRegrade } from "../../../grade/folder/regrading";
import { graderKit } from "../../../grade/execute/grader-kit";
import type { HandedIn, Holdings } from "../../../grade/intake/handed-in";
import { shardOf } from "../../../grade/merge";
import { provenanceOf, type Provenance } from "../../../grade/provenance";
import type { GradesFile } from "../../../grade/result";
import type { Roster } from "../../../grade/roster/roster";
import { wantedTimelines } from "../../../grade/pages/timelines";
import { writeWholeFile } from "../../../base/whole-file";
import { few } from "../../../base/text/few";
import { EXIT } from "../../../run/outcome";
import { protocolBuiltIn } from "../../../course/registry";
import type { Confinement } from "../../../run/sandbox/sandbox";
import { joined, line, shown, shownLine } from "../../../base/text/shown";
import { chooseJobs } from "../../../run/jobs";
import { confinementFrom } from "../../../run/sandbox/choose-confinement";
import { withDialects } from "../dialects";
import type { ExecutorOptions } from "../../../grade/execute/executor";
import { checkGradebook, contextFrom, formatsFrom, HIDDEN_BY_DEFAULT } from "../../../grade/class/format-options";
import { gradeClass, verified } from "../../../grade/class/class-tests";
import { countFrom, planFrom, shardFrom } from "../../../grade/class/plan-options";
import { adjustmentsIn, HeldFolder, makeOut, pastOf } from "../../../grade/folder/graded-folder";
import { gradesFileIn, hasGrades, tellGrades } from "../../../grade/folder/grades-file";
import { assignmentFrom } from "../hunt";
import { interruptSignal } from "../../interrupt";
import { Recall, type MemoryAsked } from "../../../grade/folder/recall";
import { Publication, tellComparison } from "../../../grade/class/publication";
import { lateRuleFrom, rosterFrom, tellRoster } from "../../../grade/roster/roster-options";
import { sayAside } from "../../say";
import { courseSettings } from "../../../grade/settings";
import { submissionsIn } from "../../../grade/intake/open-submissions";
import { drawTimelines, timelinesFrom } from "../../../grade/class/draw-timelines";
import { nearest, UsageError } from "../../../base/usage-error";

/** Options of `raftlab grade`, as typed. The folder's memory and the course's settings say the rest. */
export interface GradeOptions extends ExecutorOptions, MemoryAsked {
  sandbox: string;
  memory?: string;
  force?: boolean;
  failed?: boolean;
  compare?: string;
  verify?: string;
}

/** `raftlab grade SUBMISSIONS --out GRADES`. @returns the exit code */
export async function grade(folder: string, typed: GradeOptions): Promise<number> {
  const held = submissionsIn(folder);
  checkOut(folder, typed.out);
  const request = requestFrom(submissionsOf(held, folder), typed);
  makeOut(typed.out);
  const { confinement, notice } = confinementFrom(typed.sandbox, typed.memory);
  if (notice !== undefined) sayAside(shown(notice));
  const out = new HeldFolder(typed.out);
  try {
    return await gradeInto(request, out.copies, confinement);
  } finally {
    out.release();
  }
}

type Request = ReturnType<typeof requestFrom>;

/** Reads all options and files, so that a mistake in one shows before anything is graded or written. @throws UsageError */
function requestFrom(submissions: readonly HandedIn[], typed: GradeOptions) {
  const past = pastOf(typed.out);
  const recall = new Recall(typed, past);
  const assignment = assignmentFrom(recall.options.hunt);
  const plan = planFrom({ ...recall.options, ...assignment.asked });
  recall.check(plan);
  const { options } = recall;
  const formats = formatsFrom(options.format);
  const context = contextFrom(plan, { ...HIDDEN_BY_DEFAULT, ...options }, process.env);
  const pages = { choice: timelinesFrom(options.timelines), showHidden: options.showHiddenRuns };
  if (options.gradebook !== undefined) checkGradebook(options.gradebook, options);
  const late = lateRuleFrom(options);
  const roster = rosterFrom(options.roster, late, assignment.roster);
  const list = classListOf(submissions, roster);
  const shard = shardFrom(options.shard);
  const only = options.only?.flatMap((name) => submissionsNamed(name, list, shardOf(submissions, shard)));
  return {
    submissions,
    options,
    past,
    assignment,
    plan,
    pages,
    late,
    roster,
    shard,
    again: { force: options.force, failed: options.failed, only },
    wanted: {
      ...options,
      memory: recall.memory(plan.salt, late.dueMs),
      formats,
      context,
      showHidden: pages.showHidden,
    },
    adjustments: adjustmentsIn(options.out, list),
    compared: options.compare === undefined ? undefined : gradesFileIn(options.compare),
    sample: options.verify === undefined ? undefined : countFrom(options.verify, "--verify"),
  };
}

/** No output changes until every submission is tested. @returns the exit code */
async function gradeInto(request: Request, copies: Copies, confinement: Confinement): Promise<number> {
  const { submissions, options, past, assignment, plan, late, roster, shard, wanted, compared, sample } = request;
  const { out } = options;
  const protocol = protocolBuiltIn(plan.labs.map(({ lab }) => lab));
  const all = withDialects(candidatesOf(submissions, copies.path, protocol), roster, submissions);
  const settings = courseSettings();
  const of = shard.of === 1 ? undefined : `${shard.number}/${shard.of}`;
  const provenance = provenanceOf(all, plan, graderKit(), { late, shard: of, settings, hunt: assignment.hunt });
  tellReasons(request, provenance);
  // A first grading that is interrupted must be continued in the same way. Later the record changes with the grades.
  if (!hasGrades(out)) writeWholeFile(join(out, MEMORY_FILE), memoryText(wanted.memory, out));
  const testing = { plan, options, confinement, signal: interruptSignal() };
  const part = shardOf(all, shard);
  const tested = await gradeClass(part, testing, request.again);
  if (tested === undefined) return EXIT.unknown;

  // A lab part that has left the settings counts as it did.
  const worth = assignment.worth({ ...past.before?.grades.at(0)?.worth, ...settings.grading.labs });
  const attributed = attribute(assignment.judged(tested, part), submissions, { late, roster, worth });
  const grades = adjusted(attributed.grades, request.adjustments);
  const graded: GradesFile = { format: "raftlab/grades/1", provenance, grades, absent: attributed.absent };
  const timelines = wantedTimelines(grades, graderKit(), request.pages);
  const publication = new Publication(graded, { ...wanted, timelines }, past);
  publication.write(copies);
  const code = tellGrades(grades, out);
  tellRoster(attributed);
  const drawn = await drawTimelines(timelines, { ...testing, out, atOnce: chooseJobs(options.jobs) });
  publication.linkTimelines();
  publication.tell();
  if (compared !== undefined) tellComparison(compared, graded);
  const isVerified = sample === undefined || (await verified(part, tested, sample, testing));
  return worstOf([code, drawn, isVerified ? EXIT.pass : EXIT.unknown]);
}

function tellReasons({ past, again, options }: Request, provenance: Provenance): void {
  const reasons = past.before === undefined ? [] : reasonsToRegrade(past.before, provenance, again);
  if (reasons.length > 0)
    sayAside(line`The command replaces grades in ${shownLine(options.out)}, and keeps the old ones:`);
  for (const reason of reasons) sayAside(line`  ${shownLine(reason)}`);
}

function classListOf(submissions: readonly HandedIn[], roster: Roster | undefined): ClassList {
  const entries = submissions.map((each) => ({
    submission: each.name,
    students: roster?.ownersOf(each.name, each) ?? [],
  }));
  return new ClassList(entries, roster?.students);
}

/** Returns the submissions that a name after --only means. @throws UsageError */
function submissionsNamed(name: string, list: ClassList, part: readonly HandedIn[]): string[] {
  const meant = list.meantBy(name);
  if ("objection" in meant && meant.isUnknown)
    throw new UsageError(`There is no submission "${name}". Did you mean ${nearest(name, list.names)}?`);
  if ("objection" in meant) throw new UsageError(`--only "${name}" ${meant.objection}.`);
  const names = meant.entries.map(({ submission }) => submission);
  if (part.some((each) => names.includes(each.name))) return names;
  throw new UsageError(`--only "${name}" is in another shard of the class.`);
}

/** Of several exit codes the worst: 3 > 1 > 2 > 0. */
function worstOf(codes: readonly number[]): number {
  const order = [EXIT.testerError, EXIT.fail, EXIT.unknown];
  return order.find((each) => codes.includes(each)) ?? EXIT.pass;
}

/** Names of strays that are told. */
const STRAYS_SHOWN = 5;

function submissionsOf({ submissions, strays }: Holdings, folder: string): readonly HandedIn[] {
  const named = few(
    strays.map((stray) => showName(stray)),
    STRAYS_SHOWN,
  );
  if (named.length > 0)
    sayAside(line`Ignored, because the same students handed in something else: ${joined(named, ", ")}.`);
  if (submissions.length > 0) return submissions;
  throw new UsageError(`${folder} has no submissions in it. It must have a folder or a zip for each of them.`);
}

function checkOut(folder: string, out: string): void {
  if (`${resolve(out)}${sep}`.startsWith(`${resolve(folder)}${sep}`)) {
    throw new UsageError(`--out ${out} is inside the folder of submissions. Name a folder outside of it.`);
  }
}
