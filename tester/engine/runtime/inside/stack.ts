/**
 * Formats stack traces so that they show only the submission's frames, and expose no object from outside the realm.
 *
 * Node looks up `Error.prepareStackTrace` on the global `Error` of the realm that created the error. A submission's own
 * formatter would receive V8's call sites, and the host's formatter would reveal host paths. So the kit installs a
 * formatter of its own, and makes both `Error` and `prepareStackTrace` read-only.
 */
import { charCodeAt, defineProperty, slice } from "./builtins";

/** The file name under which the host runs the submission's script. The host maps its positions to the source files. */
export const SCRIPT_NAME = "submission.js";

/** The line of that script that holds only the kit's code, including the Node modules that the submission imports. */
const KIT_LINE = 1;

/**
 * The number of frames that V8 records. It exceeds the number kept, because the kit's and the host's frames are
 * dropped.
 */
const RECORDED_FRAMES = 50;
/** The maximum number of frames in a formatted stack. */
const FRAMES_MAX = 12;

export interface CallSite {
  getFileName(): string | null;
  getFunctionName(): string | null;
  getTypeName(): string | null;
  getLineNumber(): number | null;
  getColumnNumber(): number | null;
  isToplevel(): boolean;
  isConstructor(): boolean;
  isAsync(): boolean;
}

/**
 * Returns an error's first line, such as `TypeError: x is not a function`, or undefined for a non-error. Never throws.
 */
export function formatErrorHead(error: unknown): string | undefined {
  try {
    if (typeof error !== "object" || error === null) return undefined;
    const { name, message } = error as { name?: unknown; message?: unknown };
    if (typeof message !== "string") return undefined;
    const label = typeof name === "string" && name !== "" ? name : "Error";
    return message === "" ? label : label + ": " + message;
  } catch {
    return undefined;
  }
}

const UNDERSCORE = 95;

function nameOf(site: CallSite): string {
  const name = site.getFunctionName() ?? "";
  if (site.isConstructor()) return "new " + (name === "" ? "(anonymous)" : name);
  if (name === "" || site.isToplevel()) return name;
  // If a class refers to itself, esbuild renames it (`Raft` becomes `_Raft`), so strip the underscore.
  const rawType = site.getTypeName() ?? "";
  const type = charCodeAt(rawType, 0) === UNDERSCORE ? slice(rawType, 1) : rawType;
  // In a timer's callback, `this` is the handle.
  return type === "" || type === "Object" || type === "Number" || name === type ? name : type + "." + name;
}

function formatFrame(site: CallSite): string {
  const at = SCRIPT_NAME + ":" + (site.getLineNumber() ?? 0) + ":" + (site.getColumnNumber() ?? 0);
  const name = nameOf(site);
  const prefix = site.isAsync() ? "at async " : "at ";
  return name === "" ? prefix + at : prefix + name + " (" + at + ")";
}

export function writeStack(error: unknown, sites: readonly CallSite[]): string {
  let text = formatErrorHead(error) ?? "Error";
  let frameCount = 0;
  for (let i = 0; i < sites.length && frameCount < FRAMES_MAX; i++) {
    const site = sites[i]!;
    if (site.getFileName() !== SCRIPT_NAME || site.getLineNumber() === KIT_LINE) continue;
    text += "\n    " + formatFrame(site);
    frameCount++;
  }
  return text;
}

/** Installs the stack formatter, and prevents the submission from replacing it. */
export function installStacks(): void {
  const fixed = { writable: false, enumerable: false, configurable: false };
  defineProperty(Error, "prepareStackTrace", { ...fixed, value: writeStack });
  defineProperty(Error, "stackTraceLimit", { ...fixed, writable: true, value: RECORDED_FRAMES });
  defineProperty(globalThis, "Error", { ...fixed, value: Error });
}
