/**
 * Words Viewstamped Replication's messages, and a new primary's choice of log, for the report's narrative (its numbered
 * account of a failed run).
 */
import { indexBy } from "../../../base/index-by";
import { listed } from "../../../base/text/shown";
import { canonicalOf } from "../../../engine/trace/canonical";
import type { EventOf } from "../../../engine/trace/event";
import { parseFields } from "../../../engine/trace/json-text";
import { parseRequest, parseReply, type VrMessage } from "../../../protocols/vr/message";
import { isKind } from "../../search-lists";
import type { TraceIndex } from "../../trace-index";
import { methodText, type ProtocolPhrases, type ReplyPhrase, type RequestPhrase } from "./phrases";

export const vrPhrases: ProtocolPhrases = {
  words: { starts: "starts a change to view", wins: "becomes primary of view", vote: "doViewChange" },
  request: phraseRequest,
  reply: phraseReply,
  choice: describeChoice,
};

function messageIn({ method, args }: EventOf<"send">): Partial<VrMessage> {
  return parseRequest(method, args) ?? {};
}

/** Returns the numbers by which a log is ranked: ` (last normal view 0, op-number 2)`. */
function describeRank({ lastNormalView, opNumber }: Partial<VrMessage>): string {
  const known = [
    ...(lastNormalView === undefined ? [] : [`last normal view ${lastNormalView}`]),
    ...(opNumber === undefined ? [] : [`op-number ${opNumber}`]),
  ];
  return known.length === 0 ? "" : ` (${known.join(", ")})`;
}

function logText(opNumber: number): string {
  return opNumber === 0 ? "an empty log" : `a log up to op-number ${opNumber}`;
}

function phraseRequest(send: EventOf<"send">): RequestPhrase {
  const message = messageIn(send);
  const { name, view: term, opNumber } = message;
  if (term === undefined) return { text: methodText(send) };
  if (name === "prepare" && opNumber) return { term, text: `prepare with op-number ${opNumber}` };
  if (name === "startViewChange") return { term, text: `${name} for view ${term}`, election: "ask" };
  if (name === "doViewChange")
    return { term, text: `${name} for view ${term}${describeRank(message)}`, election: "support" };
  return { term, text: name === "startView" ? `${name}${describeRank(message)}` : methodText(send) };
}

function phraseReply({ reply: json }: EventOf<"answer">, send: EventOf<"send">): ReplyPhrase {
  const asked = messageIn(send);
  const { view, opNumber } = parseReply(json) ?? {};
  if (asked.name === undefined || view === undefined) return {};
  if (opNumber === undefined) return { text: `that it is in view ${view}` };
  const where = view === asked.view ? "" : ` in view ${view}`;
  return { text: `that it has ${logText(opNumber)}${where}` };
}

function logIn({ args }: EventOf<"send">): string | undefined {
  const { log } = parseFields(args);
  return log === undefined ? undefined : canonicalOf(log);
}

/** Compares the log in the primary's first StartView with those that it had received, unless it has grown since. */
function describeChoice({ server, term, n }: EventOf<"state">, run: TraceIndex): string | undefined {
  const isOfView = (send: EventOf<"send">, name: VrMessage["name"]) =>
    messageIn(send).name === name && messageIn(send).view === term;
  const start = run.eventsOf("send", server).find((send) => isOfView(send, "startView"));
  const end = start && messageIn(start).opNumber;
  if (start === undefined || end === undefined) return undefined;
  if (run.between(server, n, start.n).some(isKind("start", "deliver"))) return undefined;
  const received = run.eventsOf("deliver", server, 0, n).map(({ call }) => run.calls.get(call)!.send);
  const offers = received.filter((send) => send.server !== server && isOfView(send, "doViewChange"));
  const latest = [...indexBy(offers, "server").values()];
  const others = latest.filter((send) => (messageIn(send).opNumber ?? end) !== end || logIn(send) !== logIn(start));
  const same = latest.find((send) => !others.includes(send) && end > 0 && logIn(send) !== undefined);
  const describeOffer = (send: EventOf<"send">) => `${run.name(send.server)}'s log${describeRank(messageIn(send))}`;
  const rest = others.length === 0 ? "" : `, rather than ${listed(others.map(describeOffer))}`;
  return `takes ${same === undefined ? logText(end) : describeOffer(same)}${rest}`;
}
