/**
 * `raftlab worker`: grades the lab parts that graders have put into a Redis queue, and returns unfinished jobs to the
 * queue.
 */
import type { Job } from "bullmq";
import pLimit, { type LimitFunction } from "p-limit";
import { once } from "node:events";
import { inScratchFolder } from "../../../base/platform/scratch-folder";
import { MachineError } from "../../../base/fault";
import { describeMachineError } from "../../../base/machine-error";
import type { FinishedPart } from "../grader";
import type { LocalExecutor } from "../local";
import { stageFiles } from "../../candidate/stage";
import {
  type QueueAddress,
  awaitBriefly,
  connect,
  inMinutes,
  limitOutages,
  loadQueuePackages,
  PATIENCE_MS,
  makeRedisErrorReporter,
  type ReportMessage,
} from "./redis";
import { queueNamesForWorker, type GradingJob } from "./job";
import type { GraderKit } from "../grader-kit";

/** A worker that is silent for this long is presumed dead, and another worker gets its job. */
const LOCK_MS = 30_000;
/**
 * How often a job may be requeued after its worker dies. It is high, so that machine shutdowns don't leave a job
 * ungraded.
 */
const STALLED_MAX = 20;

type WorkerExecutor = Pick<LocalExecutor, "check" | "execute" | "close">;

interface WorkerContext {
  kit: GraderKit;
  atOnce: number;
  /** Creates the local executor, which stops when `signal` aborts. */
  executorFor(signal: AbortSignal): WorkerExecutor;
  signal: AbortSignal;
  report: ReportMessage;
  /** How long to wait for Redis to come back. */
  patienceMs?: number | undefined;
}

/**
 * Grades lab parts from the queue until the signal aborts. It starts only after a control run, of a known correct
 * program, has shown that this machine can grade.
 *
 * @throws UsageError if it can't connect to Redis
 * @throws MachineError if a control run fails or Redis stays down, or a system error; its jobs return to the queue
 */
export async function work(address: QueueAddress, context: WorkerContext): Promise<void> {
  const redis = await connect(address, context.report);
  const runner = new JobRunner(context);
  const { patienceMs = PATIENCE_MS } = context;
  const outage = `Redis at ${address.shown} has been unreachable for ${inMinutes(patienceMs)}. Start the worker again when it is back.`;
  limitOutages(redis, patienceMs, () => runner.machineFailure.abort(new MachineError(outage)));
  try {
    await runner.executor.check();
    const options = {
      connection: redis,
      concurrency: context.atOnce,
      lockDuration: LOCK_MS,
      stalledInterval: LOCK_MS / 2,
      maxStalledCount: STALLED_MAX,
    };
    const workers = queueNamesForWorker(context.kit).map(
      (name) =>
        new (loadQueuePackages().bull.Worker)<GradingJob, FinishedPart>(
          name,
          (job, token) => runner.take(job, token),
          options,
        ),
    );
    const reportRedisError = makeRedisErrorReporter(address, context.report);
    for (const worker of workers) worker.on("error", reportRedisError);
    context.report(`Waiting for lab parts from ${address.shown}, ${context.atOnce} at a time. Press Ctrl-C to stop.`);
    if (!runner.signal.aborted) await once(runner.signal, "abort");
    // A job that isn't released in time goes back to the queue when its lock expires.
    const isRedisDown = redis.status !== "ready";
    await awaitBriefly(Promise.all(workers.map((worker) => worker.close(isRedisDown))));
  } finally {
    runner.executor.close();
    redis.disconnect();
  }
  runner.machineFailure.signal.throwIfAborted();
}

/** Runs a worker's jobs until the worker is stopped or its machine fails. */
class JobRunner {
  readonly executor: WorkerExecutor;
  readonly machineFailure = new AbortController();
  readonly signal: AbortSignal;
  /** The jobs in progress. If Redis loses a job and the grader adds it again, a worker can receive it twice. */
  private readonly inProgress = new Map<string, Promise<FinishedPart | undefined>>();
  /** One concurrency limit for all queues. */
  private readonly limit: LimitFunction;

  constructor(private readonly context: WorkerContext) {
    this.limit = pLimit(context.atOnce);
    this.signal = AbortSignal.any([context.signal, this.machineFailure.signal]);
    this.executor = context.executorFor(this.signal);
  }

  /** @throws Error if the job fails; the grader receives the message after the job's last attempt */
  async take(job: Job<GradingJob, FinishedPart>, token: string | undefined): Promise<FinishedPart> {
    const id = `${job.queueName} ${job.id}`;
    const grading =
      this.inProgress.get(id) ?? this.limit(() => this.grade(job.data)).finally(() => this.inProgress.delete(id));
    this.inProgress.set(id, grading);
    const done = await grading;
    if (done !== undefined) return done;
    // Return the job to the queue. This doesn't use up one of its attempts.
    await job.moveToWait(token);
    throw new (loadQueuePackages().bull.WaitingError)();
  }

  /** @returns undefined if the worker is stopping, either on request or because a job hit a machine error */
  private async grade(job: GradingJob): Promise<FinishedPart | undefined> {
    if (this.signal.aborted) return undefined;
    try {
      return await inScratchFolder((impl) => this.gradeIn(impl, job));
    } catch (error) {
      if (describeMachineError(error) === undefined) throw error;
      this.machineFailure.abort(error);
      return undefined;
    }
  }

  private async gradeIn(
    impl: string,
    { submission, hash, files, problem, lab, earlier }: GradingJob,
  ): Promise<FinishedPart | undefined> {
    stageFiles(files, impl);
    const done = await this.executor.execute({ name: submission, hash, impl, notes: [], problem }, lab, earlier);
    if (done === undefined) return undefined;
    if (done.result.isUnsupported) return done;
    if (done.result.status === "fault") throw new Error(done.result.because);
    this.context.report(`${submission} ${lab.lab}: ${done.result.earned} of ${done.result.points} points`);
    return done;
  }
}
