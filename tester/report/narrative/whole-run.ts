/**
 * Chooses the events for the story of a short counterexample (a list of steps that reproduces a failure), which is told
 * whole, as the Raft paper tells its Figure 8. After the list comes the final check, in which the tester ends all
 * faults and waits for progress.
 */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { RunOutcome } from "../../run/outcome";
import type { TraceEvent } from "../../engine/trace/event";
import type { NarratedRun } from "./narrated-run";
import { FINAL_CHECK } from "../../engine/trace/steps";
import { findSituation } from "../../engine/trace/edit";
import { type Action, delayedRequestsOf, isUnprompted } from "./actions";
import { type Turn, isTurn, splitIntoTurns } from "../../engine/trace/turns";
import { findElectionWin, isPlainWin, isPartOfElection } from "./elections";
import { isKind } from "../../explain/search-lists";
import { parseVoterChange } from "../../engine/trace/voters";
import { isSpontaneous } from "../../engine/trace/timer-effects";
import { describeAbsentServers } from "../../explain/wording/absences";

/** Whether the run played a list of steps. The list may come from the run's token, or from a student's own test. */
export function isStepListRun({ skippedSteps }: RunOutcome): boolean {
  // Only such a run counts the steps that it skipped, even if the count is 0.
  return skippedSteps !== undefined;
}

/** Returns a warning about a pass in which steps were skipped, or nothing. */
export function describeSkippedSteps(run: RunOutcome | undefined): Shown[] {
  if (!run?.skippedSteps) return [];
  const steps = counted(run.skippedSteps, "step");
  return [line`  The tester skipped ${steps} that didn't apply, so this proves little.`];
}

const NARRATED_EFFECTS: readonly TraceEvent["kind"][] = ["state", "apply", "applySnapshot", "ok", "stall"];

/** Nobody reads a longer story to its end, so a longer list gets the story of any other run. */
const STEPS_MAX = 30;

export function findFinalCheck({ events }: NarratedRun): TraceEvent | undefined {
  return events.find((event) => event.kind === "step" && event.text === FINAL_CHECK);
}

/** Names the servers that stay out. Some checks end by cutting off and killing all of them, which doesn't count. */
export function describeFinalCheck({ events }: NarratedRun): string {
  const faults = events.filter(isKind("fault"));
  const kill = events.find(isKind("kill"));
  const end = kill ? (faults.find(({ verb }) => verb === "cut") ?? kill).n : events.length;
  const healthy = faults.find((fault) => fault.verb === "partition")?.sides[0][0] ?? 0;
  return `The faults end. ${describeAbsentServers(events, end - 1, healthy) ?? ""}`.trim();
}

/** Returns the events that begin the story's steps, and the requests that arrive late, unless they are too many. */
export function selectWholeRun(run: NarratedRun): TraceEvent[] | undefined {
  if (findSituation(run.run.edits)) return undefined;
  const end = findFinalCheck(run)?.n ?? Infinity;
  const told: Action[] = [];
  for (const action of run.items.flatMap(actionOf)) {
    if (action.cause.n > end || !isWorthTelling(run, action)) continue;
    while (told.length > 0 && isToldWith(run, told.at(-1)!, action)) told.pop();
    told.push(action);
  }
  return told.length > STEPS_MAX ? undefined : told.flatMap((each) => [each.cause, ...delayedRequestsOf(run, each)]);
}

/** Pauses aren't told, because the tester pauses every server whose timer comes due out of turn. */
function actionOf(item: Turn | TraceEvent): Action | [] {
  if (isTurn(item)) return { node: item.server, cause: item.trigger, effects: item.effects };
  const node = item.kind === "step" ? (item.slows ?? item.hastens) : item.kind === "crash" ? item.server : undefined;
  return node === undefined ? [] : { node, cause: item, effects: [] };
}

function isWorthTelling(run: NarratedRun, action: Action): boolean {
  const { cause, node, effects } = action;
  if (delayedRequestsOf(run, action).length > 0) return true;
  // Every server boots once, so a first boot matters only if it does more than report a follower's state.
  if (cause.kind === "boot")
    return (
      cause.incarnation > 1 || effects.some((each) => isNarrated(each) && (each.kind !== "state" || each.isLeader))
    );
  if (effects.some(isNarrated)) return true;
  if (cause.kind !== "noreply") return !isUnprompted(action);
  return node >= run.servers || run.eventsOfCall("lose", cause).some(({ why }) => why === "lost");
}

function isNarrated(effect: TraceEvent): boolean {
  return effect.kind === "answer" ? effect.to !== effect.server : NARRATED_EFFECTS.includes(effect.kind);
}

/** Whether the step of `next` tells the action before it too: a routine part of its election, or its request. */
function isToldWith(run: NarratedRun, before: Action, next: Action): boolean {
  if (delayedRequestsOf(run, before).length > 0 || findElectionWin(before)) return false;
  if (isPlainWin(run, next))
    return (
      !before.effects.some(isKind("apply", "applySnapshot")) && isPartOfElection(run, before, findElectionWin(next)!)
    );
  const { cause, effects } = next;
  const isPrompt = cause.kind === "return" && !run.isLate(cause) && !effects.some(isKind("ok"));
  return isPrompt && before.cause.kind === "deliver" && before.cause.call === cause.call && !!run.answerOf(cause);
}

/** Splits a counterexample into turns, and joins each follow-up to the last turn that is worth a sentence. */
export function joinFollowUps(events: readonly TraceEvent[]): (Turn | TraceEvent)[] {
  const items: (Turn | TraceEvent)[] = [];
  let last: Turn | undefined;
  for (const item of splitIntoTurns(events)) {
    if (isTurn(item) && last !== undefined && isFollowUp(last, item)) {
      last.effects.push(item.trigger, ...item.effects);
      continue;
    }
    items.push(item);
    if (!isTurn(item)) last = item.kind === "step" || item.kind === "crash" ? undefined : last;
    else if (!isSpontaneous(item.trigger) || item.effects.some(isNarrated)) last = item;
  }
  return items;
}

/** Commands come in batches, and many programs use a timer to finish their work on an input. */
function isFollowUp(last: Turn, next: Turn): boolean {
  const isCommand = ({ trigger }: Turn): boolean => trigger.kind === "start" && !parseVoterChange(trigger.command);
  if (last.server !== next.server || last.trigger.kind === "kill" || next.effects.some(isKind("state"))) return false;
  return isSpontaneous(next.trigger) || (isCommand(last) && isCommand(next));
}
