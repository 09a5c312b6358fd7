/** Distinguishes fault injectors (Jepsen's "nemesis") from clients. */
import { keyValueWords } from "./key-value";
import { registerWords } from "./register";

const FUNCTIONS: ReadonlySet<string | undefined> = new Set([...keyValueWords.functions, ...registerWords.functions]);

/**
 * Returns whether a process injects faults. Jepsen numbers its clients and names its fault injectors. Other tools name their
 * clients too, so a process that reads or writes counts as a client unless it is called nemesis.
 * @param process in its canonical form: `3`, `:nemesis`, `"nemesis"`
 */
export function isNemesis(process: string, f: string | undefined): boolean {
  return /^"?:?nemesis"?$/i.test(process) || (process.startsWith(":") && !FUNCTIONS.has(f));
}
