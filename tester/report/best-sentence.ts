/**
 * Chooses the sentences that best explain a failed run. The terminal prints them above the code excerpt, and the
 * failure's page at its top.
 *
 * The candidates are a failure's `violation` (the invariant that failed, called a law), its `origin` (the first rule of
 * the protocol that was broken, or may have been), its `facts` (observations from the trace), and the `CodeContext`
 * (what a replay with instrumentation found).
 */
import { shown, type Shown } from "../base/text/shown";
import type { Failure, RunReport } from "../explain/run-report";
import type { CodeContext } from "./code-context";

export interface BestSentences {
  /**
   * The part of the failure that they come from. `rule` is the first broken or suspected rule, and `law` is the
   * violation. `stalls` means the facts of a run in which the tester delayed threads and no rule is suspected.
   */
  source: "law" | "rule" | "stalls" | "facts";
  /** The most important one comes first. */
  sentences: readonly Shown[];
}

/**
 * If a server exceeded its budget, the real cause may be a stuck clerk that kept the run going. Returns the sentences
 * about that clerk, if there is one and no rule is suspected.
 */
function describeStuckClerk(run: RunReport["run"], { violation, origin, facts }: Failure, stuck: Shown[] | undefined) {
  const clerk = facts.length > 0 && run.stuckClerk && shown(run.stuckClerk);
  return clerk && origin === undefined && violation.law === "budget" ? (stuck ?? [clerk]) : undefined;
}

/** Returns what the replay says about a wrong reply, or about a stuck run in which no rule is suspected. */
function replayedSentences({ origin }: Failure, { stuck, observed }: CodeContext): readonly Shown[] | undefined {
  if (observed !== undefined) return [observed];
  return origin === undefined ? stuck : undefined;
}

/**
 * Prefers, in this order: a stuck lock or clerk, an error in the student's code (which explains itself), a rule that
 * was certainly broken, observed facts, a rule that is only suspected, and the violation's own message.
 */
export function chooseBestSentences(
  { run, failure }: Required<Pick<RunReport, "run" | "failure">>,
  context: CodeContext = {},
): BestSentences {
  const { stuck, isLocked } = context;
  const { violation, origin, facts } = failure;
  const fromViolation = { source: "law", sentences: [violation.what] } as const;
  // `addsInformation` is false if the broken rule's text adds nothing to the violation's message. The message then
  // stands in for it.
  const fromRule =
    origin?.addsInformation === true ? ({ source: "rule", sentences: [origin.what] } as const) : fromViolation;
  // `isLocked` means that a lock was never released, or that the reader of applyCh stopped. `stuck` says who waits
  // where.
  const stuckSentences = isLocked ? stuck : describeStuckClerk(run, failure, stuck);
  if (stuckSentences !== undefined) return { source: "facts", sentences: stuckSentences };
  // A violation has stack frames if it points into the student's code, as an uncaught exception does.
  if (violation.frames.length > 0) return fromViolation;
  if (origin?.isCertain === true) return fromRule;
  const replayed = replayedSentences(failure, context);
  if (replayed !== undefined) return { source: "facts", sentences: replayed };
  if (facts.length === 0) return fromRule;
  return { source: run.stalls !== undefined && origin === undefined ? "stalls" : "facts", sentences: facts };
}
