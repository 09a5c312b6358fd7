/**
 * Runs a class's tests, in child processes or on the workers of a queue. It skips each lab part whose result is already
 * in the journal, the file in the output folder that records finished lab parts.
 */
import { join, resolve } from "node:path";
import { counted } from "../../base/text/counted";
import type { RegradeOptions } from "../folder/regrading";
import { JOURNAL_FILE } from "../folder/outputs";
import {
  countReusableParts,
  gradeAll,
  groundHashOf,
  type GraderContext,
  withPreviews,
  sampleOf,
  verifyByRegrading,
} from "../execute/grader";
import type { StagedSubmission } from "../candidate/staged-submission";
import { graderKit, type GraderKit } from "../execute/grader-kit";
import { GradeJournal } from "../execute/journal";
import { planForSubmission, type GradingPlan } from "../plan";
import { type Grade, type LabGrade, isLabGraded } from "../result";
import { labNames } from "../../course/registry";
import type { Listener } from "../listener";
import { hostname } from "node:os";
import { LocalExecutor } from "../execute/local";
import { parseQueueAddress } from "../execute/queue/redis";
import { progressTimeoutFor, QueueExecutor } from "../execute/queue/executor";
import type { Confinement } from "../../run/sandbox/sandbox";

export interface ExecutorOptions {
  out: string;
  jobs: number;
  /** The time limit for each lab part. */
  timeoutMs: number;
  queue?: string | undefined;
  /** The environment may hold the salt, the queue's password, and a platform's data about the submission. */
  env: Readonly<NodeJS.ProcessEnv>;
}

export interface ExecutorContext {
  options: ExecutorOptions;
  confinement: Confinement;
  signal: AbortSignal;
  listener: Listener;
}

type Executor = Pick<GraderContext, "atOnce" | "execute"> & { close(): Promise<void> };

async function openExecutor(
  stagedSubmissions: readonly StagedSubmission[],
  context: ExecutorContext,
): Promise<Executor> {
  const { options, confinement, signal } = context;
  const { queue, jobs: atOnce, timeoutMs } = options;
  if (queue !== undefined) return openQueueExecutor(queue, graderKit(stagedSubmissions), context);
  // In a small class, each submission gets several child processes, so that no core is idle.
  const jobs = Math.max(1, Math.floor(atOnce / stagedSubmissions.length));
  const local = new LocalExecutor({ jobs, timeoutMs, confinement, signal });
  return { atOnce, execute: local.execute.bind(local), close: async () => local.close() };
}

async function openQueueExecutor(
  url: string,
  kit: GraderKit,
  { options: { env, timeoutMs }, signal, listener }: ExecutorContext,
): Promise<Executor> {
  const address = parseQueueAddress(url, env.RAFTLAB_QUEUE_PASSWORD);

  const queue = await QueueExecutor.open(address, kit, signal, listener.note, progressTimeoutFor(timeoutMs));
  // Collecting a result removes it, so two graders or attempts must not share a job. Job keys therefore include the
  // hostname and the folder of the files.
  const execute: GraderContext["execute"] = (staged, lab, earlier) => {
    const key = [hostname(), resolve(staged.impl), staged.hash, groundHashOf(kit, lab, staged)];
    return queue.execute(staged, lab, key.join("\n"), earlier);
  };
  // Queue all jobs at once. The workers decide how many run in parallel.
  return { atOnce: Infinity, execute, close: () => queue.close() };
}

/** Returns the grades before late penalties and adjustments, or undefined if the command was interrupted. */
export async function testClass(
  stagedSubmissions: readonly StagedSubmission[],
  plan: GradingPlan,
  regradeOptions: RegradeOptions,
  executorContext: ExecutorContext,
): Promise<Grade[] | undefined> {
  const { signal, listener } = executorContext;
  const context = prepareGraderContext(stagedSubmissions, plan, executorContext.options.out, regradeOptions);
  const executor = await openExecutor(stagedSubmissions, executorContext);
  const totalParts = stagedSubmissions.filter(({ open }) => open === undefined).length * plan.labs.length;
  const progress = listener.progress("lab parts");
  let count = 0;
  const done: GraderContext["done"] = (unit, isOld) => {
    progress.update(++count, totalParts);
    if (!isOld) listener.graded(unit, count, totalParts);
  };
  const reusableCount = countReusableParts(stagedSubmissions, plan, context);
  if (reusableCount > 0)
    listener.note(`${reusableCount} of ${totalParts} lab parts were already graded. Continuing from there.`);
  const graded = await gradeWithPreviews(
    stagedSubmissions,
    plan,
    { ...context, ...executor, signal, done },
    listener,
  ).finally(() => {
    progress.clear();
    return executor.close();
  });
  const grades = graded.filter((each) => each !== undefined);
  if (grades.length === stagedSubmissions.length) return grades;
  listener.note(
    `Stopped after ${grades.length} of ${stagedSubmissions.length} submissions. Run the same command to continue.`,
  );
  return undefined;
}

async function gradeWithPreviews(
  stagedSubmissions: readonly StagedSubmission[],
  plan: GradingPlan,
  context: GraderContext,
  listener: Listener,
): Promise<readonly (Grade | undefined)[]> {
  const grades = await gradeAll(stagedSubmissions, plan, context);
  if (plan.preview === undefined || !grades.every((each) => each !== undefined)) return grades;
  const progress = listener.progress("previews");
  const total = stagedSubmissions.filter(({ open }) => open === undefined).length * plan.preview.length;
  let count = 0;
  const done = (): void => progress.update(++count, total);
  return withPreviews(grades, stagedSubmissions, plan, { ...context, done }).finally(() => progress.clear());
}

/**
 * Opens the journal and decides which of its results may be reused. A result is filed under its "ground hash", a hash
 * of everything besides the submission that it depends on, such as the tester's version and the lab part's plan.
 * `counts` says whether a saved result may be reused.
 */
function prepareGraderContext(
  stagedSubmissions: readonly StagedSubmission[],
  plan: GradingPlan,
  out: string,
  regradeOptions: RegradeOptions,
): Pick<GraderContext, "kit" | "journal" | "counts"> {
  const kit = graderKit();
  const labs = [...plan.labs, ...(plan.preview ?? [])];
  const planned = stagedSubmissions.flatMap((staged) =>
    labs.map((lab) => ({ staged, lab: planForSubmission(staged, lab) })),
  );
  const plans = new Map(planned.map(({ staged, lab }) => [groundHashOf(kit, lab, staged), lab]));
  const ground = { plans, labs: labNames() };
  const journal = new GradeJournal(join(out, JOURNAL_FILE), ground);
  if (regradeOptions.compare !== undefined && journal.size === 0)
    journal.importFrom(join(regradeOptions.compare, JOURNAL_FILE), ground);
  return { kit, journal, counts: (name, lab) => !shouldRegrade(name, lab, regradeOptions) };
}

/**
 * --only limits --failed and --force to some submissions, and by itself implies --force. Ungraded parts are always
 * retried.
 */
function shouldRegrade(name: string, lab: LabGrade, { force = false, failed = false, only }: RegradeOptions): boolean {
  if (!isLabGraded(lab)) return true;
  if (only !== undefined && !only.includes(name)) return false;
  return force || (failed ? lab.earned < lab.points : only !== undefined);
}

/**
 * Regrades a sample of the class without the journal.
 *
 * @returns whether the regrading finished and every result matched
 */
export async function verifySample(
  { stagedSubmissions, tested }: { stagedSubmissions: readonly StagedSubmission[]; tested: readonly Grade[] },
  plan: GradingPlan,
  size: number,
  executorContext: ExecutorContext,
): Promise<boolean> {
  const { signal, listener } = executorContext;

  const sample = sampleOf(stagedSubmissions, size);
  const executor = await openExecutor(sample, {
    ...executorContext,
    options: { ...executorContext.options, queue: undefined },
  });
  const differing = await verifyByRegrading(sample, tested, plan, executor, signal);
  await executor.close();
  for (const { submission, lab, what } of differing) listener.result(`${submission} ${lab}: ${what}`);
  const count = counted(differing.length, "result differs", "results differ");
  const summary = `${counted(sample.length, "submission")} graded again: ${count}.`;
  listener.result(signal.aborted ? `Verification was interrupted: ${count} so far.` : summary);
  return differing.length === 0 && !signal.aborted;
}
