/** The pool of run/child/pool.ts, with workers in the place of processes: the build of the playground puts it there. */
import pLimit from "p-limit";
import type { Program } from "../engine/realm/program";
import { GivenUp, KitFault } from "../base/fault";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import { assets } from "./assets";
import type { FromRunner, ToRunner } from "./messages";
import { startWorker } from "./start-worker";

/** Workers that have nothing to do. A new one would have to learn again which functions matter: half of the first suite's time. */
const spare: Worker[] = [];

/** Starts workers before anybody waits for them. */
export function startRunners(count: number): void {
  while (spare.length < count) spare.push(startWorker(assets().worker, "runner"));
}

/** Runs one submission in up to `jobs` workers, which live from run to run, and then serve the next submission. */
export class Pool {
  private readonly limit: pLimit.Limit;
  private readonly idle: Worker[] = [];
  private isClosed = false;

  constructor(
    private readonly program: Program,
    jobs: number | pLimit.Limit,
  ) {
    this.limit = typeof jobs === "number" ? pLimit(jobs) : jobs;
  }

  /** A further pool for the same program that takes turns with this one, and can be closed by itself. */
  beside(): Pool {
    return new Pool(this.program, this.limit);
  }

  /**
   * Does one run, as soon as its turn comes. `begins` is called when it comes.
   * @throws GivenUp when the pool was closed meanwhile
   */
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
