/**
 * Guesses which rule a failed or stuck Multi-Paxos run broke, for cases in which the trace proves none. The report
 * marks such a guess as a hint.
 */
import { listed } from "../../base/text/shown";
import type { Violation } from "../../laws/violation";
import { COMMAND_DEMANDS, isAboutProgress } from "../ranking";
import type { EventOf, NodeId } from "../../engine/trace/event";
import { leadersAtEnd, RECENT_US, type TraceIndex } from "../trace-index";
import { activityOfLastBoot, type Hint } from "../watch-explainer";
import type { PaxosRuleName } from "./rule";
import type { PaxosWatch } from "./detector";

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

type PaxosHint = Hint<PaxosRuleName> | undefined;

export function ruleOf({ law, point }: Violation): PaxosRuleName | undefined {
  return RULE_BY_LAW[point === "compaction" ? "state-size" : law];
}

function hint(rule: PaxosRuleName, servers: NodeId[], what: string): PaxosHint {
  return { rule, servers, what };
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
    return (
      findFollowerOfOldBallots(run, watch, atUs) ??
      hint(
        "leadership-is-sought",
        [],
        "no request from a current leader has arrived in the last 2 s, and no server has run for leader",
      )
    );
  }
  const candidates = [...new Set(prepares.map(({ server }) => server))];
  const ballots = new Set(prepares.map(({ args }) => args));
  const hasWinner = leadersAtEnd(run.events).some(({ server }) => candidates.includes(server));
  if (candidates.length < 2 || ballots.size < DUEL_BALLOTS_MIN || hasWinner) return undefined;
  const names = listed(candidates.map(run.name));
  return hint(
    "duels-end",
    candidates,
    `${names} have run for leader ${ballots.size} times in the last 2 s, and none of them is the leader now`,
  );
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
  const symptom = `now receives only requests with ballot ${ballot} or lower, but doesn't run for leader`;
  return hint(
    "accept-at-the-promise-or-above",
    [server],
    `${run.name(server)}, which has promised ballot ${promised.get(server)}, ${symptom}`,
  );
}

/**
 * Returns the server that claims to be leader at the end. A server whose recent messages reached no one doesn't count.
 */
function lastLeader(run: TraceIndex, watch: PaxosWatch, untilUs: number): EventOf<"state"> | undefined {
  const recentDeliveries = run.eventsOf("deliver").filter(({ atUs }) => atUs > untilUs - RECENT_US);
  const isHeard = ({ server }: EventOf<"state">): boolean =>
    recentDeliveries.some(({ call }) => watch.calls.get(call)?.send.server === server);
  return leadersAtEnd(run.events)
    .filter(isHeard)
    .sort((a, b) => b.term - a.term)[0];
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
  const leads = `${run.name(server)} leads with ballot ${term}`;
  const refused = watch.refused.get(server);
  if (refused?.ballot === term) {
    const text = `${leads}, but was told that an acceptor has promised ballot ${refused.higher}`;
    return hint("pre-empted-leader-steps-down", [server], text);
  }
  if (!COMMAND_DEMANDS.includes(law)) return undefined;
  const next = activityOfLastBoot(server, run).applied + 1;
  const slots = proposedSlots(leader, watch);
  if (slots.includes(next)) {
    return hint("proposals-are-driven-on", [server], `${leads}, but hasn't applied its proposal for slot ${next}`);
  }
  if (slots.some((slot) => slot > next))
    return hint("holes-are-filled", [server], `${leads}, but has proposed nothing for slot ${next}`);
  const isSomebodyBehind = servers.some(
    (other) => other < run.servers && activityOfLastBoot(other, run).applied < next - 1,
  );
  if (!isSomebodyBehind) return undefined;
  return hint(
    "decisions-reach-everybody",
    [],
    `${leads} and has applied everything it proposed, but other servers have not`,
  );
}

/** Returns the slots for which a leader has made a proposal with its current ballot. */
function proposedSlots({ server, term }: EventOf<"state">, watch: PaxosWatch): number[] {
  return [...watch.calls.values()].flatMap(({ send, request }) => {
    const isOwnAccept = send.server === server && request.kind === "accept" && request.ballot === term;
    return isOwnAccept ? request.proposals.map(({ slot }) => slot) : [];
  });
}
