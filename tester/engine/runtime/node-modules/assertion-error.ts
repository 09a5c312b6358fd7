/** The error of a failed assertion. It has Node's fields, but its default message is one line instead of a diff. */

/** The bundler replaces the call to `require` with the package's code, which then loads only if an assertion fails. */
declare const require: (name: "object-inspect") => typeof import("object-inspect");

/** The maximum length of a value in a message, in characters. */
const VALUE_MAX = 200;

export function show(value: unknown): string {
  const text = require("object-inspect")(value);
  return text.length <= VALUE_MAX ? text : `${text.slice(0, VALUE_MAX)}…`;
}

export type AssertionMessage = string | Error | undefined;

interface AssertionDetails {
  actual?: unknown;
  expected?: unknown;
  operator?: string;
}

export class AssertionError extends Error {
  readonly code = "ERR_ASSERTION";
  declare generatedMessage: boolean;

  constructor({ message, actual, expected, operator }: AssertionDetails & { message?: string }) {
    super(message ?? `${show(actual)} ${operator} ${show(expected)}`);
    Object.assign(this, { generatedMessage: message === undefined, actual, expected, operator });
  }
}
AssertionError.prototype.name = "AssertionError";

/**
 * Returns the error to throw: the caller's own, or one with the caller's message, or else one with the default message.
 */
export function failure(message: AssertionMessage, defaultMessage: string, details: AssertionDetails): Error {
  if (message instanceof Error) return message;
  const error = new AssertionError({ ...details, message: message ?? defaultMessage });
  error.generatedMessage = message === undefined;
  return error;
}
