/**
 * Chooses the explainer for a run: that of its protocol, adapted to a dialect and to stalls if the run has them. An
 * explainer describes why a run failed, and never decides the verdict.
 */
import * as px from "./px/diagnose";
import * as raft from "./raft/diagnose";
import * as vr from "./vr/diagnose";
import type { TraceEvent } from "../engine/trace/event";
import { groupsIn } from "../engine/trace/groups";
import type { Inspected } from "../engine/trace/inspected";
import type { Violation } from "../laws/violation";
import { baseProtocolOf } from "../protocols/base-protocol";
import { dialects, protocolIn } from "../protocols/protocols";
import type { Dialect } from "../protocols/raft/dialects/dialect";
import { type Broken, type Explanation, type Explainer, NO_EXPLANATION } from "./diagnosis";
import { brokenInWholeRun, splitIntoGroups } from "./groups";
import { isAboutProgress } from "./ranking";
import { isKind, inTraceOrder } from "./search-lists";
import { keepDespiteStalls } from "./stalled-run";
import { findTimingMistake, findEarlyCandidate } from "./timing";
import { TIMING_MISTAKES, TIMING_FACTS } from "./wording/timing";
import { namesIn, toBrokenRule, toFact } from "./wording/wording";
import { TIMING_RULES } from "./timing-rule";

const EXPLAINERS: Readonly<Partial<Record<string, Explainer>>> = { raft, vr, px };

/** The fallback for a protocol without an explainer. It names no rule. */
const FALLBACK_EXPLAINER: Explainer = {
  diagnose: () => NO_EXPLANATION,
  brokenRules: () => [],
};

/**
 * Wraps an explainer for a dialect, a variant of Raft with changed rules. `without` lists the paper's rules that the
 * dialect drops, and `changed` names the law that checks the dialect's own rule.
 */
function inDialect(explainer: Explainer, { changed, without }: Dialect): Explainer {
  const isRequired = ({ rule }: Broken) => !without.includes(rule);
  return {
    diagnose: (events, violation, states) => {
      const found = explainer.diagnose(events, violation, states);
      // A violation of the dialect's own rule already names the cause. The paper's rules would only mislead.
      const keep = (all: Broken[]) => (violation.law === changed ? [] : all.filter(isRequired));
      const [otherMistake] = keep(found.otherMistake ? [found.otherMistake] : []);
      return { ...found, broken: keep(found.broken), otherMistake };
    },
    brokenRules: (events, states) => explainer.brokenRules(events, states).filter(isRequired),
  };
}

/**
 * Wraps an explainer for a run with stalls (delays of single threads), which can mislead the detectors. The facts about
 * a stuck run still hold, because no deadline runs during a stall.
 */
function allowingForStalls(explainer: Explainer): Explainer {
  return {
    diagnose: (events, violation) => {
      const { broken, otherMistake, facts, waiting } = explainer.diagnose(events, violation);
      const progress = isAboutProgress(violation) ? { facts, waiting } : { facts: [] };
      // Only proven findings are kept, and `broken` has none if there is another mistake.
      const kept = keepDespiteStalls(otherMistake ? [otherMistake] : broken, explainer, events);
      return { ...NO_EXPLANATION, ...progress, ...(otherMistake ? { otherMistake: kept.at(0) } : { broken: kept }) };
    },
    brokenRules: (events) => keepDespiteStalls(explainer.brokenRules(events), explainer, events),
  };
}

function explainerOf(events: readonly TraceEvent[]): Explainer {
  const { name } = protocolIn(events);
  const explainer = EXPLAINERS[baseProtocolOf(name)] ?? FALLBACK_EXPLAINER;
  const dialect = dialects.find((each) => each.name === name);
  const forDialect = dialect === undefined ? explainer : inDialect(explainer, dialect);
  return events.some(isKind("stall")) ? allowingForStalls(forDialect) : forDialect;
}

/**
 * Lists the rules that a run certainly broke, in trace order. If the run has several groups of replicas, each group is
 * analyzed as if it ran alone.
 */
export function brokenRules(events: readonly TraceEvent[], states?: readonly Inspected[]): Broken[] {
  const [run] = events;
  if (run?.kind !== "run" || groupsIn(run).length === 0) return explainerOf(events).brokenRules(events, states);
  const found = splitIntoGroups(events, states).flatMap((group) =>
    brokenRules(group.events, group.states).map((broken) => brokenInWholeRun(broken, group)),
  );
  return found.sort(inTraceOrder);
}

/** Explains a failed run by its protocol's rules. If none of them is certainly broken, it also checks the timers. */
export function diagnose(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation {
  const found = explainerOf(events).diagnose(events, violation, states);
  // A broken rule may cause any pattern of elections, and a stalled thread any delay.
  const hasOtherCause = found.broken.some(({ isHint }) => !isHint) || events.some(isKind("stall"));
  return hasOtherCause ? found : withTiming(found, events, violation);
}

/** Blames the program's timers if they account for the failure. Otherwise it adds at most one fact about them. */
function withTiming(found: Explanation, events: readonly TraceEvent[], violation: Violation): Explanation {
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
