import { QueueError, work } from "../grade/queue";
import { graderKit } from "../grade/grader-kit";
import { EXIT } from "../run/outcome";
import { line, shown, shownLine } from "../text/shown";
import { chooseJobs } from "./choose";
import { confinementFrom } from "./confine";
import { secondsFrom } from "./executor";
import { interruptSignal } from "./interrupt";
import { say } from "./say";
import { UsageError } from "./usage";

/** Options of `raftlab worker`, as typed. */
export interface WorkerOptions {
  queue: string;
  jobs?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
}

/** `raftlab worker --queue redis://…`: grades what a grader put into the queue, until Ctrl-C. @returns the exit code */
export async function worker({ queue, jobs, timeout, sandbox, memory }: WorkerOptions): Promise<number> {
  const atOnce = chooseJobs(jobs);
  const { confinement, notice } = confinementFrom(sandbox, memory);
  const signal = interruptSignal();
  say(line`Waiting for lab parts from ${shownLine(queue)}, ${atOnce} at a time. Ctrl-C ends this.`);
  if (notice !== undefined) say(shown(notice));
  const conditions = { jobs: 1, timeoutMs: secondsFrom(timeout) * 1_000, confinement, signal };
  try {
    await work(queue, graderKit(), atOnce, conditions, (text) => say(shown(text)));
  } catch (error) {
    if (error instanceof QueueError) throw new UsageError(error.message);
    throw error;
  }
  return EXIT.pass;
}
