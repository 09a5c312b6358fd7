/** Keeps an option that only Node has from being ignored in silence. Types miss it if the options are in a variable. */
import { keys, TypeErrorBuiltin } from "./builtins";

/** @throws TypeError if `options` is an object that gives this option a value other than undefined or false */
export function refuseOption(caller: string, options: unknown, name: string): void {
  if (typeof options !== "object" || options === null) return;
  const value = (options as Record<string, unknown>)[name];
  if (value !== undefined && value !== false) throw lacksOption(caller, name);
}

/** Like {@link refuseOption}, for every option that isn't listed. */
export function refuseOtherOptions(caller: string, options: unknown, allowed: readonly string[]): void {
  const names = typeof options === "object" && options !== null ? keys(options) : [];
  for (let i = 0; i < names.length; i++) {
    let isAllowed = false;
    for (let j = 0; j < allowed.length; j++) isAllowed ||= allowed[j] === names[i];
    if (!isAllowed) refuseOption(caller, options, names[i]!);
  }
}

export function lacksOption(caller: string, name: string): TypeError {
  return new TypeErrorBuiltin(`In the tester, ${caller} lacks the option ${name}: leave it out`);
}
