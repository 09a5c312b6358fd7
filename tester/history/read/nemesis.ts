/** Distinguishes fault injectors (Jepsen's "nemesis") from clients. */
import { keyValueVocabulary } from "./key-value";
import { registerVocabulary } from "./register";

const FUNCTIONS: ReadonlySet<string | undefined> = new Set([
  ...keyValueVocabulary.functions,
  ...registerVocabulary.functions,
]);

/**
 * Returns whether a process injects faults. In Jepsen, clients have numbers and fault injectors have names. Other tools
 * give clients names too, so a named process that reads or writes counts as a client, unless its name is `nemesis`.
 *
 * @param process in its canonical form: `3`, `:nemesis`, `"nemesis"`
 */
export function isNemesis(process: string, f: string | undefined): boolean {
  return /^"?:?nemesis"?$/i.test(process) || (process.startsWith(":") && !FUNCTIONS.has(f));
}
