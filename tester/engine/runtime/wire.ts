/**
 * The limits and names that the tester shares with its code inside a realm, the isolated context in which a submission
 * runs.
 *
 * Realms import this file, so it may call built-ins only through inside/builtins.ts.
 */
import { regExpExec, indexOf, slice } from "./inside/builtins";

/**
 * The maximum size of one event's effects, in characters. No legitimate event comes close, and the limit is below V8's
 * maximum string length.
 */
export const EFFECTS_MAX = 64 * 1024 * 1024;

/** The maximum number of effects per server in one virtual second, and so also in one event (cluster/budget.ts). */
export const EFFECT_COUNT_MAX = 100_000;

/**
 * The maximum number of steps (loop iterations and function calls) in one event. An endless loop reaches the limit in
 * 0.01 to 1 s.
 */
export const STEPS_MAX = 5_000_000;

/** The maximum length of an error's text. Longer text is truncated to keep it readable. */
export const THROWN_TEXT_MAX = 10_000;

/** The longest timer, as in Node: 2^31 − 1 ms. */
export const TIMER_MAX_MS = 2_147_483_647;

/** The delay that marks an `arm` effect as an immediate. Every other timer has at least {@link TIMER_MIN_US}. */
export const IMMEDIATE_US = 0;
export const TIMER_MIN_US = 1_000;

const METHOD_MAX = 200;
const METHOD = /^[^\s.\p{C}]+$/u;
/**
 * The server class that api.ts declares. RPCs may name it even without a service, so the error can say that it is
 * missing.
 */
export const USUAL_SERVER = "KVServer";

/** Ends the message about an RPC that names `kill`, which is public. */
export const KILL_IS_NO_RPC = "kill is no RPC: only the tester may call it";

export type WireField = string | number | boolean | undefined;

/**
 * Whether `method` is a valid RPC name such as `"Raft.x"`, whose class is the replica or one of the service's servers.
 */
export function isValidMethodName(method: string, replica: string, servers: readonly string[]): boolean {
  const dot = indexOf(method, ".");
  const owner = dot < 0 ? "" : slice(method, 0, dot);
  let isKnown = owner === replica;
  for (let i = 0; i < servers.length; i++) isKnown ||= owner === servers[i];
  if (method.length > METHOD_MAX || !isKnown) return false;
  return regExpExec(METHOD, slice(method, dot + 1)) !== null;
}

/** The start of virtual time, 2020-01-01T00:00Z, in ms since 1970. */
export const EPOCH_MS = 1_577_836_800_000;

/**
 * How often a probe reports in one turn, which is enough for two loops over the peers. Its last evaluation is reported
 * too.
 */
export const PROBE_REPORTS_MAX = 16;

/** The name of the error with which an emitter or an event target warns of too many listeners. */
export const LISTENER_LEAK = "MaxListenersExceededWarning";
