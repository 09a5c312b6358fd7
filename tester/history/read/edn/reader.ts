/** A parser for EDN, the Clojure data notation in which Jepsen writes its histories. It also parses JSON. */
import { DEPTH_MAX, VALUES_MAX } from "../limits";
import { NIL, canonicalForm, textValue, type Value } from "../value";
import { canonicalNumber } from "./number";
import { applyTag } from "./tagged";

/**
 * The reason that the reader returned no value: the text is exhausted, ends inside a value, has a syntax error, nests
 * too deeply, or has too many values.
 */
export type ReadProblem = "nothing" | "unfinished" | "malformed" | "too deep" | "too many";

/** An unfinished construct: a collection, a tag, or `#_`, which discards the next value. */
interface OpenConstruct {
  readonly kind: "sequence" | "map" | "set" | "tag" | "discard";
  /** The bracket that closes a collection. */
  readonly end: string;
  readonly tag: string;
  readonly items: Value[];
}

const ESCAPES: ReadonlyMap<string, string> = new Map([
  ["t", "\t"],
  ["r", "\r"],
  ["n", "\n"],
  ["b", "\b"],
  ["f", "\f"],
  ["\\", "\\"],
  ['"', '"'],
  // Only JSON has this escape.
  ["/", "/"],
]);
const CHARACTERS: ReadonlyMap<string, string> = new Map([
  ["newline", "\n"],
  ["return", "\r"],
  ["space", " "],
  ["tab", "\t"],
  ["backspace", "\b"],
  ["formfeed", "\f"],
]);

/** The characters that end a token. `#` and `'` may appear inside one. */
const ENDS_TOKEN = new Uint8Array(128);
for (const char of ' \t\n\r\f\v,()[]{}";\\') ENDS_TOKEN[char.charCodeAt(0)] = 1;

/**
 * The EDN reader also reads JSON, because `JSON.parse` rounds large integers, which could make different values equal.
 */
export type Syntax = "EDN" | "JSON";

/**
 * Reads the values of a text one at a time. It uses an explicit stack, so deep nesting can't overflow the call stack.
 * We don't use edn-data, which loses digits and confuses `1`, `1.0` and `1M`.
 */
export class EdnReader {
  at = 0;
  private open: OpenConstruct[] = [];
  /** The offset of the next backslash, cached so that the text is scanned for backslashes only once. */
  private backslash = -1;

  constructor(
    private readonly text: string,
    private readonly syntax: Syntax = "EDN",
  ) {}

  /** Returns the next value. Don't call it again after a fault. */
  next(): Value | ReadProblem {
    for (let values = 0; ;) {
      const read = this.step();
      if (read === undefined) continue;
      if (typeof read === "string") return read;
      if (++values > VALUES_MAX) return "too many";
      const whole = this.put(read);
      if (whole !== undefined) return whole;
    }
  }

  /** Consumes one token. Returns the value that the token completes, if any. */
  private step(): Value | ReadProblem | undefined {
    this.skipBlank();
    const { text } = this;
    if (this.at >= text.length) return this.open.length === 0 ? "nothing" : "unfinished";
    const char = text[this.at];
    if (this.syntax === "JSON" && !'"[]{}'.includes(char)) return this.jsonToken(char);
    switch (char) {
      case '"':
        return this.readText();
      case "[":
      case "(":
        this.at++;
        return this.push("sequence", char === "[" ? "]" : ")");
      case "{":
        this.at++;
        return this.push("map", "}");
      case "]":
      case ")":
      case "}":
        return this.close(char);
      case "#":
        return this.readHashForm();
      case "\\":
        return this.character();
      default:
        return parseAtom(this.token());
    }
  }

  /** Consumes a colon, a number, `true`, `false` or `null`. */
  private jsonToken(char: string): Value | ReadProblem | undefined {
    if (char === ":") {
      this.at++;
      const open = this.open.at(-1);
      return open?.kind === "map" && open.items.length % 2 === 1 ? undefined : "malformed";
    }
    const token = this.token();
    if (token === "null") return NIL;
    const atom = parseAtom(token);
    return atom.kind === "number" || atom.kind === "boolean" ? atom : "malformed";
  }

  private push(kind: OpenConstruct["kind"], end = "", tag = ""): ReadProblem | undefined {
    this.open.push({ kind, end, tag, items: [] });
    return this.open.length > DEPTH_MAX ? "too deep" : undefined;
  }

  private close(char: string): Value | ReadProblem {
    const open = this.open.pop();
    if (open === undefined || open.end !== char) return "malformed";
    this.at++;
    return collect(open) ?? "malformed";
  }

  /** Adds a value to the enclosing construct. Returns the value if it is at the top level. */
  private put(value: Value): Value | undefined {
    for (;;) {
      const open = this.open.at(-1);
      if (open === undefined) return value;
      if (open.kind !== "tag" && open.kind !== "discard") {
        open.items.push(value);
        return undefined;
      }
      this.open.pop();
      if (open.kind === "discard") return undefined;
      value = applyTag(open.tag, value);
    }
  }

  /** Reads what follows a `#`: a set, a discarded value, a symbolic value such as `##Inf`, or a tag. */
  private readHashForm(): Value | ReadProblem | undefined {
    const char = this.text[++this.at];
    if (char === "{") {
      this.at++;
      return this.push("set", "}");
    }
    if (char === "_") {
      this.at++;
      return this.push("discard");
    }
    const tag = this.token();
    if (tag.startsWith("#")) return parseAtom(`#${tag}`);
    // The tag is empty, as in `#"…"`, which is a Clojure regular expression and not EDN.
    return tag === "" ? "malformed" : this.push("tag", "", tag);
  }

  /** Skips white space, commas (0x2c), and comments, which start with a semicolon (0x3b). */
  private skipBlank(): void {
    const { text } = this;
    for (; this.at < text.length; this.at++) {
      const char = text.charCodeAt(this.at);
      if (char === 0x3b) {
        const end = text.indexOf("\n", this.at);
        this.at = end < 0 ? text.length - 1 : end;
      } else if (char !== 0x20 && char !== 0x2c && (char < 9 || char > 13)) return;
    }
  }

  private token(): string {
    const { text } = this;
    const from = this.at;
    while (this.at < text.length && ENDS_TOKEN[text.charCodeAt(this.at)] !== 1) this.at++;
    return text.slice(from, this.at);
  }

  private character(): Value | ReadProblem {
    const from = ++this.at;
    const first = this.text.codePointAt(from);
    if (first === undefined) return this.open.length === 0 ? "malformed" : "unfinished";
    this.at += first > 0xffff ? 2 : 1;
    this.token();
    return parseCharacter(this.text.slice(from, this.at)) ?? "malformed";
  }

  private readText(): Value | ReadProblem {
    const { text } = this;
    let read = "";
    for (let at = this.at + 1; ;) {
      const quote = text.indexOf('"', at);
      if (this.backslash < at) this.backslash = indexOrEnd(text, "\\", at);
      if (quote >= 0 && quote < this.backslash) {
        this.at = quote + 1;
        return textValue(read + text.slice(at, quote));
      }
      if (this.backslash >= text.length) return "unfinished";
      const escaped = escapeAt(text, this.backslash + 1);
      if (typeof escaped === "string") return escaped;
      read += text.slice(at, this.backslash) + escaped.decoded;
      at = escaped.end;
    }
  }
}

function indexOrEnd(text: string, char: string, from: number): number {
  const at = text.indexOf(char, from);
  return at < 0 ? text.length : at;
}

/**
 * Parses the escape after a backslash in a string: a single character, an octal code, or `u` with a hexadecimal code.
 */
function escapeAt(text: string, at: number): { decoded: string; end: number } | ReadProblem {
  if (at >= text.length) return "unfinished";
  const simple = ESCAPES.get(text[at]);
  if (simple !== undefined) return { decoded: simple, end: at + 1 };
  const rest = text.slice(at, at + 5);
  const hex = /^u([0-9a-fA-F]{4})/.exec(rest)?.[1];
  if (hex !== undefined) return { decoded: String.fromCharCode(parseInt(hex, 16)), end: at + 5 };
  const octal = /^[0-3]?[0-7]{1,2}/.exec(rest)?.[0];
  if (octal !== undefined) return { decoded: String.fromCharCode(parseInt(octal, 8)), end: at + octal.length };
  return "malformed";
}

/**
 * Builds the value of a closed collection. Returns undefined if a set or a map has duplicates, or a map has a key
 * without a value.
 */
function collect({ kind, items }: OpenConstruct): Value | undefined {
  if (kind === "sequence") return { kind, items };
  if (kind === "set") {
    const elements = new Set(items.map(canonicalForm));
    return elements.size === items.length ? { kind, elements } : undefined;
  }
  if (kind !== "map" || items.length % 2 !== 0) return undefined;
  const entries = new Map<string, Value>();
  for (let i = 0; i < items.length; i += 2) entries.set(canonicalForm(items[i]), items[i + 1]);
  return entries.size * 2 === items.length ? { kind, entries } : undefined;
}

function parseAtom(token: string): Value {
  if (token === "nil") return NIL;
  if (token === "true" || token === "false") return { kind: "boolean", spelling: token };
  if (token.startsWith(":")) return { kind: "keyword", spelling: token };
  const number = canonicalNumber(token);
  return number === undefined ? { kind: "symbol", spelling: token } : { kind: "number", spelling: number };
}

/** Parses a character such as `\a` or `\u0041`, or a named one. An invisible character is normalized to its code. */
function parseCharacter(name: string): Value | undefined {
  const code = /^u([0-9a-fA-F]{4})$/.exec(name)?.[1];
  const decoded = code === undefined ? (CHARACTERS.get(name) ?? name) : String.fromCharCode(parseInt(code, 16));
  if ([...decoded].length !== 1) return undefined;
  const isVisible = !/[\p{C}\p{Z}]/u.test(decoded);
  return {
    kind: "character",
    spelling: `\\${isVisible ? decoded : `u${decoded.charCodeAt(0).toString(16).padStart(4, "0")}`}`,
  };
}
