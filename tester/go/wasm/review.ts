/**
 * Examines a Go server or client after its run, for likely mistakes that cost no points: leaked goroutines, and misused
 * arguments or replies of a `Call`. The warnings go into the run's outcome, and never into the trace.
 *
 * To notice changed arguments, a `Call` hashes them (inside/codec/fingerprint.go), because encoding them twice would be
 * slow and would allocate. The hash samples long lists and knows only the size of a map, so it can miss a change. It is
 * computed in every run, because any added Go code can shift the schedule.
 */
import type { RunWarning } from "../../engine/runtime/mailbox";
import type { BootState } from "./imports";
import type { Instance } from "./instances";
import { LEAKED_MIN, findLeaks } from "./leaks";
import { DUMP, EFFECTS, WAKE, type RawEffect } from "./protocol";

/** The clock jumps ahead this many times, so that goroutines that only wait for a timeout can end. */
const JUMPS = 3;
/** The length of each jump. */
const JUMP_NS = 600e9;

/** A goroutine that still sleeps or selects after this many more jumps is taken to do so forever. */
const MORE_JUMPS = 100;

const WITH_STALLS = false;

/** @throws Error if the program crashes, which makes the instance unusable */
export function review(instance: Instance): RunWarning[] {
  const { world } = instance;
  const warnings: RunWarning[] = [];
  const listen = (effect: BootState["effect"]): void => {
    instance.world = Object.assign(Object.create(world) as BootState, { effect });
  };
  const dumpAfter = (jumps: number): string => {
    let dump = "";
    listen((kind, raw) => {
      if (EFFECTS[kind]?.(...raw)[0] === "goroutines") dump = raw[3];
    });
    for (let jump = 0; jump < jumps; jump++) {
      world.sleep(JUMP_NS);
      instance.step(WAKE, WITH_STALLS);
    }
    if (instance.review() >= LEAKED_MIN) instance.step(DUMP, WITH_STALLS);
    return dump;
  };
  listen((_, raw) => warnings.push(describeCallMistake(raw)));
  // The module's `review` emits the mistakes of its calls as effects, and returns the number of goroutines that may
  // have leaked.
  if (instance.review() < LEAKED_MIN) return warnings;
  return [...warnings, ...findLeaks(dumpAfter(JUMPS), () => dumpAfter(MORE_JUMPS))];
}

/** The texts for each kind of mistake, in the order of inside/realm/review.go. */
const MISTAKES = [
  (field: string): string =>
    `the field ${field} of this Call's arguments was overwritten before the Call returned. ` +
    "With real threads, that can happen while Call is still reading it. Give each Call its own copy.",
  (field: string): string =>
    `this Call decodes into a reply that already has a value (${field}), which may not work. ` +
    "Gob doesn't send zero values, so an old value can survive. Give each Call a new, empty reply.",
];

function describeCallMistake([line, kind, , file, field]: RawEffect): RunWarning {
  return { file, line, text: MISTAKES[kind](field) };
}
