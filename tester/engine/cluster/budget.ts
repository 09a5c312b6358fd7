/**
 * Counts the work that each server does, such as timers, messages and printed lines, and ends the run if it exceeds a
 * budget.
 */
import { EFFECT_COUNT_MAX } from "../runtime/wire";
import type { NodeId } from "../trace/event";
import type { Recorder } from "../trace/trace";

/** A limit on what one server may do. */
interface Allowance {
  limit: number;
  /** The quantity that is counted, and the period over which it is counted. */
  unit: string;
}

/**
 * Deterministic limits on a server's work (docs/students/debugging.md), which stop a runaway program at the same event
 * on every machine. Most limits are about twenty times the usage of the busiest correct program, which has a 1 ms
 * ticker and sends one RPC per entry.
 */
export const BUDGETS = {
  timers: {
    limit: 20_000,
    unit: "timers set within one second of virtual time",
  },
  calls: {
    limit: 10_000,
    unit: "calls sent within one second of virtual time",
  },
  bytes: {
    limit: 200_000_000,
    unit: "bytes sent within one second of virtual time",
  },
  effects: {
    limit: EFFECT_COUNT_MAX,
    unit: "messages, saves and timers within one second of virtual time",
  },
  logs: {
    limit: 5_000,
    unit: "lines printed within one second of virtual time",
  },
  logBytes: {
    limit: 4_000_000,
    unit: "characters printed within one second of virtual time",
  },
  // A correct server enters about five terms a second while it has no leader.
  terms: {
    limit: 100,
    unit: "changes of term within one second of virtual time",
  },
  // The trace keeps every save and message, so this limit stops the run before it runs out of memory. It counts all
  // servers together.
  volume: {
    limit: 300_000_000,
    unit: "bytes saved or sent in requests in one run",
  },
  // Stops an endless series of cheap events. The watchdog would stop it too, but at a different event on each machine.
  events: {
    limit: 200_000,
    unit: "events in one run",
  },
} as const satisfies { [name: string]: Allowance };

/** The budgets that count a whole run. */
export const RUN_BUDGETS: readonly string[] = ["events", "volume"];

/**
 * The number of RPCs per second at which a server with no commands counts as busy. Heartbeats and elections need under
 * 140. Timers don't count: many correct programs tick every millisecond, which no other server notices. A busy program
 * can still pass, though slowly. If it fails a test, the report says that it was busy, and the remaining tests are
 * skipped. No verdict depends on this number.
 */
export const STORM_PER_SECOND = 500;

export interface BusySecond {
  second: number;
  timers: number;
  calls: number;
}

export type BudgetName = keyof typeof BUDGETS;

/** The budgets that each server has for itself. */
type MeteredName = Exclude<BudgetName, "volume">;

/** Counts one server's usage of one budget. */
class BudgetMeter {
  spent = 0;
  /** The most that `spent` has been. */
  peak = 0;
  private readonly limit: number;

  constructor(
    private readonly name: BudgetName,
    private readonly budget: Budget,
  ) {
    this.limit = BUDGETS[name].limit;
  }

  allows(amount: number, nowUs: number): boolean {
    return amount + (nowUs >= this.budget.secondEndsUs ? 0 : this.spent) <= this.limit;
  }

  /** Adds `amount` to the usage. Exceeding the limit is recorded once, and ends the run. */
  spend(amount: number, nowUs: number): void {
    if (nowUs >= this.budget.secondEndsUs) this.budget.beginSecond(nowUs);
    const before = this.spent;
    this.spent = before + amount;
    if (this.spent > this.peak) this.peak = this.spent;
    if (this.spent > this.limit && before <= this.limit) this.budget.overrun(this.name);
  }
}

/** Tracks one server's usage. Events are counted over the whole run, and everything else per second of virtual time. */
export class Budget implements Record<MeteredName, BudgetMeter> {
  readonly timers = new BudgetMeter("timers", this);
  readonly calls = new BudgetMeter("calls", this);
  readonly bytes = new BudgetMeter("bytes", this);
  readonly effects = new BudgetMeter("effects", this);
  readonly logs = new BudgetMeter("logs", this);
  readonly logBytes = new BudgetMeter("logBytes", this);
  readonly terms = new BudgetMeter("terms", this);
  readonly events = new BudgetMeter("events", this);
  secondEndsUs = 0;
  private readonly earlierBusySeconds: BusySecond[] = [];

  constructor(
    private readonly server: NodeId,
    private readonly record: Recorder,
  ) {}

  beginSecond(nowUs: number): void {
    this.earlierBusySeconds.push(...this.currentBusySecond());
    this.secondEndsUs = (Math.floor(nowUs / 1_000_000) + 1) * 1_000_000;
    const { timers, calls, bytes, effects, logs, logBytes, terms } = this;
    for (const meter of [timers, calls, bytes, effects, logs, logBytes, terms]) meter.spent = 0;
  }

  overrun(name: BudgetName): void {
    const { limit, unit } = BUDGETS[name];
    this.record({ kind: "overrun", server: this.server, budget: name, limit, unit, hint: "" });
  }

  /** Memory isn't counted here, because its use depends on the engine. */
  outOfMemory(limitMb: number): void {
    const unit = "MB of memory";
    this.record({ kind: "overrun", server: this.server, budget: "memory", limit: limitMb, unit, hint: "" });
  }

  /** The seconds so far in which the server sent at least {@link STORM_PER_SECOND} RPCs. */
  get busy(): readonly BusySecond[] {
    return [...this.earlierBusySeconds, ...this.currentBusySecond()];
  }

  private currentBusySecond(): BusySecond[] {
    const timers = this.timers.spent;
    const calls = this.calls.spent;
    return calls >= STORM_PER_SECOND ? [{ second: this.secondEndsUs / 1_000_000 - 1, timers, calls }] : [];
  }
}

/** Returns the highest usage of each budget by any of these nodes. */
export function peaksOf(budgets: readonly Budget[]): Record<MeteredName, number> {
  const names = Object.keys(BUDGETS).filter((name) => name !== "volume") as MeteredName[];
  const peaks = names.map((name) => [name, Math.max(0, ...budgets.map((budget) => budget[name].peak))]);
  return Object.fromEntries(peaks) as Record<MeteredName, number>;
}
