/** Finds the loop that an event is stuck in, once it has taken more steps than an event may. */
import { charCodeAt, ErrorBuiltin, mapGet, mapSet } from "./builtins";
import { clockReadings } from "./clock";
import { areStepsOver, endSteps } from "./steps";
import { framesOf, tellEndless } from "./thrown";

/** Steps beyond the limit that are watched. */
const WATCHED_STEPS = 100_000;
const NEWLINE = 10;

/** A loop or a function that went on beyond the limit. */
interface Place {
  /** Its number in the script: an outer one comes before those inside it. */
  number: number;
  /** `while (votes < 2)`; "" for a function. */
  header: string;
  /** The stack when it was seen first, and how deep that was. */
  frames: string;
  depth: number;
  /** The last of the watched steps that it took. */
  last: number;
  /** Seen before it. */
  before: Place | undefined;
}

const places = new Map<number, Place>();
let latest: Place | undefined;
let watched = 0;
let readingsBefore = 0;

function depthOf(frames: string): number {
  let depth = 1;
  for (let i = 0; i < frames.length; i++) if (charCodeAt(frames, i) === NEWLINE) depth++;
  return depth;
}

function newPlace(number: number, header: string): Place {
  const frames = framesOf(new ErrorBuiltin());
  latest = { number, header, frames, depth: depthOf(frames), last: 0, before: latest };
  mapSet(places, number, latest);
  return latest;
}

/** The place in which all others lie, or from which they are called: it is what goes on. */
function outermostPlace(): Place {
  let found = latest!;
  for (let place = latest; place !== undefined; place = place.before) {
    const isOver = place.last < WATCHED_STEPS / 2;
    const isFurtherOut = place.depth < found.depth || (place.depth === found.depth && place.number < found.number);
    if (!isOver && isFurtherOut) found = place;
  }
  return found;
}

/** Hears of each step beyond the limit. Once it has told, it throws at every step: catching that helps nobody. */
export function stepOver(number: number, header: string): void {
  if (!areStepsOver()) watch(number, header);
  if (areStepsOver()) throw new ErrorBuiltin("this event has taken too many steps");
}

function watch(number: number, header: string): void {
  if (watched === 0) readingsBefore = clockReadings();
  const place = mapGet(places, number) ?? newPlace(number, header);
  place.last = ++watched;
  if (watched < WATCHED_STEPS) return;
  endSteps();
  const { header: loop, frames } = outermostPlace();
  tellEndless(clockReadings() > readingsBefore ? "busy-wait" : "endless", loop, frames);
}
