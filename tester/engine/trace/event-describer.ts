/**
 * Abbreviates an event as a label in a diagram, or as a line of a log. sentences.ts has the whole sentences.
 */
import { withoutColors } from "../../base/text/colors";
import { counted } from "../../base/text/counted";
import { brief } from "./brief";
import { isEndless, methodName, nameOf, type EventOf, type EventData, type NodeId, type TraceEvent } from "./event";
import { perMethod, formatMethodCall } from "./method-calls";
import { RAFT_NUMBERS, type Numbers } from "./numbers";
import { formatCall, formatResult } from "./operations";
import type { MethodCalled } from "./replica-methods";
import { THREAD } from "./stalls";

/** A trace holds what labgob wrote as a JSON object, which is one byte longer than what the program saved. */
function savedSize(text: string, sizeBytes: number): string {
  return counted(text.startsWith('{"') && text.endsWith("\n}") ? sizeBytes - 1 : sizeBytes, "byte");
}

/**
 * Returns what an unmet demand expected, for display. It corrects the grammar of the stored text, which is part of the
 * trace's format.
 */
export function describeExpected({ expected }: { expected: string }): string {
  return expected.replace(/^(S\d+|1 of (?:S\d+(?:, )?)+) apply /, "$1 applies ");
}

/** Quotes the tester's own words for a fault. */
function formatFaultEvent(fault: EventOf<"fault">): string {
  if (fault.verb === "hold") return `hold ${fault.messages}`;
  if (fault.verb !== "release") return fault.text;
  const action = fault.count === 0 ? "stop holding" : `${fault.isAbandoned ? "drop" : "release"} ${fault.count}`;
  return `${action} ${fault.messages}`;
}

/** The descriptions of one kind of event. If a form is missing, views that use that form don't show the event. */
interface EventFormats<Event> {
  /** A short label next to a node's lane in a diagram, such as `= index 4`. The diagram shortens it to fit. */
  label?: (event: Event, describer: EventDescriber) => string;
  /** A line in the node's column of a log. It has the event's full content, but not the node's name. */
  line: (event: Event, describer: EventDescriber) => string;
}

type FormatsByKind = { readonly [K in EventData["kind"]]: EventFormats<EventOf<K>> };

const TESTER_STEP = {
  label: ({ text }: { text: string }) => text,
  line: ({ text }: { text: string }) => text,
};

const METHOD_CALL: EventFormats<MethodCalled> = {
  label: (event) => brief(formatMethodCall(event), 32),
  line: formatMethodCall,
};

function formatOk(ok: EventOf<"ok">): string {
  return `= ${formatResult(ok) ?? "ok"}`;
}

const FORMATS: FormatsByKind = {
  ...perMethod(() => METHOD_CALL),
  run: {
    label: ({ lab, scenario, seed }) => `${lab}/${scenario}, seed ${seed}`,
    line: ({ lab, scenario, seed, servers }) => `lab ${lab}, ${scenario}, seed ${seed}, ${counted(servers, "server")}`,
  },
  step: TESTER_STEP,
  fault: {
    label: formatFaultEvent,
    line: formatFaultEvent,
  },
  unmet: {
    label: (unmet) => `✕ expected ${describeExpected(unmet)}`,
    line: (unmet) => `THE TEST FAILS: expected ${describeExpected(unmet)}; got ${unmet.got}`,
  },
  end: { line: () => "the end" },

  boot: {
    label: ({ incarnation }) => (incarnation === 1 ? "boots" : "▸ restarts"),
    line: ({ incarnation }) => (incarnation === 1 ? "boots" : `boots again (boot ${incarnation})`),
  },
  crash: {
    label: ({ kept, cut }) => (cut === 0 ? "✕ crash" : `✕ crash: ${kept} of ${counted(kept + cut, "action")}`),
    line: ({ kept, cut }) => (cut === 0 ? "CRASHES" : `CRASHES after ${kept} of ${counted(kept + cut, "action")}`),
  },
  pause: {
    label: () => "‖ paused",
    line: () => "is paused",
  },
  resume: {
    label: () => "▸ resumed",
    line: () => "is resumed",
  },
  stall: {
    label: ({ place }) => `‖ delayed at ${place.split("/").at(-1)}`,
    line: ({ stall, next }) => `delay ${stall} holds a ${THREAD} before it ${next}`,
  },
  unstall: {
    label: () => `▸ ${THREAD} continues`,
    line: ({ stall }) => `delay ${stall} ends`,
  },
  throw: {
    label: ({ error }) => `✕ ${isEndless(error) ? "stuck in" : "throws"} ${brief(error.text, 60)}`,
    line: ({ error }) => `${isEndless(error) ? "STUCK IN" : "THROWS"} ${[error.text, ...error.frames].join(" ")}`,
  },
  overrun: {
    label: ({ budget }) => `✕ too many ${budget}`,
    line: ({ budget, limit, unit }) => `OVERRUN ${budget}: more than ${limit} ${unit}`,
  },

  state: {
    label: ({ term, isLeader }, { numbers }) =>
      isLeader ? `★ leads ${numbers.term[0]}${term}` : `${numbers.term} ${term}`,
    line: ({ term, isLeader }) => `term ${term}, ${isLeader ? "LEADER" : "not leader"}`,
  },
  start: { label: formatMethodCall, line: formatMethodCall },
  started: {
    label: ({ isLeader, index }, { numbers }) => (isLeader ? `= ${numbers.index} ${index}` : "= not leader"),
    line: ({ isLeader, index, term }) => (isLeader ? `= index ${index}, term ${term}` : "= not leader"),
  },
  apply: {
    line: ({ index, command }) => `applies ${index}: ${command}`,
  },
  applySnapshot: {
    label: ({ index }) => `● applies snapshot up to ${index}`,
    line: ({ index, term }) => `applies snapshot up to ${index}, term ${term}`,
  },
  snapshot: {
    label: ({ index }) => `snapshot(${index})`,
    line: ({ index }) => `snapshot(${index})`,
  },
  save: {
    label: ({ snapshotBytes }) => (snapshotBytes === undefined ? "▪ saves" : "▪ saves with snapshot"),
    line: ({ state, sizeBytes, snapshot = "", snapshotBytes }) =>
      `saves ${savedSize(state, sizeBytes)}${snapshotBytes === undefined ? "" : ` and a snapshot of ${savedSize(snapshot, snapshotBytes)}`}`,
  },
  invoke: { label: (event) => formatCall(event), line: (event) => `${formatCall(event)} ?` },
  ok: { label: formatOk, line: formatOk },
  log: { label: ({ text }) => `| ${brief(withoutColors(text), 48)}`, line: ({ text }) => `| ${withoutColors(text)}` },

  fire: { line: ({ timer }) => `timer ${timer} fires` },
  arm: { line: ({ timer, delayUs }) => `timer ${timer} set for ${(delayUs / 1_000).toFixed(1)} ms` },
  disarm: { line: ({ timer }) => `timer ${timer} cleared` },

  send: {
    line: ({ to, method, call, args }, { name }) => `-> ${name(to)} ${methodName(method)} #${call} ${args}`,
  },
  deliver: {
    line: ({ from, call, copy }, describer) =>
      `<- ${describer.name(from)} ${describer.method(call)} #${call}${copy === 0 ? "" : " (a copy)"}`,
  },
  answer: {
    line: ({ to, call, reply }, { name }) => `-> ${name(to)} reply #${call} ${reply}`,
  },
  return: { line: ({ from, call }, { name }) => `<- ${name(from)} reply #${call}` },
  noreply: {
    label: () => "no reply",
    line: ({ to, call }, describer) => `no reply from ${describer.name(to)} to ${describer.method(call)} #${call}`,
  },
  lose: { line: (event, describer) => `x ${describer.message(event)}: ${event.why}` },
  held: { line: (event, describer) => `held: ${describer.message(event)}` },
};

export class EventDescriber {
  /** The request of each RPC, by call number. */
  private readonly sent = new Map<number, EventOf<"send">>();

  constructor(
    events: readonly TraceEvent[],
    private readonly servers: number,
    readonly numbers: Numbers = RAFT_NUMBERS,
  ) {
    for (const event of events) if (event.kind === "send") this.sent.set(event.call, event);
  }

  readonly name = (node: NodeId): string => nameOf(node, this.servers);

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
}

function formatsFor({ kind }: TraceEvent): EventFormats<TraceEvent> {
  return FORMATS[kind] as EventFormats<TraceEvent>;
}
