import { existsSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { attribute } from "../grade/attribution";
import { compare } from "../grade/comparison";
import { doneBefore, gradeAll, groundHashOf, type Candidate, type Means } from "../grade/grader";
import { Journal } from "../grade/journal";
import { Lock, LockedError } from "../grade/lock";
import { shardOf } from "../grade/merge";
import { planFor, planLabs, type Credit, type Plan } from "../grade/plan";
import { provenanceOf, waysToDiffer, type Provenance } from "../grade/provenance";
import { isGraded, type Grade, type LabGrade, type Unit } from "../grade/result";
import { showName } from "../grade/file-name";
import { withoutNames } from "../grade/report/anonymous";
import { writeReports } from "../grade/report/reports";
import type { HandedIn, Holdings } from "../grade/handed-in";
import { candidatesOf } from "../grade/candidates";
import { fingerprintOf } from "../grade/salt";
import { sampleOf, verify } from "../grade/verification";
import { few } from "../report/few";
import { count } from "../report/history/words";
import { progressOn } from "../report/progress";
import { graderKit } from "../grade/grader-kit";
import { makeFolder } from "../run/made-folder";
import { EXIT } from "../run/outcome";
import type { Confinement } from "../run/sandbox/sandbox";
import { displayed } from "../text/displayed";
import { fixed, joined, line, shown, shownLine, type Shown } from "../text/shown";
import { labs, protocolBuiltIn } from "../run/registry";
import { writeTyped } from "./as-typed";
import { chooseJobs, chooseScenarios } from "./choose";
import { withDialects } from "./dialects";
import { executorFor, type ExecutorOptions } from "./executor";
import { courseSettings } from "./settings";
import { gradesFileIn, tellGrades } from "./grades-file";
import { assignmentFrom } from "./hunt";
import { saltFrom } from "./salt";
import { checkGradebook, contextFrom, writeGradebook, formatsFrom, writeFormat, type HiddenAsked } from "./formats";
import { confinementFrom } from "./confine";
import { lateRuleFrom, rosterFrom, tellRoster, type RosterAsked } from "./roster";
import { interruptSignal } from "./interrupt";
import { say, sayAside } from "./say";
import { submissionsIn } from "./submissions";
import { drawTimelines, timelinesFrom, type PagesAsked } from "./timelines";
import { nearest, UsageError } from "./usage";

/** Options of `raftlab grade`, as typed. */
export interface GradeOptions extends ExecutorOptions, HiddenAsked, PagesAsked, RosterAsked {
  labs?: string;
  salt?: string | undefined;
  seeds?: string;
  credit: string;
  sandbox: string;
  memory?: string;
  force?: boolean;
  only?: string[];
  failed?: boolean;
  runAll?: boolean;
  compare?: string;
  shard?: string;
  verify?: string;
  format?: string;
  gradebook?: string;
  gradebookColumn?: string;
  gradebookStudent?: string;
  timelines: string;
  anonymous?: boolean;
  /** The key of a bug hunt. */
  hunt?: string;
}

/** `raftlab grade SUBMISSIONS --out GRADES`. @returns the exit code */
export async function grade(folder: string, options: GradeOptions): Promise<number> {
  const assignment = assignmentFrom(options.hunt);
  const plan = planFrom({ ...options, ...assignment.asked });
  const formats = formatsFrom(options.format);
  const context = contextFrom(plan, options, process.env);
  const pages = { choice: timelinesFrom(options.timelines), showHidden: options.showHiddenRuns ?? false };
  if (options.gradebook !== undefined) checkGradebook(options.gradebook, options);
  const late = lateRuleFrom(options);
  const roster = rosterFrom(options.roster, late, assignment.roster);
  const held = submissionsIn(folder);
  checkOut(folder, options.out);
  const submissions = submissionsOf(held, folder);
  makeOut(options.out);
  const { confinement, notice } = confinementFrom(options.sandbox, options.memory);
  if (notice !== undefined) sayAside(shown(notice));
  const lock = lockOf(options.out);
  if (lock.notice !== undefined) sayAside(shown(lock.notice));
  try {
    const protocol = protocolBuiltIn(plan.labs.map(({ lab }) => lab));
    const all = withDialects(candidatesOf(submissions, join(options.out, "submissions"), protocol), roster);
    const signal = interruptSignal();
    const shard = shardFrom(options.shard);
    const part = shardOf(all, shard);
    const tested = await gradeClass(part, plan, options, confinement, signal);
    if (tested === undefined) return EXIT.unknown;
    const settings = courseSettings();
    const worth = assignment.worth(settings.grading.labs);
    const attributed = attribute(assignment.judged(tested, part), submissions, { late, roster, worth });
    const { grades, absent } = attributed;
    const of = shard.of === 1 ? undefined : `${shard.number}/${shard.of}`;
    const provenance = provenanceOf(all, plan, graderKit(), { late, shard: of, settings, hunt: assignment.hunt });
    const code = tellGrades({ grades, absent, provenance }, options);
    tellRoster(attributed);
    const means = { out: options.out, atOnce: chooseJobs(options.jobs), confinement, signal };
    const drawn = await drawTimelines(grades, pages, means);
    writeReports(grades, options.out, pages);
    if (options.anonymous) writeAnonymous(grades, options.out);
    for (const name of formats) writeFormat(name, grades, options.out, context);
    if (options.gradebook !== undefined) writeGradebook(options.gradebook, grades, options);
    if (options.compare !== undefined) tellChanges(grades, provenance, options.compare);
    const isVerified =
      options.verify === undefined || (await verified(part, tested, plan, options, confinement, signal));
    return worstOf([code, drawn, isVerified ? EXIT.pass : EXIT.unknown]);
  } finally {
    lock.release();
  }
}

function writeAnonymous(grades: readonly Grade[], out: string): void {
  const folder = join(out, "anonymous");
  writeReports(withoutNames(grades), folder, { showHidden: false, isAnonymous: true });
  say(line`The report without names: ${shownLine(join(folder, "report.html"))}`);
}

async function gradeClass(
  all: readonly Candidate[],
  plan: Plan,
  options: GradeOptions,
  confinement: Confinement,
  signal: AbortSignal,
): Promise<Grade[] | undefined> {
  const executor = await executorFor(all.length, options, confinement, signal);
  const told = new GradingProgress(all.length * plan.labs.length);
  const means = meansFrom(all, plan, options);
  const before = doneBefore(all, plan, means);
  if (before > 0)
    sayAside(
      line`${before} of ${all.length * plan.labs.length} lab parts were graded before, and the command continues from there.`,
    );
  const graded = await gradeAll(all, plan, { ...means, ...executor, signal, done: told.done });
  told.clear();
  await executor.close();
  const grades = graded.filter((each) => each !== undefined);
  if (grades.length < all.length) {
    const rest = "The same command continues from here.";
    sayAside(line`Stopped after ${grades.length} of ${all.length} submissions. ${rest}`);
    return undefined;
  }
  return grades;
}

function meansFrom(
  all: readonly Candidate[],
  plan: Plan,
  options: GradeOptions,
): Pick<Means, "kit" | "journal" | "counts"> {
  const wanted = new Set(chosen(all, options.only));
  const kit = graderKit();
  const planned = all.flatMap((candidate) => plan.labs.map((lab) => planFor(candidate, lab)));
  const plans = new Map(planned.map((lab) => [groundHashOf(kit, lab), lab]));
  return {
    kit,
    journal: new Journal(join(options.out, "journal.jsonl"), { plans, labs }),
    counts: (name, lab) => !wanted.has(name) || !isWantedAgain(lab, options),
  };
}

/** A bar on a terminal, a line a lab part elsewhere. */
class GradingProgress {
  private readonly progress = progressOn(process.stderr, "lab parts");
  private count = 0;

  constructor(private readonly total: number) {}

  readonly done = (unit: Unit, isOld: boolean): void => {
    this.progress.update(++this.count, this.total);
    if (!isOld && !process.stderr.isTTY) sayAside(line`${this.count}/${this.total} ${lineOf(unit)}`);
  };

  clear(): void {
    this.progress.clear();
  }
}

/** Grades a sample once more, without the journal. @returns whether that came to its end, and every result was the same */
async function verified(
  all: readonly Candidate[],
  grades: readonly Grade[],
  plan: Plan,
  options: GradeOptions,
  confinement: Confinement,
  signal: AbortSignal,
): Promise<boolean> {
  const sample = sampleOf(all, countFrom(options.verify!, "--verify"));
  const executor = await executorFor(sample.length, { ...options, queue: undefined }, confinement, signal);
  const differing = await verify(sample, grades, plan, executor, signal);
  await executor.close();
  for (const { submission, lab, what } of displayed(differing)) say(line`${submission} ${lab}: ${what}`);
  const count = differing.length === 1 ? line`1 result differs` : line`${differing.length} results differ`;
  const whole = line`${sample.length} submissions graded again: ${count}.`;
  say(signal.aborted ? line`Interrupted while grading again: ${count} so far.` : whole);
  return differing.length === 0 && !signal.aborted;
}

/** `--force` grades all again, `--failed` what lost points; a fault or an unknown test is always tried again. */
function isWantedAgain(lab: LabGrade, { force = false, failed = false }: GradeOptions): boolean {
  return force || !isGraded({ labs: [lab] }) || (failed && lab.earned < lab.points);
}

export function lineOf({ submission, result, cost }: Unit): Shown {
  const { lab, status, earned, points, because = "" } = result;
  const what = status === "graded" ? line`${earned} of ${points} points` : line`${status}: ${shown(because)}`;
  const noted = result.tests.filter(({ note }) => note !== undefined).length;
  const also = noted === 0 ? "" : line`, ${count(noted, "test depends", "tests depend")} on the machine`;
  return line`${shownLine(submission)} ${shownLine(lab)}: ${what}${also} (${fixed(cost.cpuMs / 1_000, 1)} s of CPU)`;
}

export type PlanOptions = Pick<GradeOptions, "labs" | "salt" | "seeds" | "credit" | "runAll">;

export function planFrom({ labs, salt, seeds, credit, runAll = false }: PlanOptions): Plan {
  if (credit !== "all" && credit !== "fraction") {
    throw new UsageError(`--credit takes "all" (every seed must pass) or "fraction", not "${credit}".`);
  }
  const scenarios = chooseScenarios(labs === undefined ? [] : [labs]);
  const count = seeds === undefined || seeds === "grade" ? undefined : countFrom(seeds, "--seeds");
  const { key, phrase } = saltFrom(salt ?? process.env.RAFTLAB_SALT);
  const labPlans = planLabs(scenarios, { key, phrase, count }, credit as Credit);
  return { labs: labPlans, runsAll: runAll, salt: key && fingerprintOf(key) };
}

/** `2/8`; one of one by default. */
function shardFrom(text = "1/1"): { number: number; of: number } {
  const [, number, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).map(Number);
  if (!(number >= 1 && number <= of))
    throw new UsageError(`--shard takes a part of the class, such as 2/8, not "${text}".`);
  return { number, of };
}

function countFrom(text: string, option: string): number {
  const count = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (count < 1) throw new UsageError(`${option} takes a number, such as 20, not "${text}".`);
  return count;
}

/** @throws UsageError when another grader holds it */
function lockOf(out: string): Lock {
  try {
    return Lock.take(join(out, "lock"));
  } catch (error) {
    if (error instanceof LockedError) throw new UsageError(`${error.message}.`);
    throw error;
  }
}

/** The folder for grades. @throws UsageError where a file is in its place, or it can't be made */
export function makeOut(out: string): void {
  if (existsSync(out) && !statSync(out).isDirectory())
    throw new UsageError(`--out ${out} is a file. Name a folder that is empty or new.`);
  writeTyped(out, () => makeFolder(out));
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
  if (`${resolve(out)}/`.startsWith(`${resolve(folder)}/`)) {
    throw new UsageError(`--out ${out} is inside the folder of submissions. Name a folder outside of it.`);
  }
}

/** The submissions that are to be looked at again. */
function chosen(all: readonly Candidate[], only: readonly string[] | undefined): string[] {
  const names = all.map(({ name }) => name);
  const missing = only?.find((name) => !names.includes(name));
  if (missing !== undefined) {
    throw new UsageError(`There is no submission "${missing}". Did you mean ${nearest(missing, names)}?`);
  }
  return [...(only ?? names)];
}

function tellChanges(grades: readonly Grade[], provenance: Provenance, old: string): void {
  const before = gradesFileIn(old);
  for (const way of before.provenance === undefined ? [] : waysToDiffer(before.provenance, provenance))
    say(line`Graded with ${shown(way)}.`);
  const changes = compare(before.grades, grades);
  for (const { submission, before, after, because } of displayed(changes)) {
    say(line`${submission}: ${before ?? "no grade"} → ${after ?? "no grade"}`);
    for (const sentence of because) say(line`    ${sentence}`);
  }
  say(line`${changes.length} of ${grades.length} grades changed.`);
}
