/**
 * Finds the statement in a submission that produced an effect in the trace, such as a send, a save or a reply. It
 * searches the hits (reads, writes, calls and conditions) that a replay recorded in that turn (a server's handling of
 * one event). A hit's `probe` is its place in the source, and its `result` is the value as text. The search relies
 * only on the lab's interface, so it fits every protocol.
 */
import { methodName, type TraceEvent } from "../../engine/trace/event";
import { isTrigger } from "../../engine/trace/turns";
import type { AnnotatedHit, HitNote } from "../annotated-hit";
import { callerOf, findDecidingHit, fieldsBehind } from "../replay/flow";
import type { LoggedTurn } from "../replay/logged-turns";
import { builtField, changedField } from "../replay/names";
import type { RecordedHit } from "../replay/probed";
import type { Recording } from "../replay/recording";
import { isKind } from "../search-lists";
import { ANYTHING, APPLIES, calls, type Action } from "./actions";
import type { RunCursor } from "./run-cursor";

/** Matches the code that builds the message that hands a snapshot to the service. */
const INSTALLS: Action = [(probe) => builtField(probe)?.toLowerCase() === "snapshotindex"];

/** Whether the trace may lack a turn's last effects, because the server crashed or the run ended. */
function isTurnCutShort({ events }: Recording, { effects }: LoggedTurn): boolean {
  return effects.some(({ kind, n }) => kind === "crash" || n === events.length - 1);
}

/**
 * Returns the call that produced the cursor's event, by pairing the turn's calls with its effects in order. A wrapper
 * with the same name isn't counted. Returns undefined if the counts differ, because the order then proves nothing: an
 * unrelated method may share the name, and a long loop doesn't report all its passes.
 */
function findCallBehind(cursor: RunCursor, method: "save" | "send"): RecordedHit | undefined {
  const { run, turn, n } = cursor;
  if (turn === undefined || cursor.event?.kind !== method) return undefined;
  const probes = cursor.probesOf(calls(method));
  const hits = run.lines.hitsOf(turn).filter(({ probe }) => probes.includes(probe));
  const isWrapper = (hit: RecordedHit) => hits.some((inner) => callerOf(run, inner) === hit);
  const innermost = hits.filter((hit) => !isWrapper(hit));
  const effects = turn.effects.filter(({ kind }) => kind === method);
  const isPaired =
    innermost.length === effects.length || (innermost.length > effects.length && isTurnCutShort(run, turn));
  return isPaired ? innermost.at(effects.findIndex((each) => each.n === n)) : undefined;
}

/** Returns the hits that one of the interface's methods took in the cursor's turn. */
function hitsIn(cursor: RunCursor, method: string): RecordedHit[] {
  const { run, turn } = cursor;
  const isOwn = ({ probe }: RecordedHit) =>
    run.structure.functionAround(probe)?.name?.toLowerCase() === method.toLowerCase();
  return turn === undefined ? [] : run.lines.hitsOf(turn).filter(isOwn);
}

/** Returns a method's last hit, unless the method ended several times in the turn. */
function lastHitOf(cursor: RunCursor, method: string): RecordedHit | undefined {
  const { turn, event } = cursor;
  if (turn?.effects.filter(({ kind }) => kind === event!.kind).length !== 1) return undefined;
  const probes = cursor.probesOf(ANYTHING);
  return hitsIn(cursor, method).findLast(({ probe }) => probes.includes(probe));
}

/** Returns the turn's last write that changed a field that `getState` reports. Returns undefined at a boot. */
function findStateChange(cursor: RunCursor): RecordedHit | undefined {
  const { run, turn } = cursor;
  // The search needs an earlier turn to compare with, and a boot has none.
  if (turn?.previous === undefined) return undefined;
  const fields = fieldsBehind(run, hitsIn(cursor, "getState"));
  const isNew = (write: RecordedHit) =>
    // An empty result means that the written value wasn't recorded, so the write may have changed the field.
    write.result === "" ||
    write.result !== run.lastBefore(write, run.structure.writersOf(changedField(write.probe)))?.result;
  return cursor.hits([(probe) => fields.includes(changedField(probe)!)]).findLast(isNew);
}

/** Returns the hit that produced an effect, if it was found, and the note to print beside that hit's line. */
function findProducer(cursor: RunCursor, effect: TraceEvent): [AnnotatedHit | undefined, HitNote] | undefined {
  const { run } = cursor;
  switch (effect.kind) {
    case "send":
      return [findDecidingHit(run, findCallBehind(cursor, "send")), { kind: "sent", send: effect }];
    case "save":
      return [findDecidingHit(run, findCallBehind(cursor, "save")), { kind: "saved" }];
    case "answer":
      return [
        lastHitOf(cursor, methodName(run.calls.get(effect.call)?.send.method ?? "")),
        { kind: "replied", to: effect.to },
      ];
    case "started":
      return [lastHitOf(cursor, "start"), { kind: "returned", index: effect.index }];
    case "apply":
      return [cursor.lastInTurn(APPLIES), { kind: "built-entry", index: effect.index }];
    case "applySnapshot":
      return [cursor.lastInTurn(INSTALLS), { kind: "built-snapshot" }];
    case "state":
      return [findDecidingHit(run, findStateChange(cursor)), { kind: "changed-state" }];
    default:
      return undefined;
  }
}

/**
 * Maps an event to the effect to explain. For the event that starts a turn, that is the turn's reply to it, or else the
 * change of state that it led to. Any other event is returned as it is.
 */
function effectAt(run: Recording, event: TraceEvent | undefined): TraceEvent | undefined {
  if (event === undefined || !isTrigger(event)) return event;
  const effects = run.lines.turnAt(event.n)?.effects ?? [];
  const isReply = (each: TraceEvent) =>
    each.kind === "started" || (each.kind === "answer" && event.kind === "deliver" && each.call === event.call);
  return effects.find(isReply) ?? effects.find(isKind("state"));
}

/** Returns the statement that made the effect at the cursor. */
export function findStatementBehind(cursor: RunCursor): AnnotatedHit | undefined {
  const effect = effectAt(cursor.run, cursor.event);
  const [hit, note] = (effect && findProducer(cursor.at(effect.n), effect)) ?? [];
  return hit && { ...hit, note };
}
