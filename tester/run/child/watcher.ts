/**
 * The watcher thread of a child process that repeats a run which exceeded a limit. It tells the parent which server is
 * running and, when the run nears a limit, where in the code it is.
 *
 * The main thread may be stuck in an endless loop. V8's debugger can still pause it, both in a synchronous loop and in
 * an endless chain of promises. A sample can land anywhere in the loop's body, so the watcher takes several. It reports
 * the innermost function common to all of them, at the earliest line seen.
 *
 * A sandbox allows no debugger, because that would open a way out. So a grade identifies a killed run only by server
 * and virtual time, which are the same everywhere.
 */
import { writeSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { RUN_CPU_LIMIT_MS } from "../limits";
import { MainThread } from "./main-thread";
import { POSITION_FD, type PositionReport } from "./child-messages";
import { findCommonFrames, type PausedPosition } from "./common-frames";
import { cpuMs } from "../../base/platform/cpu-clock";
import { Watch } from "./watch";

const INTERVAL_MS = 10;
/**
 * Sampling starts once a single event has taken this long. The debugger can hold up a short event for seconds, so
 * sampling a slow run would make it look stuck.
 */
const SAMPLE_AT_CPU_MS = RUN_CPU_LIMIT_MS * 0.4;
/** Sampling also starts when resident memory reaches this fraction of the heap limit. */
const SAMPLE_AT_HEAP = 0.7;
/**
 * How many samples should land in the submission's code, and how many to take at most. There must be enough samples to
 * hit both functions if a loop spans two.
 */
const SAMPLES_NEEDED = 20;
const SAMPLES_MAX = 60;
const SAMPLE_INTERVAL_MS = 5;
const SCRIPT = "submission.js";

const { memory, heapMb } = workerData as { memory: SharedArrayBuffer; heapMb: number };
const watch = new Watch(memory);
const watchBeganMs = cpuMs();
/**
 * The event that the last tick saw, and the CPU time at which it was first seen. NaN equals nothing, so the first tick
 * always sees a new event.
 */
let event = { server: NaN, atUs: NaN };
let eventBeganMs = 0;
let isSampled = false;

function report(location: PositionReport): void {
  writeSync(POSITION_FD, `${JSON.stringify(location)}\n`);
}

function tick(): void {
  if (hasMovedOn(event)) {
    event = { server: watch.server, atUs: watch.atUs };
    eventBeganMs = cpuMs();
    // `goesOn` tells the parent that the run isn't known to be stuck in this event.
    report({ ...event, goesOn: true });
  }
  const residentMb = process.memoryUsage.rss() / 1_048_576;
  const isNearHeapLimit = residentMb >= heapMb * SAMPLE_AT_HEAP;
  const eventMs = cpuMs() - eventBeganMs;
  const isLongEvent = eventMs >= SAMPLE_AT_CPU_MS;
  if (isSampled || !(isLongEvent || isNearHeapLimit)) return;
  isSampled = true;
  // Near the heap limit, the debugger or the garbage collector may hold up an event that would end. So it
  // counts as stuck only if it has already taken longer than everything before it.
  const mayEnd = isNearHeapLimit && eventMs <= eventBeganMs - watchBeganMs;
  const position: PositionReport = mayEnd ? { ...event, frames: [], goesOn: true } : event;
  report(position);
  void sampleStacks(position);
}

function hasMovedOn({ server, atUs }: PositionReport): boolean {
  return watch.server !== server || watch.atUs !== atUs;
}

async function sampleStacks(sampled: PositionReport): Promise<void> {
  const thread = new MainThread(SCRIPT);
  const stacks: PausedPosition[][] = [];
  for (let i = 0; i < SAMPLES_MAX && stacks.length < SAMPLES_NEEDED; i++) {
    const places = await thread.sample();
    if (places.length > 0) stacks.push(places);
    if (hasMovedOn(sampled)) break;
    // Report after every sample, since the parent may kill the run at any time.
    report({ ...sampled, frames: findCommonFrames(stacks) });
    await new Promise((resolve) => setTimeout(resolve, SAMPLE_INTERVAL_MS));
  }
  thread.disconnect();
}

// This interval keeps the thread alive, so don't unref it. child.ts unrefs the thread instead, so that the process can
// exit.
setInterval(tick, INTERVAL_MS);
