/** Shows the place in a submission at which an error or a limit stopped the run. */
import { parseFrame } from "../../engine/trace/stack-frame";
import type { Violation } from "../../laws/violation";
import type { AnnotatedStep } from "../annotated-step";
import type { Recording } from "../replay/recording";
import type { Suspect } from "./run-cursor";

/** The most frames of a stack to look at for one that isn't an accessor. */
const FRAMES_MAX = 3;

/**
 * Shows where the stack ends. An exception gets no caret, because its line usually only used a bad value from
 * elsewhere.
 */
export function locateFromStack(run: Recording, violation: Violation): Suspect {
  const turn = run.lines.turnAt(violation.n);
  const steps = violation.frames.slice(0, FRAMES_MAX).flatMap((frame, depth): AnnotatedStep[] => {
    const place = parseFrame(frame);
    if (turn === undefined || place === undefined) return [];
    const note = { kind: depth === 0 ? "stopped-here" : "stopped-in-call" } as const;
    return [{ ...run.stepAtLine(turn, place), note, column: place.column }];
  });
  const event = run.events.at(violation.n);
  const isException = event?.kind === "throw" && ["throw", "rejection"].includes(event.error.how);
  if (!isException) return steps.at(0);
  // An exception in an accessor or in an assertion comes from its caller.
  const step = steps.find(({ probe }) => !run.structure.isInAccessor(probe)) ?? steps.at(1) ?? steps.at(0);
  return step && { ...step, isUnmarked: true };
}
