/** A worker of a queue: it grades the lab parts that graders have added, and hands back what it can't finish. */
import type { Job } from "bullmq";
import pLimit from "p-limit";
import { once } from "node:events";
import { inScratchFolder } from "../../../base/platform/scratch-folder";
import { machineSentence } from "../../../base/machine-error";
import type { Done } from "../grader";
import type { LocalExecutor } from "../local";
import { stage } from "../../intake/staging";
import type { QueueAddress } from "./address";
import { queuesOf, type GradingJob } from "./job";
import { briefly, connect, packages, refusalTeller, type Tell } from "./redis";
import type { GraderKit } from "../grader-kit";

/** A worker that says nothing for so long is taken for dead, and its job is given to another, ms. */
const LOCK_MS = 30_000;
/** How often a job may lose its worker: machines are switched off, and nobody's grade hangs on it. */
const STALLED_MAX = 20;

type Executor = Pick<LocalExecutor, "check" | "execute" | "close">;

export interface WorkerMeans {
  kit: GraderKit;
  /** Lab parts at a time. */
  atOnce: number;
  /** Makes what grades on this machine. It gives up at the signal that it gets. */
  executorFor(signal: AbortSignal): Executor;
  signal: AbortSignal;
  tell: Tell;
}

/**
 * Grades lab parts from the queue until the signal. It takes none before the machine has passed the control run.
 * @throws UsageError when there is no Redis at the address
 * @throws MachineFault when a control run fails, or the system's error, such as a full disk; the worker's jobs are back in the
 * queue then
 */
export async function work(address: QueueAddress, means: WorkerMeans): Promise<void> {
  const redis = await connect(address, means.tell);
  const shift = new Shift(means);
  try {
    await shift.executor.check();
    const options = {
      connection: redis,
      concurrency: means.atOnce,
      lockDuration: LOCK_MS,
      stalledInterval: LOCK_MS / 2,
      maxStalledCount: STALLED_MAX,
    };
    const workers = queuesOf(means.kit).map(
      (name) => new (packages().bull.Worker)<GradingJob, Done>(name, (job, token) => shift.take(job, token), options),
    );
    const refused = refusalTeller(address, means.tell);
    for (const worker of workers) worker.on("error", refused);
    means.tell(`Waiting for lab parts from ${address.shown}, ${means.atOnce} at a time. Ctrl-C ends this.`);
    await shift.ended();
    // A job that isn't handed back by then returns to the queue when its lock runs out.
    await briefly(Promise.all(workers.map((worker) => worker.close())));
  } finally {
    shift.executor.close();
    redis.disconnect();
  }
  shift.throwIfBroken();
}

/** The time from a worker's start until it is told to end, or its machine fails. */
class Shift {
  readonly executor: Executor;
  private readonly broken = new AbortController();
  private readonly signal: AbortSignal;
  /** By job. After Redis has lost a job and the grader has added it again, a worker can get the same job twice. */
  private readonly underWay = new Map<string, Promise<Done | undefined>>();
  /** Holds for the jobs of all queues together. */
  private readonly limit: pLimit.Limit;

  constructor(private readonly means: WorkerMeans) {
    this.limit = pLimit(means.atOnce);
    this.signal = AbortSignal.any([means.signal, this.broken.signal]);
    this.executor = means.executorFor(this.signal);
  }

  async ended(): Promise<void> {
    if (!this.signal.aborted) await once(this.signal, "abort");
  }

  throwIfBroken(): void {
    this.broken.signal.throwIfAborted();
  }

  /** @throws Error whose message is what the grader is told, after the job's last attempt */
  async take(job: Job<GradingJob, Done>, token: string | undefined): Promise<Done> {
    const id = `${job.queueName} ${job.id}`;
    const grading =
      this.underWay.get(id) ?? this.limit(() => this.grade(job.data)).finally(() => this.underWay.delete(id));
    this.underWay.set(id, grading);
    const done = await grading;
    if (done !== undefined) return done;
    // This costs the job none of its attempts.
    await job.moveToWait(token);
    throw new (packages().bull.WaitingError)();
  }

  /** @returns `undefined` if the shift has ended, or ends because of this job */
  private async grade(job: GradingJob): Promise<Done | undefined> {
    if (this.signal.aborted) return undefined;
    try {
      return await inScratchFolder((impl) => this.gradeIn(impl, job));
    } catch (error) {
      if (machineSentence(error) === undefined) throw error;
      this.broken.abort(error);
      return undefined;
    }
  }

  private async gradeIn(
    impl: string,
    { submission, hash, files, problem, lab, earlier }: GradingJob,
  ): Promise<Done | undefined> {
    stage(files, impl);
    const done = await this.executor.execute({ name: submission, hash, impl, notes: [], problem }, lab, earlier);
    if (done === undefined) return undefined;
    if (done.result.status === "fault") throw new Error(done.result.because);
    this.means.tell(`${submission} ${lab.lab}: ${done.result.earned} of ${done.result.points} points`);
    return done;
  }
}
