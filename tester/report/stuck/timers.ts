/** Finds the line that set a timer, given the turn in which the timer fired. */
import type { Report } from "../branches/probed";
import type { Search } from "../frame/search";
import { SETS_TIMER } from "./blocker";
import { Period, placeOf } from "./period";
import { blockerAt, type Blocker } from "./waits";

const HELPER = /^(sleep|delay|pause|wait|with)/i;

/** Returns the wait that the timer ended, or else the line that passed it its callback. */
export function timerFiredAt({ run, turn, lead }: Search): Blocker | undefined {
  if (turn === undefined) return undefined;
  const before = new Period(run, turn.server, 0, lead.at[0] - 1);
  const reports = run.lines.reportsOf(turn).filter(({ probe }) => probe.kind === "wait");
  const begun = reports.findIndex(({ result }) => result.startsWith("+"));
  const { outline } = before;
  // A helper's wait ends first, and then that of its caller, which knows why it waits.
  const isInHelper = ({ probe }: Report): boolean => {
    const spot = outline.spotAt(probe);
    return spot !== undefined && HELPER.test(outline.functionOf(spot.branch).name ?? "");
  };
  const endings = reports.slice(0, begun === -1 ? undefined : begun);
  const ended = endings.find((each) => !isInHelper(each)) ?? endings.at(0);
  const wait = ended && before.openWaits().findLast(({ probe }) => probe === ended.probe);
  if (wait !== undefined) return { ...blockerAt(before, wait), says: `It waits at ${placeOf(wait.probe)}.` };
  const callback = run.lines.branchesOf(turn).at(0);
  const callers = callback?.kind === "function" ? outline.callersOf(callback) : [];
  const set = before.lastRunOf(callers.filter((spot) => SETS_TIMER.test(outline.textAt(spot))));
  return (
    set && { ...before.hitAt(set, set.spot, 0.6), kind: "timer", says: `That timer was set at ${placeOf(set.spot)}.` }
  );
}
