/**
 * Validates the arguments of `scenario`, `law`, `lab` and `service`, because a course's files may run without a type
 * check.
 */
import { UsageError } from "../base/usage-error";
import { didYouMean } from "../engine/runtime/near-name";

/** A check on one field's value. `wanted` describes a valid value, for error messages. */
export interface FieldRule {
  wanted: string;
  fits(value: unknown): boolean;
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export const TEXT: FieldRule = { wanted: "a string", fits: (value) => typeof value === "string" };
export const TITLE: FieldRule = {
  wanted: "a non-empty string",
  fits: (value) => typeof value === "string" && value.trim() !== "",
};
export const OBJECT: FieldRule = { wanted: "an object", fits: isObject };
export const FUNCTION: FieldRule = { wanted: "a function", fits: (value) => typeof value === "function" };
export const FLAG: FieldRule = { wanted: "true or false", fits: (value) => typeof value === "boolean" };

export const COUNT: FieldRule = {
  wanted: "a whole number of at least 1",
  fits: (value) => Number.isSafeInteger(value) && (value as number) >= 1,
};

/** A name that is valid in a replay token. */
export const NAME = matching(/^[a-z0-9-]+$/, "made of lowercase letters, digits and hyphens");

export function matching(form: RegExp, wanted: string): FieldRule {
  return { wanted, fits: (value) => typeof value === "string" && form.test(value) };
}

export function oneOf(values: readonly string[]): FieldRule {
  const wanted = `one of ${values.map((value) => JSON.stringify(value)).join(", ")}`;
  return { wanted, fits: (value) => values.includes(value as string) };
}

export function optional({ wanted, fits }: FieldRule): FieldRule {
  return { wanted, fits: (value) => value === undefined || fits(value) };
}

export function listField(wanted: string, fits: FieldRule["fits"]): FieldRule {
  return { wanted: `a list of ${wanted}`, fits: (value) => Array.isArray(value) && value.every(fits) };
}

/** Returns the rule for an object whose values all pass a test. */
export function recordField(wanted: string, fits: FieldRule["fits"]): FieldRule {
  return { wanted, fits: (value) => isObject(value) && Object.values(value).every(fits) };
}

export const TRUE_OR_OMITTED = optional({ wanted: "true or omitted", fits: (value) => value === true });

/** Whether a value is 0, 1, 2 and so on. */
export function isWholeNumber(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function formatValue(value: unknown): string {
  if (value === undefined) return "missing";
  if (typeof value === "function") return "a function";
  if (isObject(value)) return "an object";
  if (Array.isArray(value)) return `[${value.map(formatValue).join(", ")}]`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

/**
 * Throws a UsageError if the value breaks the rule. `owner` names the definition in the message: `the lab "leases"`.
 */
export function checkValue(
  owner: string,
  name: string,
  value: unknown,
  { wanted: expectation, fits }: FieldRule,
): void {
  if (!fits(value)) throw new UsageError(`In ${owner}, ${name} must be ${expectation}, but is ${formatValue(value)}.`);
}

export function checkFields(owner: string, given: unknown, rules: Readonly<Record<string, FieldRule>>): void {
  checkValue(owner, "the definition", given, OBJECT);
  for (const [name, rule] of Object.entries(rules)) {
    checkValue(owner, name, (given as Record<string, unknown>)[name], rule);
  }
}

/** Rejects a misspelled field, which would otherwise be silently ignored. */
export function checkNames(owner: string, noun: string, given: unknown, known: readonly string[]): void {
  const unknownName = Object.keys(isObject(given) ? given : {}).find((name) => !known.includes(name));
  if (unknownName === undefined) return;
  throw new UsageError(`In ${owner}, "${unknownName}" isn't a ${noun}${didYouMean(unknownName, known) || "."}`);
}

/** Checks all fields of a definition, and rejects unknown ones. */
export function checkDefinition(owner: string, given: unknown, rules: Readonly<Record<string, FieldRule>>): void {
  checkNames(owner, "known field", given, Object.keys(rules));
  checkFields(owner, given, rules);
}
