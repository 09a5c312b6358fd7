/** The playground's `Runner`, which uses web workers instead of child processes. */
import pLimit from "p-limit";
import type { Program } from "../engine/realm/program";
import { GivenUp, KitFault } from "../base/fault";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import { assets } from "./assets";
import type { FromRunner, ToRunner } from "./messages";
import { startWorker } from "./start-worker";
import type { Runner } from "../run/runner";

/** Idle workers. They are reused because a new worker spends half of its first suite on JIT warm-up. */
const spare: Worker[] = [];

export function startRunners(count: number): void {
  while (spare.length < count) spare.push(startWorker(assets().worker, "runner"));
}

/** Runs one submission in up to `jobs` workers. The workers are reused across runs and submissions. */
export class WorkerPool implements Runner {
  private readonly limit: pLimit.Limit;
  private readonly idle: Worker[] = [];
  private isClosed = false;

  constructor(
    private readonly program: Program,
    jobs: number | pLimit.Limit,
  ) {
    this.limit = typeof jobs === "number" ? pLimit(jobs) : jobs;
  }

  beside(): Runner {
    return new WorkerPool(this.program, this.limit);
  }

  run(request: RunRequest, begins?: () => void): Promise<RunReply> {
    return this.limit(async () => {
      if (this.isClosed) throw new GivenUp();
      begins?.();
      const worker = this.idle.pop() ?? this.startRunner();
      const answer = await new Promise<FromRunner>((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<FromRunner>) => resolve(data);
        worker.onerror = ({ message }) => reject(new KitFault(message));
        tell(worker, { kind: "run", request: { ...request, protocol: this.program.protocol } });
      });
      (this.isClosed ? spare : this.idle).push(worker);
      if (this.isClosed) throw new GivenUp();
      if (answer.kind === "fault") throw new KitFault(answer.text);
      return answer.reply;
    });
  }

  /** Releases the workers. Runs in progress finish, but their results are discarded. Only the page can kill a worker. */
  close(): void {
    this.isClosed = true;
    spare.push(...this.idle.splice(0));
  }

  private startRunner(): Worker {
    const { worker: script, quickjs, kit } = assets();
    const worker = spare.pop() ?? startWorker(script, "runner");
    tell(worker, { kind: "load", program: this.program, inside: kit["/.raftlab/inside.js"], quickjs });
    return worker;
  }
}

function tell(worker: Worker, message: ToRunner): void {
  worker.postMessage(message);
}
