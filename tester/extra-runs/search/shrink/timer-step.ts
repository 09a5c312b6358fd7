/**
 * Converts a turn that a node took by itself, such as when a timer fired, into a step of a counterexample. The step
 * lets the node's timers run until they have the same effect, or a time limit is up.
 */
import { methodName, type TraceEvent } from "../../../engine/trace/event";
import { TIMER_EFFECTS, type TimerStep } from "../../../engine/trace/steps";
import { effectOf } from "../../../engine/trace/timer-effects";

/** The limits that a step may have. They are round, so that they say nothing about the seed. */
const LIMITS_MS = [30, 100, 300, 1_000, 5_000, 15_000, 60_000];

/** A step allows for a timer this many times as long, in case the student changes it. */
const SLACK = 3;

/** A program that polls may take many timers to reach a deadline, so some effects get at least this long. */
function leastMsOf(until: TimerStep["until"], isLeader: boolean): number {
  if (until === "apply" || until === "save") return 0;
  return until === "send" && isLeader ? 1_000 : 5_000;
}

/** Returns undefined if the turn only set timers. */
export function timerStepOf(
  effects: readonly TraceEvent[],
  { delayUs, ...at }: Pick<TimerStep, "node" | "isLeader"> & { delayUs: number },
): TimerStep | undefined {
  const until = TIMER_EFFECTS.find((each) => effects.some((effect) => effectOf(effect) === each));
  if (until === undefined) return undefined;
  const leastMs = Math.max(leastMsOf(until, at.isLeader), (SLACK * delayUs) / 1_000);
  const withinMs = LIMITS_MS.find((ms) => ms >= leastMs) ?? LIMITS_MS.at(-1)!;
  const [send, ...more] = effects.filter((effect) => effect.kind === "send");
  const request = send && { method: methodName(send.method), peer: more.length === 0 ? send.to : undefined };
  return { kind: "timer", ...at, withinMs, until, ...request };
}
