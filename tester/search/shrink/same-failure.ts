import type { RunReply } from "../../run/child/child-messages";
import type { Violation } from "../../laws/violation";
import type { TraceEvent } from "../../engine/trace/event";
import { Trace } from "../../engine/trace/trace";
import type { Explanation } from "../../explain/diagnosis";

/** Finds the cause of a failed run. */
type Diagnose = (events: readonly TraceEvent[], violation: Violation) => Explanation;

/** Returns a function that finds the diagnosis rule that a run definitely broke, if any. It caches the result for each run. */
function certainRuleBy(diagnose: Diagnose): (reply: RunReply) => string | undefined {
  const known = new WeakMap<RunReply, { rule: string | undefined }>();
  return (reply) => {
    const { outcome, trace } = reply;
    if (trace === undefined || outcome.violation === undefined) return undefined;
    let found = known.get(reply);
    if (found === undefined) {
      const first = diagnose(Trace.parse(trace).events, outcome.violation).broken[0];
      found = { rule: first?.isHint === undefined ? first?.rule : undefined };
      known.set(reply, found);
    }
    return found.rule;
  };
}

/**
 * Returns a function that checks whether two runs fail the same way. They must violate the same law, and any exception must come
 * from the same location. If the first run definitely broke a diagnosis rule, the other must break the same one.
 */
export function sameFailureBy(diagnose: Diagnose): (first: RunReply, other: RunReply) => boolean {
  const ruleOf = certainRuleBy(diagnose);
  return (first, other) => {
    const [a, b] = [first.outcome.violation, other.outcome.violation];
    if (a === undefined || b === undefined || other.outcome.verdict !== "fail") return false;
    if (a.law !== b.law || a.frames[0] !== b.frames[0]) return false;
    const rule = ruleOf(first);
    return rule === undefined || ruleOf(other) === rule;
  };
}
