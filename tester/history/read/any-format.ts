/**
 * Detects the format of a history file from its first lines, for `raftlab check-history`: a raftlab trace, or Jepsen's
 * EDN, JSON or log format.
 */
import { EdnFormat } from "./edn/lines";
import type { FormatReader, Sink } from "./event";
import { isBareColumns, hasOperation, LogFormat } from "./log-lines";
import { TraceFormat } from "./trace-lines";

const UNKNOWN_FORMAT = "doesn't start a history: expected a raftlab trace, or Jepsen's EDN, JSON or log format";

/** Matches a line with only opening brackets, which could start either EDN or JSON. */
const ONLY_OPENS = /^\s*(?:[[{]|\[\s*\{)\s*$/;
/** At most two such lines can come first: one opens the list of events, and one opens the first event. */
const OPENING_LINES_MAX = 2;

/**
 * Matches a tag or a map, possibly inside a vector or list. A bracket alone isn't enough: some logs start with
 * `[time]`.
 */
const BEGINS_EDN = /^(?:[#{]|[[(]\s*(?:[#{[(\]);]|$))/;
/**
 * Matches a JSON object, possibly in an array, up to its first colon. A name right after the colon would be an EDN
 * keyword.
 */
const BEGINS_JSON = /^(?:\[\s*)?\{\s*"[^"]{0,99}"\s*:(?!(?!true|false|null)[a-z])/;

function beginsTrace(text: string): boolean {
  if (!/^\s*\{\s*"/.test(text)) return false;
  return /"atUs"\s*:/.test(text) || (/"(?:n|kind)"\s*:/.test(text) && !/"process"\s*:/i.test(text));
}

/** Detects the format, and passes the lines to that format's reader. */
export class AnyFormat implements FormatReader {
  private format: FormatReader | undefined;
  /** Lines with only opening brackets, buffered until a later line reveals the format. */
  private readonly opening: { text: string; line: number }[] = [];
  /**
   * The number of the first line that matches no format. Once this is set, the only format still possible is a Jepsen
   * log.
   */
  private unrecognizedLine: number | undefined;

  constructor(private readonly sink: Sink) {}

  get isTrace(): boolean {
    return this.format instanceof TraceFormat;
  }

  take(text: string, line: number): void {
    if (this.format === undefined) this.recognize(text, line);
    this.format?.take(text, line);
  }

  end(): void {
    if (this.format === undefined && this.opening.length > 0) this.begin(new EdnFormat(this.sink, "EDN"));
    if (this.format !== undefined) this.format.end?.();
    else if (this.unrecognizedLine !== undefined) this.sink.problem(this.unrecognizedLine, UNKNOWN_FORMAT);
  }

  private recognize(text: string, line: number): void {
    if (/^\s*(?:;|$)/.test(text)) return;
    const isFirst = this.unrecognizedLine === undefined;
    if (isFirst && this.opening.length < OPENING_LINES_MAX && ONLY_OPENS.test(text)) {
      this.opening.push({ text, line });
      return;
    }
    const format = isFirst ? this.formatBegunBy(text) : undefined;
    if (format !== undefined) this.begin(format);
    else if (hasOperation(text)) this.begin(new LogFormat(this.sink, false));
    else this.unrecognizedLine ??= line;
  }

  private formatBegunBy(text: string): FormatReader | undefined {
    if (this.opening.length === 0 && beginsTrace(text)) return new TraceFormat(this.sink);
    const start = [...this.opening.map((each) => each.text), text].join("").trimStart();
    if (BEGINS_JSON.test(start)) return new EdnFormat(this.sink, "JSON");
    if (this.opening.length > 0 || BEGINS_EDN.test(start)) return new EdnFormat(this.sink, "EDN");
    return isBareColumns(text) ? new LogFormat(this.sink, true) : undefined;
  }

  private begin(format: FormatReader): void {
    this.format = format;
    for (const { text, line } of this.opening) format.take(text, line);
  }
}
