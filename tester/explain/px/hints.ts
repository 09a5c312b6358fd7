/**
 * Guesses which rule a failed or stuck Multi-Paxos run broke, for cases in which the trace proves none. The report
 * marks such a guess as a hint.
 */
import type { EventOf, NodeId } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import type { Hint } from "../finding";
import { maxBy } from "../search-lists";
import { activityOfLastBoot, leadersAtEnd, RECENT_US, type TraceIndex } from "../trace-index";
import { COMMAND_DEMANDS, isAboutProgress } from "../ranking";
import type { PaxosWatch } from "./detector";
import type { PaxosSymptom } from "./mistakes";
import type { PaxosRuleName } from "./rule";

/** The rule that each law or demand suggests, without further evidence. */
const RULE_BY_LAW: { readonly [law: string]: PaxosRuleName } = {
  "index-of-start": "start-keeps-its-word",
  "start-keeps-its-promise": "start-keeps-its-word",
  "applied-in-order": "applied-once-in-order",
  "killed-is-silent": "silent-when-killed",
  "elected-by-a-majority": "majority-promises",
  "committed-by-a-majority": "majority-decides",
  "terms-never-go-back": "promise-only-higher-ballots",
  "one-leader-a-term": "ballots-are-unique",
  "state-size": "forgotten-slots-are-in-a-snapshot",
  traffic: "messages-in-measure",
};

/** We suspect dueling proposers if a run ends without a leader, and this many ballots began in its last `RECENT_US`. */
const DUEL_BALLOTS_MIN = 5;

type PaxosHint = Hint<PaxosRuleName, PaxosSymptom> | undefined;

export function ruleOf({ law, point }: Violation): PaxosRuleName | undefined {
  return RULE_BY_LAW[point === "compaction" ? "state-size" : law];
}

function hint(rule: PaxosRuleName, servers: NodeId[], mistake: PaxosSymptom): PaxosHint {
  return { rule, servers, mistake };
}

export function progressHint(run: TraceIndex, violation: Violation, watch: PaxosWatch): PaxosHint {
  const { atUs } = violation;
  if (!isAboutProgress(violation) || watch.unreadableCount > 0) return undefined;
  const leader = lastLeader(run, watch, atUs);
  if (leader !== undefined) return explainStuckLeader(leader, run, watch, violation);
  const prepares = [...watch.calls.values()].flatMap(({ send, request }) =>
    request.kind === "prepare" && send.atUs > atUs - RECENT_US ? send : [],
  );
  if (prepares.length === 0) {
    return findFollowerOfOldBallots(run, watch, atUs) ?? hint("leadership-is-sought", [], { kind: "nobody-runs" });
  }
  const candidates = [...new Set(prepares.map(({ server }) => server))];
  const ballots = new Set(prepares.map(({ args }) => args));
  const hasWinner = leadersAtEnd(run.events).some(({ server }) => candidates.includes(server));
  if (candidates.length < 2 || ballots.size < DUEL_BALLOTS_MIN || hasWinner) return undefined;
  return hint("duels-end", candidates, { kind: "duel", candidates, ballots: ballots.size });
}

/**
 * Finds a server that doesn't run for leader, although every request that it receives has a ballot below its promise.
 */
function findFollowerOfOldBallots(run: TraceIndex, watch: PaxosWatch, untilUs: number): PaxosHint {
  const promised = new Map(run.eventsOf("state").map(({ server, term }) => [server, term]));
  const highestBallotReceived = new Map<NodeId, number>();
  for (const event of run.eventsOf("deliver")) {
    if (event.atUs <= untilUs - RECENT_US) continue;
    const request = watch.calls.get(event.call)?.request;
    if (request !== undefined)
      highestBallotReceived.set(event.server, Math.max(request.ballot, highestBallotReceived.get(event.server) ?? 0));
  }
  const [misled] = [...highestBallotReceived].filter(([server, ballot]) => ballot < (promised.get(server) ?? 0));
  if (misled === undefined) return undefined;
  const [server, ballot] = misled;
  return hint("accept-at-the-promise-or-above", [server], {
    kind: "follows-old-ballot",
    ballot,
    promised: promised.get(server)!,
  });
}

/**
 * Returns the server that claims to be leader at the end. A server whose recent messages reached no one doesn't count.
 */
function lastLeader(run: TraceIndex, watch: PaxosWatch, untilUs: number): EventOf<"state"> | undefined {
  const recentDeliveries = run.eventsOf("deliver").filter(({ atUs }) => atUs > untilUs - RECENT_US);
  const isHeard = ({ server }: EventOf<"state">) =>
    recentDeliveries.some(({ call }) => watch.calls.get(call)?.send.server === server);
  return maxBy(leadersAtEnd(run.events).filter(isHeard), ({ term }) => term);
}

/**
 * Explains a lack of progress under a leader: its ballot was rejected, it skipped a slot, or it abandoned a proposal.
 */
function explainStuckLeader(
  leader: EventOf<"state">,
  run: TraceIndex,
  watch: PaxosWatch,
  { law, servers }: Violation,
): PaxosHint {
  const { server, term } = leader;
  const refused = watch.refused.get(server);
  if (refused?.ballot === term) {
    return hint("pre-empted-leader-steps-down", [server], { kind: "preempted", leader, promised: refused.higher });
  }
  if (!COMMAND_DEMANDS.includes(law)) return undefined;
  const next = activityOfLastBoot(server, run).applied + 1;
  const slots = proposedSlots(leader, watch);
  if (slots.includes(next)) {
    return hint("proposals-are-driven-on", [server], { kind: "proposal-abandoned", leader, slot: next });
  }
  if (slots.some((slot) => slot > next))
    return hint("holes-are-filled", [server], { kind: "slot-skipped", leader, slot: next });
  const isSomebodyBehind = servers.some(
    (other) => other < run.servers && activityOfLastBoot(other, run).applied < next - 1,
  );
  if (!isSomebodyBehind) return undefined;
  return hint("decisions-reach-everybody", [], { kind: "others-behind", leader });
}

/** Returns the slots for which a leader has made a proposal with its current ballot. */
function proposedSlots({ server, term }: EventOf<"state">, watch: PaxosWatch): number[] {
  return [...watch.calls.values()].flatMap(({ send, request }) => {
    const isOwnAccept = send.server === server && request.kind === "accept" && request.ballot === term;
    return isOwnAccept ? request.proposals.map(({ slot }) => slot) : [];
  });
}
