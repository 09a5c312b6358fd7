/** The playground's `Runner`, which uses web workers instead of child processes. */
import pLimit, { type LimitFunction } from "p-limit";
import type { Program } from "../engine/runtime/program";
import { GivenUp, KitError } from "../base/fault";
import { tokenOf } from "../course/token";
import { ENDLESS_EVENT } from "../laws/endless-event";
import { inspectionOf } from "../run/suite/inspector";
import type { Runner } from "../run/runner";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import type { Assets, FromRunner, ToRunner } from "./messages";
import { startWorker } from "./start-worker";

/** Idle workers. They are reused because a new worker spends half of its first suite on JIT warm-up. */
const spare: Worker[] = [];

/** Workers with a run. Nothing else refers to them, and a browser may collect a worker that it takes for idle. */
const busy = new Set<Worker>();

export function startRunners(script: string, count: number): void {
  while (spare.length < count) spare.push(startWorker(script, "runner"));
}

/** What the pools of one program share. */
interface Shared {
  /**
   * Starts at one run, and allows `jobs` once a run has ended. If the program is stuck in a loop, only one worker then
   * counts its steps, which is faster: WebKit always claims at least four cores.
   */
  limit: LimitFunction;
  /** The inspected replays of the runs that ended in an endless loop, by token. */
  loops: Map<string, RunReply>;
}

/** Runs one submission in up to `jobs` workers. The workers are reused across runs and submissions. */
export class WorkerPool implements Runner {
  private readonly idle: Worker[] = [];
  private isClosed = false;

  private constructor(
    private readonly program: Program,
    private readonly assets: Assets,
    private readonly jobs: number,
    private readonly shared: Shared,
  ) {}

  /** Its workers all load the program at once. */
  static start(program: Program, assets: Assets, jobs: number): WorkerPool {
    const pool = new WorkerPool(program, assets, jobs, { limit: pLimit(1), loops: new Map() });
    while (spare.length > 0 && pool.idle.length < jobs) pool.idle.unshift(pool.startRunner());
    return pool;
  }

  /** Returns another pool for the same program, which shares this pool's limit on jobs but is closed separately. */
  beside(): Runner {
    return new WorkerPool(this.program, this.assets, this.jobs, this.shared);
  }

  async run(request: RunRequest, onStart?: () => void): Promise<RunReply> {
    const { limit, loops } = this.shared;
    const inspected = request.inspects && loops.get(tokenOf(request));
    if (inspected) return inspected;
    return limit(async () => {
      if (this.isClosed) throw new GivenUp();
      onStart?.();
      const reply = await this.execute(request);
      const { outcome } = reply;
      if (outcome.violation?.law !== ENDLESS_EVENT) limit.concurrency = this.jobs;
      // The report will want this replay. In the queue, it would wait for other runs of the same slow loop.
      else if (!request.inspects)
        loops.set(tokenOf(outcome), await this.execute(inspectionOf(outcome), { isEndless: true }));
      return reply;
    });
  }

  /**
   * Releases the workers. Runs in progress finish, but their results are discarded. Only the page can kill a worker.
   */
  close(): void {
    this.isClosed = true;
    spare.push(...this.idle.splice(0));
  }

  private async execute(request: RunRequest, { isEndless = false } = {}): Promise<RunReply> {
    const worker = this.idle.pop() ?? this.startRunner();
    busy.add(worker);
    const answer = await new Promise<FromRunner>((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<FromRunner>) => resolve(data);
      worker.onerror = ({ message }) => reject(new KitError(message));
      const { protocol } = this.program;
      worker.postMessage({ kind: "run", request: { ...request, protocol }, isEndless } satisfies ToRunner);
    });
    busy.delete(worker);
    (this.isClosed ? spare : this.idle).push(worker);
    if (this.isClosed) throw new GivenUp();
    if (answer.kind === "fault") throw new KitError(answer.text);
    return answer.reply;
  }

  private startRunner(): Worker {
    const { worker: script, quickjs, kit } = this.assets;
    const worker = spare.pop() ?? startWorker(script, "runner");
    const inside = kit["/.raftlab/inside.js"];
    worker.postMessage({ kind: "load", program: this.program, inside, quickjs } satisfies ToRunner);
    return worker;
  }
}
