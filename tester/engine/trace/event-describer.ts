/**
 * Describes an event as a label, a log line or a sentence. Reports choose which events to show, and get the text here.
 */
import { withoutColors } from "../../base/text/colors";
import { counted } from "../../base/text/counted";
import { brief } from "./brief";
import {
  isEndless,
  methodName,
  nameOf,
  type EventOf,
  type Fault,
  type EventData,
  type NodeId,
  type TraceEvent,
} from "./event";
import { perMethod, formatMethodCall } from "./method-calls";
import { RAFT_NUMBERS, type Numbers } from "./numbers";
import { argumentsOf, formatCall, formatResult } from "./operations";
import type { MethodCalled } from "./replica-methods";
import { THREAD } from "./stalls";

/** A trace holds what labgob wrote as a JSON object, which is one byte longer than what the program saved. */
function savedSize(text: string, sizeBytes: number): string {
  return counted(text.startsWith('{"') && text.endsWith("\n}") ? sizeBytes - 1 : sizeBytes, "byte");
}

/** Whether a fault does nothing, because it affects no node or message: `disconnect` without a server. */
export function isIdle(fault: Fault): boolean {
  if ("count" in fault) return fault.count === 0;
  return "nodes" in fault ? fault.nodes.length === 0 : "sides" in fault && fault.sides.length === 0;
}

/**
 * Returns a fault's text for display. The stored text is part of the trace's format and can't change, so its awkward
 * cases are reworded here.
 */
export function describeFaultEvent(fault: EventOf<"fault">): string {
  const text = fault.verb === "release" && isIdle(fault) ? `stop holding ${fault.messages}` : fault.text;
  return text.replace(/ from (\w+) to \1$/, " from $1 to itself");
}

/**
 * Returns what an unmet demand expected, for display. It corrects the grammar of the stored text, which is part of the
 * trace's format.
 */
export function describeExpected({ expected }: { expected: string }): string {
  return expected.replace(/^(S\d+|1 of (?:S\d+(?:, )?)+) apply /, "$1 applies ");
}

/** Says what stopped a node: `throws TypeError: …` or `too many timers`. */
export function describeStop(event: EventOf<"throw" | "overrun">): string {
  if (event.kind === "overrun") return `too many ${event.budget}`;
  return `${isEndless(event.error) ? "stuck in" : "throws"} ${brief(event.error.text, 60)}`;
}

/**
 * A protocol's descriptions of its messages. `who` is the sender and `whom` the receiver. Each method returns undefined
 * for a message that it doesn't recognize.
 */
export interface MessageWords {
  /** The protocol's names for term and index, if they differ. */
  numbers?: Numbers;
  request(send: EventOf<"send">, who: string, whom: string): string | undefined;
  reply(answer: EventOf<"answer">, request: EventOf<"send"> | undefined, who: string, whom: string): string | undefined;
  /** Describes a server's state. The default is `S0 is leader of term 1`. */
  state?(state: EventOf<"state">, who: string): string;
}

/** The descriptions of one kind of event. If a form is missing, views that use that form don't show the event. */
interface EventFormats<Event> {
  /** A short label next to a node's lane in a diagram, such as `= index 4`. */
  label?: (event: Event, describer: EventDescriber) => string;
  /** A line in the node's column of a log. It has the event's full content, but not the node's name. */
  line: (event: Event, describer: EventDescriber) => string;
  /** A self-contained sentence, such as `S0 accepts a command at index 4 in term 1`. */
  sentence?: (event: Event, describer: EventDescriber) => string | undefined;
}

type FormatsByKind = { readonly [K in EventData["kind"]]: EventFormats<EventOf<K>> };

const TESTER_STEP = {
  label: ({ text }: { text: string }) => text,
  line: ({ text }: { text: string }) => text,
  sentence: ({ text }: { text: string }) => `tester: ${text}`,
};

const METHOD_CALL: EventFormats<MethodCalled> = {
  label: (event) => brief(formatMethodCall(event), 32),
  line: formatMethodCall,
  sentence: (event, { name }) => `tester: ${brief(formatMethodCall(event))} on ${name(event.server)}`,
};

const FORMATS: FormatsByKind = {
  ...perMethod(() => METHOD_CALL),
  run: {
    label: ({ lab, scenario, seed }) => `${lab}/${scenario}, seed ${seed}`,
    line: ({ lab, scenario, seed, servers }) => `lab ${lab}, ${scenario}, seed ${seed}, ${counted(servers, "server")}`,
  },
  step: TESTER_STEP,
  fault: {
    label: describeFaultEvent,
    line: describeFaultEvent,
    sentence: (fault) =>
      isIdle(fault) && fault.verb !== "release" ? undefined : `tester: ${describeFaultEvent(fault)}`,
  },
  unmet: {
    label: (unmet) => `✕ expected ${describeExpected(unmet)}`,
    line: (unmet) => `THE TEST FAILS: expected ${describeExpected(unmet)}; got ${unmet.got}`,
  },
  end: { line: () => "the end" },

  boot: {
    label: ({ incarnation }) => (incarnation === 1 ? "boots" : "▸ restarts"),
    line: ({ incarnation }) => (incarnation === 1 ? "boots" : `boots again (boot ${incarnation})`),
    sentence: ({ incarnation, server }, { name }) =>
      incarnation === 1 ? undefined : `tester: restart ${name(server)}`,
  },
  crash: {
    label: ({ kept, cut }) => (cut === 0 ? "✕ crash" : `✕ crash: ${kept} of ${counted(kept + cut, "action")}`),
    line: ({ kept, cut }) => (cut === 0 ? "CRASHES" : `CRASHES after ${kept} of ${counted(kept + cut, "action")}`),
    sentence({ server, kept, cut }, { name }) {
      const how = cut === 0 ? "" : ` mid-event, after ${kept} of ${counted(kept + cut, "action")}`;
      return `tester: crash ${name(server)}${how}`;
    },
  },
  pause: {
    label: () => "‖ paused",
    line: () => "is paused",
    sentence: ({ server }, { name }) => `tester: pause ${name(server)}`,
  },
  resume: {
    label: () => "▸ resumed",
    line: () => "is resumed",
    sentence: ({ server }, { name }) => `tester: resume ${name(server)}`,
  },
  stall: {
    label: ({ place }) => `‖ delayed at ${place.split("/").at(-1)}`,
    line: ({ stall, next }) => `delay ${stall} holds a ${THREAD} before it ${next}`,
    sentence: ({ server, place }, { name }) => `tester: delay a ${THREAD} of ${name(server)} at ${place}`,
  },
  unstall: {
    label: () => `▸ ${THREAD} continues`,
    line: ({ stall }) => `delay ${stall} ends`,
    sentence: ({ server }, { name }) => `tester: let a delayed ${THREAD} of ${name(server)} continue`,
  },
  kill: { ...METHOD_CALL, sentence: ({ server }, { name }) => `tester: kill ${name(server)}` },
  throw: {
    label: (event) => `✕ ${describeStop(event)}`,
    line: ({ error }) => `${isEndless(error) ? "STUCK IN" : "THROWS"} ${[error.text, ...error.frames].join(" ")}`,
  },
  overrun: {
    label: (event) => `✕ ${describeStop(event)}`,
    line: ({ budget, limit, unit }) => `OVERRUN ${budget}: more than ${limit} ${unit}`,
  },

  state: {
    label: ({ term, isLeader }, { numbers }) =>
      isLeader ? `★ leads ${numbers.term[0]}${term}` : `${numbers.term} ${term}`,
    line: ({ term, isLeader }) => `term ${term}, ${isLeader ? "LEADER" : "not leader"}`,
    sentence: (event, { name, words }) => {
      const who = name(event.server);
      return words.state?.(event, who) ?? `${who} is ${event.isLeader ? "leader of" : "in"} term ${event.term}`;
    },
  },
  start: {
    label: ({ command }) => `start(${brief(command, 24)})`,
    line: formatMethodCall,
    sentence: ({ server, command }, { name }) => `tester: start(${brief(command)}) on ${name(server)}`,
  },
  started: {
    label: ({ isLeader, index }, { numbers }) => (isLeader ? `= ${numbers.index} ${index}` : "= not leader"),
    line: ({ isLeader, index, term }) => (isLeader ? `= index ${index}, term ${term}` : "= not leader"),
    sentence: ({ server, isLeader, index, term }, { name, numbers }) =>
      isLeader
        ? `${name(server)} accepts a command at ${numbers.index} ${index} in ${numbers.term} ${term}`
        : undefined,
  },
  apply: {
    line: ({ index, command }) => `applies ${index}: ${command}`,
    sentence: ({ server, index, command }, { name, numbers }) =>
      `${name(server)} applies ${numbers.index} ${index}: ${brief(command)}`,
  },
  applySnapshot: {
    label: ({ index }) => `● applies snapshot up to ${index}`,
    line: ({ index, term }) => `applies snapshot up to ${index}, term ${term}`,
    sentence: ({ server, index }, { name, numbers }) =>
      `${name(server)} applies a snapshot of everything up to ${numbers.index} ${index}`,
  },
  snapshot: {
    label: ({ index }) => `snapshot(${index})`,
    line: ({ index }) => `snapshot(${index})`,
    sentence: ({ server, index }, { name, numbers }) =>
      `the service gives ${name(server)} a snapshot of everything up to ${numbers.index} ${index}`,
  },
  save: {
    label: ({ snapshotBytes }) => (snapshotBytes === undefined ? "▪ saves" : "▪ saves with snapshot"),
    line: ({ state, sizeBytes, snapshot = "", snapshotBytes }) =>
      `saves ${savedSize(state, sizeBytes)}${snapshotBytes === undefined ? "" : ` and a snapshot of ${savedSize(snapshot, snapshotBytes)}`}`,
  },
  invoke: {
    label: (event) => {
      const { op, key, value } = event;
      if (event.args !== undefined) return formatCall(event, (text) => brief(text, 16));
      return `${op}(${value === undefined ? key : `${key}, ${brief(value, 16)}`})`;
    },
    line: (event) => `${formatCall(event)} ?`,
    sentence: (event, { name }) =>
      `${name(event.server)} calls ${event.op}(${brief(formatArguments(argumentsOf(event)))})`,
  },
  ok: {
    label: (event) => `= ${brief(formatResult(event) ?? "ok", 24)}`,
    line: (event) => `= ${formatResult(event) ?? "ok"}`,
    sentence: (event, { name }) => {
      const result = formatResult(event);
      return `${name(event.server)} gets a reply${result === undefined ? "" : `: ${brief(result)}`}`;
    },
  },
  log: { label: ({ text }) => `| ${brief(withoutColors(text), 48)}`, line: ({ text }) => `| ${withoutColors(text)}` },

  fire: { line: ({ timer }) => `timer ${timer} fires` },
  arm: { line: ({ timer, delayUs }) => `timer ${timer} set for ${(delayUs / 1_000).toFixed(1)} ms` },
  disarm: { line: ({ timer }) => `timer ${timer} cleared` },

  send: {
    line: ({ to, method, call, args }, { name }) => `-> ${name(to)} ${methodName(method)} #${call} ${args}`,
    sentence(event, { name, words }) {
      const who = name(event.server);
      const whom = name(event.to);
      return words.request?.(event, who, whom) ?? `${who} calls ${event.method} on ${whom}`;
    },
  },
  deliver: {
    line: ({ from, call, copy }, describer) =>
      `<- ${describer.name(from)} ${describer.method(call)} #${call}${copy === 0 ? "" : " (a copy)"}`,
  },
  answer: {
    line: ({ to, call, reply }, { name }) => `-> ${name(to)} reply #${call} ${reply}`,
    sentence(event, { name, words, sent }) {
      const who = name(event.server);
      const whom = name(event.to);
      return (
        words.reply?.(event, sent.get(event.call), who, whom) ?? `${who} replies to ${whom}: ${brief(event.reply)}`
      );
    },
  },
  return: { line: ({ from, call }, { name }) => `<- ${name(from)} reply #${call}` },
  noreply: {
    label: () => "no reply",
    line: ({ to, call }, describer) => `no reply from ${describer.name(to)} to ${describer.method(call)} #${call}`,
  },
  lose: { line: (event, describer) => `x ${describer.message(event)}: ${event.why}` },
  held: { line: (event, describer) => `held: ${describer.message(event)}` },
};

function formatArguments(args: readonly unknown[]): string {
  return args.map((each) => JSON.stringify(each)).join(", ");
}

export class EventDescriber {
  /** The request of each RPC, by call number. */
  readonly sent = new Map<number, EventOf<"send">>();

  constructor(
    events: readonly TraceEvent[],
    servers: number,
    readonly words: Partial<MessageWords> = {},
    readonly name = (node: NodeId): string => nameOf(node, servers),
  ) {
    for (const event of events) if (event.kind === "send") this.sent.set(event.call, event);
  }

  get numbers(): Numbers {
    return this.words.numbers ?? RAFT_NUMBERS;
  }

  method(call: number): string {
    const send = this.sent.get(call);
    return send === undefined ? "call" : methodName(send.method);
  }

  message({ call, part, to }: EventOf<"lose" | "held">): string {
    const what = part === "request" ? this.method(call) : `reply to ${this.method(call)}`;
    return `${what} #${call} to ${this.name(to)}`;
  }

  label(event: TraceEvent): string | undefined {
    return formatsFor(event).label?.(event, this);
  }

  line(event: TraceEvent): string {
    return formatsFor(event).line(event, this);
  }

  sentence(event: TraceEvent): string | undefined {
    return formatsFor(event).sentence?.(event, this);
  }
}

function formatsFor({ kind }: TraceEvent): EventFormats<TraceEvent> {
  return FORMATS[kind] as EventFormats<TraceEvent>;
}
