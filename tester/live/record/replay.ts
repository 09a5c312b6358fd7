/** Runs a record again: each realm is given the same events, and must do the same on them, byte for byte. */
import { endOfEvent } from "../../base/platform/end-of-event";
import type { Program } from "../../engine/realm/program";
import type { Effect } from "../../engine/realm/mailbox";
import { LoadedProgram, Realm } from "../../engine/realm/realm";
import type { NodeId } from "../../engine/trace/event";
import { DamagedRecord, readRecord, type RecordedTurn } from "./record";
import { roleInterface } from "../../course/roles";

/** What came of it. */
export interface Replayed {
  /** Events that were handed in, and effects that were compared. */
  events: number;
  effects: number;
  /** Where a node did something else than in the real run, which is told first. */
  difference?: Difference | undefined;
  /** The file can't be believed, in a sentence. */
  damage?: string;
}

interface Difference {
  node: NodeId;
  atUs: number;
  /** Kind of the event. */
  event: string;
  /** What it did in the real run and in the replay, as JSON; `nothing` where it did less. */
  real: string;
  again: string;
}

/** For a debugger: the same program as it wants it, and when an event begins and ends, by its number from 1. */
export interface Debugged {
  program: Program;
  begins: (event: number) => void;
  ends: (event: number) => void;
}

export async function replayRecord(file: string, debugged?: Debugged): Promise<Replayed> {
  const replayed: Replayed = { events: 0, effects: 0 };
  try {
    await replay(file, replayed, debugged);
  } catch (error) {
    if (!(error instanceof DamagedRecord)) throw error;
    replayed.damage = error.message;
  }
  return replayed;
}

async function replay(file: string, replayed: Replayed, debugged?: Debugged): Promise<void> {
  const realms = new Map<NodeId, Realm>();
  let program: LoadedProgram | undefined;
  for (const line of readRecord(file)) {
    if (line.kind === "head") program = new LoadedProgram(debugged?.program ?? withService(line.program));
    if (line.kind !== "turn") continue;
    if (line.event[0] === "boot") realms.set(line.node, new Realm(program!));
    const number = replayed.events + 1;
    debugged?.begins(number);
    const realm = realms.get(line.node)!;
    realm.deliver(line.atUs, line.event);
    await endOfEvent();
    debugged?.ends(number);
    replayed.difference = difference(line, realm.collect());
    if (replayed.difference !== undefined) return;
    replayed.events++;
    replayed.effects += line.effects.length;
  }
}

function difference({ node, atUs, event, effects }: RecordedTurn, again: readonly Effect[]): Difference | undefined {
  const length = Math.max(effects.length, again.length);
  for (let i = 0; i < length; i++) {
    if (isSame(effects[i], again[i])) continue;
    const [real, now] = [effects[i], again[i]].map((effect) => JSON.stringify(effect) ?? "nothing");
    return { node, atUs, event: event[0], real, again: now };
  }
  return undefined;
}

/** The fields of an effect are texts, numbers and flags. */
function isSame(a: Effect | undefined, b: Effect | undefined): boolean {
  return a !== undefined && a.length === b?.length && a.every((field, i) => field === b[i]);
}

/** Programs in records of version 0.2 don't name their service. The script hands it over as its call's last argument. */
export function withService(program: Program): Program {
  const service = program.service ?? roleInterface(program.role);
  if (service === "raft" || program.service !== undefined) return program;
  return { ...program, service, script: program.script.replace(/\);\}$/, () => `,${JSON.stringify(service)});}`) };
}
