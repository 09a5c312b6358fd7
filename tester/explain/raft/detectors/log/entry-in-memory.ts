/**
 * Helps the diagnosis tell two mistakes apart when an entry is missing from a follower's disk: the follower stored the
 * entry but didn't save it, or it never stored it.
 */
import type { EventOf, TraceEvent } from "../../../../engine/trace/event";
import { savedEntry } from "../../saved-state";
import type { ObservedNode } from "../../observed-node";
import type { World } from "../../world";

/**
 * Whether a server had an entry in memory that wasn't on its disk. We judge by the next event that depends on the
 * entry: an apply or a save at that index, or a reply to an AppendEntries that starts right after it. Returns undefined
 * if the server crashes before any such event, or if another message may have changed the entry first.
 */
export function isInMemory(
  world: World,
  { id }: ObservedNode,
  from: number,
  index: number,
  term: number,
): boolean | undefined {
  const sent = commandOf(world, index, term);
  for (const event of world.between(id, from)) {
    if (event.kind === "crash" || (event.kind === "deliver" && mayChange(world, event, index, term))) return undefined;
    if (event.kind === "apply" && event.index === index && sent !== undefined) return event.command === sent;
    const evidence =
      event.kind === "answer" ? confirmsEntry(world, event, index, term) : savesEntry(world, event, index, term);
    if (evidence !== undefined) return evidence;
  }
  return undefined;
}

/**
 * Returns true if the event saves this entry, false if it saves another entry at that index, and undefined otherwise.
 */
function savesEntry(world: World, event: TraceEvent, index: number, term: number): boolean | undefined {
  const saved = event.kind === "save" ? world.read(event.state) : undefined;
  const own = saved && savedEntry(saved, index);
  return own && own.term === term;
}

/**
 * Returns true if the reply accepts entries right after this entry, false if it rejects them, and undefined otherwise.
 */
function confirmsEntry(world: World, answer: EventOf<"answer">, index: number, term: number): boolean | undefined {
  const request = world.requestOf(answer);
  if (request?.kind !== "append" || request.prevLogIndex !== index || request.prevLogTerm !== term) return undefined;
  const { isSuccess, term: replyTerm } = world.replyOf(answer);
  return isSuccess === true || replyTerm === request.term ? isSuccess : undefined;
}

/** Whether a message may replace the entry at `index` with one from a different term. */
function mayChange(world: World, { call }: EventOf<"deliver">, index: number, term: number): boolean {
  const request = world.requestOf({ call });
  if (request?.kind === "heartbeat") return request.isLoaded;
  if (request?.kind !== "append") return request?.kind !== "vote";
  const entry = request.entries[index - request.prevLogIndex - 1];
  return entry === undefined ? request.prevLogIndex < index && request.entries.length > 0 : entry.term !== term;
}

/** Returns the command that a leader has sent so far for this index and term. */
function commandOf(world: World, index: number, term: number): string | undefined {
  for (const { request } of world.calls.values()) {
    if (request?.kind !== "append") continue;
    const entry = request.entries[index - request.prevLogIndex - 1];
    if (entry?.term === term) return entry.command;
  }
  return undefined;
}
