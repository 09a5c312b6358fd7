/**
 * The entry point for parsing a Raft run. Students choose their own formats for messages and saved state, so the
 * diagnosis infers those formats from the trace. This file runs the parsers of this folder in order.
 */
import { isTurn, splitIntoTurns, type Turn, type Trigger } from "../../../engine/trace/turns";
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import { isKind } from "../../search-lists";
import { withAcknowledgements } from "./acknowledgements";
import { Evidence } from "./evidence";
import { Messages } from "./messages";
import { withOneWayReplies } from "./one-way";
import { Replies } from "./replies";
import { SavedStates } from "./saves";

const WAKES: readonly Trigger["kind"][] = ["deliver", "return", "noreply", "fire"];

/**
 * Merges triggers that reach a server at the same time if it hasn't acted in between, because the trace doesn't show
 * which effect belongs to which trigger. The merged turn is represented as if the server had resumed after a pause.
 */
export function mergeSimultaneousTurns(items: readonly (Turn | TraceEvent)[]): readonly (Turn | TraceEvent)[] {
  const last = new Map<number, { turn: Turn; at: number }>();
  const joined: (Turn | TraceEvent | undefined)[] = [...items];
  items.forEach((item, at) => {
    if (!isTurn(item)) return;
    const { server, trigger } = item;
    const before = last.get(server);
    let turn = item;
    if (before !== undefined && canMerge(before.turn, trigger)) {
      const waited = before.turn.waited.length > 0 ? before.turn.waited : [before.turn.trigger];
      turn = {
        ...item,
        trigger: { n: trigger.n, atUs: trigger.atUs, server, kind: "resume" },
        waited: [...waited, trigger],
      };
      joined[before.at] = undefined;
      joined[at] = turn;
    }
    last.set(server, { turn, at });
  });
  return joined.filter((item) => item !== undefined);
}

function canMerge({ trigger, waited, effects }: Turn, next: Trigger): boolean {
  const isWake = WAKES.includes(trigger.kind) || (trigger.kind === "resume" && waited.length > 0);
  return isWake && effects.length === 0 && trigger.atUs === next.atUs && WAKES.includes(next.kind);
}

/** Matches `"term":"12"` and `"term":{"nr":12}`, for any field that is named like one of Raft's numbers. */
const WRAPPED_NUMBER =
  /"(\w*(?:term|epoch|era|round|index|idx|commit|ballot|view)\w*)":(?:"(\d{1,15})"|\{"\w+":(\d{1,15})\})/gi;
/** The number of messages and saves to check before concluding that a program writes only plain numbers. */
const SAMPLES = 200;

/**
 * Replaces quoted or wrapped terms and indices in a trace with plain numbers. Returns the same array if there are none.
 */
function withPlainNumbers(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const texts = events.flatMap((event) =>
    event.kind === "send" ? event.args : event.kind === "save" ? event.state : [],
  );
  if (!texts.slice(0, SAMPLES).some((text) => text.search(WRAPPED_NUMBER) >= 0)) return events;
  const unwrapNumbers = (json: string) => json.replace(WRAPPED_NUMBER, '"$1":$2$3');
  return events.map((event) => {
    if (event.kind === "send") return { ...event, args: unwrapNumbers(event.args) };
    if (event.kind === "answer") return { ...event, reply: unwrapNumbers(event.reply) };
    return event.kind === "save" ? { ...event, state: unwrapNumbers(event.state) } : event;
  });
}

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
