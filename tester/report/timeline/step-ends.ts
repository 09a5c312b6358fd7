/**
 * Finds where the code of a narrative step ran. A step usually shows a message, and its "ends" are the turns in which
 * that message was sent, handled or answered. A turn is a node's handling of one event, which is its trigger.
 *
 * An RPC is four events with the same `call` number: `send` and `deliver` for the request, and `answer` and `return`
 * for the reply.
 */
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import type { Recording } from "../../explain/replay/recording";
import type { NarrativeStep } from "../narrative/step";
import { isServiceRun } from "./service-lines";

export interface MessageEnd {
  event: TraceEvent;
  turn: LoggedTurn;
}

type CallEvent = Extract<TraceEvent, { call: number }>;

/** Returns the ends in order, one for each turn. */
export function findEnds(run: Recording, step: NarrativeStep): MessageEnd[] {
  const { events, lines } = run;
  const stepEvent = lines.turnAt(step.n) === undefined ? findLastActivity(run, step) : events[step.n];
  if (stepEvent === undefined) return [];
  // A service gets an entry from its own replica, so the message that happened to trigger the apply is irrelevant.
  const isEntry = stepEvent.kind.startsWith("apply") && isServiceRun(events);
  const message = isEntry ? undefined : findMessage(events, stepEvent, lines.turnAt(stepEvent.n)!, step);
  // If several events share a turn, the last in this list wins: a message's events describe the turn better than the
  // step's own event.
  const all = [stepEvent, ...(message ? eventsOfMessage(run, message) : [])];
  const ends = new Map(
    all.flatMap((event) => [lines.turnAt(event.n) ?? []].flat().map((turn) => [turn, event] as const)),
  );
  return [...ends].map(([turn, event]) => ({ turn, event })).sort((a, b) => a.turn.n - b.turn.n);
}

/** Returns the step's own message, or the one that triggered its turn, or else the last one that it draws. */
function findMessage(
  events: readonly TraceEvent[],
  event: TraceEvent,
  turn: LoggedTurn,
  { n, arrows }: NarrativeStep,
): CallEvent | undefined {
  const callEvent = [event, turn.trigger].find((each) => each !== undefined && "call" in each);
  const arrow = arrows.at(-1);
  if (callEvent !== undefined || arrow === undefined) return callEvent;
  const { from, to, isOpen } = arrow;
  // An open arrow is a message whose arrival the step doesn't show, so look among what the turn sent.
  if (isOpen) return turn.effects.filter((each) => "call" in each).find((each) => "to" in each && each.to === to);
  return events
    .slice(0, n + 1)
    .filter((each) => each.kind === "deliver" || each.kind === "return")
    .findLast((each) => each.server === to && each.from === from);
}

/**
 * Returns the events of a call that belong to one of its messages. A reply that had to wait, as a service's does, also
 * has the request's arrival, where its handler began.
 */
function eventsOfMessage(run: Recording, message: CallEvent): TraceEvent[] {
  const all = (kind: TraceEvent["kind"]): TraceEvent[] => run.eventsOfCall(kind, message);
  const before = (kind: TraceEvent["kind"], { n }: TraceEvent): TraceEvent[] =>
    all(kind)
      .filter((each) => each.n < n)
      .slice(-1);
  const after = (kind: TraceEvent["kind"]): TraceEvent[] =>
    all(kind)
      .filter(({ n }) => n > message.n)
      .slice(0, 1);
  switch (message.kind) {
    case "send":
      return [message, ...after("deliver")];
    case "answer": {
      const arrival = before("deliver", message);
      const isPrompt = arrival.at(0)?.atUs === message.atUs;
      return isPrompt ? [...before("send", message), ...arrival, message] : [...arrival, message, ...after("return")];
    }
    case "return":
      return [...before("answer", message).flatMap((answer) => [...before("deliver", answer), answer]), message];
    default:
      return [...before("send", message), message];
  }
}

/**
 * Returns the event whose code to show for a step in which no code ran, such as the tester giving up its wait. It is
 * the last recorded arrival of a message to or from one of the step's nodes, preferring a message that involves a
 * client. Failing that, it is the last recorded event at one of those nodes.
 */
function findLastActivity({ events, lines, servers }: Recording, { n, nodes }: NarrativeStep): TraceEvent | undefined {
  const findRecorded = (matches: (event: TraceEvent) => boolean): TraceEvent | undefined =>
    events.findLast((each) => each.n < n && matches(each) && lines.turnAt(each.n)?.isLost === false);
  const endsOf = (event: TraceEvent): NodeId[] =>
    event.kind === "deliver" || event.kind === "return" ? [event.server, event.from] : [];
  const involvesStepNode = (event: TraceEvent): boolean => endsOf(event).some((node) => nodes.includes(node));
  return (
    findRecorded((each) => involvesStepNode(each) && endsOf(each).some((node) => node >= servers)) ??
    findRecorded(involvesStepNode) ??
    findRecorded((each) => nodes.includes(serverOf(each)))
  );
}
