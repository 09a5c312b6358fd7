/** Parses Multi-Paxos messages, as the starter declares them. Messages of any other shape are ignored. */
import { canonicalOf } from "../../engine/trace/canonical";
import { parseFields } from "../../engine/trace/json-text";
import type { EventOf, JsonText } from "../../engine/trace/event";

export interface SlotCommand {
  slot: number;
  command: JsonText;
}

export interface Promised {
  accepted: (SlotCommand & { ballot: number })[];
  decided: SlotCommand[];
  /** The last slot that the promise's snapshot covers, or 0 if it has no snapshot. */
  snapshot: number;
}

export type PaxosRequest =
  | { kind: "prepare"; ballot: number; from: number }
  /** The leader claims that all slots up to `decided` are decided. */
  | { kind: "accept"; ballot: number; proposals: SlotCommand[]; decided?: number | undefined }
  | { kind: "decide"; ballot: number; decided: SlotCommand[]; snapshot: number };

export interface PaxosReply {
  promised: number;
  promise?: Promised;
}

type PaxosFields = { [name: string]: unknown };

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

function asFields(value: unknown): PaxosFields {
  return typeof value === "object" && value !== null ? (value as PaxosFields) : {};
}

/** Returns undefined if `read` rejects any element. */
function readEach<T>(value: unknown, read: (fields: PaxosFields) => T | undefined): T[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const items = value.map((each) => read(asFields(each)));
  return items.includes(undefined) ? undefined : (items as T[]);
}

function parseSlotCommand({ slot, command }: PaxosFields): SlotCommand | undefined {
  return isCount(slot) && command !== undefined ? { slot, command: canonicalOf(command) } : undefined;
}

function parseDecisions(value: unknown): { decided: SlotCommand[]; snapshot: number } | undefined {
  const { from, commands, snapshot } = asFields(value);
  if (!isCount(from) || !Array.isArray(commands)) return undefined;
  const { slot } = asFields(snapshot);
  const decided = commands.map((command, i) => ({ slot: from + i, command: canonicalOf(command) }));
  return { decided, snapshot: isCount(slot) ? slot : 0 };
}

/** Parses a request between replicas. Returns undefined for an unknown method or invalid arguments. */
export function parseRequest({ method, args }: EventOf<"send">): PaxosRequest | undefined {
  if (!method.startsWith("Replica.")) return undefined;
  const { ballot, from, proposals, decisions, decided } = parseFields(args);
  if (!isCount(ballot)) return undefined;
  if (method === "Replica.prepare") return isCount(from) ? { kind: "prepare", ballot, from } : undefined;
  if (method === "Replica.accept") {
    const read = readEach(proposals, parseSlotCommand);
    return read && { kind: "accept", ballot, proposals: read, decided: isCount(decided) ? decided : undefined };
  }
  const read = method === "Replica.decide" ? parseDecisions(decisions) : undefined;
  return read && { kind: "decide", ballot, ...read };
}

export function parseReply(json: JsonText): PaxosReply | undefined {
  const { promised, promise } = parseFields(json);
  if (!isCount(promised)) return undefined;
  if (promise === undefined) return { promised };
  const { accepted, decisions } = asFields(promise);
  const decided = parseDecisions(decisions);
  const read = readEach(accepted, (fields) => {
    const each = parseSlotCommand(fields);
    return each !== undefined && isCount(fields.ballot) ? { ...each, ballot: fields.ballot } : undefined;
  });
  return read && decided && { promised, promise: { accepted: read, ...decided } };
}
