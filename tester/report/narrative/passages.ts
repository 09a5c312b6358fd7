/**
 * Groups the actions of a counterexample (each is one input at one node, and its effects) into passages. A passage
 * becomes one numbered step of the narrative: a whole election, a clerk's search for the leader, a whole operation, or
 * a plain exchange. Only routine actions are summed up, so that anything unusual keeps its own sentence.
 *
 * An RPC is four events: `send` and `deliver` for the request, and `answer` and `return` for the reply. A request's
 * `election` is "ask" for a vote request, "probe" for a pre-vote, and "support" for a request that counts as a granted
 * vote.
 */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { delayedRequestsOf, isUnprompted, narratedEffects, type Action } from "./actions";
import { isArrival, type Arrival, type NarratedRun } from "./narrated-run";

export interface Passage {
  kind: "plain" | "election" | "search" | "operation" | "omitted";
  actions: Action[];
}

/**
 * First builds a passage for each action, which may absorb earlier ones. Then joins a clerk's consecutive failed tries,
 * and joins the start of an operation to what becomes of its request.
 */
export function groupIntoPassages(run: NarratedRun, actions: readonly Action[]): Passage[] {
  const passages: Passage[] = [];
  for (const action of actions) passages.push(buildPassageEndingIn(run, action, passages));
  const joined: Passage[] = [];
  for (const { kind, actions: passageActions } of passages) {
    const last = joined.at(-1);
    const isSameSearch =
      kind === "search" && last?.kind === kind && last.actions.at(-1)!.node === passageActions.at(-1)!.node;
    const continuesLast = isSameSearch || isStartOfOperation(run, last, passageActions[0]);
    joined.push({ kind, actions: continuesLast ? [...joined.pop()!.actions, ...passageActions] : passageActions });
  }
  return joined;
}

/**
 * Whether a passage is nothing but a clerk starting an operation, and the action belongs to the request that the clerk
 * sent then.
 */
function isStartOfOperation(run: NarratedRun, passage: Passage | undefined, { cause }: Action): boolean {
  if (passage?.actions.length !== 1 || !("call" in cause)) return false;
  const [call] = passage.actions;
  return call.cause.kind === "invoke" && call.effects.includes(run.sendOf(cause));
}

/**
 * If `end` completes a clerk's operation that went through the log undisturbed, returns how many of the last `earlier`
 * passages belong to that operation. Otherwise returns 0.
 *
 * Undisturbed means that from the request's arrival on, only it and the server's own calls arrive, none is late,
 * duplicated or refused, and the server hears from a peer and applies an entry before it replies.
 */
function countOperationPassages(run: NarratedRun, end: Action, earlier: readonly Passage[]): number {
  const { cause: reply } = end;
  if (reply.kind !== "return" || !end.effects.some(({ kind }) => kind === "ok")) return 0;
  const [request] = run.eventsOfCall("deliver", reply);
  const first = earlier.findLastIndex(({ actions }) => actions[0].cause === request);
  const actions = first < 0 ? [] : earlier.slice(first).flatMap((passage) => passage.actions);
  const isRoutine = ({ cause }: Action): boolean =>
    isArrival(cause) &&
    !run.isLate(cause) &&
    (cause === request || run.sendOf(cause).server === reply.from) &&
    run.eventsOfCall("deliver", cause).length === 1;
  const effects = actions.flatMap(narratedEffects);
  const isExpected = (effect: TraceEvent): boolean =>
    effect.kind === "answer"
      ? effect.call === reply.call || (effect.to === reply.from && run.reply(effect).isSuccess !== false)
      : effect.kind === "apply";
  const answeredAt = run.eventsOfCall("answer", reply)[0].n;
  const isLogged = effects.some(
    (effect) => effect.n < answeredAt && effect.kind === "apply" && effect.server === reply.from,
  );
  const hasPeerReply = actions.some(({ cause }) => cause.kind === "return" && cause.n < answeredAt);
  return isLogged && hasPeerReply && actions.every(isRoutine) && effects.every(isExpected) ? earlier.length - first : 0;
}

/**
 * Returns the passage that ends with an action, and takes its other actions out of `earlier`. It tries an election,
 * then a whole operation, then a clerk's failed try, and then a plain exchange.
 */
function buildPassageEndingIn(run: NarratedRun, action: Action, earlier: Passage[]): Passage {
  const { cause } = action;
  const win = findElectionWin(action);
  if (win !== undefined && isPartOfElection(run, action, win) && findVoters(run, win).length > 0) {
    const isQuiet = (each: Action): boolean => !each.effects.some(({ kind }) => kind.startsWith("apply"));
    const before = extractActions(
      earlier,
      (each) => isPartOfElection(run, each, win) && isQuiet(each) && !findElectionWin(each),
    );
    return { kind: "election", actions: [...before, action] };
  }
  const length = countOperationPassages(run, action, earlier);
  if (length > 0)
    return { kind: "operation", actions: [...earlier.splice(-length).flatMap((each) => each.actions), action] };
  const last = earlier.at(-1);
  const isPrompt = (cause.kind === "return" || cause.kind === "noreply") && !run.isLate(cause);
  // A punctual reply, or a failed call, shares a passage with the delivery of its request.
  const isRequest = ({ cause: other }: Action): boolean =>
    isPrompt && other.kind === "deliver" && other.call === cause.call;
  const actions = [...(isPrompt ? extractActions(earlier, isRequest) : []), action];
  if (isFailedTry(run, actions)) return { kind: "search", actions };
  const isSequel = actions.length === 1 && last?.kind === "plain" && isSequelOf(run, last.actions.at(-1)!, action);
  return { kind: "plain", actions: isSequel ? [...earlier.pop()!.actions, action] : actions };
}

/**
 * Whether an action belongs on the line of the one before it: the arrival of the reply just sent, one more crash or
 * kill, or a boot or an error at the same node.
 */
function isSequelOf(run: NarratedRun, last: Action, { cause, node }: Action): boolean {
  if (cause.kind === "return") return !run.isLate(cause) && last.effects.includes(run.answerOf(cause)!);
  if (cause.kind === "crash" || cause.kind === "kill") return last.cause.kind === cause.kind;
  return last.node === node && ["boot", "throw", "overrun"].includes(cause.kind);
}

/** How many passages back to look for actions that belong to the current one. */
const LOOKBACK_PASSAGES = 30;

/**
 * Removes the recent passages whose actions all satisfy `belongs`, unless a later passage involves the same nodes.
 * Returns the removed actions.
 */
function extractActions(passages: Passage[], belongs: (action: Action) => boolean): Action[] {
  const taken: Action[] = [];
  const involved = new Set<NodeId>();
  for (const passage of passages.slice(-LOOKBACK_PASSAGES).reverse()) {
    if (passage.actions.every((action) => belongs(action) && !involved.has(action.node))) {
      taken.unshift(...passage.actions);
      passages.splice(passages.lastIndexOf(passage), 1);
    } else for (const { node, cause } of passage.actions) involved.add(node).add(isArrival(cause) ? cause.from : node);
  }
  return taken;
}

export function findElectionWin({ effects }: Action): EventOf<"state"> | undefined {
  return effects.filter((effect) => effect.kind === "state").find(({ isLeader }) => isLeader);
}

/**
 * Whether an action is a routine part of the election that ends in `win`. A refusal, a duplicate, a late message and a
 * stall (a delayed thread) are not.
 */
function isPartOfElection(run: NarratedRun, action: Action, win: EventOf<"state">): boolean {
  const { cause, node, effects } = action;
  if (!run.groupOf(win.server).includes(node) || effects.some(({ kind }) => kind === "stall")) return false;
  if (isUnprompted(action))
    return (
      node === win.server && narratedEffects(action).some((each) => each.kind === "state" && each.term === win.term)
    );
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

/** Whether a clerk's request is lost or answered at once, and it then calls that method on another server. */
function isFailedTry(run: NarratedRun, actions: readonly Action[]): boolean {
  const { cause, node } = actions.at(-1)!;
  if (node < run.servers || (cause.kind !== "return" && cause.kind !== "noreply")) return false;
  // An answered try has exactly one earlier action, one delivery and one effect (the reply). A lost try has none of
  // them.
  const expected = cause.kind === "return" ? 1 : 0;
  const counts = [
    actions.length - 1,
    run.eventsOfCall("deliver", cause).length,
    actions.flatMap(narratedEffects).length,
  ];
  if (counts.some((count) => count !== expected) || actions.some((each) => delayedRequestsOf(run, each).length > 0))
    return false;
  const { method, to } = run.sendOf(cause);
  const next = run.between(node, cause.n).find(({ kind }) => kind === "send" || kind === "ok");
  return next?.kind === "send" && next.method === method && next.to !== to;
}
