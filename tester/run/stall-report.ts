/**
 * Explains a run that fails because of stalls, the tester's delays of single threads: where in the student's code a
 * thread was delayed, and what its server did meanwhile. Every sentence states only what the trace shows.
 */
import { counted } from "../base/text/counted";
import { listed, shown } from "../base/text/shown";
import { methodName, nameOf, formatSeconds, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import { findStallSpans, type StallSpan, THREAD } from "../engine/trace/stalls";
import { isTrigger, isTurn, splitIntoTurns } from "../engine/trace/turns";

const SHOWN_MAX = 3;

/**
 * Returns a paragraph for each of the last few stalls that may have caused the failure, and one that says that the run
 * passes without stalls. Returns undefined if there is no such stall.
 *
 * @param control the same run without stalls, which passed
 */
export function describeStalls(events: readonly TraceEvent[], control: readonly TraceEvent[]): string[] | undefined {
  const spans = findStallSpans(events);
  const suspects = findSuspectStalls(events, control);
  if (suspects.length === 0) return undefined;
  const paragraphs = suspects.slice(-SHOWN_MAX).map((span) => describeStall(span, events));
  const more = spans.length - paragraphs.length;
  if (more > 0) paragraphs.push(`The timeline shows ${counted(more, "other delay")}.`);
  return [...paragraphs, `Without ${spans.length === 1 ? "this delay" : "these delays"}, the run passes.`];
}

/** Returns the stalls that did more than make a message late. */
export function findSuspectStalls(events: readonly TraceEvent[], control: readonly TraceEvent[]): StallSpan[] {
  return findStallSpans(events).filter((span) => !isLateReply(span) && !isLateRequest(span, events, control));
}

/** Whether the thread has done nothing since its RPC returned. A slow network has the same effect. */
function isLateReply({ stall }: StallSpan): boolean {
  return stall.rpcs?.isLast === true;
}

/**
 * Whether the thread was about to send a request, and the stall didn't change that request. A slow network has the same
 * effect.
 */
function isLateRequest(
  { stall, end }: StallSpan,
  events: readonly TraceEvent[],
  control: readonly TraceEvent[],
): boolean {
  if (!stall.rpcs?.isNext) return false;
  // The thread never resumed, so its request was never sent. A network that loses the request has the same effect.
  if (end?.kind !== "unstall") return true;
  const effects =
    splitIntoTurns(events)
      .filter(isTurn)
      .find(({ trigger }) => trigger === end)?.effects ?? [];
  const [delayedRequest] = requestsOf(stall.server, effects);
  return requestsOf(stall.server, control).includes(delayedRequest);
}

function requestsOf(server: NodeId, events: readonly TraceEvent[]): string[] {
  return events.flatMap((each) =>
    each.kind === "send" && each.server === server ? `${each.to} ${each.method} ${each.args}` : [],
  );
}

function describeStall({ stall, end }: StallSpan, events: readonly TraceEvent[]): string {
  const name = nameOf(stall.server, (events[0] as EventOf<"run">).servers);
  const serverEvents = events.slice(0, end?.n).filter((event) => "server" in event && event.server === stall.server);
  // The server's other effects in the event that it was handling may have come before the stall. So count only what it
  // did from the next event that it handled.
  const nextTurnIndex = serverEvents.findIndex((event) => event.n > stall.n && isTrigger(event));
  const [before, during] =
    nextTurnIndex < 0 ? [serverEvents, []] : [serverEvents.slice(0, nextTurnIndex), serverEvents.slice(nextTurnIndex)];
  const changes = [...describeChanges(before, during, events), ...(end?.kind === "crash" ? ["crashed"] : [])];
  const ms = Math.round(((end ?? events.at(-1)!).atUs - stall.atUs) / 1_000);
  const delay = `${ms === 0 ? "briefly" : `for ${ms} ms`} before it ${stall.next}.`;
  const opening =
    stall.did.length === 0
      ? `At ${formatSeconds(stall.atUs)}, the tester delayed a ${THREAD} of ${name} ${delay}`
      : `A ${THREAD} of ${name} ${stall.did.join(" and ")}. At ${formatSeconds(stall.atUs)}, the tester delayed it ${delay}`;
  const meantime = changes.length === 0 ? "" : ` In the meantime, ${name} ${listed(changes.map(shown))}.`;
  return `${opening}${meantime}${end === undefined ? ` The ${THREAD} was still delayed when the run ended.` : ""}`;
}

/**
 * Describes how the server's state changed during the stall. If it didn't change, describes the inputs that the server
 * received.
 */
function describeChanges(before: TraceEvent[], during: TraceEvent[], events: readonly TraceEvent[]): string[] {
  const [stateBefore, stateAfter] = [before, during].map((some) => some.findLast((event) => event.kind === "state"));
  const applied = during.findLast((event) => event.kind === "apply");
  const delivered = during.findLast((event) => event.kind === "applySnapshot");
  const changes = [
    stateBefore && stateAfter && `went from ${describeRole(stateBefore)} to ${describeRole(stateAfter)}`,
    during.some((event) => event.kind === "save" && event.snapshot !== undefined) && "saved a snapshot",
    delivered && `delivered a snapshot up to index ${delivered.index}`,
    applied && `delivered the entry at index ${applied.index}`,
  ].filter((change) => typeof change === "string");
  return changes.length > 0 ? changes : describeInputs(during, events);
}

function describeRole({ term, isLeader }: EventOf<"state">): string {
  return `${isLeader ? "leader of" : "non-leader in"} term ${term}`;
}

function describeInputs(during: readonly TraceEvent[], events: readonly TraceEvent[]): string[] {
  const methods = new Map(
    events.flatMap((each) => (each.kind === "send" ? [[each.call, methodName(each.method)]] : [])),
  );
  const inputs = during.flatMap((event) => {
    if (event.kind === "start") return "got a command";
    if (event.kind === "deliver") return `received ${methods.get(event.call)}`;
    return event.kind === "return" ? `got a reply to ${methods.get(event.call)}` : [];
  });
  return [...new Set(inputs)].slice(-SHOWN_MAX);
}
