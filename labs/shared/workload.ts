import type { Clerk, ScenarioContext } from "raftlab/kit";
import { anotherServes } from "./change-of-leader";

/** What clients do: a fixed number of operations, so that a run's cost is known. */
export interface Workload {
  clerks: number;
  /** The number of operations of each clerk. */
  operations: number;
  /** `"own"` gives each clerk its own key. A number gives them so many keys to share. */
  keys: "own" | number;
  /** The longest pause before an operation; 10 by default. */
  thinkMs?: number;
  /** The shares of gets and puts; 450,000 and 50,000 by default. The other operations are appends. */
  getPpm?: number;
  putPpm?: number;
}

const THINK_MS = 10;
const GET_PPM = 450_000;
const PUT_PPM = 50_000;

/**
 * Clients work while `meanwhile` causes faults. It must leave all servers healthy, because every remaining operation
 * must then be answered. At the end another leader takes over, and all keys are read once more.
 */
export async function workload(
  stage: ScenarioContext,
  work: Workload,
  meanwhile?: (clerks: readonly Clerk[]) => Promise<void>,
): Promise<void> {
  const clerks = await stage.clients.several(work.clerks);
  const workers = clerks.map((clerk, i) => new ClientWork(stage, work, clerk, i));
  const ended = Promise.all(workers.map((worker) => worker.run()));
  await meanwhile?.(clerks);
  for (const worker of workers) await worker.demandAnswers();
  await ended;
  await anotherServes(stage, clerks[0]);
  await readBack(stage, clerks, workers);
}

/** Every key is read once, each by the first client that has used it. */
async function readBack(
  { clients }: ScenarioContext,
  clerks: readonly Clerk[],
  workers: readonly ClientWork[],
): Promise<void> {
  const read = new Set<string>();
  for (const [i, { keys }] of workers.entries()) {
    for (const key of keys.filter((key) => !read.has(key))) {
      read.add(key);
      await clients.get(clerks[i], key);
    }
  }
}

/** What a client does next. */
interface Step {
  thinkMs: number;
  op: "get" | "put" | "append";
  key: string;
}

/** One client's operations. They are drawn in advance, so that one client's fate changes no other client's draws. */
class ClientWork {
  readonly keys: readonly string[];
  private readonly steps: readonly Step[];
  private done = 0;
  private written = 0;

  constructor(
    private readonly stage: ScenarioContext,
    private readonly work: Workload,
    private readonly clerk: Clerk,
    private readonly number: number,
  ) {
    const { keys, operations } = work;
    this.keys = keys === "own" ? [`own ${number}`] : Array.from({ length: keys }, (_, i) => `key ${i}`);
    this.steps = Array.from({ length: operations }, () => this.draw());
  }

  /** Runs one operation after another, as fast as the service answers. */
  async run(): Promise<void> {
    for (const step of this.steps) {
      await this.stage.cluster.sleep(step.thinkMs);
      await this.operate(step);
      this.done++;
    }
  }

  /** Demands that each open or remaining operation is answered in time. */
  async demandAnswers(): Promise<void> {
    const { cluster, clients } = this.stage;
    while (this.done < this.steps.length) {
      const before = this.done;
      await clients.answered(this.clerk);
      await cluster.waitUpTo(this.steps[before].thinkMs + 1, () => this.done > before);
    }
  }

  private draw(): Step {
    const { dice } = this.stage.cluster;
    const { thinkMs = THINK_MS, getPpm = GET_PPM, putPpm = PUT_PPM } = this.work;
    const draw = dice.int(0, 999_999);
    const op = draw < getPpm ? "get" : draw < getPpm + putPpm ? "put" : "append";
    return { thinkMs: dice.int(0, thinkMs), op, key: dice.pick(this.keys) };
  }

  private async operate({ op, key }: Step): Promise<void> {
    if (op === "get") await this.clerk.get(key);
    else await this.clerk[op](key, `(${this.number}.${++this.written})`);
  }
}
