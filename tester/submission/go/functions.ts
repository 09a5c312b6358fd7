/** Lists the functions of a Go file, with the names that they have in a WebAssembly module. */
import { posix } from "node:path";
import type { Branch } from "../../engine/realm/program";
import type { Outline } from "./outline";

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
export function functionsIn({ name: file, functions }: Outline): GoFunction[] {
  return functions.flatMap(({ name: fullName, lines }) => {
    const name = fullName.split(".").at(-1)!;
    const declared = `submission/${posix.dirname(file)}.${fullName}`.replace(/[^\w.]/gu, "_");
    return lines.map((line, i): GoFunction => {
      const branch: Branch = { kind: "function", name, file, line, decidedAt: line, lines: i === 0 ? [line] : [] };
      return { symbol: i === 0 ? declared : `${declared}.func${i}`, branch: { ...branch, moreLines: [line] } };
    });
  });
}
