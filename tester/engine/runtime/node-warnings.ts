/** The warnings that Node would print for a program. A passing run shows each at its line. */
import { parseFrame } from "../trace/stack-frame";
import type { RunWarning } from "./mailbox";

const TEXTS = {
  listeners:
    "listeners pile up here, as Node would warn. Remove each one when its wait ends, or cancel it with a signal.",
  "delay-nan": "this timer's delay is NaN, so it lasts 1 ms.",
  "delay-negative": "this timer's delay is negative, so it lasts 1 ms. If you mean that, use Math.max(0, delay).",
  "delay-overflow": "this timer's delay is above 2 ** 31 - 1, so it lasts 1 ms.",
};

export type NodeWarning = keyof typeof TEXTS;
export const NODE_WARNINGS = Object.keys(TEXTS) as NodeWarning[];

/** A warning as it leaves a realm. `frames` has one frame per line. */
export type RawWarning = [kind: "warning", warning: NodeWarning, frames: string];

/** Returns undefined if no frame is in the submission's code. */
export function toRunWarning(warning: NodeWarning, frames: readonly string[]): RunWarning | undefined {
  const top = parseFrame(frames.at(0));
  return top && { file: top.file, line: top.line, text: TEXTS[warning] };
}
