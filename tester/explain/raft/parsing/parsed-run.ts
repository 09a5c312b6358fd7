/**
 * The entry point for parsing a Raft run. Students choose their own formats for messages and saved state, so the
 * diagnosis infers those formats from the trace. This file runs the parsers of this folder in order.
 */
import { isTurn, splitIntoTurns, type Turn } from "../../../engine/trace/turns";
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import { isKind } from "../../search-lists";
import { withAcknowledgements } from "./acknowledgements";
import { Evidence } from "./evidence";
import { Messages } from "./messages";
import { withOneWayReplies } from "./one-way";
import { Replies } from "./replies";
import { SavedStates } from "./saves";
import { withPlainNumbers } from "./text-numbers";
import { mergeSimultaneousTurns } from "./simultaneous-turns";

export interface ParsedRun {
  /** The trace, rewritten as if all servers used RPCs with replies. */
  events: readonly TraceEvent[];
  /** Whether replies are sent as separate messages. */
  isOneWay: boolean;
  /** The trace, with each server's events grouped into turns. A turn is its handling of one event. */
  items: readonly (Turn | TraceEvent)[];
  /** What the tester saw for itself, whatever the student's formats: terms, commands and snapshots. */
  evidence: Evidence;
  savesNothing: boolean;
  savedStates: SavedStates;
  messages: Messages;
  replies: Replies;
}

/**
 * Caches the parse, which is most of a diagnosis's work, because a failure is diagnosed again after its replay. The
 * length is stored because a trace may grow.
 */
const parsedRuns = new WeakMap<readonly TraceEvent[], { length: number; parsed: ParsedRun }>();

export function parseRun(trace: readonly TraceEvent[], servers: number): ParsedRun {
  const cached = parsedRuns.get(trace);
  const parsed = cached?.length === trace.length ? cached.parsed : parse(trace, servers);
  parsedRuns.set(trace, { length: trace.length, parsed });
  return parsed;
}

function parse(trace: readonly TraceEvent[], servers: number): ParsedRun {
  const numbered = withPlainNumbers(trace);
  const events = withOneWayReplies(numbered, servers);
  const parsed = inferFormats(events, servers);
  const acknowledged = withAcknowledgements(events, servers, parsed.messages, parsed.evidence);
  // Each rewriting step returns the same array if it changes nothing, so a different array means that some replies were
  // separate messages.
  const isOneWay = acknowledged !== numbered;
  return { ...(acknowledged === events ? parsed : inferFormats(acknowledged, servers)), isOneWay };
}

function inferFormats(events: readonly TraceEvent[], servers: number): Omit<ParsedRun, "isOneWay"> {
  const items = mergeSimultaneousTurns(splitIntoTurns(events));
  const evidence = new Evidence(events, items.filter(isTurn));
  const saves = events.filter(isKind("save"));
  const savedStates = new SavedStates(saves, evidence);
  const messages = new Messages(events, servers, evidence, (state) => savedStates.read(state));
  savedStates.learnVotes(collectCandidateSaves(items, messages), messages.ids);
  const replies = new Replies(events, messages, evidence);
  return { events, items, evidence, savesNothing: saves.length === 0, savedStates, messages, replies };
}

/** Returns the states that servers saved when they started an election, each with the candidate. */
function collectCandidateSaves(items: ParsedRun["items"], messages: Messages): { state: string; candidate: NodeId }[] {
  return items.flatMap((item) => {
    if (!isTurn(item)) return [];
    const save = item.effects.findLast(isKind("save"));
    const startsElection = item.effects.some(
      (each) => each.kind === "send" && messages.requestOf(each.call)?.kind === "vote",
    );
    return save !== undefined && startsElection ? [{ state: save.state, candidate: item.server }] : [];
  });
}
