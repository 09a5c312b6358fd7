import { blackouts, LEADER_WITHIN_MS, repartition, type Clerk, type Cluster, type ScenarioContext } from "raftlab/kit";
import { anotherServes } from "./cluster-steps";

/**
 * The clients' workload. It has a fixed number of operations, so that a run's cost is predictable.
 *
 * If clients worked for a span of time instead, the cost would depend on the program's speed, and removing one client's
 * fault would shift all the others.
 */
export interface Workload {
  clerks: number;
  /** The number of operations per clerk. */
  operations: number;
  /** The number of keys that the clerks share, or `"own"` to give each clerk its own key. */
  keys: "own" | number;
  /** The longest pause before an operation. The default is 10 ms. */
  thinkMs?: number;
  /**
   * The fractions of gets and puts, in parts per million: 450,000 and 50,000 by default. The other operations are
   * appends.
   */
  getPpm?: number;
  putPpm?: number;
}

const THINK_MS = 10;
const GET_PPM = 450_000;
const PUT_PPM = 50_000;

/**
 * Runs a workload while `meanwhile` injects faults. `meanwhile` must leave all servers healthy, because all remaining
 * operations must then complete. At the end, a new leader takes over, and all keys are read again.
 */
export async function workload(
  context: ScenarioContext,
  work: Workload,
  meanwhile?: (clerks: readonly Clerk[]) => Promise<void>,
): Promise<void> {
  const clerks = await context.clients.several(work.clerks);
  const workers = clerks.map((clerk, i) => new ClientWork(context, work, clerk, i));
  const ended = Promise.all(workers.map((worker) => worker.run()));
  await meanwhile?.(clerks);
  for (const worker of workers) await worker.demandAnswers();
  await ended;
  await anotherServes(context, clerks[0]);
  await readBack(context, clerks, workers);
}

/** Reads every key once, using the first client that accessed it. */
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

/** One planned operation of a client. */
interface PlannedOperation {
  thinkMs: number;
  op: "get" | "put" | "append";
  key: string;
}

/**
 * One client's operations. They are chosen up front, so that one client's timing doesn't affect another's random
 * choices.
 */
class ClientWork {
  readonly keys: readonly string[];
  private readonly steps: readonly PlannedOperation[];
  private done = 0;
  private written = 0;

  constructor(
    private readonly context: ScenarioContext,
    private readonly work: Workload,
    private readonly clerk: Clerk,
    private readonly number: number,
  ) {
    const { keys, operations } = work;
    this.keys = keys === "own" ? [`key-${number}`] : Array.from({ length: keys }, (_, i) => `key-${i}`);
    this.steps = Array.from({ length: operations }, () => this.draw());
  }

  /** Runs the operations one after another, each after its pause. */
  async run(): Promise<void> {
    for (const step of this.steps) {
      await this.context.cluster.sleep(step.thinkMs);
      await this.operate(step);
      this.done++;
    }
  }

  /** Checks that each pending or remaining operation completes in time. */
  async demandAnswers(): Promise<void> {
    const { cluster, clients } = this.context;
    while (this.done < this.steps.length) {
      const before = this.done;
      await clients.answered(this.clerk);
      await cluster.waitUpTo(this.steps[before].thinkMs + 1, () => this.done > before);
    }
  }

  private draw(): PlannedOperation {
    const { rng } = this.context.cluster;
    const { thinkMs = THINK_MS, getPpm = GET_PPM, putPpm = PUT_PPM } = this.work;
    const draw = rng.int(0, 999_999);
    const op = draw < getPpm ? "get" : draw < getPpm + putPpm ? "put" : "append";
    return { thinkMs: rng.int(0, thinkMs), op, key: rng.pick(this.keys) };
  }

  private async operate({ op, key }: PlannedOperation): Promise<void> {
    if (op === "get") await this.clerk.get(key);
    else await this.clerk[op](key, `(${this.number}.${++this.written})`);
  }
}

/**
 * The faults begin after this many entries. Partitions may stop all progress, and the servers must have something to
 * forget.
 */
const ENTRIES_BEFORE = 3;

/**
 * Partitions come and go, and meanwhile all servers crash at once, `times` times. The partitions also separate
 * `clerks`.
 */
async function partitionsAndBlackouts(cluster: Cluster, times: number, clerks: readonly number[] = []): Promise<void> {
  const hasApplied = (id: number): boolean => cluster.server(id).applied >= ENTRIES_BEFORE;
  await cluster.reach("the first operations are applied", () => cluster.servers.some(hasApplied), LEADER_WITHIN_MS);
  await Promise.all([repartition(cluster, { rounds: 3, lastMs: [400, 1_200], clerks }), blackouts(cluster, times)]);
}

/** Five clients work on two keys during the partitions and crashes. */
export async function workloadUnderFaults(context: ScenarioContext): Promise<void> {
  const work = { clerks: 5, operations: 12, keys: 2, thinkMs: 400 };
  await workload(context, work, () => partitionsAndBlackouts(context.cluster, 2));
}

/** Fifteen clients work on random keys during the partitions and crashes. The partitions also separate the clients. */
export async function splitWorkloadUnderFaults(context: ScenarioContext): Promise<void> {
  const work = { clerks: 15, operations: 6, keys: 4, thinkMs: 700, putPpm: 150_000 };
  const idsOf = (clerks: readonly { id: number }[]): number[] => clerks.map(({ id }) => id);
  await workload(context, work, (clerks) => partitionsAndBlackouts(context.cluster, 1, idsOf(clerks)));
}

/** Clients work while all servers crash at once, twice. By default, five clients share two keys. */
export function workloadUnderBlackouts(
  context: ScenarioContext,
  work: Workload = { clerks: 5, operations: 12, keys: 2, thinkMs: 200 },
): Promise<void> {
  return workload(context, work, () => blackouts(context.cluster, 2));
}
