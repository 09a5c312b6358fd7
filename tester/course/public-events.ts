/**
 * The event types of `raftlab/kit`. Unlike the engine's, they also describe the events that a course writes in its unit
 * tests.
 */
import type { Fault, EventData } from "../engine/trace/event";

/**
 * Lets a hand-written fault leave out its details, such as `nodes`. Every fault in a run has them. Optional fields
 * would make each reader check for undefined, so they are index signatures instead.
 */
type WithoutDetails<Each> = Each extends Fault
  ? { kind: "fault"; verb: Each["verb"]; fault: number; text: string } & {
      [Field in Exclude<keyof Each & string, "verb"> as `${Field}${string}`]: never;
    }
  : never;

/** One event of a trace. `n` counts from 0 without gaps. */
export type TraceEvent = { n: number; atUs: number } & (EventData | WithoutDetails<Fault>);

/** The events of one kind. */
export type EventOf<K extends EventData["kind"]> = Extract<TraceEvent, { kind: K }>;
