/** Tells the processes that inject faults from clients. */
import { keyValueWords } from "./key-value";
import { registerWords } from "./register";

const FUNCTIONS: ReadonlySet<string | undefined> = new Set([...keyValueWords.functions, ...registerWords.functions]);

/**
 * Jepsen numbers its clients, and gives a name to a process that injects faults. Other tools name their clients too, so a
 * process that reads or writes is a client unless its name is nemesis.
 *
 * @param process as it is spelled: `3`, `:nemesis`, `"nemesis"`
 */
export function isNemesis(process: string, f: string | undefined): boolean {
  return /^"?:?nemesis"?$/i.test(process) || (process.startsWith(":") && !FUNCTIONS.has(f));
}
