/**
 * Finds the events in the lines of a Jepsen history in EDN (Clojure's data notation) or JSON. An event may span several
 * lines.
 */
import { quote, type FormatReader, type Sink } from "../event";
import { addThousandsSeparators, LINE_MAX, TOO_DEEP, TOO_MANY } from "../limits";
import type { Value } from "../value";
import { parseEvent, fieldsOf, type EdnFields } from "./fields";
import { EdnReader, type ReadProblem, type Syntax } from "./reader";

/** An event that spans more lines than this is treated as unterminated. */
const EVENT_LINES_MAX = 50;

const EVENT_NOUNS: Readonly<Record<Syntax, string>> = { EDN: "EDN map", JSON: "JSON object" };

/** Returns whether a text consists of complete values, at least one of which is an event. */
function holdsEvent(text: string, syntax: Syntax): boolean {
  const reader = new EdnReader(text, syntax);
  for (let hasEvent = false; ;) {
    const read = reader.next();
    if (typeof read === "string") return read === "nothing" && hasEvent;
    const fields = fieldsOf(read);
    // Require both fields, because an error map inside an event often has a `type` too.
    if (fields?.has("type") && fields.has("process")) hasEvent = true;
  }
}

/** Parses lines in order, and joins the lines of an event that spans several. */
class EdnEvents implements FormatReader {
  /** The text of an event that isn't complete yet. */
  private unfinished: { line: number; text: string } | undefined;
  /** True after a syntax error. Lines are then skipped until one has a complete event, to avoid follow-on errors. */
  private isSkipping = false;

  constructor(
    private readonly sink: Sink,
    private readonly syntax: Syntax,
  ) {}

  take(text: string, line: number): void {
    if (this.isSkipping || this.unfinished !== undefined) {
      // If this line holds a complete event, assume that any unfinished event before it will never be closed.
      if (holdsEvent(text, this.syntax)) this.end();
      else if (this.isSkipping) return;
    }
    const { unfinished } = this;
    this.unfinished =
      unfinished === undefined ? { line, text } : { line: unfinished.line, text: `${unfinished.text}\n${text}` };
    if (this.unfinished.text.length > LINE_MAX)
      this.reportAndSkip(`starts an event of more than ${addThousandsSeparators(LINE_MAX)} characters`);
    else this.read();
    if (this.unfinished !== undefined && line - this.unfinished.line >= EVENT_LINES_MAX) this.end();
  }

  /** True if the most recent input was malformed or incomplete. */
  get hasError(): boolean {
    return this.isSkipping || this.unfinished !== undefined;
  }

  /** Reports an unfinished event as an error. Called when no more lines can belong to it. */
  end(): void {
    this.isSkipping = false;
    if (this.unfinished !== undefined) this.reportAndSkip(this.describeFault(this.unfinished.text, "unfinished"));
  }

  /** Emits the complete events in the buffered text, and keeps the rest. */
  private read(): void {
    const { line, text } = this.unfinished!;
    const reader = new EdnReader(text, this.syntax);
    for (;;) {
      const from = reader.at;
      const read = reader.next();
      if (read === "unfinished") {
        this.unfinished = { line, text: text.slice(from) };
        return;
      }
      if (read === "nothing") {
        this.unfinished = undefined;
        return;
      }
      if (typeof read === "string") return this.reportAndSkip(this.describeFault(text, read));
      const fields = fieldsOf(read);
      if (fields === undefined) return this.reportAndSkip(`isn't a valid ${EVENT_NOUNS[this.syntax]}: ${quote(text)}`);
      this.event(fields, line);
    }
  }

  private event(fields: EdnFields, line: number): void {
    const event = parseEvent(fields, line, this.syntax);
    if (typeof event === "string") this.sink.problem(line, event);
    else if (event !== undefined) this.sink.event(event);
  }

  private reportAndSkip(text: string): void {
    this.sink.problem(this.unfinished!.line, text);
    this.unfinished = undefined;
    this.isSkipping = true;
  }

  private describeFault(text: string, fault: ReadProblem): string {
    if (fault === "too deep") return TOO_DEEP;
    if (fault === "too many") return TOO_MANY;
    return `isn't a complete ${EVENT_NOUNS[this.syntax]}: ${quote(text.split("\n", 1)[0])}`;
  }
}

/** Reads Jepsen's EDN or JSON: maps on one or more lines each, possibly inside one vector or list (`history.edn`). */
export class EdnFormat implements FormatReader {
  private readonly events: EdnEvents;
  /** The closing bracket of the vector or list around the events, and the line where it opens. */
  private enclosingList: { end: string; line: number } | undefined;
  private hasBegun = false;
  /** The last non-blank line. It is held back because it may close the vector. */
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

  /** Removes the opening bracket, if there is one. Comment lines may precede it. */
  private begin(text: string, line: number): string {
    const from = text.search(/\S/);
    const char = text[from];
    this.hasBegun = char !== ";";
    if (char !== "[" && char !== "(") return text;
    this.enclosingList = { end: char === "[" ? "]" : ")", line };
    return text.slice(from + 1);
  }

  end(): void {
    if (this.last !== undefined) this.takeLast(this.last.text, this.last.line);
    this.events.end();
  }

  private takeLast(text: string, line: number): void {
    if (this.enclosingList === undefined) return this.events.take(text, line);
    const end = text.trimEnd();
    if (end.endsWith(this.enclosingList.end)) return this.events.take(end.slice(0, -1), line);
    this.events.take(text, line);
    // If the last line has an error, report only that error.
    if (!this.events.hasError)
      this.sink.problem(this.enclosingList.line, "opens a vector of events that is never closed");
  }
}

/** Parses a text that holds exactly one value, such as the last column of a log line. */
export function parseEdnValue(text: string): Value | ReadProblem {
  const reader = new EdnReader(text);
  const value = reader.next();
  if (typeof value === "string") return value;
  const rest = reader.next();
  return rest === "nothing" ? value : "malformed";
}
