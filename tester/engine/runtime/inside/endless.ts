/**
 * Finds the endless loop that a submission is stuck in. The compiler makes each loop iteration and function call count
 * as one "step" (steps.ts). Once an event exceeds the limit, this file watches a further batch of steps, and reports
 * the outermost loop or function that is still running.
 */
import { charCodeAt, ErrorBuiltin, mapGet, mapSet } from "./builtins";
import { clockReadings } from "./clock";
import { endSteps } from "./steps";
import { extractFrames, reportEndless } from "./thrown";
import { node, type RunningCode } from "./node";

/** The number of steps to observe after the limit is exceeded. */
const WATCHED_STEPS = 100_000;
const NEWLINE = 10;

function depthOf(frames: string): number {
  let depth = 1;
  for (let i = 0; i < frames.length; i++) if (charCodeAt(frames, i) === NEWLINE) depth++;
  return depth;
}

function addPlace(number: number, header: string): RunningCode {
  const { overrun } = node;
  const frames = extractFrames(new ErrorBuiltin());
  overrun.latest = { number, header, frames, depth: depthOf(frames), last: 0, before: overrun.latest };
  mapSet(overrun.places, number, overrun.latest);
  return overrun.latest;
}

/**
 * Returns the outermost loop or function, which contains or calls all the others and is the one that never finishes.
 */
function findOutermostPlace(): RunningCode {
  const { overrun } = node;
  let found = overrun.latest!;
  for (let place = overrun.latest; place !== undefined; place = place.before) {
    // A loop or function that ran no step in the second half of the observation has ended, so it isn't the endless one.
    const hasFinished = place.last < WATCHED_STEPS / 2;
    const isOuter = place.depth < found.depth || (place.depth === found.depth && place.number < found.number);
    if (!hasFinished && isOuter) found = place;
  }
  return found;
}

/**
 * Called for each step beyond the limit. Once the loop is reported, every step throws, so catching the error doesn't
 * help.
 */
export function onStepBeyondLimit(number: number, header: string): void {
  if (!node.isStopped) observeStep(number, header);
  if (node.isStopped) throw new ErrorBuiltin("this event has taken too many steps");
}

function observeStep(number: number, header: string): void {
  const { overrun } = node;
  if (overrun.steps === 0) overrun.readingsBefore = clockReadings();
  const place = mapGet(overrun.places, number) ?? addPlace(number, header);
  place.last = ++overrun.steps;
  if (overrun.steps < WATCHED_STEPS) return;
  endSteps();
  const { header: loop, frames } = findOutermostPlace();
  // A loop that reads the clock is probably waiting for the time to change, which never happens during an event.
  reportEndless(clockReadings() > overrun.readingsBefore ? "busy-wait" : "endless", loop, frames);
}
