/**
 * The grader's side of the Redis queue that spreads a class's grading over worker machines, one job for each lab part
 * of each submission. The grader owns the list of pending lab parts, and Redis holds only a copy. The grader polls
 * Redis, collects the finished jobs, and adds the missing ones.
 *
 * The grader, the workers and Redis may therefore all restart. A killed worker's jobs go to another worker within a
 * minute, and Redis keeps uncollected results for at least a week. A worker takes jobs only from a grader with the same
 * versions.
 */
import { sha256 } from "../../../base/platform/sha256";
import type { Job, JobsOptions, JobType, Queue } from "bullmq";
import type { Redis } from "ioredis";
import { describeFault } from "../../../run/suite/suite";
import { readStagedFiles } from "../../candidate/stage";
import type { FinishedPart } from "../grader";
import type { StagedSubmission } from "../../candidate/staged-submission";
import type { LabPlan } from "../../plan";
import { planMismatch } from "../journal";
import type { EarlierResult } from "../reuse";
import { doneSchema } from "../../result";
import { faultGrade, faultedUnit } from "../unit";
import {
  type QueueAddress,
  awaitBriefly,
  connect,
  inMinutes,
  loadQueuePackages,
  PATIENCE_MS,
  makeRedisErrorReporter,
  type ReportMessage,
} from "./redis";
import { queueName, type GradingJob } from "./job";
import { versionsIn, type GraderKit } from "../grader-kit";

const POLL_EVERY_MS = 250;
/** How often the grader checks that a worker is connected. */
const COUNT_WORKERS_EVERY_MS = 10_000;
/** How long Redis keeps a result that no grader collects, in seconds. */
const RESULT_RETENTION_S = 7 * 24 * 3_600;
/**
 * The limit on earlier results in a job. Only this submission's results are sent: those of a class would be too large.
 */
const EARLIER_MAX = 3;
const PATIENCE_MIN_MS = 120_000;
/** Node fires a longer timer at once. */
const TIMER_MAX_MS = 2 ** 31 - 1;

const JOB_OPTIONS: JobsOptions = {
  // A job is retried if it fails because of the machine or the kit.
  attempts: 3,
  removeOnComplete: { age: RESULT_RETENTION_S },
  removeOnFail: { age: RESULT_RETENTION_S },
};

const FINISHED_STATES: JobType[] = ["completed", "failed"];
const ALL_STATES: JobType[] = ["waiting", "active", "delayed", ...FINISHED_STATES];

interface WaitingJob {
  job: GradingJob;
  /** True if this grader added the job. Otherwise the job may be left over from an interrupted grader. */
  isEnqueued: boolean;
  settle(done: FinishedPart | undefined): void;
}

/** Returns how long to wait for progress: time for every attempt at a lab part, and for replacing a dead worker. */
export function progressTimeoutFor(timeoutMs: number): number {
  return Math.min(Math.max(4 * timeoutMs, PATIENCE_MIN_MS), TIMER_MAX_MS);
}

export class QueueExecutor {
  private readonly waiting = new Map<string, WaitingJob>();
  private readonly timers: NodeJS.Timeout[];
  private readonly reportRedisError: (error: unknown) => void;
  /**
   * Fires when the queue has made no progress for too long. It is independent of polling, which hangs while Redis does.
   */
  private readonly watchdog: NodeJS.Timeout;
  /** The jobs that workers have started, including those of other graders, which may be ahead in the queue. */
  private readonly started = new Set<string>();
  /** Why the grader stopped waiting, if it has. */
  private fault: string | undefined;
  private isPolling = false;
  private hasNoWorkers = false;

  private constructor(
    private readonly queue: Queue<GradingJob, FinishedPart>,
    private readonly redis: Redis,
    address: QueueAddress,
    private readonly kit: GraderKit,
    private readonly signal: AbortSignal,
    private readonly report: ReportMessage,
    patienceMs: number,
  ) {
    this.reportRedisError = makeRedisErrorReporter(address, report);
    // The connection already reports its errors.
    queue.on("error", () => undefined);
    const noProgress = `The queue at ${address.shown} made no progress for ${inMinutes(patienceMs)}. Check Redis and the workers, and run the same command again.`;
    this.watchdog = setTimeout(() => this.failAll(noProgress), patienceMs);
    this.timers = [
      this.watchdog,
      setInterval(() => void this.poll(), POLL_EVERY_MS),
      setInterval(() => void this.countWorkers(), COUNT_WORKERS_EVERY_MS),
    ];
    signal.addEventListener("abort", () => this.cancelAll());
  }

  /**
   * @param patienceMs how long to wait while no job starts and no result arrives
   * @throws UsageError if it can't connect to Redis
   */
  static async open(
    address: QueueAddress,
    kit: GraderKit,
    signal: AbortSignal,
    report: ReportMessage,
    patienceMs = PATIENCE_MS,
  ): Promise<QueueExecutor> {
    const redis = await connect(address, report);
    const queue = new (loadQueuePackages().bull.Queue)<GradingJob, FinishedPart>(queueName(kit), { connection: redis });
    const executor = new QueueExecutor(queue, redis, address, kit, signal, report, patienceMs);
    await executor.countWorkers();
    return executor;
  }

  /**
   * @param key identifies the job, so that a restarted grader can find it again
   * @param earlier results for the same plan, newest first
   * @returns undefined if it was canceled; the job stays in the queue, and the next grader collects its result
   */
  async execute(
    staged: StagedSubmission,
    lab: LabPlan,
    key: string,
    earlier: readonly EarlierResult[] = [],
  ): Promise<FinishedPart | undefined> {
    const { name: submission, hash, problem } = staged;
    if (this.signal.aborted) return undefined;
    if (this.fault !== undefined) return faultedUnit(lab, this.fault);
    const read = readStaged(staged);
    if ("fault" in read) return faultedUnit(lab, read.fault);
    const own = earlier.filter(({ isOwn }) => isOwn).slice(0, EARLIER_MAX);
    const job: GradingJob = { submission, hash, files: read.files, problem, lab, earlier: own };
    const id = sha256([key]);
    this.watchdog.refresh();
    return new Promise((settle) => this.waiting.set(id, { job, isEnqueued: false, settle }));
  }

  async close(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    await awaitBriefly(this.queue.close());
    this.redis.disconnect();
  }

  private cancelAll(): void {
    for (const { settle } of this.waiting.values()) settle(undefined);
    this.waiting.clear();
  }

  /** Ends every wait without a grade. The jobs stay in the queue, so the next grader can collect their results. */
  private failAll(fault: string): void {
    if (this.waiting.size === 0) return;
    this.fault = fault;
    this.report(fault);
    for (const { job, settle } of this.waiting.values()) settle(faultedUnit(job.lab, fault));
    this.waiting.clear();
  }

  private async noteStarted(): Promise<void> {
    const before = this.started.size;
    for (const id of await this.queue.getRanges(["active"], 0, -1)) this.started.add(id);
    if (this.started.size > before) this.watchdog.refresh();
  }

  private async countWorkers(): Promise<void> {
    const count = await awaitBriefly(this.queue.getWorkersCount());
    // Some Redis servers don't allow listing their clients.
    if (count === undefined) return;
    const versions = versionsIn(this.kit).join(" and ");
    const needs =
      versions === ""
        ? "this kit and this major version of Node"
        : `this kit, this major version of Node and ${versions}`;
    if (count === 0 && !this.hasNoWorkers)
      this.report(`No worker with ${needs} is connected. Start one: raftlab worker --queue URL`);
    this.hasNoWorkers = count === 0;
  }

  private async poll(): Promise<void> {
    if (this.isPolling || this.waiting.size === 0) return;
    this.isPolling = true;
    try {
      await this.collectFinished();
      await this.addMissing();
      await this.noteStarted();
    } catch (error) {
      // No job is lost, because the next poll works from the grader's own list of pending jobs.
      this.reportRedisError(error);
    } finally {
      this.isPolling = false;
    }
  }

  /** Collects results. It lists all finished jobs, because a partial list might contain only other graders' jobs. */
  private async collectFinished(): Promise<void> {
    for (const id of await this.queue.getRanges(FINISHED_STATES, 0, -1)) {
      const waiter = this.waiting.get(id);
      const job = waiter && (await this.queue.getJob(id));
      if (waiter === undefined) continue;
      // If the job has lost its record, or failed under an earlier grader, just remove it, so that `addMissing` queues
      // it again.
      if (job?.finishedOn !== undefined && (waiter.isEnqueued || job.returnvalue !== null)) {
        this.waiting.delete(id);
        this.watchdog.refresh();
        waiter.settle(validateResult(job, waiter.job.lab));
      }
      await this.queue.remove(id);
    }
  }

  /** Adds the jobs that are new, and those that Redis has lost. */
  private async addMissing(): Promise<void> {
    const waiters = [...this.waiting];
    const queuedIds = new Set(await this.queue.getRanges(ALL_STATES, 0, -1));
    for (const [jobId, waiter] of waiters.filter(([id]) => !queuedIds.has(id))) {
      // If Redis still has the job's record although no list holds it, `add` would do nothing.
      await this.queue.remove(jobId);
      await this.queue.add("lab part", waiter.job, { ...JOB_OPTIONS, jobId });
      waiter.isEnqueued = true;
    }
  }
}

/** Returns the files of a submission, or why they can't be read. */
function readStaged(staged: StagedSubmission): Pick<GradingJob, "files"> | { fault: string } {
  try {
    return { files: readStagedFiles(staged) };
  } catch (error) {
    return { fault: describeFault(error) };
  }
}

/** Returns a worker's result after validating it against the plan. */
function validateResult(job: Job<GradingJob, FinishedPart>, lab: LabPlan): FinishedPart {
  const done = doneSchema.safeParse(job.returnvalue);
  const mismatch = done.success ? planMismatch(done.data.result, lab) : undefined;
  if (done.success && mismatch === undefined) return done.data;
  const fault = job.failedReason ?? `a worker's result is invalid (${mismatch ?? "it has the wrong format"})`;
  return { result: faultGrade(lab, fault), cost: { cpuMs: 0, wallMs: 0, attempts: job.attemptsMade } };
}
