/** The rewrites that the build applies to its copy of a Go file. Every token keeps its reported line and column. */
import { aliasOf, closersOf, importsOf, type Token } from "./tokens";

/** Replaces `length` characters, starting at a token, with `text`. */
export interface Change {
  token: Token;
  length: number;
  text: string;
}

export function changed(source: string, changes: readonly Change[]): string {
  let result = "";
  let from = 0;
  for (const { token, length, text } of [...changes].sort((a, b) => a.token.at - b.token.at)) {
    const end = token.at + length;
    const column = Buffer.byteLength(source.slice(source.lastIndexOf("\n", token.at) + 1, end)) + 1;
    result += `${source.slice(from, token.at)}${text}/*line :${token.line}:${column}*/`;
    from = end;
  }
  return result + source.slice(from);
}

export function replaced(token: Token, text: string): Change {
  return { token, length: token.text.length, text };
}

/** Returns the names of the functions that `go` statements start, such as `ticker` in `go rf.ticker()`. */
export function startedNames(tokens: readonly Token[]): string[] {
  return tokens.flatMap(({ text }, i) => (text === "go" ? (tokens[chainEnd(tokens, i + 1)]?.text ?? []) : []));
}

/** Returns the opening braces of goroutine bodies: the function literals after `go`, and the functions with these names. */
export function goroutinesIn(tokens: readonly Token[], names: ReadonlySet<string>): Token[] {
  const closers = closersOf(tokens);
  return tokens.flatMap(({ text, line }, i) => {
    if (text !== "func") return [];
    const name = (closers.get(i + 1) ?? i) + 1;
    const isDeclared = tokens[i - 1]?.line !== line && names.has(tokens[name]?.text) && tokens[name + 1]?.text === "(";
    if (!isDeclared && tokens[i - 1]?.text !== "go") return [];
    return bodyAfter(tokens, closers.get(isDeclared ? name + 1 : i + 1) ?? i);
  });
}

/** Finds the brace that opens a function's body, if it returns nothing, a bool or an error. Most goroutines qualify. */
function bodyAfter(tokens: readonly Token[], parametersEnd: number): Token[] {
  const [first, second] = tokens.slice(parametersEnd + 1, parametersEnd + 3);
  if (first?.text === "{") return [first];
  return second?.text === "{" && /^(bool|error)$/.test(first.text) ? [second] : [];
}

/** Returns the position of the last name in a selector chain. */
function chainEnd(tokens: readonly Token[], first: number): number {
  let last = first;
  while (tokens[last + 1]?.text === ".") last += 2;
  return last;
}

function reads(tokens: readonly Token[], from: number, ...words: string[]): boolean {
  return words.every((word, i) => tokens[from + i]?.text === word);
}

/** Rewrites `e.Encode(rf.log)` to also pass the name "log". Gob doesn't name the saved values, and the trace needs names. */
export function namedValues(tokens: readonly Token[]): Change[] {
  const changes: Change[] = [];
  let encoder: { name: string; depth: number } | undefined;
  let depth = 0;
  for (const [i, { text }] of tokens.entries()) {
    depth += Number(text === "{") - Number(text === "}");
    if (["labgob", "gob"].some((gob) => reads(tokens, i + 1, ":=", gob, ".", "NewEncoder")))
      encoder = { name: text, depth };
    else if (encoder === undefined || depth < encoder.depth) encoder = undefined;
    else if (text === encoder.name && reads(tokens, i + 1, ".", "Encode", "(")) changes.push(...namedAt(tokens, i + 3));
    // Any other use of the name may redeclare it.
    else if (text === encoder.name && tokens[i + 1]?.text !== ".") encoder = undefined;
  }
  return changes;
}

/** Names an encoded value using the last name in the argument's first selector chain, such as `log` in `&rf.log[1:]`. */
function namedAt(tokens: readonly Token[], bracket: number): Change[] {
  const last = chainEnd(tokens, bracket + (/^[&*]$/.test(tokens[bracket + 1]?.text ?? "") ? 2 : 1));
  const name = tokens[last]?.text ?? "";
  if (!/^\p{L}[\p{L}\p{N}_]*$/u.test(name) || name === "len") return [];
  return [replaced(tokens[bracket - 1], "EncodeAs"), replaced(tokens[bracket], `("${name}", `)];
}

/** Inserts a statement at the start of a body. Doesn't conflict with changes that replace the brace or the token after it. */
export function afterBrace(brace: Token, statement: string): Change {
  return replaced({ ...brace, at: brace.at + 1, text: "" }, `${statement};`);
}

/** Standard library functions that can't work in WebAssembly, and their stand-ins in inside/realm/library.go. */
export const LIBRARY_STAND_INS: ReadonlyMap<string, string> = new Map([
  ["os/signal.Notify", "Notify"],
  ["os/signal.NotifyContext", "NotifyContext"],
  ["runtime/pprof.StartCPUProfile", "StartProfile"],
  ["runtime/trace.Start", "StartProfile"],
  ["testing.Short", "NoFlag"],
  ["testing.Verbose", "NoFlag"],
]);

/** Replaces these functions with their stand-ins. `ending` mentions each original once more, so that its import stays in use. */
export function libraryStandIns(tokens: readonly Token[]): { changes: Change[]; ending: string } {
  const paths = new Map(importsOf(tokens).map((path) => [aliasOf(tokens, path), path.text.slice(1, -1)]));
  const changes: Change[] = [];
  let ending = "";
  for (const [i, token] of tokens.entries()) {
    const name = tokens[i + 1]?.text === "." && tokens[i - 1]?.text !== "." ? tokens.at(i + 2) : undefined;
    const standIn = name?.line === token.line && LIBRARY_STAND_INS.get(`${paths.get(token.text)}.${name.text}`);
    if (!standIn) continue;
    changes.push({ token, length: name.at + name.text.length - token.at, text: `raftlab${standIn}` });
    ending += `\nvar _ = ${token.text}.${name.text}`;
  }
  return { changes, ending };
}
