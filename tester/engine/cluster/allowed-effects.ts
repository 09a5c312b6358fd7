/** Checks that a server or a clerk causes only the effects that the interface allows. */
import type { Calls } from "../net/calls";
import type { Effect, EventIn } from "../realm/mailbox";
import type { NodeId } from "../trace/event";
import type { Process } from "./process";

/** The effects allowed for a clerk. It can't save, apply or lead. */
const CLERK: ReadonlySet<Effect[0]> = new Set(["send", "arm", "disarm", "log", "throw", "done"]);

/** What the host knows about the node whose effects it checks. */
export interface Position {
  process: Process;
  isServer: boolean;
  /** The number of servers in the cluster. */
  servers: number;
  calls: Calls;
  /** The event that the node is handling. */
  event: EventIn;
  /** Whether the operation belongs to this clerk and is still in progress. */
  isOperating: (clerk: NodeId, operation: number) => boolean;
}

/**
 * Returns why the effect at index `at` isn't allowed, or undefined if it is. A node may act only on its own behalf. Code that
 * uses the interface can't violate this, so a violation means that the submission tampered with its realm.
 * @param effects all effects of the event
 */
export function violationOf(effects: readonly Effect[], at: number, position: Position): string | undefined {
  const { process, isServer, servers, calls, event } = position;
  const effect = effects[at];
  if (isServer && effect[0] === "done") return "does what only a clerk can";
  if (!isServer && !CLERK.has(effect[0])) return "does what only a server can";
  switch (effect[0]) {
    case "send":
      if (effect[2] >= servers) return "calls a server that isn't there";
      return effect[1] > process.lastCall ? undefined : "uses the number of a call twice";
    case "answer":
      return calls.isHandledBy(process.id, effect[1]) ? undefined : "answers a request that it doesn't have";
    case "arm":
      return effect[1] > process.lastTimer ? undefined : "uses the number of a timer twice";
    case "started":
      if (event[0] !== "start" && process.starting === undefined) return "answers a start that nobody called";
      return effects.findIndex(([kind]) => kind === "started") === at ? undefined : "answers a start twice";
    case "state":
      return at === effects.length - 1 ? undefined : "tells its state before its event has ended";
    case "done":
      return position.isOperating(process.id, effect[1]) ? undefined : "ends an operation that it doesn't have";
    default:
      return undefined;
  }
}
