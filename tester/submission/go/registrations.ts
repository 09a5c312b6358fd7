/** Shares the types registered with gob. In the Go course, servers and clerks share a process, but here they don't. */
import { closerOf } from "./declarations";
import { importsOf, type Token } from "./tokens";

/** Matches `Op{}`, `&raft.Entry{}`, `new(Op)`, `(*Op)(nil)` or `Err("")`, with spaces between the tokens. */
const EMPTY_VALUE =
  /^(?:(?:& )?([^()]+) \{ \}|new \( ([^()]+) \)|\( (\* [^()]+) \) \( nil \)|([^(){}]+) \( (?:0|"") \))$/;

const PREDECLARED = /^(u?int\d*|float\d+|string|bool|byte|rune|any|map|struct|interface|\d+|[[\]{}*.])$/;

/**
 * Returns code to append to a file. At startup, the code announces the types that the file registers.
 * @param types the package-level names; the appended code can't refer to a type declared inside a function
 */
export function expectedTypes(tokens: readonly Token[], types: ReadonlySet<string>): string {
  const packages = importsOf(tokens).flatMap((path) => [
    tokens[tokens.indexOf(path) - 1].text,
    path.text.slice(1, -1).split("/").at(-1),
  ]);
  const isGlobal = (word: string, i: number, words: readonly string[]): boolean =>
    words[i + 1] === "." ? packages.includes(word) : words[i - 1] === "." || PREDECLARED.test(word) || types.has(word);
  const values = registeredIn(tokens).filter((value) => {
    const type = EMPTY_VALUE.exec(value)?.slice(1).find(Boolean);
    return type?.split(" ").every(isGlobal);
  });
  return values.length === 0 ? "" : `\nfunc init() { raftlabExpect(${values.join(", ")}) }\n`;
}

/** Returns the last argument of each call of Register and RegisterName. */
function registeredIn(tokens: readonly Token[]): string[] {
  return tokens.flatMap((_, i) => {
    const call = tokens.slice(i, i + 4).map(({ text }) => text);
    if (!/^(lab)?gob$/.test(call[0]) || !/^\.Register(Name)?\($/.test(call.slice(1).join(""))) return [];
    const words = tokens.slice(i + 4, closerOf(tokens, i + 3)).map(({ text }) => text);
    return words.slice(call[2] === "Register" ? 0 : words.indexOf(",") + 1).join(" ");
  });
}
