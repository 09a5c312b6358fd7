/**
 * For the report on a Raft cluster that has no leader, says what became of the vote requests: unanswered, refused,
 * granted but ignored, or split among candidates.
 */
import { listed } from "../../../base/text/shown";
import type { Fact } from "../../diagnosis";
import { isBehind, describePosition, type LogEnd } from "../message";
import { logEnd } from "../saved-state";
import type { ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, IN_LAST_2_S, type Ending } from "./ending";

/**
 * Returns the most specific explanation that fits, and a count of the votes. `ending` is a view of the run up to its
 * failure, in which "recent" means the last 2 s. A call has a `delivery` once its request arrived, an `answer` once the
 * reply was sent, and `isReturned` once the reply arrived.
 */
export function voteFacts(ending: Ending, voteCalls: readonly ObservedCall[]): Fact[] {
  const delivered = voteCalls.filter(({ delivery }) => delivery !== undefined && ending.isRecent(delivery.at));
  // No request got a reply. That proves nothing if the program sends its replies as separate messages (`isOneWay`).
  if (
    delivered.length >= REPEATS_MIN &&
    !ending.world.isOneWay &&
    delivered.every(({ answer }) => answer === undefined)
  ) {
    const { send, delivery } = delivered[0];
    const text = `${describeCandidate(ending, delivered[0])}. Servers received ${delivered.length} vote requests ${IN_LAST_2_S} and replied to none`;
    return fact("no-reply", text, [send.to], { at: [ending.violation.n, delivery!.at.n] });
  }
  const returned = voteCalls.filter((call) => call.isReturned && ending.isRecent(ending.returnOf(call)!));
  const answered = returned.filter(({ reply }) => reply?.isSuccess !== undefined);
  if (answered.length < REPEATS_MIN) return [];
  const granted = answered.filter(({ reply }) => reply!.isSuccess).length;
  const [most, verb] = 2 * granted > answered.length ? [granted, "granted"] : [answered.length - granted, "refused"];
  const outcome = answered.length < returned.length ? `at least ${most} ${verb}` : `${granted || "none"} granted`;
  const count = `Candidates received ${returned.length} replies ${IN_LAST_2_S}, and ${outcome} the vote`;
  const found = [
    ...findIgnoredVotes(ending, answered),
    ...findRefusedVote(ending, answered),
    ...findSplitVotes(ending, voteCalls),
  ];
  const refusals = answered.filter(({ reply }) => !reply!.isSuccess);
  const last = refusals.findLast(isRefusalOfNewTerm) ?? refusals.at(-1) ?? answered.at(-1)!;
  if (found.length > 0) return [found[0], ...fact("votes", count)];
  // A late copy of a request is rightly refused, so the first arrival shows the reason.
  const arrival = ending.eventsOf("deliver", last.send.to).find(({ call }) => call === last.send.call)!;
  const refusal = isRefusalOfNewTerm(last) ? ` ${describeRefusal(ending, last)}.` : "";
  return fact("few-votes", `${describeCandidate(ending, last)}.${refusal} ${count}`, [last.send.to], {
    at: [arrival.n],
  });
}

function describeCandidate(ending: Ending, { send, request }: ObservedCall): string {
  const hasMovedOn = ending.world.server(send.server).term > request!.term;
  return `${ending.name(send.server)} ${hasMovedOn ? "asked" : "waits"} for votes in term ${request!.term}`;
}

/**
 * Finds a candidate that received a majority of the votes while it was still in their term, but never led that term.
 */
function findIgnoredVotes(ending: Ending, answered: readonly ObservedCall[]): Fact[] {
  const isInTime = (call: ObservedCall): boolean => {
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
    const names = listed(voters.map((id) => ending.name(id)));
    const text = `${ending.name(send.server)} got ${voters.length === 1 ? "a vote" : "votes"} from ${names} in term ${request!.term}, but didn't become leader`;
    return fact("votes-ignored", text, [send.server], {
      at: [Math.max(...calls.map((call) => ending.returnOf(call)!.n)), send.n],
    });
  }
  return [];
}

function findRefusedVote(ending: Ending, answered: readonly ObservedCall[]): Fact[] {
  const refused = answered.find((call) => isRefusalOfNewTerm(call) && compareLogs(ending, call)?.isAhead === false);
  if (refused === undefined) return [];
  const text = `${describeCandidate(ending, refused)}. ${describeRefusal(ending, refused)}`;
  return fact("refused-vote", text, [refused.send.to], { at: [refused.delivery!.at.n] });
}

/**
 * Whether two of a term's candidates started their elections before a rival's request reached them. Only then is timing
 * to blame.
 */
function haveCandidatesCollided(calls: readonly ObservedCall[]): boolean {
  const isUnaware = ({ send }: ObservedCall): boolean =>
    !calls.some((rival) => rival.send.to === send.server && (rival.delivery?.at.n ?? Infinity) < send.n);
  return new Set(calls.filter(isUnaware).map(({ send }) => send.server)).size >= 2;
}

function byTerm(calls: readonly ObservedCall[]): ObservedCall[][] {
  return [...Map.groupBy(calls, ({ request }) => request!.term).values()];
}

/** Reports that candidates collided in all recent terms. */
function findSplitVotes(ending: Ending, voteCalls: readonly ObservedCall[]): Fact[] {
  const real = voteCalls.filter(({ mayBePreVote }) => !mayBePreVote);
  // Skip the first and the last term, whose requests may lie partly outside the recent period.
  const terms = byTerm(real.filter(({ send }) => ending.isRecent(send))).slice(1, -1);
  if (terms.length < 2 || !terms.every(haveCandidatesCollided)) return [];
  const last = terms.at(-1)!.at(-1)!;
  const contested = byTerm(real).filter((calls) => calls.some(({ send }) => send.server !== calls[0].send.server));
  const text = `${describeCandidate(ending, last)}, one of ${contested.length} terms with several candidates`;
  return fact("split-votes", text, [last.send.server]);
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
  name: "log" | "saved log";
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
  return { name: inMemory ? "log" : "saved log", own, offered, isAhead: isBehind(offered, own) };
}

/** Says why a refusal in a new term may be right, as far as the voter's log is known. */
function describeRefusal(ending: Ending, call: ObservedCall): string {
  const refused = `${ending.name(call.send.to)} was in term ${call.delivery!.before.term} and refused`;
  const logs = compareLogs(ending, call);
  if (logs === undefined) return refused;
  if (!logs.isAhead) return `${refused}, although the term was new to it and its ${logs.name} wasn't ahead`;
  return `${refused}. Its ${logs.name} ended at index ${describePosition(logs.own)}, and the request said index ${describePosition(logs.offered)}`;
}
