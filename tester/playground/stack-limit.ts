/**
 * A browser gives a server a far smaller stack than Node does. A run that fails after it has filled that stack says
 * nothing about the program, so it gets no verdict, even if the program caught the overflow.
 */
import type { QuickJSProgram } from "../engine/runtime/quickjs";
import { parseFrame } from "../engine/trace/stack-frame";
import type { RunOutcome } from "../run/outcome";

function describeLimit({ violation }: RunOutcome): string {
  const place = violation?.error?.text.includes("call stack size") ? parseFrame(violation.frames?.[0]) : undefined;
  return (
    `Your code reached this browser's limit of a few hundred nested calls${place === undefined ? "" : `, at ${place.file}:${place.line}`}. ` +
    "The grader allows thousands, so there is no verdict. Test it on the command line, or replace the recursion with a loop."
  );
}

/** Call this before the program's `end`. */
export function excuseFullStack(outcome: RunOutcome, { hasFilledStack }: QuickJSProgram): RunOutcome {
  if (outcome.verdict !== "fail" || !hasFilledStack) return outcome;
  const { violation, breaksSafety, failedFamilies, harm, storm, ...rest } = outcome;
  return { ...rest, verdict: "unknown", reason: describeLimit(outcome) };
}
