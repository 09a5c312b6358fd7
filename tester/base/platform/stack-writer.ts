/**
 * Controls which function formats `error.stack`, to close a way out of a submission's realm (its isolated JavaScript
 * context).
 *
 * V8 uses one function for the whole process, and calls it on the stack of the code that reads the property. Node's
 * default function belongs to the host, the tester's own context. If the stack overflows inside it, the submission
 * catches an error object from the host, and can reach the kit's built-ins through it. So while a realm runs, a
 * function from that realm formats the stacks.
 *
 * Guarding against such errors wouldn't be enough, because a guard can throw one too. A frozen context's function stays
 * in place between events, since a submission can't influence it.
 */
import { createRequire } from "node:module";

/**
 * V8's callback. It receives the global object of the error's realm, the error and its frames, and returns the stack
 * text.
 */
export type StackWriter = (realm: unknown, error: unknown, frames: readonly unknown[]) => unknown;

/** The Node option that is needed to replace V8's stack formatting callback. */
export const EXPOSE_STACK_WRITER = "--expose-internals";

const INTERNALS = "internal/test/binding";

/** The Node internals that this file uses. */
interface NodeInternals {
  internalBinding(name: "errors"): { setPrepareStackTraceCallback(writer: StackWriter): void };
}

const writeHostStack: StackWriter = (_realm, error, frames) => [String(error), ...frames].join("\n    at ");

let setWriter: ((writer: StackWriter) => void) | undefined;

/** A JavaScript expression that is true if this Node version supports {@link enableStackWriters}. */
export const STACK_WRITER_PROBE = `typeof require("${INTERNALS}").internalBinding("errors").setPrepareStackTraceCallback === "function"`;

/**
 * Enables {@link installStackWriter}. Call it before running untrusted code. It does nothing if the process was started
 * without {@link EXPOSE_STACK_WRITER}. The parent omits that option if Node lacks support, and the grader reports the
 * missing protection.
 */
export function enableStackWriters(): void {
  if (!process.execArgv.includes(EXPOSE_STACK_WRITER)) return;
  const internals = createRequire(process.execPath)(INTERNALS) as NodeInternals;
  setWriter = internals.internalBinding("errors").setPrepareStackTraceCallback;
  setWriter(writeHostStack);
}

let installedWriter: StackWriter | undefined;

/** Installs a realm's stack formatter, just before the realm runs. */
export function installStackWriter(writer: StackWriter): void {
  if (installedWriter !== writer) setWriter?.(writer);
  installedWriter = writer;
}

/** Restores the host's stack formatter after a realm has run. */
export function restoreHostStackWriter(): void {
  setWriter?.(writeHostStack);
  installedWriter = undefined;
}
