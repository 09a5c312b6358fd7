/** Finds the top-level declarations of a Go file. */
import type { Token } from "./tokens";

export interface Declaration {
  /** The declared name, such as `clone`, or `Persister.Save` for a method. */
  name: string;
  /** The token of the last part of the name. */
  token: Token;
  /** The name of a method's receiver. */
  receiver?: string;
  /** The tokens of a method's body, from its opening brace. */
  body?: Token[];
}

/** Returns the position of the bracket that closes the one at `open`. */
export function closerOf(tokens: readonly Token[], open: number): number {
  for (let i = open, depth = 0; i < tokens.length; i++) {
    depth += Number(/^[[({]$/.test(tokens[i].text)) - Number(/^[\])}]$/.test(tokens[i].text));
    if (depth === 0) return i;
  }
  return tokens.length - 1;
}

/** Matches the tokens that end a statement when they are last on a line. */
const LAST = /^([\p{L}\p{N}_"`'][^]*|[\])}])$/u;

/** Splits a file, or a group in parentheses, into its declarations. */
export function statementsIn(tokens: readonly Token[]): Token[][] {
  const statements: Token[][] = [];
  for (let i = 0, from = 0; i < tokens.length; i++) {
    i = closerOf(tokens, i);
    const { text, line } = tokens[i];
    if (text !== ";" && i < tokens.length - 1 && !(tokens[i + 1].line > line && LAST.test(text))) continue;
    statements.push(tokens.slice(from, i + 1));
    from = i + 1;
  }
  return statements;
}

export function declarationsIn(tokens: readonly Token[]): Declaration[] {
  return statementsIn(tokens).flatMap(([keyword, ...rest]) => {
    const isBracket = rest[0]?.text === "(";
    if (keyword.text === "func" && isBracket) return methodIn(rest);
    if (!/^(func|type|var|const)$/.test(keyword.text)) return [];
    return (isBracket ? statementsIn(rest.slice(1, closerOf(rest, 0))) : [rest]).flatMap(namesIn);
  });
}

/** Returns the names `a` and `b` from `a, b = 1, 2`. */
function namesIn(tokens: readonly Token[]): Declaration[] {
  const names = tokens.slice(0, 1);
  for (let i = 1; tokens[i]?.text === "," && i + 1 < tokens.length; i += 2) names.push(tokens[i + 1]);
  return names.map((token) => ({ name: token.text, token }));
}

/** Parses a method declaration. The tokens start at the receiver's opening parenthesis. */
function methodIn(tokens: readonly Token[]): Declaration[] {
  const end = closerOf(tokens, 0);
  const [first, type = first] = tokens.slice(1, end).filter(({ text }) => text !== "*");
  const token = tokens.at(end + 1);
  if (first === undefined || token === undefined) return [];
  // The result type may contain braces too, but the body's braces come last.
  let brace = tokens.length;
  for (let i = end + 2; i < tokens.length; i = closerOf(tokens, i) + 1) if (tokens[i].text === "{") brace = i;
  return [{ name: `${type.text}.${token.text}`, token, receiver: first.text, body: tokens.slice(brace) }];
}
