/**
 * Checks that a server or a clerk causes only the effects (sends, saves, timers and so on) that the interface allows.
 * The effects come from untrusted code, so the host checks each one before it performs it.
 */
import type { Calls } from "../net/calls";
import type { Effect, EventIn } from "../runtime/mailbox";
import type { NodeId } from "../trace/event";
import type { Process } from "./process";

const CLERK_EFFECTS: ReadonlySet<Effect[0]> = new Set(["send", "arm", "disarm", "log", "throw", "done"]);

/** The context in which a node's effects are checked. */
export interface EffectContext {
  process: Process;
  isServer: boolean;
  servers: number;
  calls: Calls;
  event: EventIn;
  /** Whether the operation belongs to this clerk and is still in progress. */
  isOperating: (clerk: NodeId, operation: number) => boolean;
}

/**
 * Returns why the effect at index `at` isn't allowed, or undefined if it is. A node may act only on its own behalf.
 * Code that uses the interface can't violate this, so a violation means that the submission tampered with its realm.
 *
 * @param effects all effects of the event
 */
export function findViolation(effects: readonly Effect[], at: number, context: EffectContext): string | undefined {
  const { process, isServer, servers, calls, event } = context;
  // An effect is a tuple that starts with its kind, such as ["send", call, to, method, args], ["answer", request,
  // reply], ["arm", timer, delayUs] or ["done", operation, result].
  const effect = effects[at];
  if (isServer && effect[0] === "done") return "does something that only a clerk can do";
  if (!isServer && !CLERK_EFFECTS.has(effect[0])) return "does something that only a server can do";
  switch (effect[0]) {
    case "send":
      if (effect[2] >= servers) return "calls a server that doesn't exist";
      return effect[1] > process.lastCall ? undefined : "reuses a call number";
    case "answer":
      return calls.isHandledBy(process.id, effect[1]) ? undefined : "replies to a request that it isn't handling";
    case "arm":
      return effect[1] > process.lastTimer ? undefined : "reuses a timer number";
    case "started":
      if (event[0] !== "start" && process.starting === undefined) return "returns from a start() that was never called";
      return effects.findIndex(([kind]) => kind === "started") === at ? undefined : "returns from one start() twice";
    case "state":
      return at === effects.length - 1 ? undefined : "reports its state before the end of the event";
    case "done":
      return context.isOperating(process.id, effect[1]) ? undefined : "completes an operation that it isn't running";
    default:
      return undefined;
  }
}
