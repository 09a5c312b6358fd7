/** Explains a failed run of Raft: findings.ts finds the causes, and wording/raft/ puts them into words. */
import type { TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import type { Violation } from "../../laws/violation";
import type { Broken, Explanation } from "../diagnosis";
import { wordRaftFact } from "../wording/raft/facts";
import { RAFT_MISTAKES } from "../wording/raft/mistakes";
import { UNREADABLE_PARTS } from "../wording/raft/unreadable-parts";
import { describeVoterHistory } from "../wording/raft/voter-facts";
import { wordRaftWait } from "../wording/raft/waits";
import { word, toBrokenRule } from "../wording/wording";
import { findCauses, findBrokenRules } from "./findings";
import { RULES } from "./rule";

export function diagnose(
  events: readonly TraceEvent[],
  violation: Violation,
  states?: readonly Inspected[],
): Explanation {
  const { world, broken, otherMistake, facts, voters, waits, unreadable } = findCauses(events, violation, states);
  return {
    broken: broken.map((finding) => toBrokenRule(finding, RULES, RAFT_MISTAKES, world)),
    otherMistake: otherMistake && toBrokenRule(otherMistake, RULES, RAFT_MISTAKES, world),
    facts: facts.map((fact) => wordRaftFact(fact, world)),
    voters: voters && describeVoterHistory(voters, world),
    waiting: waits.map((wait) => wordRaftWait(wait, world)),
    hidden: unreadable.map((part) => word(UNREADABLE_PARTS, part, world)),
  };
}

/** Lists the rules that a run certainly broke, in trace order. A correct program breaks none. */
export function brokenRules(events: readonly TraceEvent[], states?: readonly Inspected[]): Broken[] {
  const { world, broken } = findBrokenRules(events, states);
  return broken.map((finding) => toBrokenRule(finding, RULES, RAFT_MISTAKES, world));
}
