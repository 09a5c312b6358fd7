/** Implements `console`. Each line becomes a `log` effect, formatted much as Node would format it. */
import { ErrorBuiltin, install, indexOf, inherits, mapDelete, mapGet, mapSet, NumberBuiltin, realm } from "./builtins";
import { slice, StringBuiltin, stringify, timeOf, uncurry } from "./builtins";
import { sinceBootMs } from "./clock";
import { emit } from "./outbox";
import { extractFrames } from "./thrown";
import { node } from "./node";

type Inspect = typeof import("object-inspect");
let inspect: Inspect | undefined;

/** The bundler replaces the call to `require` with the package's code. */
declare const require: (name: "object-inspect") => Inspect;

/**
 * Loads object-inspect on first use. Loading it eagerly would double this script's load time, and most realms never
 * print.
 */
export function loadInspect(): Inspect {
  return (inspect ??= require("object-inspect"));
}

/** The maximum length of a line, in characters. Longer lines are truncated to keep the log readable. */
const LINE_LIMIT = 10_000;

type Level = "log" | "info" | "warn" | "error" | "debug";

function indentLines(text: string): string {
  const { indent } = node.console;
  if (indent === "") return text;
  let lines = indent;
  let from = 0;
  for (let at = indexOf(text, "\n"); at >= 0; at = indexOf(text, "\n", from)) {
    lines += slice(text, from, at + 1) + indent;
    from = at + 1;
  }
  return lines + slice(text, from);
}

function log(level: Level, text: string): void {
  const line = indentLines(text);
  const cut = line.length <= LINE_LIMIT ? line : `${slice(line, 0, LINE_LIMIT)}… (${line.length - LINE_LIMIT} more)`;
  emit("log", level, cut);
  if (places !== undefined) places += firstFrame() + "\n";
}

/**
 * The source position of each print since the last {@link takePlaces}. Only inspected realms pay for these stack
 * traces.
 */
let places: string | undefined;

function firstFrame(): string {
  const frames = extractFrames(new ErrorBuiltin()) + "\n";
  return slice(frames, 0, indexOf(frames, "\n"));
}

export function startRecordingPlaces(): void {
  places = "";
}

/** Returns one newline-terminated stack frame for each print since the last call. */
export function takePlaces(): string {
  const taken = places ?? "";
  if (places !== undefined) places = "";
  return taken;
}

const DatePrototype = Date.prototype;
const ErrorPrototype = Error.prototype;
const toISOString = uncurry<(date: object) => string>(Date.prototype.toISOString);
const parseIntBuiltin = parseInt;
const parseFloatBuiltin = parseFloat;

/** Formats a date. Returns undefined if the value isn't a real Date, whatever its prototype. */
function formatDate(value: object): string | undefined {
  try {
    const ms = timeOf(value);
    return ms === ms ? toISOString(value) : "Invalid Date";
  } catch {
    return undefined;
  }
}

/**
 * Formats an object, a function or a quoted string.
 *
 * object-inspect uses built-ins that the submission may have patched, unlike the rest of this folder (see builtins.ts).
 * That is safe, because it only formats the submission's values for the submission's log, and its result is used only
 * if it is a string.
 */
function inspectWithLibrary(value: unknown, depth: number): string {
  const options = { __proto__: null, depth, quoteStyle: "single", customInspect: false } as const;
  const text: unknown = loadInspect()(value, options);
  return typeof text === "string" ? text : "a value that can't be shown";
}

function inspectObject(value: object, depth: number): string {
  if (inherits(value, DatePrototype)) return formatDate(value) ?? inspectWithLibrary(value, depth);
  if (!inherits(value, ErrorPrototype)) return inspectWithLibrary(value, depth);
  const { stack } = value as { stack?: unknown };
  return typeof stack === "string" ? stack : StringBuiltin(value);
}

function inspectValue(value: unknown, depth: number): string {
  switch (typeof value) {
    case "number":
      return value === 0 && 1 / value < 0 ? "-0" : "" + value;
    case "bigint":
      return value + "n";
    case "boolean":
    case "undefined":
      return "" + value;
    case "symbol":
      return StringBuiltin(value);
    case "object":
      return value === null ? "null" : inspectObject(value, depth);
    default:
      return inspectWithLibrary(value, depth);
  }
}

function showValue(value: unknown): string {
  return typeof value === "string" ? value : inspectValue(value, 4);
}

/**
 * Formats a value for `%j`. As in Node, a cycle prints as `[Circular]`. Only the error's message distinguishes a cycle
 * from other failures.
 */
function formatJson(value: unknown): string {
  try {
    return (stringify(value) as string | undefined) ?? "undefined";
  } catch (error) {
    if (indexOf(StringBuiltin(error), "circular") < 0) throw error;
    return "[Circular]";
  }
}

const DIRECTIVES = "sdifjoOc%";

function formatDirective(directive: string, value: unknown): string {
  switch (directive) {
    case "%s":
      return typeof value === "object" && value !== null ? inspectValue(value, 1) : StringBuiltin(value);
    case "%d":
      return typeof value === "object" || typeof value === "symbol" ? "NaN" : "" + NumberBuiltin(value);
    case "%i":
      return typeof value === "object" ? "NaN" : "" + parseIntBuiltin(StringBuiltin(value), 10);
    case "%f":
      return "" + parseFloatBuiltin(StringBuiltin(value));
    case "%j":
      return formatJson(value);
    case "%c":
      return "";
    default:
      return inspectValue(value, 4);
  }
}

function format(args: readonly unknown[]): string {
  const pattern = args.length > 0 ? args[0] : undefined;
  let next = 0;
  let text = "";
  if (typeof pattern === "string") {
    next = 1;
    let from = 0;
    for (let at = indexOf(pattern, "%"); at >= 0 && at + 1 < pattern.length; at = indexOf(pattern, "%", from)) {
      const directive = slice(pattern, at, at + 2);
      text += slice(pattern, from, at);
      from = at + 2;
      if (directive === "%%") text += args.length > 1 ? "%" : directive;
      else if (indexOf(DIRECTIVES, slice(directive, 1)) >= 0) {
        text += next < args.length ? formatDirective(directive, args[next++]) : directive;
      } else {
        text += "%";
        from = at + 1;
      }
    }
    text += slice(pattern, from);
  }
  for (; next < args.length; next++) text += (next === 0 ? "" : " ") + showValue(args[next]);
  return text;
}

const FRAME = "\n    at ";

/** Returns the caller's stack frames, one per line. */
function framesHere(): string {
  const { stack } = new ErrorBuiltin() as { stack?: unknown };
  if (typeof stack !== "string") return "";
  const from = indexOf(stack, FRAME);
  return from < 0 ? "" : slice(stack, from);
}

function formatElapsed(label: string, args: readonly unknown[]): string {
  const ms = sinceBootMs() - (mapGet(node.console.began, label) ?? sinceBootMs());
  return `${label}: ${ms} ms` + (args.length === 0 ? "" : " " + format(args));
}

function group(...args: unknown[]): void {
  if (args.length > 0) log("log", format(args));
  node.console.indent += "  ";
}

const methods = {
  log: (...args: unknown[]) => log("log", format(args)),
  info: (...args: unknown[]) => log("info", format(args)),
  warn: (...args: unknown[]) => log("warn", format(args)),
  error: (...args: unknown[]) => log("error", format(args)),
  debug: (...args: unknown[]) => log("debug", format(args)),
  dir: (value: unknown) => log("log", inspectValue(value, 4)),
  dirxml: (...args: unknown[]) => log("log", format(args)),
  table: (value: unknown) => log("log", inspectValue(value, 4)),
  trace: (...args: unknown[]) => {
    log("error", (args.length === 0 ? "Trace" : "Trace: " + format(args)) + framesHere());
  },
  assert: (condition?: unknown, ...args: unknown[]) => {
    if (!condition) log("error", "Assertion failed" + (args.length === 0 ? "" : ": " + format(args)));
  },
  count: (label = "default") => {
    const count = (mapGet(node.console.counts, label) ?? 0) + 1;
    mapSet(node.console.counts, label, count);
    log("log", `${label}: ${count}`);
  },
  countReset: (label = "default") => void mapDelete(node.console.counts, label),
  time: (label = "default") => void mapSet(node.console.began, label, sinceBootMs()),
  timeLog: (label = "default", ...args: unknown[]) => log("log", formatElapsed(label, args)),
  timeEnd: (label = "default") => {
    log("log", formatElapsed(label, []));
    mapDelete(node.console.began, label);
  },
  group,
  groupCollapsed: group,
  groupEnd: () => {
    node.console.indent = slice(node.console.indent, 2);
  },
  clear: () => undefined,
};

export function installConsole(): void {
  install(realm, "console", methods);
}
