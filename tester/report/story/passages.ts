/** Groups actions into a story's numbered lines: an election, a clerk's search, or a request with its reply. */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import { delayedIn, isUnprompted, toldEffects, type Action } from "./actions";
import { isArrival, type StoryRun } from "./story-run";

export interface Passage {
  kind: "plain" | "election" | "search" | "omitted";
  actions: Action[];
}

export function passagesOf(run: StoryRun, actions: readonly Action[]): Passage[] {
  const passages: Passage[] = [];
  for (const action of actions) passages.push(endingIn(run, action, passages));
  return passages;
}

/** Returns the passage that ends with an action. It takes its other actions out of `earlier`. */
function endingIn(run: StoryRun, action: Action, earlier: Passage[]): Passage {
  const { cause, node } = action;
  const win = winIn(action);
  if (win !== undefined && isOfElection(run, action, win) && votersFor(run, win).length > 0) {
    const isQuiet = (each: Action): boolean => !each.effects.some(({ kind }) => kind.startsWith("apply"));
    const before = take(earlier, (each) => isOfElection(run, each, win) && isQuiet(each) && !winIn(each));
    return { kind: "election", actions: [...before, action] };
  }
  const last = earlier.at(-1);
  const isPrompt = (cause.kind === "return" || cause.kind === "noreply") && !run.isLate(cause);
  const isRequest = ({ cause: other }: Action): boolean =>
    isPrompt && other.kind === "deliver" && other.call === cause.call;
  const actions = [...(isPrompt ? take(earlier, isRequest) : []), action];
  if (isFailedTry(run, actions)) {
    const previous = earlier.at(-1);
    const goesOn = previous?.kind === "search" && previous.actions.at(-1)!.node === node;
    return { kind: "search", actions: [...(goesOn ? earlier.pop()!.actions : []), ...actions] };
  }
  const isSequel = actions.length === 1 && last?.kind === "plain" && follows(run, last.actions.at(-1)!, action);
  return { kind: "plain", actions: isSequel ? [...earlier.pop()!.actions, action] : actions };
}

/** Whether an action belongs on the line of the one before it. */
function follows(run: StoryRun, last: Action, { cause, node }: Action): boolean {
  if (cause.kind === "return") return !run.isLate(cause) && last.effects.includes(run.answerOf(cause)!);
  if (cause.kind === "deliver") return last.cause.kind === "invoke" && last.node === cause.from;
  return last.node === node && ["boot", "throw", "overrun"].includes(cause.kind);
}

/** How many passages back an action may be fetched from. */
const REACH = 30;

/** Removes the passages whose actions all belong, if nothing after them depends on them. Returns those actions. */
function take(passages: Passage[], belongs: (action: Action) => boolean): Action[] {
  const taken: Action[] = [];
  const involved = new Set<NodeId>();
  for (const passage of passages.slice(-REACH).reverse()) {
    if (passage.actions.every((action) => belongs(action) && !involved.has(action.node))) {
      taken.unshift(...passage.actions);
      passages.splice(passages.lastIndexOf(passage), 1);
    } else for (const { node, cause } of passage.actions) involved.add(node).add(isArrival(cause) ? cause.from : node);
  }
  return taken;
}

export function winIn({ effects }: Action): EventOf<"state"> | undefined {
  return effects.filter((effect) => effect.kind === "state").find(({ isLeader }) => isLeader);
}

/** Whether an action is a routine part of an election. A refusal, a copy, a late message and a stall are not. */
function isOfElection(run: StoryRun, action: Action, win: EventOf<"state">): boolean {
  const { cause, node, effects } = action;
  if (!run.groupOf(win.server).includes(node) || effects.some(({ kind }) => kind === "stall")) return false;
  if (isUnprompted(action))
    return node === win.server && toldEffects(action).some((each) => each.kind === "state" && each.term === win.term);
  if (!isArrival(cause) || run.isLate(cause) || run.ofCall("deliver", cause).length > 1) return false;
  const { election, term } = run.request(cause);
  const { yes } = run.reply(run.ofCall("answer", cause).at(0));
  const isForWinner = yes === undefined || (yes && run.sendOf(cause).server === win.server);
  const isOver = run.ofCall("return", cause).every(({ n }) => n < win.n);
  return election !== undefined && term === win.term && isForWinner && isOver;
}

/** Returns the other servers whose votes in this term had reached the winner. */
export function votersFor(run: StoryRun, win: EventOf<"state">): NodeId[] {
  const arrivals = (run.between(win.server, -1, win.n) as TraceEvent[]).filter(isArrival);
  const votes = arrivals.filter((arrival) => {
    const { election, term } = run.request(arrival);
    if (term !== win.term || arrival.from === win.server) return false;
    if (arrival.kind === "deliver") return election === "support";
    return election === "ask" && run.reply(run.answerOf(arrival)).yes === true;
  });
  return [...new Set(votes.map(({ from }) => from))].sort((a, b) => a - b);
}

/** Whether a clerk's request is lost or answered at once, and the clerk then sends the same one to another server. */
function isFailedTry(run: StoryRun, actions: readonly Action[]): boolean {
  const { cause, node } = actions.at(-1)!;
  if (node < run.servers || (cause.kind !== "return" && cause.kind !== "noreply")) return false;
  const expected = cause.kind === "return" ? 1 : 0;
  const counts = [actions.length - 1, run.ofCall("deliver", cause).length, actions.flatMap(toldEffects).length];
  if (counts.some((count) => count !== expected) || actions.some((each) => delayedIn(run, each).length > 0))
    return false;
  const { args, to } = run.sendOf(cause);
  const next = run.between(node, cause.n).find(({ kind }) => kind === "send" || kind === "ok");
  return next?.kind === "send" && next.args === args && next.to !== to;
}
