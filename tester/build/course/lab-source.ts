/** Reads what a course's file imports and defines. It doesn't run the file, and needs no compiler. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { UsageError } from "../../base/usage-error";

/** The endings of code, also with the `.txt` that some editors add. */
export const CODE = /\.[cm]?[jt]sx?(\.txt)?$/i;

const DEFAULT_EXPORT = /(^|;)\s*export\s+(default\b|\{[^}]*\bdefault\s*[,}])/m;

const COMMENT_OR_TEXT = /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[^]|[^`\\])*`?/g;

const RELATIVE_IMPORT = /\b(?:from|import|require)\s*\(?\s*["'](\.[^"']*)["']/g;

/** The start of a statement at the top of a file, up to its value. It captures the name of a variable. */
const TOP = String.raw`(?:^|;(?<=^\S.*;)[ \t]*)(?:export\s+default\s+|(?:export\s+)?(?:const|let|var)\s+([\w$]+)[^=\n]*=\s*|export\s*=\s*|(?:module\.)?exports[.\w]*\s*=\s*)?`;

/** One file of code. */
export class LabSource {
  readonly hasDefaultExport: boolean;
  private readonly withoutComments: string;
  /** Without comments, and with empty strings. */
  private readonly code: string;

  /** @throws UsageError for UTF-16: it matches no pattern, so its test would be taken for a helper */
  constructor(
    root: string,
    readonly path: string,
  ) {
    const text = readFileSync(join(root, path), "utf8").replace(/^\ufeff/, "");
    if (text.includes("\0")) throw new UsageError(`${path} can't be read: save it as UTF-8 text.`);
    this.hasDefaultExport = DEFAULT_EXPORT.test(text);
    this.withoutComments = text.replace(COMMENT_OR_TEXT, (found) => (found.startsWith("/") ? "" : found));
    this.code = this.withoutComments.replace(COMMENT_OR_TEXT, '""');
  }

  /** Returns the paths that its relative imports may mean. */
  imports(): string[] {
    return [...this.withoutComments.matchAll(RELATIVE_IMPORT)].flatMap(([, name]) => this.meantBy(name));
  }

  /** The same for the default imports that it never uses. The bundler drops these. */
  idleImports(): string[] {
    const imports = [...this.withoutComments.matchAll(/\bimport\s+([\w$]+)\s+from\s*["'](\.[^"']*)["']/g)];
    return imports.filter(([, name]) => this.count(name) === 1).flatMap(([, , path]) => this.meantBy(path));
  }

  /** The same for the files of which it takes all exports. */
  wholeImports(): string[] {
    const imports = this.withoutComments.matchAll(/\*\s*(?:as\s+[\w$]+\s+)?from\s*["'](\.[^"']*)["']/g);
    return [...imports].flatMap(([, path]) => this.meantBy(path));
  }

  /** How often its code has this name. */
  count(name: string): number {
    return this.code.split(/[^\w$]+/).filter((word) => word === name).length;
  }

  /** Whether it calls `scenario`, `law` or `lab` anywhere. */
  callsDefiner(): boolean {
    return new RegExp(String.raw`(?<![\w$]|function\s+)${this.definerCall()}`).test(this.code);
  }

  /** Returns the variables that it defines at its top with such a call. A call without a variable gives `""`. */
  definitions(): string[] {
    const calls = this.code.matchAll(new RegExp(String.raw`${TOP}(?:[\w$]+\.)?${this.definerCall()}`, "gm"));
    return [...calls].map(([, name = ""]) => name);
  }

  /** Whether it exports the result of any call. */
  exportsCall(): boolean {
    return /^export\s+(?:const|let|var)\s[^=\n]*=\s*[\w$.]+\(/m.test(this.code);
  }

  /** Whether it is a suite of jest. */
  isSuite(): boolean {
    return /\.test\.\w+$/.test(this.path) && /^\s*(test|it|describe)\b|^lab\(""\)/m.test(this.code);
  }

  usesKit(): boolean {
    return /["']raftlab\/kit["']/.test(this.withoutComments);
  }

  /** The pattern of a call, under whichever name the file imports the function. */
  private definerCall(): string {
    const aliases = [...this.code.matchAll(/\b(?:scenario|law|lab)\s+as\s+(\w+)\s*[,}]/g)].map(([, name]) => name);
    return String.raw`(?:${["scenario", "law", "lab", ...aliases].join("|")})\s*(?:<[^()]*>)?\(`;
  }

  private meantBy(name: string): string[] {
    const path = posix.join(posix.dirname(this.path), name);
    const endings = [".ts", ".tsx", ".js", "/index.ts", "/index.js"];
    return [path, path.replace(/js(x?)$/, "ts$1"), ...endings.map((ending) => posix.normalize(path + ending))];
  }
}
