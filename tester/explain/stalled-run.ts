/**
 * Decides whether a failed run's stalls are its cause. A stall is a delay that
 * the tester imposes on one thread, to expose a race.
 *
 * A stall is named only if the run passes without stalls, and a slow network couldn't have had the same effect
 * (run/stall-report.ts).
 */
import { getOrInsert } from "../base/get-or-insert";
import type { TraceEvent } from "../engine/trace/event";
import { findStallSpans } from "../engine/trace/stalls";
import { isTrigger } from "../engine/trace/turns";
import type { Broken, Explainer, Explanation } from "./diagnosis";

const STALLS_MAX = 3;

/** The facts about an exchange that repeats without effect. */
const REPEATING_FACTS = ["refusals", "same-snapshot"];

/**
 * Returns the broken rules that the run's stalls can't have faked. The detectors assume that what a server does follows
 * from the event that it is handling, but a stalled thread acts on an older event. So a finding counts only if the run
 * shows it before its own server's first stall. One that doesn't count may still be true, and may have misled the other
 * servers, so no later finding counts either.
 */
function findingsBeforeStalls(explainer: Explainer, events: readonly TraceEvent[]): Broken[] {
  const stalls = findStallSpans(events).map(({ stall }) => stall);
  const all = explainer.brokenRules(events);
  // Caches the findings of the trace up to each stall. The key `undefined` stands for no stall, and so for the whole
  // trace.
  const findingsByStall = new Map<TraceEvent | undefined, Broken[]>([[undefined, all]]);
  const isShownBefore = (stall: TraceEvent | undefined, { n, rule }: Broken) => {
    const before = getOrInsert(findingsByStall, stall, () => {
      // The stall's own turn is unfinished, and a finding about an earlier turn may rest on later events.
      const turn = events.slice(0, stall!.n).findLast(isTrigger);
      return explainer.brokenRules(events.slice(0, turn?.n ?? stall!.n));
    });
    return before.some((each) => each.n === n && each.rule === rule);
  };
  const ownStall = ({ servers }: Broken) => stalls.find(({ server }) => servers.length === 0 || server === servers[0]);
  const doubtful = all.find((each) => !isShownBefore(ownStall(each), each));
  return all.filter((each) => each.n < (doubtful?.n ?? Infinity) || isShownBefore(stalls[0], each));
}

/** Keeps the proven findings that the stalls can't have faked. A reply that contradicts the disk is always one. */
export function keepDespiteStalls(found: Broken[], explainer: Explainer, events: readonly TraceEvent[]): Broken[] {
  const reliable = findingsBeforeStalls(explainer, events);
  return found.filter(
    ({ n, rule, isHint }) =>
      !isHint && (rule === "saved-before-answered" || reliable.some((each) => each.n === n && each.rule === rule)),
  );
}

/**
 * Whether the diagnosis explains more than the stall in event `stallAt`. That is so if a rule was broken before the
 * stall. It is so if servers repeat a useless exchange, since a stall can start one but can't sustain it. And if a
 * server is stuck only after many stalls, they have probably just shifted the schedule.
 */
export function hasCauseBesidesStalls(
  { broken, facts = [] }: Explanation,
  events: readonly TraceEvent[],
  stallAt = 0,
): boolean {
  if (broken.some(({ n, isHint }) => !isHint && n < stallAt)) return true;
  if (facts.some(({ kind }) => REPEATING_FACTS.includes(kind))) return true;
  return facts.some(({ at }) => at !== undefined) && findStallSpans(events).length > STALLS_MAX;
}
