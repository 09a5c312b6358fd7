/** Chooses what the cluster view highlights: the nodes, the message and the entry that a step is about. */
import type { NodeId } from "../../engine/trace/event";
import type { RunAnimation, Flight } from "./run-animation";
import type { Player, PlayerStep } from "./player";
import type { Emphasis } from "./sprite";

/** Returns the nodes of a failure's cause and violation, including both ends of their messages. */
export function featuredNodes(animation: RunAnimation, keyEvents: readonly PlayerStep[]): NodeId[] {
  return keyEvents.filter(({ kind }) => kind !== "event").flatMap((step) => nodesOf(animation, step));
}

export function nodesOf(animation: RunAnimation, { place, nodes = [] }: PlayerStep): NodeId[] {
  const event = animation.events[place];
  const flight = animation.flightAt(place);
  const ends = flight === undefined ? [] : [flight.message.from, flight.message.to];
  return [...("server" in event ? [event.server] : []), ...ends, ...nodes];
}

/** Returns what to highlight while the player is at rest: its current step, or else the turn at its cursor. */
export function chooseEmphasis(player: Player): Emphasis | undefined {
  if (!player.isStill) return undefined;
  const { animation, shownStep: step, cursor } = player;
  const place = step?.place ?? animation.turnStart(cursor.place);
  const event = animation.events[place];
  const eventNodes = "server" in event ? [event.server] : [];
  const isBad = step !== undefined && step.kind !== "event";
  const isMessageEvent = animation.flightAt(place) !== undefined;
  return {
    isBad,
    nodes: [...eventNodes, ...(step?.nodes ?? [])],
    flight: findHighlightedMessage(animation, place, step?.kind),
    // A message that merely triggered the mistake isn't itself wrong.
    isMessageBad: isBad && (isMessageEvent || event.kind === "ok"),
    index: "index" in event && event.index > 0 ? event.index : undefined,
    disk: step?.disk,
    overdue: overdueEntries(player),
  };
}

/**
 * If the run failed to reach agreement and the player is at that key event, returns the first index that each late
 * server didn't apply.
 */
function overdueEntries({ animation, keyEvents, shownStep: step }: Player): Map<NodeId, number> | undefined {
  const end = animation.events[animation.last];
  const isAtEnd = step?.kind === "violation";
  if (!isAtEnd || end.kind !== "unmet" || end.demand !== "agreement") return undefined;
  const late = keyEvents.find(({ kind }) => kind === "violation")?.nodes?.filter((id) => id < animation.servers) ?? [];
  return new Map(late.map((id) => [id, animation.applied.at(id, animation.last).last + 1]));
}

/**
 * Returns the message that an event sends or receives, or else the message that triggered its turn. A violation doesn't
 * highlight its trigger, unless the violation is a clerk's result (an `ok` event).
 */
function findHighlightedMessage(
  animation: RunAnimation,
  place: number,
  kind: PlayerStep["kind"] = "event",
): Flight | undefined {
  const ownFlight = animation.flightAt(place);
  if (ownFlight !== undefined)
    return kind === "event" ? ownFlight : (findDeliveredEquivalent(animation, place) ?? ownFlight);
  return kind === "violation" && animation.events[place].kind !== "ok"
    ? undefined
    : animation.flightAt(animation.turnStart(place));
}

/**
 * If the request is lost, returns a matching one from the same turn that arrives, if any. Its arrow is more
 * informative.
 */
function findDeliveredEquivalent(animation: RunAnimation, place: number): Flight | undefined {
  const { label } = animation.descriptionOf(animation.flightAt(place)!);
  for (let at = place; animation.events[at]?.kind === "send"; at++) {
    const flight = animation.flightAt(at)!;
    if (flight.message.lost === undefined && animation.descriptionOf(flight).label === label) return flight;
  }
  return undefined;
}
