/** Lists the functions of a Go file, with the names that they have in a WebAssembly module. */
import { posix } from "node:path";
import type { Branch } from "../../engine/realm/program";
import type { SubmittedFile } from "../taken";
import { closerOf, declarationsIn, statementsIn } from "./declarations";
import { tokensOf, type Token } from "./tokens";

export interface GoFunction {
  /** The function's linker symbol, as normalized by {@link plainSymbol}. */
  symbol: string;
  branch: Branch;
}

/**
 * Normalizes a linker symbol for comparison. The linker writes `(*Raft).ticker` as `__Raft_.ticker`. A nested function literal,
 * such as `ticker.func1.2`, counts as the outer literal.
 */
export function plainSymbol(name: string): string {
  return name.replace(/\.__(\w+)_\./, ".$1.").replace(/(\.func\d+)(\.\d+)+$/, "$1");
}

/** Returns each declared function, and the function literals directly inside it. */
export function functionsIn({ name: file, text }: SubmittedFile): GoFunction[] {
  return statementsIn(tokensOf(text.replace(/^\ufeff/, ""))).flatMap((tokens) => {
    const name = tokens[0].text === "func" ? declarationsIn(tokens).at(0)?.token.text : undefined;
    if (name === undefined) return [];
    const declared = `submission/${posix.dirname(file)}.${declarationsIn(tokens)[0].name}`.replace(/[^\w.]/gu, "_");
    return [tokens[0], ...literalsIn(tokens)].map(({ line }, i): GoFunction => {
      const branch: Branch = { kind: "function", name, file, line, decidedAt: line, lines: i === 0 ? [line] : [] };
      return { symbol: i === 0 ? declared : `${declared}.func${i}`, branch: { ...branch, moreLines: [line] } };
    });
  });
}

/** Returns the `func` tokens of the outermost literals in a declaration's body. The compiler numbers them in this order. */
function literalsIn(tokens: readonly Token[]): Token[] {
  let body = tokens.length;
  for (let i = 0; i < tokens.length; i = closerOf(tokens, i) + 1) if (tokens[i].text === "{") body = i;
  const literals: Token[] = [];
  for (let i = body; i < tokens.length; i++) {
    const brace = tokens[i].text === "func" ? braceAfter(tokens, i) : undefined;
    if (brace === undefined) continue;
    literals.push(tokens[i]);
    i = closerOf(tokens, brace);
  }
  return literals;
}

/** Returns the position of the brace that opens this `func`'s body, or undefined if it is only a function type. */
function braceAfter(tokens: readonly Token[], keyword: number): number | undefined {
  if (/^(\]|chan)$/.test(tokens[keyword - 1].text)) return undefined;
  for (let i = keyword + 1; i < tokens.length; i = closerOf(tokens, i) + 1) {
    const { text, line } = tokens[i];
    if (line > tokens[i - 1].line || /^[=,;:)\]}]$/.test(text)) return undefined;
    if (text === "{" && !/^(struct|interface)$/.test(tokens[i - 1].text)) return i;
  }
  return undefined;
}
