/**
 * How a script waits for progress. It says what it waits for, and of whom. The monitor (laws/progress/monitor.ts) sets
 * the limit, and words a miss.
 */
import type { EventData, NodeId } from "../trace/event";
import type { LimitUse } from "./limit-uses";

/** The servers of the cluster or of one group, and its healthy majority. */
export interface HealthyGroup {
  servers: readonly NodeId[];
  members: readonly NodeId[];
}

/** What a script can wait for. laws/progress/limits.ts has the limit of each. */
export type Awaited =
  | "leader"
  | "same-term"
  | "calm"
  | "new command"
  | "catching up"
  | "answer"
  | "recovery"
  | "change of voters"
  | "handler";

/** What is missing when the time is up, and who is to blame. */
export type Shortfall = { servers: readonly NodeId[] } & (
  | { owed: string; index?: number; got?: string; isTie?: true | undefined; law?: string }
  | { leader: NodeId; term: number }
);

/** The monitor's clock for one wait. */
export interface Deadline {
  limitMs: number;
  dueUs: number;
  /** Returns how much of the limit a wait that ends now has used, if the page of performance shows that. */
  useAt(nowUs: number): LimitUse | undefined;
  /** Returns the event that fails the run. */
  report(shortfall: Shortfall): EventData;
}

/** What a script may ask the monitor. */
export interface ProgressView {
  /** Starts the clock of a wait. The script vouches that these groups stay healthy. */
  startClock(awaited: Awaited, groups: readonly HealthyGroup[], nowUs: number): Deadline;
  /** "S0 leads term 1; S0, S2 applied up to index 7" */
  describeStanding(servers: readonly NodeId[]): string;
  /** Whether it also judges the run between the waits. The members below concern only that. */
  readonly isWatching: boolean;
  /** Whether a requirement has been missed. */
  readonly isBreached: boolean;
  /** Returns a function that tells whether all that the servers owe right now is done, or no longer owed. */
  watchDebts(): () => boolean;
  /** Returns a function that tells, after `forMs` of idling, whether the servers seem about to miss a requirement. */
  watchDoubts(forMs: number): () => boolean;
  /** Servers that have been idle for this long have been judged. */
  readonly judgesWithinMs: number;
  /** Starts to judge a run whose faults so far were invisible. */
  begin(): void;
}

interface Waiter {
  readonly nowUs: number;
  readonly limitUses: { note(use: LimitUse): void };
  until(condition: () => boolean, withinMs: number): Promise<boolean>;
}

/** Something that the servers owe a script, from now on. */
export class Debt {
  constructor(
    private readonly cluster: Waiter,
    private readonly deadline: Deadline,
    private readonly record: (event: EventData) => void,
  ) {}

  get limitMs(): number {
    return this.deadline.limitMs;
  }

  get isOverdue(): boolean {
    return this.cluster.nowUs >= this.deadline.dueUs;
  }

  /** Waits until `isOver` holds. Returns false if the debt is overdue first. */
  wait(isOver: () => boolean): Promise<boolean> {
    const { cluster, deadline } = this;
    const notesEnd = (): boolean => {
      if (!isOver()) return false;
      const use = deadline.useAt(cluster.nowUs);
      if (use !== undefined) cluster.limitUses.note(use);
      return true;
    };
    return cluster.until(notesEnd, Math.max(0, deadline.dueUs - cluster.nowUs) / 1_000);
  }

  /** Fails the run. */
  miss(shortfall: Shortfall): void {
    this.record(this.deadline.report(shortfall));
  }
}
