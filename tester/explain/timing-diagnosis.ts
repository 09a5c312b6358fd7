/** Adds what the election timers show to the diagnosis of any protocol. */
import type { TraceEvent } from "../engine/trace/event";
import type { Violation } from "../laws/violation";
import type { Explanation } from "./diagnosis";
import { isKind } from "./search-lists";
import { findTimingMistake, findEarlyCandidate } from "./timing";
import { TIMING_RULES } from "./timing-rule";
import { TIMING_MISTAKES, TIMING_FACTS } from "./wording/timing";
import { namesIn, toBrokenRule, toFact } from "./wording/wording";

/** Blames the program's timers if they account for the failure. Otherwise it adds at most one fact about them. */
export function withTiming(found: Explanation, events: readonly TraceEvent[], violation: Violation): Explanation {
  const names = namesIn(events);
  const facts = found.facts ?? [];
  const timing = findTimingMistake(events, violation);
  if (timing !== undefined) {
    // If no line sets the timeout that is at fault, a leader's long silence may still point to the heartbeats' timer.
    const silences = timing.subcase === "unplaced-timer" ? facts.filter(isKind("no-heartbeat")) : [];
    return {
      ...found,
      broken: [toBrokenRule(timing, TIMING_RULES, TIMING_MISTAKES, names)],
      facts: found.facts && silences,
    };
  }
  const early = findEarlyCandidate(events, violation);
  return early === undefined ? found : { ...found, facts: facts.toSpliced(1, 0, toFact(TIMING_FACTS, early, names)) };
}
