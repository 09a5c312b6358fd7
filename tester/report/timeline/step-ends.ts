/**
 * Finds where the code of a narrative step ran. A step usually shows a message, and its "ends" are the turns in which
 * that message was sent, handled or answered.
 */
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import type { Recording } from "../../explain/replay/recording";
import type { StoryStep } from "../narrative/step";
import { isOfService } from "./service-lines";

export interface MessageEnd {
  event: TraceEvent;
  turn: LoggedTurn;
}

type OfCall = Extract<TraceEvent, { call: number }>;

/** Returns the ends in order, one for each turn. */
export function findEnds(run: Recording, step: StoryStep): MessageEnd[] {
  const { events, lines } = run;
  const own = lines.turnAt(step.n) === undefined ? lastActivity(run, step) : events[step.n];
  if (own === undefined) return [];
  // A service gets an entry from its own replica, so the message that happened to trigger the apply is irrelevant.
  const isEntry = own.kind.startsWith("apply") && isOfService(events);
  const message = isEntry ? undefined : messageOf(events, own, lines.turnAt(own.n)!, step);
  // If several events share a turn, the last in this list wins: a message's events describe the turn better than the
  // step's own event.
  const all = [own, ...(message ? journeyOf(events, message) : [])];
  const ends = new Map(
    all.flatMap((event) => [lines.turnAt(event.n) ?? []].flat().map((turn) => [turn, event] as const)),
  );
  return [...ends].map(([turn, event]) => ({ turn, event })).sort((a, b) => a.turn.n - b.turn.n);
}

/** Returns the step's own message, or the one that triggered its turn, or else the last one that it draws. */
function messageOf(
  events: readonly TraceEvent[],
  event: TraceEvent,
  turn: LoggedTurn,
  { n, arrows }: StoryStep,
): OfCall | undefined {
  const own = [event, turn.trigger].find((each) => each !== undefined && "call" in each);
  const arrow = arrows.at(-1);
  if (own !== undefined || arrow === undefined) return own;
  const { from, to, isOpen } = arrow;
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
function journeyOf(events: readonly TraceEvent[], message: OfCall): TraceEvent[] {
  const all = events.filter((each) => "call" in each && each.call === message.call);
  const before = (kind: TraceEvent["kind"], { n }: TraceEvent): TraceEvent[] =>
    all.filter((each) => each.kind === kind && each.n < n).slice(-1);
  const after = (kind: TraceEvent["kind"]): TraceEvent[] =>
    all.filter((each) => each.kind === kind && each.n > message.n).slice(0, 1);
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
 * No code runs when the tester stops waiting. Returns the last arrival of a message to or from one of the step's nodes.
 * Under a service, Raft's own messages come second.
 */
function lastActivity({ events, lines, servers }: Recording, { n, nodes }: StoryStep): TraceEvent | undefined {
  const recorded = (isWanted: (event: TraceEvent) => boolean): TraceEvent | undefined =>
    events.findLast((each) => each.n < n && isWanted(each) && lines.turnAt(each.n)?.isLost === false);
  const endsOf = (event: TraceEvent): NodeId[] =>
    event.kind === "deliver" || event.kind === "return" ? [event.server, event.from] : [];
  const isOwn = (event: TraceEvent): boolean => endsOf(event).some((node) => nodes.includes(node));
  return (
    recorded((each) => isOwn(each) && endsOf(each).some((node) => node >= servers)) ??
    recorded(isOwn) ??
    recorded((each) => nodes.includes(serverOf(each)))
  );
}
