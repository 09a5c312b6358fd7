/** Decides whether a smaller run still shows the original failure. */
import type { RunReply } from "../../run/child/child-messages";
import { Trace } from "../../engine/trace/trace";
import { diagnose } from "../../explain/explainers";

const certainRules = new WeakMap<RunReply, string | undefined>();

/** Returns the rule that the diagnosis proves a run to have broken, if any. Each run is diagnosed once. */
function certainRuleOf(reply: RunReply): string | undefined {
  const { outcome, trace } = reply;
  if (trace !== undefined && outcome.violation !== undefined && !certainRules.has(reply)) {
    const first = diagnose(Trace.parse(trace).events, outcome.violation).broken.at(0);
    certainRules.set(reply, first?.isHint ? undefined : first?.rule);
  }
  return certainRules.get(reply);
}

/**
 * Whether two runs fail the same way. They must violate the same law, and any exception must come from the same
 * location. If the diagnosis proves that the first run broke a rule, the other must break the same one.
 */
export function failsAlike(first: RunReply, other: RunReply): boolean {
  const a = first.outcome.violation;
  const b = other.outcome.violation;
  if (a === undefined || b === undefined || other.outcome.verdict !== "fail") return false;
  if (a.law !== b.law || a.frames[0] !== b.frames[0]) return false;
  const rule = certainRuleOf(first);
  return rule === undefined || certainRuleOf(other) === rule;
}
