/** Finds out from later events whether a server had an entry in memory that its disk didn't show. */
import type { EventOf, TraceEvent } from "../../../../engine/trace/event";
import { savedEntry } from "../../saved-state";
import type { Seen } from "../../seen";
import type { World } from "../../world";

/**
 * Looks for the next event of the same life that depends on the entry: what the server applies or saves at that index, or how
 * it answers entries right after it. Returns undefined if there is none, or if another message may have changed the entry first.
 */
export function isInMemory(world: World, { id }: Seen, from: number, index: number, term: number): boolean | undefined {
  const sent = commandOf(world, index, term);
  for (const event of world.events.slice(from + 1)) {
    if (!("server" in event) || event.server !== id) continue;
    if (event.kind === "crash" || (event.kind === "deliver" && mayChange(world, event, index, term))) return undefined;
    if (event.kind === "apply" && event.index === index && sent !== undefined) return event.command === sent;
    const isShown = event.kind === "answer" ? confirms(world, event, index, term) : saves(world, event, index, term);
    if (isShown !== undefined) return isShown;
  }
  return undefined;
}

/** Whether an event saves that entry or another one at its index. */
function saves(world: World, event: TraceEvent, index: number, term: number): boolean | undefined {
  const saved = event.kind === "save" ? world.read(event.state) : undefined;
  const own = saved && savedEntry(saved, index);
  return own && own.term === term;
}

/** Whether an answer accepts or refuses entries right after that one. */
function confirms(world: World, answer: EventOf<"answer">, index: number, term: number): boolean | undefined {
  const request = world.requestOf(answer);
  if (request?.kind !== "append" || request.prevLogIndex !== index || request.prevLogTerm !== term) return undefined;
  const { yes, term: told } = world.replyOf(answer);
  return yes === true || told === request.term ? yes : undefined;
}

/** Whether a message may put another entry at an index than one of that term. */
function mayChange(world: World, { call }: EventOf<"deliver">, index: number, term: number): boolean {
  const request = world.requestOf({ call });
  if (request?.kind === "heartbeat") return request.isLoaded;
  if (request?.kind !== "append") return request?.kind !== "vote";
  const entry = request.entries[index - request.prevLogIndex - 1];
  return entry === undefined ? request.prevLogIndex < index && request.entries.length > 0 : entry.term !== term;
}

/** The command that a leader of that term has sent for an index, as far as the trace has come. */
function commandOf(world: World, index: number, term: number): string | undefined {
  for (const { request } of world.calls.values()) {
    if (request?.kind !== "append") continue;
    const entry = request.entries[index - request.prevLogIndex - 1];
    if (entry?.term === term) return entry.command;
  }
  return undefined;
}
