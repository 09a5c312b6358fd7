/**
 * Works out from a replay why a submission didn't do something, such as send a heartbeat or change a field. It finds
 * the condition or wait that blocked the action, and follows it back to the field behind it. The locators, which choose
 * the line that a failure report shows, share these helpers.
 *
 * A probe is an instrumented place in the source, and a hit is one recorded evaluation of it. An `Action` is a filter
 * over probes, and the targets are the probes that would take the action. A `NodeActivity` is what one node did between
 * two events.
 */
import type { Probe } from "../../engine/runtime/program";
import type { NodeId } from "../../engine/trace/event";
import type { AnnotatedHit, HandledMessage } from "../annotated-hit";
import { callerOf, callersOf, fieldsBehind, readsOf, writerOf } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { changedField } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import { isKind, maxBy } from "../search-lists";
import { findBlockingHit, callChain, distinctTurns } from "../stuck/blocking-hit";
import { findBlockingCondition } from "../stuck/conditions";
import { NodeActivity, type Wait } from "../stuck/node-activity";
import { blockingHitAt, precedes, endsCall, findBlockingWait, withPeersValues, type BlockingHit } from "../stuck/waits";
import { APPENDS, changes, READS_MESSAGE, TESTS, TIMERS, type Action } from "./actions";
import type { RunCursor } from "./run-cursor";
import { STATE_NAMES, type StatePart } from "./vocabulary";

/** Returns the activity of the cursor's first node, from the cursor's second event to its first. */
export function activityOf({ run, subject: { nodes, at } }: RunCursor): NodeActivity {
  return new NodeActivity(run, nodes[0], at.at(1) ?? at[0], at[0]);
}

/** Returns the activity of the cursor's first node, from an event to the end of the run. */
export function activityFrom({ run, subject }: RunCursor, n: number): NodeActivity {
  return new NodeActivity(run, subject.nodes[0], n, run.events.length - 1);
}

/**
 * Returns the condition that kept the cursor's turn (one server's handling of one event) from taking an action, at most
 * `depth` calls above it.
 */
export function whyNotHere(cursor: RunCursor, action: Action, depth = 2): BlockingHit | undefined {
  const { run, turn } = cursor;
  if (turn === undefined) return undefined;
  const levels = callChain(new NodeActivity(run, turn.server, turn.n, turn.n), cursor.probesOf(action)).slice(
    0,
    depth + 1,
  );
  const blockingHits = levels.flat().flatMap((target) => findBlockingCondition(run, [target], [turn]) ?? []);
  // The last of these conditions shows how close the turn came to the action.
  return cursor.matchingPass(maxBy(blockingHits, ({ position }) => position));
}

/**
 * Returns why the cursor's turn, which handled a message, left a part of the state as it was. If no condition in the
 * handler blocked the change, the handler has no code for it, so this returns its last check of the message.
 */
export function whyUnchanged(cursor: RunCursor, part: StatePart): AnnotatedHit | undefined {
  const { run, turn, names } = cursor;
  const blocking = whyNotHere(cursor, changes(part));
  const [field] = names.namesOf(part);
  const message = turn && findMessage(cursor, turn);
  const lastCheck = lastCheckOfMessage(cursor);
  if (lastCheck === undefined || field === undefined || message === undefined) return blocking;
  // Accept the condition only if it ran inside a function that reads the message. A loop that spins has a condition in
  // every turn, whatever the turn handles.
  const functionOf = ({ probe }: RecordedHit) => run.structure.functionAround(probe);
  const handlers = cursor.hits(READS_MESSAGE).map(functionOf);
  if (blocking && [blocking, ...callersOf(run, blocking)].some((hit) => handlers.includes(functionOf(hit))))
    return blocking;
  return { ...lastCheck, remark: { kind: "unchanged", server: lastCheck.turn.server, message, field } };
}

/** Returns the turn's last condition on a message, unless its function went on to hand the message to a channel. */
function lastCheckOfMessage(cursor: RunCursor): RecordedHit | undefined {
  const { run, turn } = cursor;
  const { structure, lines } = run;
  const reads = cursor.probesOf(READS_MESSAGE);
  const lastCheck = cursor
    .hits(TESTS)
    .findLast((test) => readsOf(run, test).some(({ probe }) => reads.includes(probe)));
  // A leading "?" marks a turn whose hits weren't all recorded.
  if (lastCheck === undefined || turn!.probed.startsWith("?")) return undefined;
  const usesChannel = ({ probe }: RecordedHit) =>
    structure.functionAround(probe) === structure.functionAround(lastCheck.probe) &&
    structure.textAt(probe).includes("<-");
  return lines.hitsOf(lastCheck.turn).slice(lastCheck.position).some(usesChannel) ? undefined : lastCheck;
}

/**
 * Returns what kept a node from taking an action during a period. If that is a condition on a field, returns what gave
 * the field its value.
 */
export function whyNot(cursor: RunCursor, action: Action, activity = activityOf(cursor)): BlockingHit | undefined {
  const peer = cursor.subject.nodes.at(1);
  // Winning an election sends heartbeats too, but a leader doesn't wait for another win. So the search for callers
  // stops at the code that makes a leader.
  const stop = action === APPENDS ? findLastElectionWin(cursor)?.probe : undefined;
  const chain = callChain(activity, cursor.probesOf(action), stop);
  const blocking = findBlockingHit(activity, chain, peer);
  if (blocking === undefined) return undefined;
  // A loop waits to be woken. It may have been woken already, and gone back to waiting without acting.
  if (blocking.kind === "signal" && peer === undefined)
    return findSkippedPass(cursor, blocking, chain.flat()) ?? blocking;
  if (blocking.kind !== "condition") return peer === undefined ? blocking : withPeersValues(activity, blocking, peer);
  // A condition blocked the action. Look for the reason behind it: a flag that is never reset, or a deadline that keeps
  // moving.
  return findStuckFlag(activity, blocking, peer) ?? findRenewal(cursor, activity, blocking) ?? blocking;
}

/** If a loop's last pass went back to its wait without reaching a target, returns the condition that sent it back. */
function findSkippedPass({ run }: RunCursor, wait: BlockingHit, targets: readonly Probe[]): BlockingHit | undefined {
  const outerFunction = run.structure.ownFunctionOf(wait.probe);
  const hits = run.lines
    .hitsOf(wait.turn)
    .filter(({ probe, position }) => position < wait.position && run.structure.ownFunctionOf(probe) === outerFunction);
  const wakeUpPosition = hits.findLastIndex(({ probe }) => probe === wait.probe);
  const pass = wakeUpPosition < 0 ? [] : hits.slice(wakeUpPosition).filter(({ probe }) => probe.line > wait.probe.line);
  const test = pass.findLast(({ probe }) => probe.kind === "test");
  if (test === undefined || pass.some(({ probe }) => targets.includes(probe))) return undefined;
  return { ...test, kind: "condition", remark: { kind: "skipped-pass", wait: wait.remark, test } };
}

function findLastElectionWin(cursor: RunCursor): RecordedHit | undefined {
  const won = cursor.on().atEnd.back("state", ({ isLeader }) => isLeader);
  return won.lastInTurn(changes("role"));
}

/**
 * If a boolean field decided a condition, as in `if (this.isSending) return`, returns what kept that field from being
 * reset.
 */
function findStuckFlag(
  activity: NodeActivity,
  blocking: BlockingHit,
  peer: NodeId | undefined,
): BlockingHit | undefined {
  const { run, structure } = activity;
  const flag = readsOf(run, blocking).at(-1);
  const flagWrite = flag?.result === "true" || flag?.result === "false" ? writerOf(run, flag) : undefined;
  if (flagWrite === undefined) return undefined;
  const resets = structure.writersOf(changedField(flagWrite.probe)).filter((probe) => probe !== flagWrite.probe);
  // The flag may have been set long before it mattered, and the check of the flag itself isn't the answer.
  const others = distinctTurns(activity.turnsSinceBoot, peer).flatMap(
    (turn) => findBlockingCondition(run, resets, [turn]) ?? [],
  );
  const cause =
    others.find(({ probe }) => probe !== blocking.probe) ?? findBlockingWait(activity, resets, activity.openWaits());
  return cause && { ...cause, remark: { kind: "stuck-flag", flag: flag!, test: blocking.probe, cause: cause.remark } };
}

/** Returns the fields behind some hits that aren't part of Figure 2's state, such as a deadline. */
function ownFieldsBehind({ run, names }: RunCursor, hits: readonly RecordedHit[]): string[] {
  return names.without(fieldsBehind(run, hits), ...(Object.keys(STATE_NAMES) as StatePart[]));
}

/**
 * If incoming messages keep changing a field that a condition depends on, such as an election deadline, returns the
 * call that last did so.
 */
function findRenewal(cursor: RunCursor, activity: NodeActivity, blocking: BlockingHit): BlockingHit | undefined {
  const { run } = activity;
  const isRenewal = ({ turn, probe }: RecordedHit) => !run.isRoutine(probe) && findMessage(cursor, turn) !== undefined;
  const writes = ownFieldsBehind(cursor, [blocking]).map((field) =>
    run.lastBefore(blocking, run.structure.writersOf(field), isRenewal),
  );
  const write = writes.find((each) => each !== undefined && each.turn.n > activity.from && each.turn !== blocking.turn);
  if (write === undefined) return undefined;
  const renewal = { field: changedField(write.probe)!, message: findMessage(cursor, write.turn)! };
  const check = { agoUs: blocking.turn.atUs - write.turn.atUs, test: blocking.probe };
  return { ...cursor.deciderOf(write)!, kind: "condition", remark: { kind: "renewed", ...renewal, ...check } };
}

/** Returns the message that began a turn, if one did. */
export function findMessage({ run, names }: RunCursor, { trigger, effects }: LoggedTurn): HandledMessage | undefined {
  if (trigger?.kind !== "deliver" && trigger?.kind !== "return") return undefined;
  const message = { from: trigger.from, method: run.calls.get(trigger.call)?.send.method ?? "" };
  if (trigger.kind === "return") return { ...message, kind: "reply" };
  const refusals = [...names.namesOf("verdict")].map((name) => `"${name}":false`);
  const isRefused = effects.some(
    (each) =>
      each.kind === "answer" && each.call === trigger.call && refusals.some((refusal) => each.reply.includes(refusal)),
  );
  return { ...message, kind: isRefused ? "refused-request" : "request" };
}

/**
 * The action of postponing an election: calls of a timer, or writes to a field on which the first election depended.
 */
export function timerResets(cursor: RunCursor): Action {
  const { run } = cursor;
  const campaign = cursor
    .at(run.events.find((event) => event.kind === "state" && event.term > 0)?.n)
    .first(changes("term"));
  const guards = [campaign, callerOf(run, campaign)].flatMap((hit) => cursor.guardOf(hit) ?? []);
  const fields = ownFieldsBehind(cursor, guards);
  return [
    (probe, names) => (fields.includes(changedField(probe)!) && !run.isRoutine(probe)) || TIMERS[0](probe, names),
  ];
}

/** Returns the first wait that began in the turn of the cursor's second event, and is still open at its first. */
export function findWaitOfRequest(cursor: RunCursor): AnnotatedHit | undefined {
  const activity = activityOf(cursor);
  const wait = activity.openWaits().find(({ turn }) => turn === cursor.earlier.turn);
  return wait && blockingHitAt(activity, wait);
}

/**
 * Explains a candidate that has a majority of votes but still waits for the other replies. Returns the wait that keeps
 * it from the code that makes a leader, or undefined if no reply is missing. The cursor's events are the arrival of the
 * deciding vote, and the request for that vote.
 */
export function findWaitAfterMajority(cursor: RunCursor): BlockingHit | undefined {
  const { run } = cursor;
  const activity = activityOf(cursor);
  const requests = activity.turns.flatMap(({ effects }) => effects.filter(isKind("send")));
  const missing = requests.filter(({ call }) => !activity.eventsSinceBoot.some((event) => endsCall(event, call)));
  const leaderWrites = cursor.probesOf(changes("role")).filter((probe) => /lead/i.test(run.structure.textAt(probe)));
  const targets = callChain(activity, leaderWrites.length > 0 ? leaderWrites : cursor.probesOf(APPENDS))
    .slice(0, 2)
    .flat();
  // These are the waits that ended in this turn, which report a result that starts with "-". If each peer has a task of
  // its own, the other tasks wait at the same place, and that is harmless.
  const ended = cursor.hits([({ kind }) => kind === "wait"]).filter(({ result }) => result.startsWith("-"));
  // A single task that asks one peer after another begins its next wait in this turn. That wait is at fault only if no
  // condition, such as a check of the vote count, blocked the win.
  const hasNoBlockingCondition = findBlockingCondition(run, targets, activity.turns.slice(0, 1)) === undefined;
  // A task whose last condition was false may have counted the votes, and then failed to wake the one that waits.
  const hasCounted = cursor.lastInTurn(TESTS)?.result === "false";
  const isInTheWay = ({ turn, probe, object }: Wait) =>
    activity.turns.includes(turn) &&
    !object.startsWith("timer") &&
    (turn === cursor.turn ? hasNoBlockingCondition : !hasCounted && !ended.some((hit) => hit.probe === probe)) &&
    targets.some((target) => precedes(activity, probe, target, false));
  const wait = missing.length > 0 ? activity.openWaits().find(isInTheWay) : undefined;
  if (wait === undefined) return undefined;
  const silent = [...new Set(missing.map(({ to }) => to))];
  return {
    ...blockingHitAt(activity, wait),
    kind: "wait",
    remark: { kind: "waits-after-majority", wait: wait.probe, silent },
  };
}
