/**
 * Picks the turns (a node's handling of one event) that appear in the narrative of a counterexample, its account in
 * sentences. It leaves out pauses, and timers and timeouts that change nothing.
 *
 * In a trace, an RPC is four events: `send` and `deliver` for the request, and `answer` and `return` for the reply.
 * `noreply` means that the call failed, and `ok` that a clerk's operation returned.
 */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { isSpontaneous } from "../../engine/trace/timer-effects";
import { isTrigger, isTurn } from "../../engine/trace/turns";
import { parseVoterChange } from "../../engine/trace/voters";
import type { NarratedRun } from "./narrated-run";

/** An input or a fault at one node, and what the node does then. */
export interface Action {
  node: NodeId;
  cause: TraceEvent;
  effects: TraceEvent[];
}

const NARRATED_EFFECTS: readonly TraceEvent["kind"][] = ["state", "apply", "applySnapshot", "ok", "stall"];

/** Returns the actions that begin between two events. */
export function collectActions(run: NarratedRun, from: number, to: number): Action[] {
  const actions: Action[] = [];
  for (const action of run.items.flatMap(actionOf).filter(({ cause: { n } }) => n > from && n < to)) {
    const last = actions.at(-1);
    if (last !== undefined && shouldMerge(last, action)) last.effects.push(action.cause, ...action.effects);
    else if (shouldNarrate(run, action)) actions.push(action);
  }
  return actions;
}

/**
 * Converts a turn, or a lone event such as a crash, to an action. Returns [] for an item that concerns no node, and for
 * a pause. A `step` event counts only if the tester `slows` or `hastens` a server in it.
 */
function actionOf(item: NarratedRun["items"][number]): Action | [] {
  if (isTurn(item)) return { node: item.server, cause: item.trigger, effects: [...item.effects] };
  const node = item.kind === "step" ? (item.slows ?? item.hastens) : "server" in item ? item.server : undefined;
  return node === undefined || item.kind === "pause" ? [] : { node, cause: item, effects: [] };
}

export function eventsOfActions(actions: readonly Action[]): TraceEvent[] {
  return actions.flatMap(({ cause, effects }) => [cause, ...effects]);
}

/** Whether the node acted without input from outside, such as on its own timer. */
export function isUnprompted({ cause }: Action): boolean {
  return isTrigger(cause) && isSpontaneous(cause);
}

/**
 * Whether `next` should be merged into `last`. That is so for two commands in a row, because commands come in batches,
 * and for a timer, because many programs use one to finish their work on an input. A change of term or role always
 * starts a new action.
 */
function shouldMerge(last: Action, next: Action): boolean {
  if (last.node !== next.node || last.cause.kind === "kill" || next.effects.some(({ kind }) => kind === "state"))
    return false;
  return isUnprompted(next) || (isPlainCommand(last) && isPlainCommand(next));
}

function isPlainCommand({ cause }: Action): boolean {
  return cause.kind === "start" && parseVoterChange(cause.command) === undefined;
}

/** Returns an action's requests that will arrive late. */
export function delayedRequestsOf(run: NarratedRun, { effects }: Action): EventOf<"send">[] {
  return effects
    .filter((effect) => effect.kind === "send")
    .filter((send) => run.isLate(run.eventsOfCall("deliver", send)[0]));
}

/** Returns the effects that are worth a clause: the `NARRATED_EFFECTS`, and replies to other nodes. */
export function narratedEffects({ effects }: Action): TraceEvent[] {
  return effects.filter((each) =>
    each.kind === "answer" ? each.to !== each.server : NARRATED_EFFECTS.includes(each.kind),
  );
}

/**
 * Whether the run ends with this request or save, which must then have broken a law. Other requests and saves are too
 * many to narrate.
 */
export function isFinalSendOrSave(run: NarratedRun, event: TraceEvent): boolean {
  return (event.kind === "send" || event.kind === "save") && event === run.events.at(-1);
}

function shouldNarrate(run: NarratedRun, action: Action): boolean {
  const { cause, node } = action;
  const effects = narratedEffects(action);
  if (delayedRequestsOf(run, action).length > 0 || action.effects.some((each) => isFinalSendOrSave(run, each)))
    return true;
  // Every server boots once, so a first boot matters only if it does more than report a follower's state.
  if (cause.kind === "boot")
    return cause.incarnation > 1 || effects.some((effect) => effect.kind !== "state" || effect.isLeader);
  if (effects.length > 0) return true;
  if (cause.kind !== "noreply") return !isUnprompted(action);
  // A failed call matters if a clerk made it (clerks are numbered after the servers), or if the network dropped the
  // message.
  return node >= run.servers || run.eventsOfCall("lose", cause).some(({ why }) => why === "lost");
}
