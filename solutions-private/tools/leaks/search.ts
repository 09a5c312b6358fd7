/** Searches the files that students get for fragments of private material. */
import { createHash } from "node:crypto";
import ts from "typescript";

export interface FileText {
  path: string;
  text: string;
}

export interface Secrets {
  /** The solutions. The search finds copies of their code, even after renaming or reformatting. */
  programs: readonly FileText[];
  /** The mutants' code changes and descriptions, matched line by line. */
  snippets: readonly string[];
  /** The names of mutants and the reference's private identifiers, matched as whole words. */
  words: readonly string[];
  /** Files whose checksums are secret too. */
  files: readonly FileText[];
  /** Public code that the solutions also contain: the starter and the interface. */
  shared: readonly FileText[];
}

export interface Leak {
  path: string;
  kind: "code" | "renamed code" | "line" | "word" | "checksum";
  /** The matching text. For code, its original spacing is lost. */
  excerpt: string;
}

/**
 * The number of identical consecutive tokens that counts as a leak. A limit of 20 would flag the interface's
 * signatures.
 */
const SAME_TOKENS = 24;
/** Like `SAME_TOKENS`, but for a comparison that ignores names and strings. A limit of 28 would give false matches. */
export const SAME_SHAPE = 30;
/** The minimum length of a matching line, not counting spaces. */
const LINE_CHARS = 30;
/** Matches base64 or hex text that is long enough to be worth decoding. */
const ENCODED = /(?:[A-Za-z0-9+/_-]{40,}={0,2}\s*)+/g;
/** Matches text that may contain a checksum in hex or base64. The shortest checksum has 24 characters. */
const MAY_BE_CHECKSUM = /[A-Za-z0-9+/=]{24,}/g;
/** Imports are ignored: they reveal nothing about a solution, and they all have the same shape. */
const IMPORT = /^import [^;]*;/gm;

const { EndOfFileToken, Identifier, StringLiteral } = ts.SyntaxKind;

export interface Token {
  kind: ts.SyntaxKind;
  text: string;
}

/**
 * Splits text into tokens. Template literals are scanned as code, because the scanner can't find their ends without a
 * parser.
 */
export function tokensOf(text: string): Token[] {
  const bare = text.replace(/`|\$\{/g, " ");
  const scanner = ts.createScanner(ts.ScriptTarget.Latest, true, ts.LanguageVariant.Standard, bare);
  const tokens: Token[] = [];
  for (let kind = scanner.scan(); kind !== EndOfFileToken; kind = scanner.scan())
    tokens.push({ kind, text: scanner.getTokenText() });
  return tokens;
}

function squeezed(line: string): string {
  return line.replace(/\s+/g, "");
}

/** Returns a text and its decoded forms: unescaped, uncommented, and decoded from base64 and hex. */
function readings(text: string): string[] {
  const unescaped = text.replace(/\\n/g, "\n").replace(/\\(["'`\\])/g, "$1");
  const uncommented = text.replace(/^\s*(\/\/|\/?\*+)|\*\/|\/\//gm, " ");
  const decoded = (text.match(ENCODED) ?? []).flatMap((run) => {
    const bare = run.replace(/\s/g, "");
    return [Buffer.from(bare, "base64"), Buffer.from(bare, "hex")].map((bytes) => bytes.toString("utf8"));
  });
  return [...new Set([text, unescaped, uncommented, ...decoded])];
}

/**
 * Returns a fingerprint of a token sequence that survives renaming. Each name becomes the distance to its previous use.
 */
function shapeOf(tokens: readonly Token[], from: number): string {
  const seen = new Map<string, number>();
  let shape = "";
  for (let i = from; i < from + SAME_SHAPE; i++) {
    const { kind, text } = tokens[i];
    if (kind === Identifier) {
      shape += ` #${i - (seen.get(text) ?? i)}`;
      seen.set(text, i);
    } else shape += kind === StringLiteral ? " S" : ` ${text}`;
  }
  return shape;
}

function wordsOf(tokens: readonly Token[], from: number, count: number): string {
  let words = "";
  for (let i = from; i < from + count; i++) words += ` ${tokens[i].text}`;
  return words;
}

/** Hashes the kinds of SAME_TOKENS tokens. This is a fast prefilter: any match must have the same hash. */
function kindsOf(tokens: readonly Token[], from: number): number {
  let hash = 0;
  for (let i = from; i < from + SAME_TOKENS; i++) hash = (Math.imul(hash, 257) + tokens[i].kind) | 0;
  return hash;
}

function checksumsOf({ text }: FileText): string[] {
  const bytes = Buffer.from(text);
  const blob = Buffer.concat([Buffer.from(`blob ${bytes.length}\0`), bytes]);
  const of = (name: string, what: Buffer, form: "hex" | "base64") => createHash(name).update(what).digest(form);
  const forms = ["hex", "base64"] as const;
  return forms.flatMap((form) => [
    ...["sha256", "sha1", "md5"].map((name) => of(name, bytes, form)),
    of("sha1", blob, form),
  ]);
}

export class LeakSearch {
  private readonly kinds = new Set<number>();
  private readonly same = new Set<string>();
  private readonly shapes = new Set<string>();
  private readonly lines = new Set<string>();
  private readonly word: RegExp;
  private readonly checksums: ReadonlySet<string>;
  private readonly checksumLengths: ReadonlySet<number>;

  constructor({ programs, snippets, words, files, shared }: Secrets) {
    for (const text of new Set(programs.map(({ text }) => text)))
      this.addCode(text.replace(IMPORT, ""), (set, item) => set.add(item));
    for (const text of [...programs.map(({ text }) => text), ...snippets]) this.addLines(text);
    for (const { text } of shared) this.addCode(text.replace(IMPORT, ""), (set, item) => set.delete(item));
    for (const { text } of shared) for (const line of text.split("\n")) this.lines.delete(squeezed(line));
    this.word = new RegExp(`(?<![\\w-])(?:${words.join("|")})(?![\\w-])`, "g");
    this.checksums = new Set(files.flatMap(checksumsOf));
    this.checksumLengths = new Set([...this.checksums].map(({ length }) => length));
  }

  private addCode(text: string, put: (set: Set<string>, item: string) => void): void {
    const tokens = tokensOf(text);
    for (let i = 0; i + SAME_TOKENS <= tokens.length; i++) this.kinds.add(kindsOf(tokens, i));
    for (let i = 0; i + SAME_TOKENS <= tokens.length; i++) put(this.same, wordsOf(tokens, i, SAME_TOKENS));
    for (let i = 0; i + SAME_SHAPE <= tokens.length; i++) put(this.shapes, shapeOf(tokens, i));
  }

  private addLines(text: string): void {
    const lines = text.split("\n").filter((line) => !/^\s*import /.test(line));
    for (const line of lines.map(squeezed)) if (line.length >= LINE_CHARS) this.lines.add(line);
  }

  /** Returns the leaks in these texts. Long matches of code are reported in pieces. */
  find(texts: readonly FileText[]): Leak[] {
    const all = texts.flatMap(({ path, text }) => readings(text).flatMap((each) => this.findIn({ path, text: each })));
    return [...new Map(all.map((leak) => [JSON.stringify(leak), leak])).values()];
  }

  private findIn({ path, text }: FileText): Leak[] {
    const leaks: Leak[] = [];
    const add = (kind: Leak["kind"], excerpt: string) => leaks.push({ path, kind, excerpt });
    const tokens = tokensOf(text);
    for (let i = 0; i + SAME_TOKENS <= tokens.length; i++) {
      if (!this.kinds.has(kindsOf(tokens, i)) || !this.same.has(wordsOf(tokens, i, SAME_TOKENS))) continue;
      add("code", wordsOf(tokens, i, SAME_TOKENS).trim());
      i += SAME_TOKENS - 1;
    }
    for (let i = 0; i + SAME_SHAPE <= tokens.length; i++) {
      if (!this.kinds.has(kindsOf(tokens, i)) || !this.shapes.has(shapeOf(tokens, i))) continue;
      add("renamed code", wordsOf(tokens, i, SAME_SHAPE).trim());
      i += SAME_SHAPE - 1;
    }
    for (const line of text.split("\n").map(squeezed)) if (this.lines.has(line)) add("line", line);
    for (const [word] of text.matchAll(this.word)) add("word", word);
    for (const [run] of text.matchAll(MAY_BE_CHECKSUM)) for (const sum of this.checksumsIn(run)) add("checksum", sum);
    return leaks;
  }

  private *checksumsIn(run: string): Generator<string> {
    for (const length of this.checksumLengths)
      for (let i = 0; i + length <= run.length; i++) {
        const piece = run.slice(i, i + length);
        if (this.checksums.has(piece)) yield piece;
      }
  }
}
