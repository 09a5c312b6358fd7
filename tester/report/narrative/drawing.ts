/**
 * Turns one numbered step of a run's narrative into the arrows (messages) and signs (symbols on a node's lane) of a
 * sequence diagram. The timeline page decides their coordinates.
 */
import type { TraceEvent } from "../../engine/trace/event";
import { isUnprompted, type Action } from "./actions";
import type { Arrow, Drawing, Sign } from "./step";
import { isArrival, type NarratedRun } from "./narrated-run";
import { findVoters, findElectionWin } from "./elections";

const SYMBOLS: Partial<Record<TraceEvent["kind"], string>> = {
  crash: "↯",
  kill: "↯",
  boot: "↻",
  stall: "‖",
  unstall: "▸",
  snapshot: "▤",
  applySnapshot: "▤",
};

/**
 * Returns the arrows and signs for one step. An action is one input at a node (its `cause`) and what the node did then
 * (its `effects`).
 *
 * @param keyEvents the events that were chosen to explain the run. A request among these is drawn even if the step
 *   doesn't show its arrival.
 */
export function buildDrawing(
  run: NarratedRun,
  actions: readonly Action[],
  keyEvents: ReadonlySet<TraceEvent>,
): Drawing {
  const last = actions.at(-1);
  const win = last && findElectionWin(last);
  const voters = win === undefined || run.isLate(last!.cause) ? [] : findVoters(run, win);
  // A step that ends in a won election is drawn only as the votes that reach the winner.
  if (voters.length > 0) {
    const arrows = voters.map((from): Arrow => ({ from, to: win!.server, look: "vote" }));
    return { arrows, signs: [{ ...chooseSign(run, last!, keyEvents), after: 0 }] };
  }
  const drawing: Drawing = { arrows: [], signs: [] };
  const callsWithReplyShown = actions.flatMap(({ cause }) => (cause.kind === "return" ? cause.call : []));
  for (const action of actions) {
    const { node, cause, effects } = action;
    drawing.arrows.push(...incomingArrows(run, action));
    drawing.signs.push({ ...chooseSign(run, action, keyEvents), after: drawing.arrows.length });
    if (cause.kind === "noreply") drawing.arrows.push({ from: node, to: cause.to, look: "cut" });
    const messages = effects.filter((each) => each.kind === "send" || each.kind === "answer");
    // Draw at most one outgoing message: a key request, or a reply whose arrival this step doesn't draw anyway.
    const outgoing = messages.find((each) =>
      each.kind === "send" ? keyEvents.has(each) : !callsWithReplyShown.includes(each.call),
    );
    if (outgoing === undefined || outgoing.to === node) continue;
    const look = outgoing.kind === "send" ? "request" : "reply";
    drawing.arrows.push({ from: node, to: outgoing.to, look, isOpen: true });
  }
  return drawing;
}

/** Returns the arrow of the message that triggers an action, if another node sent one. */
function incomingArrows(run: NarratedRun, { node, cause }: Action): Arrow[] {
  if (!isArrival(cause) || cause.from === node) return [];
  // A duplicate counts as late too, so that its arrow points back to where it was sent.
  const isLate = run.isLate(cause) || (cause.kind === "deliver" && run.eventsOfCall("deliver", cause)[0] !== cause);
  const sent = isLate ? run.originOf(cause)?.n : undefined;
  return [{ from: cause.from, to: node, look: cause.kind === "return" ? "reply" : "request", sent }];
}

/**
 * Picks the one symbol for an action, in this order: a won election, one of the `SYMBOLS`, the index of an accepted or
 * applied entry, and a clock for a timer.
 */
function chooseSign(run: NarratedRun, action: Action, keyEvents: ReadonlySet<TraceEvent>): Omit<Sign, "after"> {
  const { node, cause, effects } = action;
  const win = findElectionWin(action);
  if (win !== undefined) return { node, look: "leader", text: `★${win.term}`, term: win.term };
  const symbol = [cause, ...effects].map(({ kind }) => SYMBOLS[kind]).findLast(Boolean);
  const entries = effects.filter((each) => each.kind === "apply" || (each.kind === "started" && each.isLeader));
  const entry = entries.find((each) => keyEvents.has(each)) ?? entries.at(-1);
  if (symbol === undefined && entry !== undefined && "index" in entry) {
    const look = entry.kind === "apply" ? "applied" : "accepted";
    return { node, look, text: String(entry.index), term: run.stateBefore(node, entry)?.term };
  }
  return { node, look: "plain", text: symbol ?? (isUnprompted(action) ? "◷" : "") };
}
