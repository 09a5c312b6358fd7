/** Describes how a recent leader lost its leadership, when no fault affected it or its links. */
import { counted } from "../../../base/text/counted";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import type { Trigger, Turn } from "../../../engine/trace/turns";
import type { Fact } from "../../diagnosis";
import { termOfTrigger, type ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, ms, type Ending } from "./ending";
import { pendingTimers } from "../../trace-index";

/** Leaders typically send a heartbeat every 100 ms, so a shorter silence than this is normal. */
const GAP_US = 150_000;

type State = EventOf<"state">;

/**
 * Returns a fact about the latest of the last few leaderships whose end no fault explains. `won` and `lost` are the
 * events in which getState showed the start and the end of that leadership. `ending` is a view of the run up to its
 * failure.
 */
export function lostLeaderFacts(ending: Ending): Fact[] {
  const states = ending.eventsOf("state");
  const elections = states.filter(({ isLeader }) => isLeader);
  for (const won of elections.slice(-REPEATS_MIN).reverse()) {
    // Leadership ends when the leader's own state changes, or when another server enters a later term.
    const lost = states.find(({ n, server, term }) => n > won.n && (server === won.server || term > won.term));
    if (lost === undefined || isExplainedByFault(ending, won, lost)) continue;
    const turn = ending.turnOf(lost)!;
    const found =
      lost.server === won.server
        ? describeStepDown(ending, won, lost, turn)
        : describeChallenge(ending, won, lost, turn);
    if (found.length > 0) return found;
  }
  return [];
}

/**
 * Whether a fault hit the leader, the server that ended its leadership, or a message between them, which was lost or
 * held back. If the leader stepped down by itself, any of its messages counts.
 */
function isExplainedByFault({ world }: Ending, won: State, lost: State): boolean {
  const isAffectedPeer = (id: NodeId): boolean => id === lost.server || lost.server === won.server;
  return world.events.slice(won.n, lost.n).some((event) => {
    if (event.kind === "lose" || event.kind === "held")
      return (
        (event.from === won.server && isAffectedPeer(event.to)) ||
        (event.to === won.server && isAffectedPeer(event.from))
      );
    const isServerFault = ["crash", "boot", "pause", "resume", "kill"].includes(event.kind);
    return isServerFault && "server" in event && (event.server === won.server || event.server === lost.server);
  });
}

function describeStepDown(ending: Ending, won: State, lost: State, { trigger }: Turn): Fact[] {
  const call = "call" in trigger ? ending.world.calls.get(trigger.call) : undefined;
  const term = termOfTrigger(trigger, call);
  // A leader rightly steps down for a message with a higher term, and an unreadable term may be higher.
  if (lost.term > won.term && trigger.kind !== "fire" && (term ?? Infinity) > won.term) return [];
  const stopped = `${ending.name(won.server)} stopped leading term ${won.term} after ${ms(lost.atUs - won.atUs)}`;
  const entered = lost.term > won.term ? `, and entered term ${lost.term}` : "";
  return fact("steps-down", `${stopped}, ${describeTrigger(ending, trigger, term)}${entered}`, [won.server], {
    at: [lost.n],
  });
}

function describeTrigger(ending: Ending, trigger: Trigger, term: number | undefined): string {
  if (trigger.kind === "fire") return "when one of its timers fired";
  if (trigger.kind === "resume") return "after a pause";
  if (!("from" in trigger)) return "without receiving a message";
  const part = trigger.kind === "deliver" ? "request" : "reply";
  return `when it received a ${part} from ${ending.name(trigger.from)}${term === undefined ? "" : ` with term ${term}`}`;
}

/** Describes a follower that entered a later term when one of its timers fired. */
function describeChallenge(ending: Ending, won: State, lost: State, { trigger }: Turn): Fact[] {
  if (trigger.kind !== "fire") return [];
  const leader = `${ending.name(won.server)}, leader of term ${won.term}`;
  const follower = ending.name(lost.server);
  const sent = ending.rpcs.filter(
    ({ send, isByLeader }) =>
      isByLeader && send.server === won.server && send.to === lost.server && send.atUs >= won.atUs && send.n < lost.n,
  );
  const gapUs = lost.atUs - (sent.at(-1)?.send ?? won).atUs;
  if (gapUs >= GAP_US) {
    const what =
      sent.length === 0
        ? `nothing to ${follower}`
        : `${counted(sent.length, "message")} to ${follower} and then nothing`;
    const text = `${leader}, sent ${what} for ${ms(gapUs)}. Then ${follower} started an election`;
    return fact("no-heartbeat", text, [won.server, lost.server], { at: [lost.n, (sent.at(-1)?.send ?? won).n] });
  }
  const lastDelivered = sent.findLast(({ delivery }) => delivery !== undefined && delivery.at.n < lost.n);
  if (lastDelivered === undefined) return [];
  const refused = lastDelivered.reply?.isSuccess === false ? "rejected" : "received";
  const text = `${follower} started an election ${ms(lost.atUs - lastDelivered.delivery!.at.atUs)} after it ${refused} a message from ${leader}`;
  const old = describeOldTimer(ending, trigger, lastDelivered);
  const [kind, whole] = old === undefined ? ["needless-election", text] : ["old-timer", `${text}. ${old}`];
  return fact(kind, whole, [lost.server], { at: [trigger.n] });
}

/** Reports an election timer that was set before the leader's last message arrived. */
function describeOldTimer(ending: Ending, fire: EventOf<"fire">, { delivery }: ObservedCall): string | undefined {
  const pending = pendingTimers(ending.between(fire.server, 0, fire.n));
  const timer = pending.find((each) => each.timer === fire.timer);
  // A timer shorter than `GAP_US` isn't an election timeout. It only polls to see whether an election is due.
  if (timer === undefined || timer.delayUs < GAP_US || timer.n > delivery!.at.n) return undefined;
  const longTimers = pending.filter(({ delayUs }) => delayUs >= GAP_US).length;
  // A single long timer that is never cleared may belong to a correct loop that sleeps and then checks a flag.
  if (longTimers === 1 && ending.eventsOf("disarm").length === 0) return undefined;
  const more = longTimers > 1 ? `. ${ending.name(fire.server)} had ${longTimers} long timers pending` : "";
  return `Its ${ms(timer.delayUs)} timer was set before that message arrived, and was never cleared${more}`;
}
