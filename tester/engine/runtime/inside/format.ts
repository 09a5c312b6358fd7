/** Formats values for `console` and `node:util`, much as Node would, but always on one line and without colors. */
import { indexOf, inherits, NumberBuiltin, slice, StringBuiltin, stringify, timeOf, uncurry } from "./builtins";
import { refuseOtherOptions } from "./options";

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

/** How many levels of an object a print shows. */
export const PRINTED_DEPTH = 4;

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

export function inspectValue(value: unknown, depth: number): string {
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
  return typeof value === "string" ? value : inspectValue(value, PRINTED_DEPTH);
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
      return inspectValue(value, PRINTED_DEPTH);
  }
}

export function format(args: readonly unknown[]): string {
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

/** All but the first only change a layout that differs from Node's anyway. */
const INSPECT_OPTIONS = ["depth", "colors", "compact", "breakLength"];

/** Formats a value with the options of `util.inspect`. Node's `depth` doesn't count the outermost level. */
export function inspectWith(caller: string, value: unknown, options: unknown, defaultLevels: number): string {
  refuseOtherOptions(caller, options, INSPECT_OPTIONS);
  const depth = (options as { depth?: number | null } | undefined)?.depth;
  // To object-inspect, 0 means no limit.
  return inspectValue(value, depth === undefined ? defaultLevels : depth === null ? 0 : depth + 1);
}
