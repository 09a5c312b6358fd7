/** What a kind of extra run is, and the allowances that several kinds make for a program. */
import type { Bootable } from "../engine/runtime/mailbox";
import { isEndless, type EventData, type EventOf, type TraceEvent } from "../engine/trace/event";
import { EXTENSIONS_MAX } from "../run/limits";
import type { Plan, Stage } from "../run/plan";
import type { RunOptions } from "../run/run-options";
import type { Playback } from "./steps/playback";

export interface ExtraPlan extends Plan {
  /** Whether the run puts a heavy load on the servers, such as very many commands. */
  isHeavy?: boolean;
  /** Set if the run plays a list of steps. */
  playback?: Playback;
}

/** Returns the plan with what this kind adds to it. It is unchanged if the run isn't of this kind. */
export type Kind = (plan: ExtraPlan, options: RunOptions, program: Bootable["program"]) => ExtraPlan;

/** Once the leaders have accepted this many commands in all, a repair of a log may exceed a budget. */
const MANY_COMMANDS = 40;

/** Under a heavy load, a correct program applies an entry at least this often. */
const PROGRESS_WITHIN_US = 2_000_000;

export function withExcuse(plan: ExtraPlan, excuse: Plan["excuses"][number]): ExtraPlan {
  const { setting, excuses } = plan;
  // A run that may exceed a budget may also print too much.
  return { ...plan, setting: { ...setting, dropsExcessPrints: true }, excuses: [...excuses, excuse] };
}

/** A leader that repairs a log once for each command of a burst may exceed a budget, but holds no elections. */
export function withBursts(plan: ExtraPlan): ExtraPlan {
  return withExcuse(plan, (runaway, { trace }) => {
    if (runaway.kind !== "overrun" || runaway.budget === "terms") return false;
    return trace.events.filter((event) => event.kind === "started" && event.isLeader).length >= MANY_COMMANDS;
  });
}

/** Under a heavy load, a wasteful program may exceed any budget. One that has stopped applying entries is stuck. */
export function withHeavyLoad(plan: ExtraPlan, { onProgress }: RunOptions): ExtraPlan {
  // The run gets all its extra CPU time up front. The prints that it drops take time too, but don't count as events.
  for (let i = 0; !plan.isHeavy && i < EXTENSIONS_MAX; i++) onProgress?.();
  return withExcuse({ ...plan, isHeavy: true }, (runaway, { cluster, trace }) => {
    const isProgress = ({ kind, atUs }: TraceEvent): boolean =>
      (kind === "apply" || kind === "step") && atUs > cluster.nowUs - PROGRESS_WITHIN_US;
    return runaway.kind === "overrun" && trace.events.some(isProgress);
  });
}

/**
 * Lets a client give up if an outage has lasted longer than the course allows. A test's own script never has such
 * outages.
 *
 * @param hasBegun whether the extra faults have begun
 */
export function withLongOutages(plan: ExtraPlan, hasBegun = (_: Stage) => true): ExtraPlan {
  const mayGiveUp = plan.scenario.abilities?.mayGiveUp;
  if (mayGiveUp === undefined) return plan;
  const end: Plan["end"] = (data, stage) => {
    const { events } = stage.trace;
    const { hasOwnMessages, answersRequiredSinceUs, nowUs } = stage.cluster;
    const operation = hasOwnMessages && hasBegun(stage) && operationEndedBy(data, events);
    return operation && mayGiveUp(events, operation, answersRequiredSinceUs ?? nowUs)
      ? "finished"
      : plan.end?.(data, stage);
  };
  return { ...plan, end };
}

/** Returns the operation that a client ends by returning, exiting or panicking. A client that is stuck ends nothing. */
function operationEndedBy(
  data: EventData,
  events: readonly TraceEvent[],
): Pick<EventOf<"ok">, "server" | "operation"> | undefined {
  if (data.kind === "ok") return data;
  if (data.kind !== "throw" || isEndless(data.error) || data.error.halt === "deadlock") return undefined;
  const { server } = data;
  const last = events.findLast((event) => (event.kind === "invoke" || event.kind === "ok") && event.server === server);
  return last?.kind === "invoke" ? last : undefined;
}
