/**
 * Writes the short notes, such as "● applies 3 to 5", that the timeline draws beside a turn (a node's handling of one
 * event).
 */
import { isKind } from "../../explain/search-lists";
import type { ObservedState } from "../../explain/server-state";
import { perMethod } from "../../engine/trace/method-calls";
import type { EventDescriber } from "../../engine/trace/event-describer";
import type { TraceEvent } from "../../engine/trace/event";

export interface Note {
  text: string;
  /** The text to use if there is little room. */
  short?: string | undefined;
  kind: "role" | "apply" | "commit" | "save" | "call" | "trouble" | "print";
}

/** The note style for each kind of event. Unlisted kinds get no note, except `apply`, which gets one note per turn. */
const NOTE_KINDS: { readonly [K in TraceEvent["kind"]]?: Note["kind"] } = {
  ...perMethod(() => "call"),
  crash: "trouble",
  pause: "trouble",
  resume: "trouble",
  kill: "trouble",
  throw: "trouble",
  overrun: "trouble",
  boot: "call",
  started: "call",
  invoke: "call",
  ok: "call",
  noreply: "call",
  state: "role",
  applySnapshot: "apply",
  save: "save",
  log: "print",
};

function shortLabelOf(event: TraceEvent, { numbers }: EventDescriber): string | undefined {
  if (event.kind === "state") return `${event.isLeader ? "★ " : ""}${numbers.term[0]}${event.term}`;
  if (event.kind === "applySnapshot") return `●▤ ${event.index}`;
  if (event.kind === "save") return event.snapshotBytes === undefined ? "▪" : "▪▤";
  return undefined;
}

function noteOf(event: TraceEvent, describer: EventDescriber): Note | undefined {
  const text = describer.label(event);
  const noteKind = event.kind === "boot" && event.incarnation > 1 ? "trouble" : NOTE_KINDS[event.kind];
  return text === undefined || noteKind === undefined
    ? undefined
    : { kind: noteKind, text, short: shortLabelOf(event, describer) };
}

/** Returns the notes for one turn of a node. `before` and `after` are its states, if it is a server. */
export function buildNotes(
  events: readonly TraceEvent[],
  describer: EventDescriber,
  before?: ObservedState,
  after?: ObservedState,
): Note[] {
  const notes: Note[] = [];
  const hasBecomeCandidate = after?.role.value === "candidate" && before?.role.value !== "candidate";
  const term = after?.term.value ?? "?";
  if (hasBecomeCandidate) notes.push({ kind: "role", text: `◇ candidate t${term}`, short: `◇ t${term}` });
  for (const event of events) {
    // Skip a change of term if the note for the server's new role already states it.
    if (event.kind === "state" && !event.isLeader && (hasBecomeCandidate || event.term === 0)) continue;
    if (event.kind === "save" && notes.some(isKind("save"))) continue;
    const note = noteOf(event, describer);
    if (note !== undefined) notes.push(note);
  }
  return [...notes, ...progressNotes(events, before, after)];
}

function progressNotes(events: readonly TraceEvent[], before?: ObservedState, after?: ObservedState): Note[] {
  const notes: Note[] = [];
  const applies = events.filter(isKind("apply"));
  const commit = after?.commitIndex.value;
  const hasCommitted = commit !== undefined && commit > 0 && commit !== before?.commitIndex.value;
  if (hasCommitted && events.every(({ kind }) => kind !== "boot"))
    notes.push({ kind: "commit", text: `○ commits ${commit}`, short: `○ ${commit}` });
  if (applies.length > 0) {
    const first = applies[0].index;
    const last = applies.at(-1)!.index;
    const range = first === last ? first : `${first} to ${last}`;
    notes.push({ kind: "apply", text: `● applies ${range}`, short: `● ${last}` });
  }
  return notes;
}
