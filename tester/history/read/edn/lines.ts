/** Finds the events in the lines of a history in EDN or JSON. */
import { quote, type FormatReader, type Sink } from "../event";
import { LINE_MOST, tooDeep, tooMany } from "../limits";
import { grouped } from "../lines";
import type { Value } from "../value";
import { eventOf, fieldsOf, type Fields } from "./fields";
import { EdnReader, type Fault, type Syntax } from "./reader";

/** An event printed over more lines than this is taken for one that doesn't end. */
const LINES_AN_EVENT = 50;

/** What an event is called in each syntax. */
const EVENT_IS: Readonly<Record<Syntax, string>> = { EDN: "EDN map", JSON: "JSON object" };

/** Whether a text is whole values, one of them an event. */
function holdsEvent(text: string, syntax: Syntax): boolean {
  const reader = new EdnReader(text, syntax);
  for (let hasEvent = false; ;) {
    const read = reader.next();
    if (typeof read === "string") return read === "nothing" && hasEvent;
    const fields = fieldsOf(read);
    // An error within an event often has a type too.
    if (fields?.has("type") && fields.has("process")) hasEvent = true;
  }
}

/** Takes lines in order, and joins those over which one event is printed. */
class EdnEvents implements FormatReader {
  /** What has begun and not ended. */
  private begun: { line: number; text: string } | undefined;
  /** After what makes no sense, lines are passed over until one holds a whole event: the rest would only repeat it. */
  private isLost = false;

  constructor(
    private readonly sink: Sink,
    private readonly syntax: Syntax,
  ) {}

  take(text: string, line: number): void {
    if (this.isLost || this.begun !== undefined) {
      // What stands open before a whole event will not end any more.
      if (holdsEvent(text, this.syntax)) this.end();
      else if (this.isLost) return;
    }
    const { begun } = this;
    this.begun = begun === undefined ? { line, text } : { line: begun.line, text: `${begun.text}\n${text}` };
    if (this.begun.text.length > LINE_MOST) this.lose(`is an event of more than ${grouped(LINE_MOST)} characters`);
    else this.read();
    if (this.begun !== undefined && line - this.begun.line >= LINES_AN_EVENT) this.end();
  }

  /** Whether what was taken last makes no sense, or isn't whole. */
  get isWrong(): boolean {
    return this.isLost || this.begun !== undefined;
  }

  /** No more lines, or none that could belong to what has begun. */
  end(): void {
    this.isLost = false;
    if (this.begun !== undefined) this.lose(this.faultIn(this.begun.text, "unfinished"));
  }

  /** Hands on the events of what has begun, and keeps what doesn't end yet. */
  private read(): void {
    const { line, text } = this.begun!;
    const reader = new EdnReader(text, this.syntax);
    for (;;) {
      const from = reader.at;
      const read = reader.next();
      if (read === "unfinished") {
        this.begun = { line, text: text.slice(from) };
        return;
      }
      if (read === "nothing") {
        this.begun = undefined;
        return;
      }
      if (typeof read === "string") return this.lose(this.faultIn(text, read));
      const fields = fieldsOf(read);
      if (fields === undefined) return this.lose(`is no ${EVENT_IS[this.syntax]}: ${quote(text)}`);
      this.event(fields, line);
    }
  }

  private event(fields: Fields, line: number): void {
    const event = eventOf(fields, line, this.syntax);
    if (typeof event === "string") this.sink.problem(line, event);
    else if (event !== undefined) this.sink.event(event);
  }

  private lose(text: string): void {
    this.sink.problem(this.begun!.line, text);
    this.begun = undefined;
    this.isLost = true;
  }

  private faultIn(text: string, fault: Fault): string {
    if (fault === "too deep") return tooDeep();
    if (fault === "too many") return tooMany();
    return `isn't a whole ${EVENT_IS[this.syntax]}: ${quote(text.split("\n", 1)[0])}`;
  }
}

/** Jepsen's EDN or JSON: maps, one a line or printed over several, bare or in one vector or list (`history.edn`). */
export class EdnFormat implements FormatReader {
  private readonly events: EdnEvents;
  /** The sign that ends the vector or list in which the events stand, and the line on which it begins. */
  private around: { end: string; line: number } | undefined;
  private hasBegun = false;
  /** The last line that isn't blank is kept back: it may end the vector. */
  private last: { text: string; line: number } | undefined;

  constructor(
    private readonly sink: Sink,
    syntax: Syntax,
  ) {
    this.events = new EdnEvents(sink, syntax);
  }

  take(text: string, line: number): void {
    if (text.trim() === "") return;
    if (this.last !== undefined) this.events.take(this.last.text, this.last.line);
    this.last = { text: this.hasBegun ? text : this.begin(text, line), line };
  }

  /** Takes the opening bracket off, where there is one. Comments may stand before it. */
  private begin(text: string, line: number): string {
    const from = text.search(/\S/);
    const sign = text[from];
    this.hasBegun = sign !== ";";
    if (sign !== "[" && sign !== "(") return text;
    this.around = { end: sign === "[" ? "]" : ")", line };
    return text.slice(from + 1);
  }

  end(): void {
    if (this.last !== undefined) this.takeLast(this.last.text, this.last.line);
    this.events.end();
  }

  private takeLast(text: string, line: number): void {
    if (this.around === undefined) return this.events.take(text, line);
    const end = text.trimEnd();
    if (end.endsWith(this.around.end)) return this.events.take(end.slice(0, -1), line);
    this.events.take(text, line);
    // What is wrong with the last line says more.
    if (!this.events.isWrong) this.sink.problem(this.around.line, "opens a vector of events that doesn't end");
  }
}

/** One value on its own, as in a log line's last column. */
export function ednValue(text: string): Value | Fault {
  const reader = new EdnReader(text);
  const value = reader.next();
  if (typeof value === "string") return value;
  const rest = reader.next();
  return rest === "nothing" ? value : "malformed";
}
