/** Makes locale-dependent built-ins default to en-US and UTC, instead of the host's locale and time zone. */
import { apply, put } from "./builtins";

const LOCALE = "en-US";
const ZONE = "UTC";

type LocaleMethod = (this: unknown, ...args: unknown[]) => unknown;

/** Wraps the method `prototype[name]`. `fillDefaults` fills in the arguments that a caller omits. */
function installCompleted(prototype: object, name: string, completed: (args: unknown[]) => unknown[]): void {
  const members = prototype as Record<string, LocaleMethod>;
  const original = members[name]!;
  const { [name]: replacement } = {
    [name](this: unknown, ...args: unknown[]): unknown {
      return apply(original, this, completed(args));
    },
  };
  members[name] = replacement!;
}

/** Sets `args[at]` to `fallback` if it is missing, and returns `args`. */
function filledIn(args: unknown[], at: number, fallback: unknown): unknown[] {
  while (args.length < at) put(args, args.length, undefined);
  if (args.length === at || args[at] === undefined) put(args, at, fallback);
  return args;
}

const localeFirst = (args: unknown[]): unknown[] => filledIn(args, 0, LOCALE);
const localeSecond = (args: unknown[]): unknown[] => filledIn(args, 1, LOCALE);

function addTimeZone(args: unknown[]): unknown[] {
  const options = args.length > 1 ? (args[1] as { timeZone?: string } | undefined) : undefined;
  put(filledIn(args, 0, LOCALE), 1, { __proto__: null, ...options, timeZone: options?.timeZone ?? ZONE });
  return args;
}

export function installLocale(): void {
  for (const name of ["toLocaleString", "toLocaleDateString", "toLocaleTimeString"]) {
    installCompleted(Date.prototype, name, addTimeZone);
  }
  installCompleted(Number.prototype, "toLocaleString", localeFirst);
  installCompleted(BigInt.prototype, "toLocaleString", localeFirst);
  installCompleted(String.prototype, "toLocaleLowerCase", localeFirst);
  installCompleted(String.prototype, "toLocaleUpperCase", localeFirst);
  installCompleted(String.prototype, "localeCompare", localeSecond);
  installCompleted(Array.prototype, "toLocaleString", localeFirst);
  installCompleted(Object.getPrototypeOf(Uint8Array.prototype) as object, "toLocaleString", localeFirst);
}
