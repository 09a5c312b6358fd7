/**
 * Recognizes the places in a submission that do a certain job in Raft, such as changing the term or setting a timer.
 * Each action is a filter over probes, the instrumentation that reports a read, write, call or condition in a replay.
 * The filters look only at single names: how a line is written, and in which file or function it stands, doesn't
 * matter.
 */
import type { Probe } from "../../engine/runtime/program";
import { builtField, changedField, isMessage, pathOf, endOfPath } from "../replay/names";
import { setsTimer } from "../stuck/timers";
import type { Part, StatePart, Vocabulary } from "./vocabulary";

/** Patterns for the method names of the lab's interface and of the standard library, in every language. */
export const METHODS = {
  send: /^call$/i,
  start: /^start$/i,
  save: /^save$/i,
  encode: /^(stringify|encode)$/i,
  decode: /^(parse|decode)$/i,
  rearm: /^(clearTimeout|Reset)$/,
};

/**
 * A way to recognize one kind of probe, as a list of filters. If a program has no probe that passes the first filter,
 * the next one applies.
 */
export type Action = readonly ((probe: Probe, names: Vocabulary) => boolean)[];

export function changes(part: StatePart): Action {
  return [(probe, names) => names.has(part, changedField(probe))];
}

/** Setting a field of a message. */
export function builds(part: Part): Action {
  return [(probe, names) => names.has(part, builtField(probe))];
}

export function reads(part: Part): Action {
  return [(probe, names) => probe.kind === "read" && pathOf(probe).some((name) => names.has(part, name))];
}

export function calls(method: keyof typeof METHODS): Action {
  const isCall = (probe: Probe) => probe.kind === "call" && METHODS[method].test(endOfPath(probe));
  return [(probe) => isCall(probe) && (method === "rearm" || pathOf(probe).length > 1)];
}

/** Sending one kind of request. It identifies a message that is built without the names of its fields. */
function sends(method: RegExp): Action {
  return [(probe, names) => calls("send")[0](probe, names) && method.test(names.rpcAt(probe))];
}

/** Setting, clearing or resetting a timer. */
export const TIMERS: Action = [(probe, names) => setsTimer(probe) || calls("rearm")[0](probe, names)];
export const PRINTS: Action = [(probe) => probe.kind === "call" && /^(console|log|fmt)$/.test(pathOf(probe)[0])];
/** Evaluating a condition. */
export const TESTS: Action = [(probe) => probe.kind === "test"];
export const READS_MESSAGE: Action = [(probe) => probe.kind === "read" && isMessage(pathOf(probe)[0])];
export const CHANGES: Action = [(probe) => changedField(probe) !== undefined];
/** Any probe except a wait or a call. A call alone, such as that of a lock, shows nothing. */
export const ANYTHING: Action = [(probe) => probe.kind !== "wait" && probe.kind !== "call"];
export const ASKS_FOR_VOTES = [...builds("lastLog"), ...sends(/vote/i), ...calls("send")];
export const APPENDS = [...builds("previous"), ...sends(/append/i), ...calls("send")];
/** Handing an entry to the service. */
export const APPLIES: Action = [(probe, names) => names.isApply(probe)];
