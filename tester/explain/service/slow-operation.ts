/** Finds where slow operations spend their time, by following each one backward from its return, message by message. */
import { sumBy } from "../../base/sum";
import type { TraceEvent, NodeId } from "../../engine/trace/event";
import type { Turn } from "../../engine/trace/turns";
import type { Cited } from "../finding";
import { isKind, maxBy } from "../search-lists";
import type { ServiceOperation, ServiceRun } from "./service-run";

/** A speed test measures at least this many operations. */
const MEASURED = 20;

/**
 * A time in which an operation went no further until a timer fired. `from` is the last message that its node had
 * received.
 */
interface Delay {
  hit: Stage;
  from: TraceEvent;
  fire: Turn["trigger"];
  operation: ServiceOperation;
}

/** What happens once the timer has fired: the clerk goes on, a leader sends the entry, or a server replies. */
export type Stage = "clerk" | "send" | "answer";

/** All figures are means for one operation. The kind says whose code to look at. */
export type SlowOperationFact = Cited & {
  kind: "many-requests" | "time-spent" | "sent-by-timer" | "timer-waited";
  durationMs: number;
  requests: number;
  /** The wait for a timer at the stage that loses most time. */
  wait: { node: NodeId; stage: Stage; lengthMs: number } | undefined;
};

/**
 * Follows an operation backward from its result, through the messages that caused each turn (a node's handling of one
 * event). It records a delay wherever a timer, rather than a message, started the turn.
 */
function findDelays(run: ServiceRun, operation: ServiceOperation): Delay[] {
  const { invoke, ok } = operation;
  const delays: Delay[] = [];
  let effect: TraceEvent | undefined = ok;
  for (let turn = run.turnOf(ok!); turn !== undefined && turn.trigger.n > invoke.n;) {
    const { trigger } = turn;
    if (trigger.kind === "fire") {
      const from = run.between(trigger.server, invoke.n - 1, trigger.n).findLast(isArrival);
      if (from === undefined) break;
      const stage = trigger.server === invoke.server ? "clerk" : effect?.kind === "send" ? "send" : "answer";
      if (stage !== "send" || !hasSentSince(run, invoke, trigger))
        delays.push({ hit: stage, from, fire: trigger, operation });
      turn = run.turnOf(from);
      continue;
    }
    effect = trigger.kind === "noreply" ? run.calls.get(trigger.call)?.send : run.sendingOf(trigger);
    turn = effect !== undefined && effect.n < trigger.n ? run.turnOf(effect) : undefined;
  }
  return delays;
}

/** Whether a server has sent any request between a clerk's first request and a timer. It may have had the entry. */
function hasSentSince(run: ServiceRun, invoke: ServiceOperation["invoke"], fire: Turn["trigger"]): boolean {
  const events = run.between(fire.server, invoke.n, fire.n);
  const arrival = events.findIndex((event) => event.kind === "deliver" && event.from === invoke.server);
  return events.slice(arrival + 1).some(isKind("send"));
}

function isArrival({ kind }: TraceEvent): boolean {
  return kind === "deliver" || kind === "return" || kind === "noreply" || kind === "invoke";
}

const lengthOf = ({ from, fire }: Delay): number => fire.atUs - from.atUs;

/**
 * Finds where the last operations spent their time. A fact about a timer lists in `at` the timer's
 * event and the arrival of the clerk's request.
 */
export function findSlowOperations(run: ServiceRun): SlowOperationFact[] {
  const operations = run.operations.filter(({ ok }) => ok !== undefined).slice(-MEASURED);
  if (operations.length === 0) return [];

  const byStage = Map.groupBy(
    operations.flatMap((each) => findDelays(run, each)),
    ({ hit }) => hit,
  );
  const delays = maxBy(byStage.values(), (ofStage) => sumBy(ofStage, lengthOf)) ?? [];
  const mean = (total: number) => Math.round((10 * total) / operations.length) / 10;
  const totalUs = sumBy(operations, ({ invoke, ok }) => ok!.atUs - invoke.atUs);
  const requests = sumBy(operations, ({ attempts }) => attempts.length);
  const { invoke, endedBy } = operations.at(-1)!;
  const last = delays.at(-1);
  const own = delays.filter(({ fire }) => fire.server === last?.fire.server);
  const wait = last && { node: last.fire.server, stage: last.hit, lengthMs: mean(sumBy(own, lengthOf) / 1_000) };
  const means = { durationMs: mean(totalUs / 1_000), requests: mean(requests), wait };
  // Many retries explain more than any timer.
  if (requests > 1.5 * operations.length)
    return [{ kind: "many-requests", ...means, nodes: [invoke.server], at: [(endedBy?.send ?? invoke).n] }];
  if (last === undefined) return [{ kind: "time-spent", ...means }];
  const at = [last.fire.n, (last.operation.endedBy?.arrival ?? last.from).n];
  return [{ kind: last.hit === "send" ? "sent-by-timer" : "timer-waited", ...means, nodes: [last.fire.server], at }];
}
