/** Converts an error that a realm reports into the form that a trace records. */
import { ERROR_CODES, type Thrown } from "../trace/event";
import type { Effect, ThrownHow } from "./mailbox";

function isCode(how: ThrownHow): how is keyof typeof ERROR_CODES {
  return how in ERROR_CODES;
}

/** Converts a `throw` effect to the form that the trace stores. */
export function thrownOf([, how, text, frames, lab, what]: Extract<Effect, ["throw", ...unknown[]]>): Thrown {
  const kind = isCode(how) ? { how: ERROR_CODES[how], code: how } : { how };
  const thrown: Thrown = { ...kind, text, frames: frames === "" ? [] : frames.split("\n") };
  return lab === undefined || what === undefined ? thrown : { ...thrown, todo: { lab, what } };
}
