/** Validates the shape of an event, so that readers can rely on it even if the trace is untrusted. */
import { DEMAND_NAMES, ERROR_CODES, FAULT_VERBS, TRACE_FORMAT, type EventData } from "./event";
import { parametersOf, perMethod } from "./method-calls";
import type { ArgumentForms } from "./replica-methods";

type Validator = (value: unknown) => boolean;

/** The largest valid node number. It is limited because viewers draw a column for each node. */
const NODE_MAX = 9_999;

const text: Validator = (value) => typeof value === "string";
const flag: Validator = (value) => typeof value === "boolean";
const count: Validator = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const serial: Validator = (value) => count(value) && value !== 0;
/** A count, or −1 if the server didn't return an integer. */
const isCountOrNone: Validator = (value) => value === -1 || count(value);
const node: Validator = (value) => count(value) && (value as number) <= NODE_MAX;
const optional =
  (fits: Validator): Validator =>
  (value) =>
    value === undefined || fits(value);
const oneOf =
  (...allowed: readonly unknown[]): Validator =>
  (value) =>
    allowed.includes(value);
const arrayOf =
  (fits: Validator): Validator =>
  (value) =>
    Array.isArray(value) && value.every(fits);

function hasValidFields(value: unknown, fields: Readonly<Record<string, Validator>>): boolean {
  if (typeof value !== "object" || value === null) return false;
  const own = value as Record<string, unknown>;
  for (const name in fields) if (!fields[name](Object.hasOwn(own, name) ? own[name] : undefined)) return false;
  return true;
}

const part = oneOf("request", "reply");
const message = { call: serial, part, from: node, to: node };
const isThrown: Validator = (value) =>
  hasValidFields(value, {
    how: oneOf("throw", "rejection", "misuse", "contract", "todo", "endless", "busy-wait"),
    text,
    frames: arrayOf(text),
    code: optional(oneOf(...Object.keys(ERROR_CODES))),
    todo: optional((todo) => hasValidFields(todo, { lab: text, what: text })),
  });
const group: Validator = (value) =>
  hasValidFields(value, { name: text, servers: arrayOf(node), runs: optional(text), isPlain: optional(flag) });
const owns: Validator = (value) => hasValidFields(value, {}) && Object.values(value as object).every(arrayOf(text));
const verb = oneOf(...FAULT_VERBS);
const ARGUMENTS: Record<keyof ArgumentForms, Validator> = { number: count, string: text, boolean: flag, Json: text };

/** The fields of each kind of event. Extra fields are ignored. */
const FIELDS: { readonly [K in EventData["kind"]]: Readonly<Record<string, Validator>> } = {
  run: {
    format: oneOf(TRACE_FORMAT),
    lab: text,
    scenario: text,
    seed: count,
    edits: text,
    servers: (value) => serial(value) && node(value),
    shows: optional(arrayOf(text)),
    protocol: text,
    role: text,
    facts: (value) =>
      hasValidFields(value, {
        snapshotEvery: optional(serial),
        maxRaftState: optional(count),
        isHunt: optional(flag),
        groups: optional(arrayOf(group)),
        tellsLayers: optional(flag),
        changesVoters: optional(flag),
        hasOwnMessages: optional(flag),
        hasOwnHandout: optional(flag),
      }),
  },
  step: { text, owns: optional(owns), endsEarly: optional(flag), slows: optional(node), hastens: optional(node) },
  boot: { server: node, incarnation: serial, runs: optional(text) },
  crash: { server: node, incarnation: count, kept: count, cut: count },
  pause: { server: node },
  resume: { server: node },
  stall: { server: node, stall: serial, place: text, did: arrayOf(text), next: text },
  unstall: { server: node, stall: serial },
  fault: { verb, fault: count, text },
  send: { server: node, to: node, call: serial, method: text, args: text },
  lose: { ...message, why: oneOf("lost", "cut", "down", "late") },
  held: message,
  deliver: { server: node, from: node, call: serial, copy: count },
  answer: { server: node, to: node, call: serial, reply: text },
  return: { server: node, from: node, call: serial },
  noreply: { server: node, to: node, call: serial },
  arm: { server: node, timer: serial, delayUs: count },
  disarm: { server: node, timer: serial },
  fire: { server: node, timer: serial },
  ...perMethod((method) => ({
    server: node,
    ...Object.fromEntries(parametersOf(method).map(([name, type]) => [name, ARGUMENTS[type]])),
  })),
  started: { server: node, index: isCountOrNone, term: isCountOrNone, isLeader: flag },
  apply: { server: node, index: serial, command: text },
  applySnapshot: { server: node, index: serial, term: count, snapshot: text },
  save: {
    server: node,
    state: text,
    sizeBytes: count,
    snapshot: optional(text),
    snapshotBytes: optional(count),
    wrapped: optional(text),
  },
  state: { server: node, term: count, isLeader: flag },
  log: { server: node, level: text, text },
  throw: { server: node, error: isThrown },
  invoke: {
    server: node,
    operation: serial,
    op: text,
    key: text,
    value: optional(text),
    args: optional((args) => text(args) && (args as string).startsWith("[")),
    isWrite: optional(flag),
  },
  ok: { server: node, operation: serial, value: optional(text), reply: optional(text) },
  overrun: { server: node, budget: text, limit: count, unit: text, hint: text },
  unmet: { demand: oneOf(...DEMAND_NAMES), servers: arrayOf(node), expected: text, got: text, isTie: optional(flag) },
  end: {},
};

export const EVENT_KINDS = Object.keys(FIELDS) as readonly EventData["kind"][];

const COMMON_FIELDS = { n: count, atUs: count };

/** Returns an error message (to follow "line 1 …") if the trace's format is too new, and undefined otherwise. */
export function formatVersionError({ format }: { format?: unknown }): string | undefined {
  if (typeof format !== "number" || format <= TRACE_FORMAT) return undefined;
  return `starts a trace in format ${format}, but this version of raftlab reads only formats up to ${TRACE_FORMAT}: upgrade raftlab`;
}

/** Whether `value` is a valid trace event: its kind is known, and each field has the right type and range. */
export function isEvent(value: unknown): boolean {
  if (!hasValidFields(value, COMMON_FIELDS)) return false;
  const { kind } = value as { kind?: unknown };
  return (
    typeof kind === "string" && Object.hasOwn(FIELDS, kind) && hasValidFields(value, FIELDS[kind as EventData["kind"]])
  );
}
