import type { Thrown } from "../trace/event";
import type { Effect } from "./mailbox";

/** Converts a `throw` effect to the form that the trace stores. */
export function thrownOf([, how, text, frames, lab, what]: Extract<Effect, ["throw", ...unknown[]]>): Thrown {
  const thrown: Thrown = { how, text, frames: frames === "" ? [] : frames.split("\n") };
  return lab === undefined || what === undefined ? thrown : { ...thrown, todo: { lab, what } };
}
