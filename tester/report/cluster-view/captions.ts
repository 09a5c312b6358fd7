/**
 * Writes the caption of the cluster view, the animated picture of a run: one sentence about the current event, such as
 * "S1 gets the command 7". A `place` is an index into the animation's events. A turn is one event at a node
 * together with its effects, and a flight is a message on its way.
 */
import { lowerBound } from "../../base/lower-bound";
import { formatSeconds, type EventOf, type NodeId } from "../../engine/trace/event";
import { isIdle, sentenceOf } from "../../engine/trace/sentences";
import { ROUTINE_KINDS, type RunAnimation, type AnimatedGroup } from "./run-animation";
import { roleTitleOf } from "./server-appearance";
import type { Player, PlayerStep } from "./player";

const LOSS_PHRASES = {
  lost: "is lost",
  cut: "is lost because the link is cut",
  down: "is lost because the receiver is down",
  late: "arrives too late",
} as const;

/** The maximum number of events to search for a caption. */
const SEARCHED_MAX = 50;
/** A longer command is usually a service's, and tells the reader little. */
const COMMAND_MAX = 30;

/**
 * Describes what the event at `place` changed: an action of the tester, an error, a new role, or a longer or shorter
 * log. Returns undefined if there is nothing to say.
 */
function describeChange(animation: RunAnimation, place: number): string | undefined {
  const event = animation.events[place];
  if (event.kind === "step" || (event.kind === "fault" && !isIdle(event))) return sentenceOf(event, animation);
  if (!("server" in event)) return undefined;
  if (event.kind === "state") return describeRole(animation, event, place);
  if (event.kind === "apply" && event.command.length > COMMAND_MAX)
    return `${animation.name(event.server)} applies ${animation.numbers.index} ${event.index}`;
  const isRoutine = ROUTINE_KINDS.has(event.kind) || (event.kind === "started" && !event.isLeader);
  return isRoutine ? describeLogChange(animation, event.server, place) : sentenceOf(event, animation);
}

/** The picture knows more than the event: whether a server that doesn't lead is a candidate. */
function describeRole(
  animation: RunAnimation,
  { server, term, isLeader }: EventOf<"state">,
  place: number,
): string | undefined {
  if (term === 0 && !isLeader) return undefined;
  const role = roleTitleOf(animation, animation.states.at(animation.turnEnd(place))[server]);
  return `${animation.name(server)} is ${role} in ${animation.numbers.term} ${term}${groupNote(animation.groups.last, server)}`;
}

/** Returns ` (G1)` for a server in a group, and "" otherwise. Each group counts its own terms. */
export function groupNote(groups: readonly AnimatedGroup[], server: NodeId): string {
  const name = groups.find(({ servers }) => servers.includes(server))?.name ?? "";
  return name === "" ? "" : ` (${name})`;
}

function describeLogChange(animation: RunAnimation, server: NodeId, place: number): string | undefined {
  if (server >= animation.servers) return undefined;
  const [{ value: before }, { value: after, isInferred }] = [place - 1, place].map(
    (at) => animation.states.at(at)[server].log,
  );
  if (before === undefined || after === undefined) return undefined;
  const [endBefore, endAfter] = [before, after].map(({ first, length }) => first + length - 1);
  return endBefore === endAfter
    ? undefined
    : `${animation.name(server)}'s log now ${isInferred ? "seems to end" : "ends"} at ${animation.numbers.index} ${endAfter}`;
}

/** Describes the latest change at or before event index `place`. */
export function describeLatestChange(animation: RunAnimation, place: number): string {
  const last = lowerBound(animation.notablePlaces, place + 1) - 1;
  for (let i = last; i >= 0 && i > last - SEARCHED_MAX; i--) {
    const text = describeChange(animation, animation.notablePlaces[i]);
    if (text !== undefined) return animation.kinds.addKinds(text);
  }
  return "The run starts";
}

/** Describes the turn that contains event index `place`: its trigger, and the change that it made. */
export function describeTurn(animation: RunAnimation, place: number): string {
  const first = animation.turnStart(place);
  const last = animation.turnEnd(place);
  const trigger = describeTrigger(animation, first);
  const notable = animation.notablePlaces
    .slice(lowerBound(animation.notablePlaces, first + 1), lowerBound(animation.notablePlaces, last + 1))
    .slice(-SEARCHED_MAX);
  const change = notable.map((at) => describeChange(animation, at)).filter((text) => text !== undefined);
  const sentences = [trigger, change.at(-1)].filter((text) => text !== undefined);
  return animation.kinds.addKinds(sentences.join(". ")) || describeLatestChange(animation, last);
}

/**
 * Describes the first event of a turn: a timer, a missing reply, an action of the tester, or what happened to a
 * message.
 */
function describeTrigger(animation: RunAnimation, place: number): string | undefined {
  const event = animation.events[place];
  if (event.kind === "fire" || event.kind === "noreply") return sentenceOf(event, animation);
  const flight = animation.flightAt(place);
  if (flight === undefined) return describeChange(animation, place);
  const [from, to] = [flight.message.from, flight.message.to].map(animation.name);
  const what = `“${animation.descriptionOf(flight).label}”`;
  if (event.kind === "lose") return `${what} from ${from} to ${to} ${LOSS_PHRASES[event.why]}`;
  if (event.kind === "held") return `${what} from ${from} to ${to} is held back`;
  return flight.until === place ? `${to} gets ${what} from ${from}` : `${from} sends ${what} to ${to}`;
}

export const STEP_HEADINGS: Readonly<Record<PlayerStep["kind"], string>> = {
  event: "",
  cause: "▲ Cause",
  suspect: "▲ Likely cause",
  mistake: "▲ Another mistake",
  violation: "✕ Failure",
};

/** The heading mentions skipped time only if at least this much was skipped. */
const SKIPPED_MIN_US = 50_000;

/** Returns the heading above a caption: the current step, and the time that was skipped. */
export function headingOf({ keyEvents, step, skippedUs, mode }: Player): string {
  const skipped = skippedUs < SKIPPED_MIN_US ? "" : `${formatSeconds(skippedUs)} later`;
  if (step === undefined) return mode === "live" ? "Live" : skipped && `${skipped} (nothing changed in between)`;
  return (
    STEP_HEADINGS[keyEvents[step].kind] ||
    [`Step ${step + 1} of ${keyEvents.length}`, skipped].filter(Boolean).join(", ")
  );
}
