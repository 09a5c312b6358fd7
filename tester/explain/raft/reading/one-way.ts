/** Reads messages that answer other messages as the answers to these, as if all servers used calls with replies. */
import { methodName, type EventOf, type TraceEvent } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import { isTurn, turnsOf, type Turn } from "../../../engine/trace/turns";
import { Forms } from "./message-forms";
import { isObject, scalarsIn, valueAt } from "./json";

/** Share of replies that must be empty. */
const MOST = 0.9;
/** No timer has this number. */
const NO_TIMER = -1;

/** Whether a reply is that of a handler which returns nothing. In some languages, that is an empty struct. */
export function isNothing(reply: string): boolean {
  return reply === "null" || reply === "{}";
}

/** A path in answers, and the path in requests at which the same number stands. */
interface Echo {
  answer: string;
  request: string;
}

/** One message that may answer another: it goes back to the sender of one that was being handled. */
interface Answer {
  send: EventOf<"send">;
  /** The calls of that sender that were being handled. */
  asked: EventOf<"deliver">[];
}

/**
 * The trace with each answering message in place of the empty reply to what it answers. Events keep their numbers. A trace
 * stays as it is if its servers answer by replies.
 */
export function withAnswers(events: readonly TraceEvent[], servers: number): readonly TraceEvent[] {
  const replies = events.filter((event) => event.kind === "answer" && event.server < servers && event.to < servers);
  const empty = replies.filter((event) => event.kind === "answer" && isNothing(event.reply));
  if (replies.length === 0 || empty.length < MOST * replies.length) return events;
  const { answered, formOf } = answersIn(events, servers);
  return answered.size === 0 ? events : answeredBy(events, answered, formOf);
}

/**
 * The trace with these calls as the answers to others. Where an answer is a message, the empty replies to all that ask for
 * the same say nothing.
 */
export function answeredBy(
  events: readonly TraceEvent[],
  answered: ReadonlyMap<number, number>,
  formOf: (call: number) => string,
): readonly TraceEvent[] {
  const forms = new Set([...answered.values()].map(formOf));
  const empty = new Set(
    events.flatMap((event) => {
      const isEmpty = event.kind === "answer" && isNothing(event.reply) && !answered.has(event.call);
      return isEmpty && forms.has(formOf(event.call)) ? [event.call] : [];
    }),
  );
  const methods = new Map(
    events.flatMap((event) => (event.kind === "send" ? [[event.call, event.method] as const] : [])),
  );
  return events.map((event) => translated(event, answered, empty, methods));
}

/** The calls that answer others, with the calls that they answer. */
function answersIn(
  events: readonly TraceEvent[],
  servers: number,
): { answered: ReadonlyMap<number, number>; formOf: (call: number) => string } {
  const sends = events.filter((event): event is EventOf<"send"> => event.kind === "send" && event.server < servers);
  const samples = sends.map((send) => ({ send, root: parseJson(send.args) }));
  const forms = new Forms(samples, events);
  const known = new Map(samples.map(({ send, root }) => [send.call, forms.formOf(send.method, root)]));
  const formOf = (call: number): string => known.get(call) ?? "";
  const answers = turnsOf(events).flatMap((item) => (isTurn(item) && item.server < servers ? answersOf(item) : []));
  const answering = new Set(answers.map(({ send }) => send.call));
  /** Forms of which some message was sent without being asked for, such as requests. */
  const unasked = new Set(sends.filter(({ call }) => !answering.has(call)).map(({ call }) => formOf(call)));
  const open = answers
    .filter(({ send }) => !unasked.has(formOf(send.call)))
    .map(({ send, asked }) => ({ send, asked: asked.filter(({ call }) => unasked.has(formOf(call))) }));
  const roots = new Map(samples.map(({ send, root }) => [send.call, root]));
  return { answered: paired(open, formOf, roots), formOf };
}

/**
 * Each answer with its request. Of several requests that are handled together, it is the one whose number the answer repeats, or
 * the one of the form that such answers belong to elsewhere; where more than one is, nobody knows which.
 */
function paired(
  answers: readonly Answer[],
  formOf: (call: number) => string,
  roots: ReadonlyMap<number, unknown>,
): ReadonlyMap<number, number> {
  const alone = answers.filter(({ asked }) => asked.length === 1);
  const known = new Set(alone.map(({ send, asked }) => `${formOf(send.call)} ${formOf(asked[0].call)}`));
  const echo = echoIn(alone.map(({ send, asked }) => [roots.get(send.call), roots.get(asked[0].call)] as const));
  const pairs = new Map<number, number>();
  for (const { send, asked } of answers) {
    const told = echo && valueAt(roots.get(send.call), echo.answer);
    const repeated = asked.filter(({ call }) => told !== undefined && valueAt(roots.get(call), echo!.request) === told);
    const fitting = asked.filter(({ call }) => asked.length === 1 || known.has(`${formOf(send.call)} ${formOf(call)}`));
    const calls = new Set((repeated.length > 0 ? repeated : fitting).map(({ call }) => call));
    if (calls.size === 1) pairs.set(send.call, [...calls][0]);
  }
  return pairs;
}

/** Pairs that are looked at to find a number that answers repeat, and least that must be there. */
const ECHOES = { most: 200, least: 5 } as const;

/** Where answers repeat what no two requests have: a number by which a program tells them apart. */
function echoIn(pairs: readonly (readonly [answer: unknown, request: unknown])[]): Echo | undefined {
  const looked = pairs.slice(0, ECHOES.most);
  if (looked.length < ECHOES.least) return undefined;
  const [[answer, request]] = looked;
  const echoes = [...scalarsIn(answer)].flatMap(([path, value]) => {
    const same = [...scalarsIn(request)].filter(([, other]) => other === value);
    return same.map(([other]) => ({ answer: path, request: other }));
  });
  return echoes.find((echo) => {
    const isRepeated = looked.every(([a, b]) => valueAt(a, echo.answer) === valueAt(b, echo.request));
    const requests = new Set(looked.map(([, each]) => each));
    return isRepeated && new Set([...requests].map((each) => valueAt(each, echo.request))).size === requests.size;
  });
}

function answersOf({ trigger, waited, effects }: Turn): Answer[] {
  const handled = [trigger, ...waited].filter((each): each is EventOf<"deliver"> => each.kind === "deliver");
  return effects.flatMap((send) => {
    if (send.kind !== "send") return [];
    const asked = handled.filter(({ from }) => from === send.to);
    return asked.length === 0 ? [] : [{ send, asked }];
  });
}

function translated(
  event: TraceEvent,
  answered: ReadonlyMap<number, number>,
  empty: ReadonlySet<number>,
  methods: ReadonlyMap<number, string>,
): TraceEvent {
  if (!("call" in event)) return event;
  const { n, atUs } = event;
  const request = answered.get(event.call);
  if (request === undefined && !empty.has(event.call)) return event;
  // The empty reply says nothing, where it leaves and where it arrives.
  if (event.kind === "answer") return { n, atUs, kind: "log", server: event.server, level: "debug", text: "" };
  if (event.kind === "return" || event.kind === "noreply")
    return { n, atUs, kind: "fire", server: event.server, timer: NO_TIMER };
  if (request === undefined) return event;
  switch (event.kind) {
    case "send": {
      // Its method may be the whole verdict, as with `granted` and `refused`. One for all messages says nothing.
      const reply = event.method === methods.get(request) ? event.args : withMethod(event);
      return { n, atUs, kind: "answer", server: event.server, to: event.to, call: request, reply };
    }
    case "deliver":
      return { n, atUs, kind: "return", server: event.server, from: event.from, call: request };
    default:
      return event.part === "request" ? { ...event, call: request, part: "reply" } : event;
  }
}

/** What an answer says, its method too. */
function withMethod({ method, args }: EventOf<"send">): string {
  const root = parseJson(args);
  return isObject(root) ? JSON.stringify({ ...root, method: root.method ?? methodName(method) }) : args;
}
