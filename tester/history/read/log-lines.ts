/** Finds the operations in the lines of a log. */
import { ednValue } from "./edn/lines";
import { quote, type EventType, type FormatReader, type HistoryEvent, type Sink } from "./event";
import { tooDeep, tooMany } from "./limits";
import { isNemesis } from "./nemesis";

/** The loggers to which Jepsen writes operations and nothing else. `jepsen.util$fn` is a frame of a stack trace. */
const LOGGER = /jepsen\.(?:util|print)(?!\$)/i;

/** Where an operation begins in a line of any other logger. To pass such a line over would leave the operation unjudged. */
const OPERATION = /(?<![\w.:])\d{1,9}[\s,;|]{0,99}:(?:invoke|ok|fail|info)[\s,;|]{0,99}:\w/i;

/**
 * `INFO  jepsen.util - 0	:invoke	:read	nil`; newer ones say `jepsen.print: 0	…`, a history.txt has the columns alone. A tab
 * ends the value: what follows is an error. An editor may have made spaces of the tabs. Every repetition before the value
 * has an end, so that no line takes long to be refused.
 */
const COLUMNS =
  /^\s{0,99}(?:-|:(?=\s))?\s{0,99}(:?[\w.-]{1,99})\s{1,99}:(invoke|ok|fail|info)\s{1,99}:(\S{1,99})\s{1,99}([^\t]+)/i;

interface Columns {
  client: string;
  type: EventType;
  f: string;
  value: string;
}

function columnsAtStart(text: string): Columns | undefined {
  const found = COLUMNS.exec(text);
  if (found === null) return undefined;
  const [, client, type, f, value] = found;
  return { client, type: type.toLowerCase() as EventType, f: f.toLowerCase(), value };
}

/** The part of a log's line that must be an operation; `undefined` if the line is about something else. */
function operationIn(text: string): string | undefined {
  if (columnsAtStart(text) !== undefined) return text;
  const logger = LOGGER.exec(text);
  const other = OPERATION.exec(text);
  if (other !== null && (logger === null || other.index < logger.index)) return text.slice(other.index);
  return logger === null ? undefined : text.slice(logger.index + logger[0].length).replace(/^:(?=\d)/, "");
}

/** Whether a line of a log is about an operation. */
export function isLogged(line: string): boolean {
  return operationIn(line) !== undefined;
}

/** Whether a line is columns without the logger's words before them. */
export function isBareColumns(line: string): boolean {
  return columnsAtStart(line) !== undefined;
}

function eventOf(operation: string, text: string, line: number): HistoryEvent | string | undefined {
  const columns = columnsAtStart(operation);
  if (columns === undefined) return `isn't a line with client, :type, :f and value: ${quote(text)}`;
  const { client, type, f, value: shown } = columns;
  if (isNemesis(client, f)) return undefined;
  // Their values decide nothing, and where tabs have become spaces an error follows them.
  if (type === "fail" || type === "info") return { line, type, client, f };
  const value = ednValue(shown);
  if (typeof value !== "string") return { line, type, client, f, value };
  if (value === "too deep") return tooDeep();
  return value === "too many" ? tooMany() : `has the value ${quote(shown)}, which isn't EDN`;
}

/** The lines that Jepsen's logger writes, columns between tabs. */
export class LogFormat implements FormatReader {
  constructor(
    private readonly sink: Sink,
    /** All lines are operations, and no others stand between them. */
    private readonly isBare: boolean,
  ) {}

  take(text: string, line: number): void {
    const operation = operationIn(text);
    if (operation === undefined && (!this.isBare || text.trim() === "")) return;
    const event = eventOf(operation ?? text, text, line);
    if (typeof event === "string") this.sink.problem(line, event);
    else if (event !== undefined) this.sink.event(event);
  }

  end(): void {}
}
