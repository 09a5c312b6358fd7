/** Implements `console`. Each line becomes a `log` effect. */
import {
  ErrorBuiltin,
  install,
  indexOf,
  isArray,
  keys,
  mapDelete,
  mapGet,
  mapSet,
  own,
  put,
  realm,
  slice,
} from "./builtins";
import { LISTENER_LEAK } from "../wire";
import { sinceBootMs } from "./clock";
import { format, inspectValue, inspectWith, PRINTED_DEPTH } from "./format";
import { emit } from "./outbox";
import { extractFrames, warnOnce } from "./thrown";
import { node } from "./node";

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

/** Node's emitters warn of leaked listeners through the console. */
function warn(...args: unknown[]): void {
  log("warn", format(args));
  const first = args.length === 1 ? args[0] : undefined;
  if (typeof first === "object" && first !== null && own(first as Error, "name") === LISTENER_LEAK)
    warnOnce("listeners");
}

/** Copies the rows of a table, with only these columns. */
function selectColumns(rows: object, columns: readonly string[]): object {
  const selected = isArray(rows) ? [] : {};
  const names = keys(rows);
  for (let i = 0; i < names.length; i++) {
    const row = (rows as Record<string, Record<string, unknown> | undefined>)[names[i]!];
    const cells = {};
    for (let j = 0; j < columns.length; j++) put(cells, columns[j]!, row?.[columns[j]!]);
    put(selected, names[i]!, cells);
  }
  return selected;
}

function table(rows: unknown, columns?: readonly string[]): void {
  const hasColumns = typeof rows === "object" && rows !== null && isArray(columns);
  log("log", inspectValue(hasColumns ? selectColumns(rows, columns) : rows, PRINTED_DEPTH));
}

const methods = {
  log: (...args: unknown[]) => log("log", format(args)),
  info: (...args: unknown[]) => log("info", format(args)),
  warn,
  error: (...args: unknown[]) => log("error", format(args)),
  debug: (...args: unknown[]) => log("debug", format(args)),
  dir: (value: unknown, options?: unknown) => log("log", inspectWith("console.dir", value, options, PRINTED_DEPTH)),
  dirxml: (...args: unknown[]) => log("log", format(args)),
  table,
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
