/** Finds how a recent leader lost its leadership, when no fault affected it or its links. */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Trigger, Turn } from "../../../engine/trace/turns";
import type { Cited } from "../../finding";
import { pendingTimers } from "../../trace-index";
import { termOfTrigger } from "../observed-node";
import { REPEATS_MIN, type Ending } from "./ending";

/** Leaders typically send a heartbeat every 100 ms, so a shorter silence than this is normal. */
const GAP_US = 150_000;

type State = EventOf<"state">;

/** `won` and `lost` are the events in which getState showed the start and the end of a leadership. */
export type LostLeaderFact = Cited & { won: State; lost: State } & (
    | { kind: "steps-down"; trigger: Trigger; triggerTerm: number | undefined }
    | { kind: "gap-before-election"; sent: number; gapUs: number }
    | ({ kind: "needless-election" } & LastHeard)
    | ({ kind: "old-timer"; timer: OldTimer } & LastHeard)
  );

/** The arrival of the leader's last message before a follower's election. */
export interface LastHeard {
  heard: EventOf<"deliver">;
  isRejected: boolean;
}

interface OldTimer {
  delayUs: number;
  /** How many timers of an election timeout's length were pending. */
  longTimers: number;
}

/**
 * Returns a fact about the latest of the last few leaderships whose end no fault explains.
 * `ending` is a view of the run up to its failure.
 */
export function lostLeaderFacts(ending: Ending): LostLeaderFact[] {
  const states = ending.eventsOf("state");
  const elections = states.filter(({ isLeader }) => isLeader);
  for (const won of elections.slice(-REPEATS_MIN).reverse()) {
    // Leadership ends when the leader's own state changes, or when another server enters a later term.
    const lost = states.find(({ n, server, term }) => n > won.n && (server === won.server || term > won.term));
    if (lost === undefined || isExplainedByFault(ending, won, lost)) continue;
    const turn = ending.turnOf(lost)!;
    const found =
      lost.server === won.server ? findStepDown(ending, won, lost, turn) : findChallenge(ending, won, lost, turn);
    if (found.length > 0) return found;
  }
  return [];
}

/**
 * Whether a fault hit the leader, the server that ended its leadership, or a message between them, which was lost or
 * held back. If the leader stepped down by itself, any of its messages counts.
 */
function isExplainedByFault({ world }: Ending, won: State, lost: State): boolean {
  const isAffectedPeer = (id: NodeId) => id === lost.server || lost.server === won.server;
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

function findStepDown(ending: Ending, won: State, lost: State, { trigger }: Turn): LostLeaderFact[] {
  const call = "call" in trigger ? ending.world.calls.get(trigger.call) : undefined;
  const term = termOfTrigger(trigger, call);
  // A leader rightly steps down for a message with a higher term, and an unreadable term may be higher.
  if (lost.term > won.term && trigger.kind !== "fire" && (term ?? Infinity) > won.term) return [];
  return [{ kind: "steps-down", won, lost, trigger, triggerTerm: term, nodes: [won.server], at: [lost.n] }];
}

/** Finds a follower that entered a later term when one of its timers fired. */
function findChallenge(ending: Ending, won: State, lost: State, { trigger }: Turn): LostLeaderFact[] {
  if (trigger.kind !== "fire") return [];
  const sent = ending.rpcs.filter(
    ({ send, isByLeader }) =>
      isByLeader && send.server === won.server && send.to === lost.server && send.atUs >= won.atUs && send.n < lost.n,
  );
  const lastSend = sent.at(-1)?.send ?? won;
  const gapUs = lost.atUs - lastSend.atUs;
  if (gapUs >= GAP_US) {
    const cited = { nodes: [won.server, lost.server], at: [lost.n, lastSend.n] };
    return [{ kind: "gap-before-election", won, lost, sent: sent.length, gapUs, ...cited }];
  }
  const lastDelivered = sent.findLast(({ delivery }) => delivery !== undefined && delivery.at.n < lost.n);
  if (lastDelivered === undefined) return [];
  const heard = lastDelivered.delivery!.at;
  const isRejected = lastDelivered.reply?.isSuccess === false;
  const election = { won, lost, heard, isRejected, nodes: [lost.server], at: [trigger.n] };
  const timer = findOldTimer(ending, trigger, heard);
  return [timer === undefined ? { kind: "needless-election", ...election } : { kind: "old-timer", ...election, timer }];
}

/** Finds an election timer that was set before the leader's last message arrived. */
function findOldTimer(ending: Ending, fire: EventOf<"fire">, heard: TraceEvent): OldTimer | undefined {
  const pending = pendingTimers(ending.between(fire.server, 0, fire.n));
  const timer = pending.find((each) => each.timer === fire.timer);
  // A timer shorter than `GAP_US` isn't an election timeout. It only polls to see whether an election is due.
  if (timer === undefined || timer.delayUs < GAP_US || timer.n > heard.n) return undefined;
  const longTimers = pending.filter(({ delayUs }) => delayUs >= GAP_US).length;
  // A single long timer that is never cleared may belong to a correct loop that sleeps and then checks a flag.
  if (longTimers === 1 && ending.eventsOf("disarm").length === 0) return undefined;
  return { delayUs: timer.delayUs, longTimers };
}
