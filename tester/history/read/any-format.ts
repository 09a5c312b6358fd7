/** Recognizes the format of a history by its first lines. */
import { EdnFormat } from "./edn/lines";
import type { FormatReader, Sink } from "./event";
import { isBareColumns, isLogged, LogFormat } from "./log-lines";
import { TraceFormat } from "./trace-lines";

const UNLIKE_ANY = "isn't the beginning of a history: neither a trace of the kit, nor Jepsen's EDN, JSON or log";

/** EDN and JSON can both begin with such lines. */
const ONLY_OPENS = /^\s*(?:[[{]|\[\s*\{)\s*$/;
/** A list of events and its first event. */
const OPENING_LINES_MOST = 2;

/** A tag, a map, or what they may stand in. Some loggers put brackets around the time. */
const BEGINS_EDN = /^(?:[#{]|[[(]\s*(?:[#{[(\]);]|$))/;
/** An object, perhaps in a list, and the name of its first field. In EDN a keyword would follow the colon. */
const BEGINS_JSON = /^(?:\[\s*)?\{\s*"[^"]{0,99}"\s*:(?!(?!true|false|null)[a-z])/;

/** Whether an object that begins a line has the fields with which a trace stamps its events. */
function beginsTrace(text: string): boolean {
  if (!/^\s*\{\s*"/.test(text)) return false;
  return /"atUs"\s*:/.test(text) || (/"(?:n|kind)"\s*:/.test(text) && !/"process"\s*:/i.test(text));
}

/** Reads lines in whichever format they are. */
export class AnyFormat implements FormatReader {
  private format: FormatReader | undefined;
  /** Lines of opening brackets, kept until a further line shows the format. */
  private readonly opening: { text: string; line: number }[] = [];
  /** The first line that is like no format. Only a log can follow it. */
  private strangeLine: number | undefined;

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
    if (this.format !== undefined) this.format.end();
    else if (this.strangeLine !== undefined) this.sink.problem(this.strangeLine, UNLIKE_ANY);
  }

  private recognize(text: string, line: number): void {
    if (/^\s*(?:;|$)/.test(text)) return;
    const isFirst = this.strangeLine === undefined;
    if (isFirst && this.opening.length < OPENING_LINES_MOST && ONLY_OPENS.test(text)) {
      this.opening.push({ text, line });
      return;
    }
    const format = isFirst ? this.formatBegunBy(text) : undefined;
    if (format !== undefined) this.begin(format);
    else if (isLogged(text)) this.begin(new LogFormat(this.sink, false));
    else this.strangeLine ??= line;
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
