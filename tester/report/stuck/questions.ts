/** The questions that the leads of a stuck run have in common. */
import { ACTIONS, type ActionName } from "../frame/actions";
import { codeOf } from "../frame/line-code";
import type { Hit, Search } from "../frame/search";
import { isSameFunction } from "../branches/ran-line";
import { blockerOf } from "./blocker";
import { deepened } from "./deepened";
import { conditionBefore } from "./conditions";
import { Period } from "./period";
import { blockerAt, type Blocker } from "./waits";

/**
 * Returns the period of the lead's first node, from the lead's second event to its first. With one event, that is one
 * turn.
 */
export function periodOf({ run, lead: { nodes, at } }: Search): Period {
  return new Period(run, nodes[0], at.at(1) ?? at[0], at[0]);
}

/**
 * Returns what kept the node from sending the RPCs whose names match `method`, to the lead's second node if there is
 * one.
 */
export function whyNotSent(search: Search, method: string): Blocker | undefined {
  const period = periodOf(search);
  const named = new RegExp(String.raw`["'\x60]\w+\.\w*(${method})\w*["'\x60]`, "i");
  const peer = search.lead.nodes.at(1);
  return deepened(period, blockerOf(period, period.outline.spotsOf(named, ...ACTIONS.sends.patterns), peer), peer);
}

/**
 * Returns the condition that kept the turn of the search's event from taking an action, at most `calls` calls above it.
 */
export function whyNotHere(search: Search, action: ActionName, calls = 1): Blocker | undefined {
  const { run, turn, lead } = search;
  if (turn === undefined) return undefined;
  const period = new Period(run, turn.server, lead.at[0], lead.at[0]);
  const { outline, turns } = period;
  let spots = outline.spotsOf(...ACTIONS[action].patterns);
  for (let depth = 0; depth <= calls; depth++) {
    const blocker = conditionBefore(period, spots, turns);
    if (blocker !== undefined) return deepened(period, blocker);
    spots = spots.flatMap(({ branch }) => outline.callersOf(outline.functionOf(branch)));
  }
  return undefined;
}

/** Returns the first wait that began in the turn of the lead's second event, and is still open at its first. */
export function waitOfRequest(search: Search): Blocker | undefined {
  const period = periodOf(search);
  const wait = period.openWaits().find(({ turn }) => turn === search.earlier.turn);
  return wait && blockerAt(period, wait);
}

/** Returns the `return` through which the first function of the event's turn left. */
export function exitOf({ run, turn, lead }: Search): Hit | undefined {
  const lines = turn === undefined ? [] : run.lines.linesOf(turn);
  const line = lines.findLast(
    (each) => isSameFunction(each, lines[0]) && each.outcome !== "false" && /\breturn\b/.test(codeOf(each.text)),
  );
  return line && { line, turn: turn!, n: lead.at[0], above: 0.75, note: "it returned here" };
}

/** Frames `hit`, but keeps the blocker's sentence. Without a hit, frames the blocker. */
export function framing(hit: Hit | undefined, blocker: Blocker | undefined): Hit | undefined {
  return hit === undefined ? blocker : { ...hit, says: blocker?.says };
}
