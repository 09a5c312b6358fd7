/**
 * For the report on a Raft cluster that has no leader, finds what became of the vote requests: unanswered, refused,
 * granted but ignored, or split among candidates.
 */
import type { NodeId } from "../../../engine/trace/event";
import type { Cited } from "../../finding";
import { isBehind, type LogEnd } from "../message";
import type { ObservedCall } from "../observed-node";
import { logEnd } from "../saved-state";
import { REPEATS_MIN, type Ending } from "./ending";

/** A request for votes. `hasMovedOn` says whether its candidate has entered a later term since. */
export interface VoteRound {
  candidate: NodeId;
  term: number;
  hasMovedOn: boolean;
}

/** A voter's refusal of a request whose term was new to it. */
export interface VoteRefusal {
  voter: NodeId;
  voterTerm: number;
  logs: ComparedLogs | undefined;
}

/** The recent replies that reached candidates. Those that are neither granted nor refused can't be read. */
export interface VoteTally {
  replies: number;
  granted: number;
  refused: number;
}

export type VoteFact = Cited &
  (
    | { kind: "unanswered-votes"; round: VoteRound; requests: number }
    | { kind: "votes"; tally: VoteTally }
    | { kind: "few-votes"; round: VoteRound; refusal: VoteRefusal | undefined; tally: VoteTally }
    | { kind: "votes-ignored"; candidate: NodeId; term: number; voters: NodeId[] }
    | { kind: "refused-vote"; round: VoteRound; refusal: VoteRefusal }
    | { kind: "split-votes"; round: VoteRound; contestedTerms: number }
  );

/**
 * Returns the most specific explanation that fits, and a count of the votes. `ending` is a view of the run up to its
 * failure, in which "recent" means the last 2 s. A call has a `delivery` once its request arrived, an `answer` once the
 * reply was sent, and `isReturned` once the reply arrived.
 */
export function voteFacts(ending: Ending, voteCalls: readonly ObservedCall[]): VoteFact[] {
  const delivered = voteCalls.filter(({ delivery }) => delivery !== undefined && ending.isRecent(delivery.at));
  // No request got a reply. That proves nothing if the program sends its replies as separate messages (`isOneWay`).
  if (
    delivered.length >= REPEATS_MIN &&
    !ending.world.isOneWay &&
    delivered.every(({ answer }) => answer === undefined)
  ) {
    const { send, delivery } = delivered[0];
    const at = [ending.violation.n, delivery!.at.n];
    return [
      {
        kind: "unanswered-votes",
        round: roundOf(ending, delivered[0]),
        requests: delivered.length,
        nodes: [send.to],
        at,
      },
    ];
  }
  const returned = voteCalls.filter((call) => call.isReturned && ending.isRecent(ending.returnOf(call)!));
  const answered = returned.filter(({ reply }) => reply?.isSuccess !== undefined);
  if (answered.length < REPEATS_MIN) return [];
  const granted = answered.filter(({ reply }) => reply!.isSuccess).length;
  const tally = { replies: returned.length, granted, refused: answered.length - granted };
  const found = [
    ...findIgnoredVotes(ending, answered),
    ...findRefusedVote(ending, answered),
    ...findSplitVotes(ending, voteCalls),
  ];
  const refusals = answered.filter(({ reply }) => !reply!.isSuccess);
  const last = refusals.findLast(isRefusalOfNewTerm) ?? refusals.at(-1) ?? answered.at(-1)!;
  if (found.length > 0) return [found[0], { kind: "votes", tally }];
  // A late copy of a request is rightly refused, so the first arrival shows the reason.
  const arrival = ending.eventsOf("deliver", last.send.to).find(({ call }) => call === last.send.call)!;
  const refusal = isRefusalOfNewTerm(last) ? refusalIn(ending, last) : undefined;
  return [{ kind: "few-votes", round: roundOf(ending, last), refusal, tally, nodes: [last.send.to], at: [arrival.n] }];
}

function roundOf({ world }: Ending, { send, request }: ObservedCall): VoteRound {
  const { term } = request!;
  return { candidate: send.server, term, hasMovedOn: world.server(send.server).term > term };
}

/**
 * Finds a candidate that received a majority of the votes while it was still in their term, but never led that term.
 */
function findIgnoredVotes(ending: Ending, answered: readonly ObservedCall[]): VoteFact[] {
  const isInTime = (call: ObservedCall) => {
    const { n } = ending.returnOf(call)!;
    const state = ending.eventsOf("state", call.send.server, 0, n).at(-1);
    return state?.term === call.request!.term && ending.world.server(call.send.server).incarnation === call.incarnation;
  };
  const grants = answered.filter((call) => call.reply!.isSuccess && !call.mayBePreVote && isInTime(call));
  for (const calls of Map.groupBy(grants, ({ send, request }) => `${send.server} ${request!.term}`).values()) {
    const [{ send, request }] = calls;
    const voters = [...new Set(calls.map((call) => call.send.to))].filter((id) => id !== send.server);
    if (
      voters.length === 0 ||
      !ending.world.voters.possible.isMadeBy([send.server, ...voters]) ||
      ending.world.server(send.server).led.has(request!.term)
    )
      continue;
    const at = [Math.max(...calls.map((call) => ending.returnOf(call)!.n)), send.n];
    return [{ kind: "votes-ignored", candidate: send.server, term: request!.term, voters, nodes: [send.server], at }];
  }
  return [];
}

function findRefusedVote(ending: Ending, answered: readonly ObservedCall[]): VoteFact[] {
  const refused = answered.find((call) => isRefusalOfNewTerm(call) && compareLogs(ending, call)?.isAhead === false);
  if (refused === undefined) return [];
  return [
    {
      kind: "refused-vote",
      round: roundOf(ending, refused),
      refusal: refusalIn(ending, refused),
      nodes: [refused.send.to],
      at: [refused.delivery!.at.n],
    },
  ];
}

/**
 * Whether two of a term's candidates started their elections before a rival's request reached them. Only then is timing
 * to blame.
 */
function haveCandidatesCollided(calls: readonly ObservedCall[]): boolean {
  const isUnaware = ({ send }: ObservedCall) =>
    !calls.some((rival) => rival.send.to === send.server && (rival.delivery?.at.n ?? Infinity) < send.n);
  return new Set(calls.filter(isUnaware).map(({ send }) => send.server)).size >= 2;
}

function byTerm(calls: readonly ObservedCall[]): ObservedCall[][] {
  return [...Map.groupBy(calls, ({ request }) => request!.term).values()];
}

/** Reports that candidates collided in all recent terms. */
function findSplitVotes(ending: Ending, voteCalls: readonly ObservedCall[]): VoteFact[] {
  const real = voteCalls.filter(({ mayBePreVote }) => !mayBePreVote);
  // Skip the first and the last term, whose requests may lie partly outside the recent period.
  const terms = byTerm(real.filter(({ send }) => ending.isRecent(send))).slice(1, -1);
  if (terms.length < 2 || !terms.every(haveCandidatesCollided)) return [];
  const last = terms.at(-1)!.at(-1)!;
  const contested = byTerm(real).filter((calls) => calls.some(({ send }) => send.server !== calls[0].send.server));
  return [
    { kind: "split-votes", round: roundOf(ending, last), contestedTerms: contested.length, nodes: [last.send.server] },
  ];
}

/**
 * Whether a voter refused a request whose term was new to it. It can't have voted in that term yet, so only its log can
 * justify the refusal.
 */
function isRefusalOfNewTerm({ request, reply, delivery }: ObservedCall): boolean {
  return reply?.isSuccess === false && delivery!.before.term < request!.term;
}

/** A voter's log, beside the log that the request describes. */
interface ComparedLogs {
  /** Whether `own` comes from the voter's disk, rather than from its fields. */
  isSaved: boolean;
  own: LogEnd;
  offered: LogEnd;
  isAhead: boolean;
}

/**
 * Reads the voter's log from its fields, or else from its disk. Returns undefined if neither shows it, or if
 * the request has no readable position. An empty log needs none, since it is ahead of no other.
 */
function compareLogs({ world }: Ending, { request, delivery }: ObservedCall): ComparedLogs | undefined {
  const { at, before, isSettled } = delivery!;
  const inMemory = world.memory.before(at).log?.end;
  const own = inMemory ?? (isSettled && before.disk !== undefined ? logEnd(before.disk) : undefined);
  const offered = (request?.kind === "vote" ? request.log : undefined) ?? (own?.index === 0 ? own : undefined);
  if (own === undefined || offered === undefined) return undefined;
  return { isSaved: inMemory === undefined, own, offered, isAhead: isBehind(offered, own) };
}

/** Returns what may justify a refusal in a new term, as far as the voter's log is known. */
function refusalIn(ending: Ending, call: ObservedCall): VoteRefusal {
  return { voter: call.send.to, voterTerm: call.delivery!.before.term, logs: compareLogs(ending, call) };
}
