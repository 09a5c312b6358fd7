/**
 * In the original course, all clients share one process, so a global counter gives each a unique id. Here each client has its own
 * globals. The build therefore finds such counters, and each client starts them at a different value (inside/realm/node.go).
 */
import type { Token } from "../tokens";

const CONSTRUCTOR = /^Make(Clerk|Lock|ShardCtrler)$/;

/** Matches `name++`, `name += 1`, `name.Add(1)` or `atomic.AddInt64(&name, 1)`, with spaces between the tokens. */
const INCREMENT = /(?<=[^.] )(\w+) (?:\+ ?\+|\+ ?= 1|\. Add \( 1 \))|\. Add(?:Int|Uint)\d+ \( & (\w+) , 1 \)/g;

/**
 * Returns code to append to a file that creates clients. The code registers the globals that the file increments.
 * @param globals the package-level names of the file's package
 */
export function announcedCounters(tokens: readonly Token[], globals: ReadonlySet<string>): string {
  if (!tokens.some(({ text }, i) => CONSTRUCTOR.test(text) && tokens[i - 1]?.text === "func")) return "";
  const code = tokens.map(({ text }) => (/^["`]/.test(text) ? '""' : text)).join(" ");
  const counted = [...code.matchAll(INCREMENT)].map(([, plain, atomic]) => plain ?? atomic);
  // Skip names that are also declared locally: the global of that name may be a function, a type or a constant.
  const isVariable = (name: string): boolean =>
    globals.has(name) && !code.includes(` ${name} : =`) && !code.includes(` ${name} :=`);
  const names = [...new Set(counted)].filter(isVariable);
  return names.map((name) => `\nfunc init() { raftlabCounter(&${name}) }\n`).join("");
}
