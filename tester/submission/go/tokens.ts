/** Parses only as much of a Go file as the kit needs: its tokens, its package and its imports. */

export interface Token {
  text: string;
  /** The offset in the file. */
  at: number;
  /** Starts at 1. */
  line: number;
}

const TOKEN =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|`[^`]*`?|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|'[^'\\\n]*(?:\\.[^'\\\n]*)*'?|[\p{L}\p{N}_]+|[:=!<>]=|\S|\n/gu;

/** Returns the tokens, without comments and newlines. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const { 0: text, index: at } of source.matchAll(TOKEN)) {
    if (text !== "\n" && !/^\/[/*]/.test(text)) tokens.push({ text, at, line });
    if (text.includes("\n")) line += text.split("\n").length - 1;
  }
  return tokens;
}

/** Returns the name in the package clause, or "" if there is none. */
export function packageOf(tokens: readonly Token[]): string {
  return tokens[0]?.text === "package" ? (tokens[1]?.text ?? "") : "";
}

/** Returns the quoted import paths, which appear between the package clause and the first other declaration. */
export function importsOf(tokens: readonly Token[]): Token[] {
  if (packageOf(tokens) === "") return [];
  const end = tokens.findIndex(({ text }) => /^(func|type|var|const)$/.test(text));
  return tokens.slice(0, end < 0 ? undefined : end).filter(({ text }) => /^(".*"|`.*`)$/.test(text));
}

/** Returns the position of the closing bracket for each opening one. */
export function closersOf(tokens: readonly Token[]): Map<number, number> {
  const closers = new Map<number, number>();
  const open: number[] = [];
  for (const [i, { text }] of tokens.entries()) {
    if (/^[[({]$/.test(text)) open.push(i);
    else if (/^[\])}]$/.test(text) && open.length > 0) closers.set(open.pop()!, i);
  }
  return closers;
}

/** Returns the local name of the package that a file imports with this token. */
export function aliasOf(tokens: readonly Token[], path: Token): string {
  const before = tokens[tokens.indexOf(path) - 1].text;
  return /^[\p{L}\p{N}_]+$/u.test(before) && before !== "import" ? before : path.text.slice(1, -1).split("/").at(-1)!;
}
