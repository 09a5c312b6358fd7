/** Finds the operations in the lines of a Jepsen log. */
import { parseEdnValue } from "./edn/lines";
import { quote, type EventType, type FormatReader, type HistoryEvent, type Sink } from "./event";
import { TOO_DEEP, TOO_MANY } from "./limits";
import { isNemesis } from "./nemesis";

/**
 * The loggers that Jepsen uses only for operations. `jepsen.util$fn` is excluded, because it appears in stack traces.
 */
const LOGGER = /jepsen\.(?:util|print)(?!\$)/i;

/**
 * Detects an operation in a line from any other logger, so that the line isn't skipped and its operation left
 * unchecked.
 */
const OPERATION = /(?<![\w.:])\d{1,9}[\s,;|]{0,99}:(?:invoke|ok|fail|info)[\s,;|]{0,99}:\w/i;

/**
 * Matches the columns of an operation, as in `INFO jepsen.util - 0 :invoke :read nil`. Newer logs start with
 * `jepsen.print: 0`, and history.txt has only the columns. Tabs separate them, unless an editor has turned them into
 * spaces. A tab after the value starts an error message. All repetitions before the value are bounded, so a line that
 * doesn't match fails quickly.
 */
const COLUMNS =
  /^\s{0,99}(?:-|:(?=\s))?\s{0,99}(:?[\w.-]{1,99})\s{1,99}:(invoke|ok|fail|info)\s{1,99}:(\S{1,99})\s{1,99}([^\t]+)/i;

/** Returns the part of a log line that should be an operation, or undefined if the line is about something else. */
function operationIn(text: string): string | undefined {
  if (isBareColumns(text)) return text;
  const logger = LOGGER.exec(text);
  const other = OPERATION.exec(text);
  if (other !== null && (logger === null || other.index < logger.index)) return text.slice(other.index);
  return logger === null ? undefined : text.slice(logger.index + logger[0].length).replace(/^:(?=\d)/, "");
}

export function hasOperation(line: string): boolean {
  return operationIn(line) !== undefined;
}

/** Returns whether a line has only the columns, with no logger prefix. */
export function isBareColumns(line: string): boolean {
  return COLUMNS.test(line);
}

function parseEvent(operation: string, text: string, line: number): HistoryEvent | string | undefined {
  const columns = COLUMNS.exec(operation);
  if (columns === null) return `doesn't have the columns client, :type, :f and value: ${quote(text)}`;
  const [, client, typeName, name, valueText] = columns;
  const type = typeName.toLowerCase() as EventType;
  const f = name.toLowerCase();
  if (isNemesis(client, f)) return undefined;
  // The value of a `fail` or `info` event doesn't matter, and without tabs it can't be told apart from the error
  // message.
  if (type === "fail" || type === "info") return { line, type, client, f };
  const value = parseEdnValue(valueText);
  if (typeof value !== "string") return { line, type, client, f, value };
  if (value === "too deep") return TOO_DEEP;
  return value === "too many" ? TOO_MANY : `has the value ${quote(valueText)}, which isn't EDN`;
}

/** Reads the tab-separated lines that Jepsen's logger writes. */
export class LogFormat implements FormatReader {
  constructor(
    private readonly sink: Sink,
    /** True if every line must be an operation. */
    private readonly isBare: boolean,
  ) {}

  take(text: string, line: number): void {
    const operation = operationIn(text);
    if (operation === undefined && (!this.isBare || text.trim() === "")) return;
    const event = parseEvent(operation ?? text, text, line);
    if (typeof event === "string") this.sink.problem(line, event);
    else if (event !== undefined) this.sink.event(event);
  }
}
