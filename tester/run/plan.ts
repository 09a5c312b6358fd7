/**
 * What a simulation is told to play. A test's own run needs only its scenario. Each kind of extra run adds its script,
 * the budgets that it excuses, and its end (extra-runs/kinds.ts).
 */
import type { Scenario } from "../course/scenario";
import type { ClusterEngine, ClusterOptions } from "../engine/cluster/cluster";
import type { Edits } from "../engine/trace/edits";
import type { EventData, TraceEvent } from "../engine/trace/event";
import type { Trace } from "../engine/trace/trace";

/** What a plan may see and use of the simulation that plays it. */
export interface Stage {
  readonly cluster: ClusterEngine;
  readonly trace: Trace;
  readonly isOver: boolean;
  /** The virtual time at which the plan's script took over from the scenario, if it did. The script sets it. */
  takenOverAtUs: number | undefined;
  record(data: EventData): void;
  /** Calls `act` as soon as event number `n` is recorded. */
  atEvent(n: number, act: () => void): void;
  /** Boots the servers, and runs them until `body` ends or a law is violated. */
  drive(body: Scenario["body"]): Promise<void>;
}

export interface Plan {
  scenario: Scenario;
  edited: Edits;
  /** Why this run can't be played. It then has no verdict. */
  refusal?: string | undefined;
  /** Events of an earlier run, which the trace starts with. They are judged, but not played. */
  past?: readonly TraceEvent[];
  /** Overrides the cluster's options. */
  setting?: Partial<ClusterOptions>;
  /** The names of the laws and demands that aren't checked. */
  skippedChecks?: readonly string[];
  /** Whether the monitor of progress watches the whole run. It always judges the script's waits. */
  isMonitored?: boolean;
  /** Deadlines that expire at this time or later are extended. */
  overtimeFromUs?: number;
  /** Plays the run. By default, the scenario's own script does. */
  script?(stage: Stage): Promise<void>;
  /** Whether the script may throw. The run then ends, and its history is still checked. */
  mayThrow?: boolean;
  /** Each says whether an exceeded budget or an endless loop may be the tester's doing. The run is then cut short. */
  excuses: readonly ((runaway: EventData, stage: Stage) => boolean)[];
  /** Says whether the run ends without failing, in place of this event. A run that is cut short gets a warning. */
  end?(data: EventData, stage: Stage): "finished" | "cut short" | undefined;
  /** Called if the run ends in one of those ways. */
  onEarlyEnd?(): void;
}
