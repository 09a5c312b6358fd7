/**
 * The sentence for each event of a run, such as "S1 crashes". A failure's narrative, its last events, the captions of
 * the animation and the titles above its code all take their words from here.
 */
import { abridge } from "../../base/text/abridge";
import { counted } from "../../base/text/counted";
import { listed } from "../../base/text/shown";
import { brief } from "./brief";
import { isEndless, type EventOf, type Fault, type NodeId, type TraceEvent } from "./event";
import { formatMethodCall, perMethod } from "./method-calls";
import type { Numbers } from "./numbers";
import { formatCall, formatResult } from "./operations";
import { THREAD } from "./stalls";

/** What a run calls its nodes, a term and an index. */
export interface Vocabulary {
  name: (node: NodeId) => string;
  numbers: Numbers;
}

export type NodeEvent = Extract<TraceEvent, { server: NodeId }>;

export const VALUE_MAX = 44;

export function formatBriefCall(invoke: EventOf<"invoke">): string {
  return formatCall(invoke, (text) => brief(text, 20));
}

/** Shortens JSON: removes the quotes around its keys, and then drops whole values. Only a lone string is truncated. */
export function formatBriefValue(json: string): string {
  const text = json.replace(/([{,])"(\w+)":/g, "$1$2:");
  const short = abridge(text, ({ length }) => length <= VALUE_MAX);
  return /\w/.test(short) ? short : brief(text, VALUE_MAX);
}

type Clause<Event> = (event: Event, words: Vocabulary) => string;

/** The kinds without a clause are a node's bookkeeping, which no sentence mentions. */
const CLAUSES: { readonly [Kind in NodeEvent["kind"]]?: Clause<EventOf<Kind>> } = {
  ...perMethod(
    () => (call: Parameters<typeof formatMethodCall>[0]) => `gets a call to ${brief(formatMethodCall(call))}`,
  ),
  boot: ({ incarnation }) => (incarnation === 1 ? "boots" : "restarts"),
  crash: ({ cut }) => (cut === 0 ? "crashes" : "crashes mid-event"),
  kill: () => "is killed",
  pause: () => "is paused",
  resume: () => "resumes",
  stall: ({ place }) => `has a ${THREAD} stalled at ${place}`,
  unstall: () => `continues the stalled ${THREAD}`,
  throw: ({ error }) => (isEndless(error) ? "never finishes that event" : `has an error (${brief(error.text, 100)})`),
  overrun: ({ budget }) => `exceeds the limit on ${budget}`,

  state: ({ term, isLeader }, { numbers }) => `${isLeader ? "leads" : "is in"} ${numbers.term} ${term}`,
  start: ({ command }) => `gets the command ${formatBriefValue(command)}`,
  started: ({ isLeader, index, term }, { numbers }) =>
    isLeader ? `accepts a command at ${numbers.index} ${index} in ${numbers.term} ${term}` : "refuses the command",
  apply: ({ index, command }, { numbers }) => `applies ${formatBriefValue(command)} at ${numbers.index} ${index}`,
  applySnapshot: ({ index }, { numbers }) => `applies a snapshot up to ${numbers.index} ${index}`,
  snapshot: ({ index }, { numbers }) => `is given a snapshot up to ${numbers.index} ${index}`,
  save: () => "saves its state",
  invoke: (invoke) => `calls ${formatBriefCall(invoke)}`,
  ok(ok) {
    const result = formatResult(ok);
    return result === undefined ? "returns" : `returns ${formatBriefValue(result)}`;
  },

  fire: () => "runs after a timer",
  send: ({ to }, { name }) => `sends the request to ${name(to)}`,
  deliver: ({ from }, { name }) => `gets ${name(from)}'s request`,
  answer: ({ to }, { name }) => `replies to ${name(to)}`,
  return: ({ from }, { name }) => `gets ${name(from)}'s reply`,
  noreply: ({ to }, { name }) => `gets no reply from ${name(to)}`,
};

/** Says what a node does in an event, without the subject: `crashes`. A kind without a clause gets `runs`. */
export function clauseOf(event: TraceEvent, words: Vocabulary): string {
  const clause = CLAUSES[event.kind as NodeEvent["kind"]] as Clause<TraceEvent> | undefined;
  return clause?.(event, words) ?? "runs";
}

/** Returns the sentence for a node's event, a fault or a step of the test. It has no final period. */
export function sentenceOf(event: NodeEvent | EventOf<"fault" | "step">, words: Vocabulary): string {
  if (event.kind === "step") return `Test step: ${event.text}`;
  return event.kind === "fault" ? describeFault(event, words) : `${words.name(event.server)} ${clauseOf(event, words)}`;
}

/** Whether a fault does nothing, because it affects no node or message: `disconnect` without a server. */
export function isIdle(fault: Fault): boolean {
  if ("count" in fault) return fault.count === 0 && fault.verb !== "release";
  return "nodes" in fault ? fault.nodes.length === 0 : "sides" in fault && fault.sides.length === 0;
}

/** Returns the sentence for a change to the network that isn't idle. */
export function describeFault(fault: Fault, { name }: Vocabulary): string {
  switch (fault.verb) {
    case "disconnect":
    case "reconnect": {
      const state = fault.verb === "disconnect" ? "cut off" : "reconnected";
      return `${listed(fault.nodes.map(name))} ${fault.nodes.length === 1 ? "is" : "are"} ${state}`;
    }
    case "cut":
    case "mend":
      return `The link ${fault.link.map(name).join(" → ")} ${fault.verb === "cut" ? "is cut" : "works again"}`;
    case "partition":
      return `The network splits into ${listed(fault.sides.map((side) => `{${side.map(name).join(", ")}}`))}`;
    case "heal":
      return "All links work";
    case "network":
      return `The network becomes ${fault.profile}`;
    case "hold":
      return `The network holds back ${fault.messages}`;
    case "release":
      if (fault.count === 0) return "The hold ends";
      return `The network ${fault.isAbandoned ? "drops" : "releases"} ${fault.count} ${fault.messages}`;
    case "echo":
      return `The network delivers ${counted(fault.count, "old request")} again every ${fault.everyMs} ms`;
  }
}
