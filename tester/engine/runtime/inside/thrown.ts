/** Reports the submission's errors as effects. */
import { THROWN_TEXT_MAX } from "../wire";
import type { ThrownHow } from "../mailbox";
import { ErrorBuiltin, indexOf, slice, stringify, TypeErrorBuiltin, weakAdd, weakHas } from "./builtins";
import type { NodeWarning } from "../node-warnings";
import { emit, emitWarning } from "./outbox";
import { formatErrorHead, SCRIPT_NAME } from "./stack";
import { node } from "./node";

function truncate(text: string): string {
  if (text.length <= THROWN_TEXT_MAX) return text;
  return slice(text, 0, THROWN_TEXT_MAX) + "… (" + (text.length - THROWN_TEXT_MAX) + " more)";
}

function emitThrow(how: ThrownHow, text: string, frames: string, todo?: { lab: string; what: string }): void {
  node.hasThrown = true;
  emit("throw", how, truncate(text), frames, todo && truncate(todo.lab), todo && truncate(todo.what));
}

/**
 * The maximum number and length of the frames kept from an error's stack, which the submission may have overwritten.
 */
const FRAMES_MAX = 12;
const FRAME_CHARS_MAX = 500;

/** Returns the submission's frames from an error's stack, one per line, or "" if the stack has none. */
export function extractFrames(error: unknown): string {
  let frames = "";
  try {
    const { stack } = error as { stack?: unknown };
    if (typeof stack !== "string") return "";
    for (let at = 0, frameCount = 0; at < stack.length && frameCount < FRAMES_MAX;) {
      const found = indexOf(stack, "\n", at);
      const end = found < 0 ? stack.length : found;
      const line = slice(stack, at, end);
      at = end + 1;
      if (slice(line, 0, 7) !== "    at " || indexOf(line, SCRIPT_NAME + ":") <= 0) continue;
      frames += (frames === "" ? "" : "\n") + slice(line, 4, FRAME_CHARS_MAX);
      frameCount++;
    }
  } catch {
    return "";
  }
  return frames;
}

/**
 * Returns the lab part and the description of the error that an unfinished `todo` in the starter code throws, or
 * undefined for any other error.
 */
function todoOf(error: unknown): { lab: string; what: string } | undefined {
  try {
    const { todo } = error as { todo?: { lab?: unknown; what?: unknown } };
    if (typeof todo !== "object" || todo === null) return undefined;
    const { lab, what } = todo;
    return typeof lab === "string" && typeof what === "string" ? { lab, what } : undefined;
  } catch {
    return undefined;
  }
}

/** Describes a value briefly, such as `"abc"`, `-1`, `a function` or `an object`. */
export function show(value: unknown): string {
  switch (typeof value) {
    case "string":
      return stringify(value.length > 60 ? slice(value, 0, 60) + "…" : value);
    case "number":
      return value === 0 ? "0" : "" + value;
    case "boolean":
    case "undefined":
      return "" + value;
    case "bigint":
      return "a BigInt";
    case "symbol":
      return "a symbol";
    case "function":
      return "a function";
    default:
      return value === null ? "null" : "an object";
  }
}

function describeThrown(error: unknown): string {
  return formatErrorHead(error) ?? show(error) + ", which is not an Error";
}

/** Reports an error that escaped from the submission's code, unless it has already been reported. */
export function reportError(how: "throw" | "rejection", error: unknown): void {
  if (node.isStopped) return; // ignore errors thrown while the stopped code unwinds
  const isObject = (typeof error === "object" && error !== null) || typeof error === "function";
  if (!isObject) return emitThrow(how, describeThrown(error), "");
  if (weakHas(node.errors, error)) return;
  weakAdd(node.errors, error);
  const todo = todoOf(error);
  emitThrow(todo === undefined ? how : "todo", describeThrown(error), extractFrames(error), todo);
}

/** Reports a contract violation, which has no stack because no single line causes it. */
export function reportViolation(text: string, how: ThrownHow = "contract"): void {
  emitThrow(how, text, "");
}

/**
 * Reports a misuse of the interface, and returns an error to throw. The run fails even if the submission catches the
 * error.
 */
export function misuse(text: string, how: ThrownHow = "misuse"): TypeError {
  const error = new TypeErrorBuiltin(text);
  weakAdd(node.errors, error);
  emitThrow(how, text, extractFrames(error));
  return error;
}

export function reportEndless(how: "endless" | "busy-wait", loop: string, frames: string): void {
  emitThrow(how, loop, frames);
}

/** Reports a request for a method that this server lacks. */
export function reportNoHandler(text: string): void {
  emitThrow("no-handler", text, "");
}

/** Reports the first place at which Node would print a warning of this kind. */
export function warnOnce(kind: NodeWarning): void {
  if (node.warned[kind] === true) return;
  node.warned[kind] = true;
  emitWarning(kind, extractFrames(new ErrorBuiltin()));
}
