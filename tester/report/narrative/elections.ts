/**
 * Recognizes an election in a trace, so that a story can tell it in one sentence. A request's `election` is "ask" for a
 * vote request, "probe" for a pre-vote, and "support" for a request that counts as a granted vote.
 */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { isKind } from "../../explain/search-lists";
import { isUnprompted, type Action } from "./actions";
import { isArrival, type Arrival, type NarratedRun } from "./narrated-run";

export function findElectionWin({ effects }: Action): EventOf<"state"> | undefined {
  return effects.filter(isKind("state")).find(({ isLeader }) => isLeader);
}

/**
 * Whether an action is a routine part of the election that ends in `win`. A refusal, a duplicate, a late message and a
 * stall (a delayed thread) are not.
 */
export function isPartOfElection(run: NarratedRun, action: Action, win: EventOf<"state">): boolean {
  const { cause, node, effects } = action;
  if (!run.groupOf(win.server).includes(node) || effects.some(isKind("stall"))) return false;
  if (isUnprompted(action))
    return node === win.server && effects.some((each) => each.kind === "state" && each.term === win.term);
  if (!isArrival(cause) || run.isLate(cause) || run.eventsOfCall("deliver", cause).length > 1) return false;
  return leadsToWin(run, cause, effects, win);
}

/**
 * Whether a message belongs to an election call of the winning term, or to the winner's pre-vote. The call must not be
 * refused, be granted to another candidate, or return after the win.
 */
function leadsToWin(run: NarratedRun, cause: Arrival, effects: readonly TraceEvent[], win: EventOf<"state">): boolean {
  const { election, term } = run.request(cause);
  const { isSuccess } = run.reply(run.eventsOfCall("answer", cause).at(0));
  const isForWinner = isSuccess === undefined || (isSuccess && run.sendOf(cause).server === win.server);
  const hasReturnedBeforeWin = run.eventsOfCall("return", cause).every(({ n }) => n < win.n);
  const isPreVote = election === "probe" && term === undefined && run.sendOf(cause).server === win.server;
  const staysInTerm = effects.every((effect) => effect.kind !== "state" || effect.term === win.term);
  return (isPreVote ? staysInTerm : election !== undefined && term === win.term) && isForWinner && hasReturnedBeforeWin;
}

/** Returns the other servers whose votes in this term had reached the winner. */
export function findVoters(run: NarratedRun, win: EventOf<"state">): NodeId[] {
  const arrivals = (run.between(win.server, -1, win.n) as TraceEvent[]).filter(isArrival);
  const votes = arrivals.filter((arrival) => {
    const { election, term } = run.request(arrival);
    if (term !== win.term || arrival.from === win.server) return false;
    if (arrival.kind === "deliver") return election === "support";
    return election === "ask" && run.reply(run.answerOf(arrival)).isSuccess === true;
  });
  return [...new Set(votes.map(({ from }) => from))].sort((a, b) => a - b);
}

/** Whether an action wins an election that one sentence can sum up, with its voters. */
export function isPlainWin(run: NarratedRun, action: Action): boolean {
  const win = findElectionWin(action);
  return win !== undefined && !run.isLate(action.cause) && findVoters(run, win).length > 0;
}
