/** Writes the heading above a caption: the current step, and the time that was skipped. */
import { secondsOf } from "../../engine/trace/event";
import type { Player, Step } from "./player";

const STEP_NAMES: Readonly<Record<Step["kind"], string>> = {
  event: "",
  cause: "▲ The cause",
  suspect: "▲ Possible cause",
  stall: "▲ Progress stops here",
  violation: "✕ Broken law",
};

/** The shortest jump that the heading mentions. */
const SKIPPED_MIN_US = 50_000;

export function headingOf({ story, step, skippedUs, mode }: Player): string {
  const skipped = skippedUs < SKIPPED_MIN_US ? "" : `${secondsOf(skippedUs)} later`;
  if (step === undefined) return mode === "live" ? "Live" : skipped && `${skipped} (nothing changed in between)`;
  return STEP_NAMES[story[step].kind] || [`Step ${step + 1} of ${story.length}`, skipped].filter(Boolean).join(", ");
}
