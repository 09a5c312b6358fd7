/** Makes locale-dependent built-ins default to en-US and UTC, instead of the host's locale and time zone. */
import { apply, put } from "./builtins";

const LOCALE = "en-US";
const ZONE = "UTC";

type LocaleMethod = (this: unknown, ...args: unknown[]) => unknown;

/** Wraps the method `prototype[name]`. `fillDefaults` fills in the arguments that a caller omits. */
function installWithDefaults(prototype: object, name: string, fillDefaults: (args: unknown[]) => unknown[]): void {
  const members = prototype as Record<string, LocaleMethod>;
  const original = members[name]!;
  const { [name]: replacement } = {
    [name](this: unknown, ...args: unknown[]): unknown {
      return apply(original, this, fillDefaults(args));
    },
  };
  members[name] = replacement!;
}

/** Sets `args[at]` to `fallback` if it is missing, and returns `args`. */
function fillArgument(args: unknown[], at: number, fallback: unknown): unknown[] {
  while (args.length < at) put(args, args.length, undefined);
  if (args.length === at || args[at] === undefined) put(args, at, fallback);
  return args;
}

const localeFirst = (args: unknown[]): unknown[] => fillArgument(args, 0, LOCALE);
const localeSecond = (args: unknown[]): unknown[] => fillArgument(args, 1, LOCALE);

function addTimeZone(args: unknown[]): unknown[] {
  const options = args.length > 1 ? (args[1] as { timeZone?: string } | undefined) : undefined;
  put(fillArgument(args, 0, LOCALE), 1, { __proto__: null, ...options, timeZone: options?.timeZone ?? ZONE });
  return args;
}

export function installLocale(): void {
  for (const name of ["toLocaleString", "toLocaleDateString", "toLocaleTimeString"]) {
    installWithDefaults(Date.prototype, name, addTimeZone);
  }
  installWithDefaults(Number.prototype, "toLocaleString", localeFirst);
  installWithDefaults(BigInt.prototype, "toLocaleString", localeFirst);
  installWithDefaults(String.prototype, "toLocaleLowerCase", localeFirst);
  installWithDefaults(String.prototype, "toLocaleUpperCase", localeFirst);
  installWithDefaults(String.prototype, "localeCompare", localeSecond);
  installWithDefaults(Array.prototype, "toLocaleString", localeFirst);
  installWithDefaults(Object.getPrototypeOf(Uint8Array.prototype) as object, "toLocaleString", localeFirst);
}
