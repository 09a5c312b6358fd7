/** Converts an error that a realm reports into the form that a trace records. */
import { ERROR_CODES, type Thrown } from "../trace/event";
import type { Effect, ThrownHow } from "./mailbox";

function isCode(how: ThrownHow): how is keyof typeof ERROR_CODES {
  return how in ERROR_CODES;
}

function kindOf(how: ThrownHow): Pick<Thrown, "how" | "code" | "halt"> {
  if (how === "exit" || how === "deadlock") return { how: "misuse", halt: how };
  return isCode(how) ? { how: ERROR_CODES[how], code: how } : { how };
}

/** Converts a `throw` effect to the form that the trace stores. */
export function toThrown([, how, text, frames, lab, what]: Extract<Effect, ["throw", ...unknown[]]>): Thrown {
  const thrown: Thrown = { ...kindOf(how), text, frames: frames === "" ? [] : frames.split("\n") };
  return lab === undefined || what === undefined ? thrown : { ...thrown, todo: { lab, what } };
}
