/** The runner of the playground: it has workers in place of processes. */
import pLimit from "p-limit";
import type { Program } from "../engine/realm/program";
import { GivenUp, KitFault } from "../base/fault";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import { assets } from "./assets";
import type { FromRunner, ToRunner } from "./messages";
import { startWorker } from "./start-worker";
import type { Runner } from "../run/runner";

/** Workers that have nothing to do. A new one would have to learn again which functions matter: half of the first suite's time. */
const spare: Worker[] = [];

/** Starts workers before anybody waits for them. */
export function startRunners(count: number): void {
  while (spare.length < count) spare.push(startWorker(assets().worker, "runner"));
}

/** Runs one submission in up to `jobs` workers, which live from run to run, and then serve the next submission. */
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
      const worker = this.idle.pop() ?? this.hire();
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

  /** What is under way runs to its end, and doesn't count. Only the page ends workers. */
  close(): void {
    this.isClosed = true;
    spare.push(...this.idle.splice(0));
  }

  private hire(): Worker {
    const { worker: script, quickjs, kit } = assets();
    const worker = spare.pop() ?? startWorker(script, "runner");
    tell(worker, { kind: "load", program: this.program, inside: kit["/.raftlab/inside.js"], quickjs });
    return worker;
  }
}

function tell(worker: Worker, message: ToRunner): void {
  worker.postMessage(message);
}
