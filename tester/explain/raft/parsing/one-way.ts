/**
 * Rewrites the trace of a program that replies with separate one-way messages, so that it looks like RPCs with replies,
 * which the Raft diagnosis expects. A message's form is its method, plus its kind if the method carries several.
 */
import { methodName, type EventOf, type TraceEvent } from "../../../engine/trace/event";
import { parseJson } from "../../../engine/trace/json-text";
import type { Turn } from "../../../engine/trace/turns";
import { isKind } from "../../search-lists";
import { MessageForms } from "./message-forms";
import { isObject, scalarsIn, valueAt } from "./json";
import { TraceIndex } from "../../trace-index";

/** The fraction of replies that must be empty for a program to count as one-way. */
const EMPTY_SHARE_MIN = 0.9;
const NO_TIMER = -1;

/** Whether a reply comes from a handler that returns nothing. In the Go labs, that is an empty struct. */
export function isEmptyReply(reply: string): boolean {
  return reply === "null" || reply === "{}";
}

/** A path in replies and a path in requests that hold the same value, such as a request ID. */
interface RequestIdPaths {
  answer: string;
  request: string;
}

/** A message that may be a reply, because it goes to the sender of a request that is being handled. */
interface PossibleReply {
  send: EventOf<"send">;
  /** The requests from this message's receiver that were being handled when it was sent. */
  asked: EventOf<"deliver">[];
}

/**
 * Returns the trace with each one-way reply replacing the empty reply to its request. Events keep their numbers. The
 * trace is unchanged if the servers use ordinary replies.
 */
export function withOneWayReplies(events: readonly TraceEvent[], servers: number): readonly TraceEvent[] {
  const replies = events.filter((event) => event.kind === "answer" && event.server < servers && event.to < servers);
  const empty = replies.filter((event) => event.kind === "answer" && isEmptyReply(event.reply));
  if (replies.length === 0 || empty.length < EMPTY_SHARE_MIN * replies.length) return events;
  const { requestByReply, formOf } = findOneWayReplies(events, servers);
  return requestByReply.size === 0 ? events : rewriteAsReplies(events, requestByReply, formOf);
}

/**
 * Returns the trace with one-way replies turned into ordinary ones. `requestByReply` maps the call number of each such
 * reply to that of its request. If a request form gets one-way replies, the empty replies to all requests of that form
 * are replaced with no-op events.
 */
export function rewriteAsReplies(
  events: readonly TraceEvent[],
  requestByReply: ReadonlyMap<number, number>,
  formOf: (call: number) => string,
): readonly TraceEvent[] {
  const forms = new Set([...requestByReply.values()].map(formOf));
  const empty = new Set(
    events.flatMap((event) => {
      const isEmpty = event.kind === "answer" && isEmptyReply(event.reply) && !requestByReply.has(event.call);
      return isEmpty && forms.has(formOf(event.call)) ? [event.call] : [];
    }),
  );
  const methods = new Map(
    events.flatMap((event) => (event.kind === "send" ? [[event.call, event.method] as const] : [])),
  );
  return events.map((event) => translateEvent(event, requestByReply, empty, methods));
}

/** Maps each call that is a one-way reply to the call that it replies to. */
function findOneWayReplies(
  events: readonly TraceEvent[],
  servers: number,
): { requestByReply: ReadonlyMap<number, number>; formOf: (call: number) => string } {
  const run = new TraceIndex(events);
  const sends = run.eventsOf("send");
  const samples = sends.map((send) => ({ send, root: parseJson(send.args) }));
  const forms = new MessageForms(samples, events);
  const known = new Map(samples.map(({ send, root }) => [send.call, forms.formOf(send.method, root)]));
  const formOf = (call: number) => known.get(call) ?? "";
  const answers = run.turns.filter(({ server }) => server < servers).flatMap(possibleRepliesOf);
  const answering = new Set(answers.map(({ send }) => send.call));
  /** The forms that were sent unprompted at least once, such as requests. */
  const unpromptedForms = new Set(sends.filter(({ call }) => !answering.has(call)).map(({ call }) => formOf(call)));
  // A reply is a form that is only ever sent in response, to a form that can be sent unprompted.
  const likelyReplies = answers
    .filter(({ send }) => !unpromptedForms.has(formOf(send.call)))
    .map(({ send, asked }) => ({ send, asked: asked.filter(({ call }) => unpromptedForms.has(formOf(call))) }));
  const roots = new Map(samples.map(({ send, root }) => [send.call, root]));
  return { requestByReply: pairReplies(likelyReplies, formOf, roots), formOf };
}

/**
 * Pairs each reply with its request. If several requests were being handled, we choose the one whose ID the reply
 * repeats, or else the one whose form gets this form of reply elsewhere in the run. If that leaves several, the reply
 * stays unpaired.
 */
function pairReplies(
  answers: readonly PossibleReply[],
  formOf: (call: number) => string,
  roots: ReadonlyMap<number, unknown>,
): ReadonlyMap<number, number> {
  const alone = answers.filter(({ asked }) => asked.length === 1);
  const known = new Set(alone.map(({ send, asked }) => `${formOf(send.call)} ${formOf(asked[0].call)}`));
  const echo = findRequestIdPaths(
    alone.map(({ send, asked }) => [roots.get(send.call), roots.get(asked[0].call)] as const),
  );
  const pairs = new Map<number, number>();
  for (const { send, asked } of answers) {
    const echoed = echo && valueAt(roots.get(send.call), echo.answer);
    const repeated = asked.filter(
      ({ call }) => echoed !== undefined && valueAt(roots.get(call), echo!.request) === echoed,
    );
    const fitting = asked.filter(({ call }) => asked.length === 1 || known.has(`${formOf(send.call)} ${formOf(call)}`));
    const calls = new Set((repeated.length > 0 ? repeated : fitting).map(({ call }) => call));
    if (calls.size === 1) pairs.set(send.call, [...calls][0]);
  }
  return pairs;
}

/** How many pairs of a request and its reply to examine when looking for a request ID. */
const ID_SAMPLES = { most: 200, least: 5 } as const;

/** Finds a request ID: a value that is unique to each request, and that its reply repeats. */
function findRequestIdPaths(
  pairs: readonly (readonly [answer: unknown, request: unknown])[],
): RequestIdPaths | undefined {
  const sampled = pairs.slice(0, ID_SAMPLES.most);
  if (sampled.length < ID_SAMPLES.least) return undefined;
  const [[answer, request]] = sampled;
  const echoes = [...scalarsIn(answer)].flatMap(([path, value]) => {
    const same = [...scalarsIn(request)].filter(([, other]) => other === value);
    return same.map(([other]) => ({ answer: path, request: other }));
  });
  return echoes.find((echo) => {
    const isRepeated = sampled.every(([a, b]) => valueAt(a, echo.answer) === valueAt(b, echo.request));
    const requests = new Set(sampled.map(([, each]) => each));
    return isRepeated && new Set([...requests].map((each) => valueAt(each, echo.request))).size === requests.size;
  });
}

function possibleRepliesOf({ trigger, waited, effects }: Turn): PossibleReply[] {
  const handled = [trigger, ...waited].filter(isKind("deliver"));
  return effects.flatMap((send) => {
    if (send.kind !== "send") return [];
    const requests = handled.filter(({ from }) => from === send.to);
    return requests.length === 0 ? [] : [{ send, asked: requests }];
  });
}

/**
 * Rewrites one event. The "send" and "deliver" of a one-way reply become the "answer" and "return" of its request.
 * `empty` holds the calls whose own empty replies are dropped.
 */
function translateEvent(
  event: TraceEvent,
  requestByReply: ReadonlyMap<number, number>,
  empty: ReadonlySet<number>,
  methods: ReadonlyMap<number, string>,
): TraceEvent {
  if (!("call" in event)) return event;
  const { n, atUs } = event;
  const request = requestByReply.get(event.call);
  if (request === undefined && !empty.has(event.call)) return event;
  // An empty reply carries no information, so replace its sending and its arrival with events that have no effect.
  if (event.kind === "answer") return { n, atUs, kind: "log", server: event.server, level: "debug", text: "" };
  if (event.kind === "return" || event.kind === "noreply")
    return { n, atUs, kind: "fire", server: event.server, timer: NO_TIMER };
  if (request === undefined) return event;
  switch (event.kind) {
    case "send": {
      // Include the reply's method name if it differs from the request's, because it may be the result: `granted`,
      // `refused`.
      const reply = event.method === methods.get(request) ? event.args : withMethod(event);
      return { n, atUs, kind: "answer", server: event.server, to: event.to, call: request, reply };
    }
    case "deliver":
      return { n, atUs, kind: "return", server: event.server, from: event.from, call: request };
    default:
      return event.part === "request" ? { ...event, call: request, part: "reply" } : event;
  }
}

function withMethod({ method, args }: EventOf<"send">): string {
  const root = parseJson(args);
  return isObject(root) ? JSON.stringify({ ...root, method: root.method ?? methodName(method) }) : args;
}
