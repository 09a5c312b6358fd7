/**
 * The TCP protocol between a live cluster's processes and the switchboard, which routes their messages inside the
 * tester's process. Each message is one line of JSON. A node is a server or a clerk.
 */
import type { Boot, Effect, EventIn } from "../engine/runtime/mailbox";
import type { NodeId } from "../engine/trace/event";

/** A process's first message: the ID of its launch, and the secret that it was started with. */
export interface Hello {
  launchId: string;
  secret: string;
}

/**
 * When a process kills itself: after its next reply, or after the next reply that it sends in an event that also saves
 * state.
 */
export type KillTrap = "answer" | "answer and save";

/** The environment variable that passes the secret to a process. */
export const SECRET = "RAFTLAB_SECRET";

/** A message from the switchboard to a process. */
export type ToNode =
  /** Makes the process kill itself right after an RPC reply. A signal from outside can't be timed that precisely. */
  | { kind: "trap"; node: NodeId; trap: KillTrap }
  /**
   * Requests a progress marker: a message without effects, which the process sends after it has handled all earlier
   * messages.
   */
  | { kind: "mark" }
  /** Replaces SIGSTOP and SIGCONT on systems without them. Events queue up between `pause` and `resume`. */
  | { kind: "pause" }
  | { kind: "resume" }
  | { kind: "boot"; node: NodeId; incarnation: number; setup: Omit<Boot, "state" | "snapshot"> }
  /** If a message caused the event, `sentAtUs` is its send time and `call` is its RPC's ID. */
  | { kind: "event"; node: NodeId; event: EventIn; sentAtUs?: number | undefined; call?: string | undefined };

/**
 * A message from a process: the effects that the switchboard must see. The node has finished all events before `atUs`.
 */
export interface FromNode {
  node: NodeId;
  atUs: number;
  effects: Effect[];
  /** The node's most recent timers that are still pending. Only the live page uses them. */
  timers?: [timer: number, delayUs: number][];
}

/** Restores the `undefined` fields of a tuple, which JSON turns into `null`. */
export function restoreUndefined<T extends EventIn | Effect>(fields: T): T {
  return fields.map((field) => field ?? undefined) as T;
}

/** An RPC's arguments or reply, with the metadata that travels with it through the switchboard. */
export interface Envelope {
  /** The RPC's ID: `<caller>.<incarnation>.<number>`. */
  call: string;
  sentAtUs: number;
  json: string;
}

export function packEnvelope({ call, sentAtUs, json }: Envelope): string {
  return `${call} ${sentAtUs} ${json}`;
}

export function openEnvelope(text: string): Envelope {
  const [call, sentAtUs] = text.split(" ", 2);
  return { call, sentAtUs: Number(sentAtUs), json: text.slice(call.length + sentAtUs.length + 2) };
}
