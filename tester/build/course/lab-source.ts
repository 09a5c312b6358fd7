/** Finds the imports and definitions of a course's source file, without running or compiling it. */
import { posix } from "node:path";
import { UsageError } from "../../base/usage-error";
import { readText } from "../../base/read-text";

/** Matches the extensions of source files, including the `.txt` that some editors append. */
export const CODE = /\.[cm]?[jt]sx?(\.txt)?$/i;

const DEFAULT_EXPORT = /(^|;)\s*export\s+(default\b|\{[^}]*\bdefault\s*[,}])/m;

const COMMENT_OR_TEXT = /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`(?:\\[^]|[^`\\])*`?/g;

const RELATIVE_IMPORT = /\b(?:from|import|require)\s*\(?\s*["'](\.[^"']*)["']/g;

/** Matches the start of a top-level statement, up to its value. Captures the variable's name. */
const TOP = String.raw`(?:^|;(?<=^\S.*;)[ \t]*)(?:export\s+default\s+|(?:export\s+)?(?:const|let|var)\s+([\w$]+)[^=\n]*=\s*|export\s*=\s*|(?:module\.)?exports[.\w]*\s*=\s*)?`;

export class LabSource {
  readonly hasDefaultExport: boolean;
  private readonly withoutComments: string;
  /** The source without comments, and with every string literal emptied. */
  private readonly code: string;

  /**
   * @throws UsageError for a UTF-16 file, in which no definitions would be found, so that it would pass for a helper
   *   file
   */
  constructor(
    root: string,
    readonly path: string,
  ) {
    const text = readText(root, path).replace(/^\ufeff/, "");
    if (text.includes("\0")) throw new UsageError(`${path} can't be read: save it as UTF-8 text.`);
    this.hasDefaultExport = DEFAULT_EXPORT.test(text);
    this.withoutComments = text.replace(COMMENT_OR_TEXT, (found) => (found.startsWith("/") ? "" : found));
    this.code = this.withoutComments.replace(COMMENT_OR_TEXT, '""');
  }

  /** Returns the paths that the file's relative imports may refer to. */
  imports(): string[] {
    return [...this.withoutComments.matchAll(RELATIVE_IMPORT)].flatMap(([, name]) => this.meantBy(name));
  }

  /** Like {@link imports}, but only for unused default imports, which the bundler drops. */
  idleImports(): string[] {
    const imports = [...this.withoutComments.matchAll(/\bimport\s+([\w$]+)\s+from\s*["'](\.[^"']*)["']/g)];
    return imports.filter(([, name]) => this.count(name) === 1).flatMap(([, , path]) => this.meantBy(path));
  }

  /** Like {@link imports}, but only for `import *` and `export *`. */
  wholeImports(): string[] {
    const imports = this.withoutComments.matchAll(/\*\s*(?:as\s+[\w$]+\s+)?from\s*["'](\.[^"']*)["']/g);
    return [...imports].flatMap(([, path]) => this.meantBy(path));
  }

  count(name: string): number {
    return this.code.split(/[^\w$]+/).filter((word) => word === name).length;
  }

  /** Whether the file calls `scenario`, `law` or `lab` anywhere. */
  callsDefiner(): boolean {
    return new RegExp(String.raw`(?<![\w$]|function\s+)${this.definerCall()}`).test(this.code);
  }

  /**
   * Returns the top-level variables defined by calling `scenario`, `law` or `lab`. A call without a variable yields
   * `""`.
   */
  definitions(): string[] {
    const calls = this.code.matchAll(new RegExp(String.raw`${TOP}(?:[\w$]+\.)?${this.definerCall()}`, "gm"));
    return [...calls].map(([, name = ""]) => name);
  }

  exportsCall(): boolean {
    return /^export\s+(?:const|let|var)\s[^=\n]*=\s*[\w$.]+\(/m.test(this.code);
  }

  isSuite(): boolean {
    return /\.test\.\w+$/.test(this.path) && /^\s*(test|it|describe)\b|^lab\(""\)/m.test(this.code);
  }

  /** Whether the file exports nothing and imports `run`, which accepts a scenario that isn't part of any lab. */
  isScript(): boolean {
    return /\bimport\s*\{[^}]*\brun\b/.test(this.code) && !/\bexports?\b/.test(this.code);
  }

  usesKit(): boolean {
    return /["']raftlab\/kit["']/.test(this.withoutComments);
  }

  /** Returns a pattern that matches a call of `scenario`, `law` or `lab`, including under an import alias. */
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
