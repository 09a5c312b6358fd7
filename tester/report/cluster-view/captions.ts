/**
 * Writes the caption of the cluster view, the animated picture of a run: one sentence about the current event, such as
 * "S1 receives the command 7". A `place` is an index into the animation's events. A turn is one event at a node
 * together with its effects, and a flight is a message on its way.
 */
import { abridge } from "../../base/text/abridge";
import { lowerBound } from "../../base/lower-bound";
import { brief } from "../../engine/trace/brief";
import { EventDescriber, describeFaultEvent, describeStop, isIdle } from "../../engine/trace/event-describer";
import { formatCall } from "../../engine/trace/operations";
import { formatSeconds, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { RunAnimation, AnimatedGroup } from "./run-animation";
import { roleTitleOf } from "./moment";
import type { Player, PlayerStep } from "./player";

const LOSS_PHRASES = {
  lost: "is lost",
  cut: "is lost because the link is cut",
  down: "is lost because the receiver is down",
  late: "arrives too late",
} as const;

/** The maximum number of events to search for a caption. */
const SEARCHED_MAX = 50;
const COMMAND_MAX = 30;
const CALL_MAX = 60;

/** Describes an action of the tester from the cluster's point of view. Returns undefined for other events. */
export function describeTesterAction(event: TraceEvent, name: RunAnimation["name"]): string | undefined {
  switch (event.kind) {
    case "crash":
      return `${name(event.server)} crashes${event.cut === 0 ? "" : " in the middle of an event"}`;
    case "boot":
      return `${name(event.server)} ${event.incarnation === 1 ? "starts" : "restarts"}`;
    case "pause":
      return `${name(event.server)} is paused`;
    case "resume":
      return `${name(event.server)} resumes`;
    case "start":
      return `${name(event.server)} receives the command ${brief(event.command, 40)}`;
    case "invoke":
      return `${name(event.server)} calls ${formatShortCall(event)}`;
    case "fault":
      return describeFault(event, name);
    case "step":
      return `Test step: ${event.text}`;
    default:
      return undefined;
  }
}

function formatShortCall(request: EventOf<"invoke">): string {
  return abridge(formatCall(request), ({ length }) => length <= CALL_MAX);
}

function describeFault(fault: EventOf<"fault">, name: RunAnimation["name"]): string {
  const names = (nodes: readonly NodeId[]): string => nodes.map(name).join(", ");
  switch (fault.verb) {
    case "disconnect":
    case "reconnect": {
      // A fault that names no node gets the general description below.
      if (isIdle(fault)) break;
      const state = fault.verb === "disconnect" ? "cut off" : "reconnected";
      return `${names(fault.nodes)} ${fault.nodes.length === 1 ? "is" : "are"} ${state}`;
    }
    case "cut":
    case "mend":
      return `The link ${fault.link.map(name).join(" → ")} ${fault.verb === "cut" ? "is cut" : "works again"}`;
    case "partition":
      return `The network splits into ${fault.sides.map((side) => `{${names(side)}}`).join(" and ")}`;
    case "heal":
      return "All links work again";
    case "network":
      return `The network becomes ${fault.profile}`;
    case "hold":
      return `The network holds back ${fault.messages}`;
    case "release":
      return `The network ${fault.isAbandoned ? "drops" : "releases"} ${fault.count} ${fault.messages}`;
    default:
  }
  return `Test step: ${describeFaultEvent(fault)}`;
}

/**
 * Describes what the event at `place` changed: an action of the tester, an error, a new role, or a longer or shorter
 * log. Returns undefined if there is nothing to say.
 */
function describeChange(animation: RunAnimation, place: number): string | undefined {
  const event = animation.events[place];
  const describer = new EventDescriber([], animation.servers, animation.picture);
  // These are the protocol's words for a term and an index, not numbers.
  const { term, index } = describer.numbers;
  const action = describeTesterAction(event, animation.name);
  if (action !== undefined || !("server" in event)) return action;
  const who = animation.name(event.server);
  if (event.kind === "throw" || event.kind === "overrun") return `${who} ${describeStop(event)}`;
  // Leave out a long command. It is usually a service's, and tells the reader little.
  if (event.kind === "apply" && event.command.length > COMMAND_MAX) return `${who} applies ${index} ${event.index}`;
  if (event.kind === "state") {
    const state = animation.states.at(animation.turnEnd(place))[event.server];
    return event.term === 0 && !event.isLeader
      ? undefined
      : `${who} is ${roleTitleOf(animation, state)} in ${term} ${event.term}${groupNote(animation.groups.last, event.server)}`;
  }
  const isMessage = event.kind === "send" || event.kind === "answer";
  return (isMessage ? undefined : describer.sentence(event)) ?? describeLogChange(animation, place, index);
}

/** Returns ` (G1)` for a server in a group, and "" otherwise. Each group counts its own terms. */
export function groupNote(groups: readonly AnimatedGroup[], server: NodeId): string {
  const name = groups.find(({ servers }) => servers.includes(server))?.name ?? "";
  return name === "" ? "" : ` (${name})`;
}

function describeLogChange(animation: RunAnimation, place: number, indexWord: string): string | undefined {
  const event = animation.events[place];
  if (!("server" in event) || event.server >= animation.servers) return undefined;
  const [{ value: before }, { value: after, isInferred }] = [place - 1, place].map(
    (at) => animation.states.at(at)[event.server].log,
  );
  if (before === undefined || after === undefined) return undefined;
  const [endBefore, endAfter] = [before, after].map(({ first, length }) => first + length - 1);
  return endBefore === endAfter
    ? undefined
    : `${animation.name(event.server)}'s log now ${isInferred ? "seems to end" : "ends"} at ${indexWord} ${endAfter}`;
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
  if (event.kind === "fire") return `${animation.name(event.server)}'s timer fires`;
  if (event.kind === "noreply") return `${animation.name(event.server)} gets no reply from ${animation.name(event.to)}`;
  const flight = animation.flightAt(place);
  if (flight === undefined) return describeChange(animation, place);
  const [from, to] = [flight.message.from, flight.message.to].map(animation.name);
  const what = `“${animation.descriptionOf(flight).label}”`;
  if (event.kind === "lose") return `${what} from ${from} to ${to} ${LOSS_PHRASES[event.why]}`;
  if (event.kind === "held") return `${what} from ${from} to ${to} is held back`;
  return flight.until === place ? `${to} receives ${what} from ${from}` : `${from} sends ${what} to ${to}`;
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
