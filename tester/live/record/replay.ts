/**
 * Replays the record of a run on real processes: each node (server or clerk) gets the same events again, and must
 * produce the same effects, byte for byte.
 */
import { endOfEvent } from "../../base/platform/end-of-event";
import { LoadedProgram, type Realm } from "../../engine/runtime/realm";
import type { Effect } from "../../engine/runtime/mailbox";
import type { Program } from "../../engine/runtime/program";
import type { NodeId } from "../../engine/trace/event";
import { DamagedRecord, readRecord, type RecordedTurn } from "./record";
import { asRecorded } from "./older-records";

export interface ReplayResult {
  /** The number of events replayed. `effects` counts the effects that were compared. */
  events: number;
  effects: number;
  /** The first effect that differs from the real run, if any. */
  difference?: ReplayDifference | undefined;
  /** A message for the user, if the file is damaged. */
  damage?: string;
}

interface ReplayDifference {
  node: NodeId;
  atUs: number;
  event: string;
  /** The effect in the real run (`real`) and in the replay (`again`), as JSON, or `nothing` if it is missing. */
  real: string;
  again: string;
}

/** Hooks for a debugger: a debug build of the program, and callbacks before and after each event, numbered from 1. */
export interface DebugHooks {
  program: Program;
  begins: (event: number) => void;
  ends: (event: number) => void;
}

export async function replayRecord(file: string, hooks?: DebugHooks): Promise<ReplayResult> {
  const result: ReplayResult = { events: 0, effects: 0 };
  try {
    await replay(file, result, hooks);
  } catch (error) {
    if (!(error instanceof DamagedRecord)) throw error;
    result.damage = error.message;
  }
  return result;
}

async function replay(file: string, result: ReplayResult, hooks?: DebugHooks): Promise<void> {
  const realms = new Map<NodeId, Realm>();
  let program: LoadedProgram | undefined;
  for (const line of readRecord(file)) {
    if (line.kind === "head") program = new LoadedProgram(hooks?.program ?? line.program);
    if (line.kind !== "turn") continue;
    if (line.event[0] === "boot") realms.set(line.node, program!.realm());
    const number = result.events + 1;
    hooks?.begins(number);
    const realm = realms.get(line.node)!;
    realm.deliver(line.atUs, line.event);
    await endOfEvent();
    hooks?.ends(number);
    result.difference = difference(line, realm.collect());
    if (result.difference !== undefined) return;
    result.events++;
    result.effects += line.effects.length;
  }
}

function difference(
  { node, atUs, event, effects }: RecordedTurn,
  again: readonly Effect[],
): ReplayDifference | undefined {
  const length = Math.max(effects.length, again.length);
  for (let i = 0; i < length; i++) {
    if (isSame(effects[i], asRecorded(again[i], effects[i]))) continue;
    const [real, replayed] = [effects[i], again[i]].map((effect) => JSON.stringify(effect) ?? "nothing");
    return { node, atUs, event: event[0], real, again: replayed };
  }
  return undefined;
}

/** Compares two effects. Their fields are primitives, so `===` is enough. */
function isSame(a: Effect | undefined, b: Effect | undefined): boolean {
  return a !== undefined && a.length === b?.length && a.every((field, i) => field === b[i]);
}
