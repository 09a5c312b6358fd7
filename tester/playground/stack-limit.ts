/**
 * A browser gives a server a far smaller stack than Node does. A run that fails after it has filled that stack says
 * nothing about the program, so it gets no verdict, even if the program caught the overflow.
 */
import type { QuickJSProgram } from "../engine/runtime/quickjs";
import { parseFrame } from "../engine/trace/stack-frame";
import { DEFAULT_IMPL } from "../report/run-commands";
import type { RunOutcome } from "../run/outcome";

/**
 * Returns the innermost frame that repeats. The stack may overflow in any function that the recursion calls. A
 * violation lists equal neighbors once, with a remark.
 */
function findRecursion(frames: readonly string[]): string | undefined {
  return frames.find((frame, i) => frame.endsWith(", repeatedly") || frames.includes(frame, i + 1)) ?? frames.at(0);
}

function describeLimit({ violation }: RunOutcome): string {
  const isOverflow = violation?.error?.text.includes("call stack size");
  const place = isOverflow ? parseFrame(findRecursion(violation?.frames ?? [])) : undefined;
  const where = place === undefined ? "" : `, at ${DEFAULT_IMPL}/${place.file}:${place.line}`;
  return (
    `Your code reached this browser's limit of a few hundred nested calls${where}. ` +
    "The grader allows thousands, so there is no verdict. Test it on the command line, or replace the recursion with a loop."
  );
}

/** Call this before the program's `end`. */
export function excuseFullStack(outcome: RunOutcome, { hasFilledStack }: QuickJSProgram): RunOutcome {
  if (outcome.verdict !== "fail" || !hasFilledStack) return outcome;
  const { violation, breaksSafety, failedFamilies, harm, storm, ...rest } = outcome;
  return { ...rest, verdict: "unknown", reason: describeLimit(outcome) };
}
