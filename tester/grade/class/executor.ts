/** Chooses where lab parts run: in child processes, or on the workers of a queue. */
import { hostname } from "node:os";
import { resolve } from "node:path";
import type { GraderContext } from "../execute/grader";
import type { Candidate } from "../candidate/candidate";
import { graderKit, type GraderKit } from "../execute/grader-kit";
import { LocalExecutor } from "../execute/local";
import { queueAddress } from "../execute/queue/redis";
import { patienceFor, QueueExecutor } from "../execute/queue/executor";
import type { Confinement } from "../../run/sandbox/sandbox";
import type { Listener } from "../listener";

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

export type Executor = Pick<GraderContext, "atOnce" | "execute"> & { close(): Promise<void> };

export async function executorFor(
  candidates: readonly Candidate[],
  { options, confinement, signal, listener }: ExecutorContext,
): Promise<Executor> {
  if (options.queue !== undefined)
    return queueExecutor(options.queue, options, graderKit(candidates), signal, listener);
  const { jobs: atOnce, timeoutMs } = options;
  // In a small class, each submission gets several child processes, so that no core is idle.
  const jobs = Math.max(1, Math.floor(atOnce / candidates.length));
  const local = new LocalExecutor({ jobs, timeoutMs, confinement, signal });
  const execute: GraderContext["execute"] = (candidate, lab, _key, earlier) => local.execute(candidate, lab, earlier);
  return { atOnce, execute, close: async () => local.close() };
}

async function queueExecutor(
  url: string,
  { out, env, timeoutMs }: ExecutorOptions,
  kit: GraderKit,
  signal: AbortSignal,
  listener: Listener,
): Promise<Executor> {
  const address = queueAddress(url, env.RAFTLAB_QUEUE_PASSWORD);

  const queue = await QueueExecutor.open(address, kit, signal, listener.note, patienceFor(timeoutMs));
  // Collecting a result removes it, so two graders must not share a job. Job keys therefore include the hostname and
  // folder.
  const grader = `${hostname()}\n${resolve(out)}`;
  const execute: GraderContext["execute"] = (candidate, lab, key, earlier) =>
    queue.execute(candidate, lab, `${grader}\n${key}`, earlier);
  // Queue all jobs at once. The workers decide how many run in parallel.
  return { atOnce: Infinity, execute, close: () => queue.close() };
}
