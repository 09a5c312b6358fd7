/** Implements the assertions about exceptions and rejections. */
import { failure, show, type AssertionMessage } from "./assertion-error";
import { isDeepStrictEqual, isObject } from "./deep-equal";
import { wrongType } from "./errors";

/** The value that was thrown, in a box because it may be `undefined`. */
type Caught = { error: unknown } | undefined;

type Expectation = [expected?: unknown, message?: AssertionMessage];

function catchError(work: () => unknown): Caught {
  if (typeof work !== "function") throw wrongType("fn", "a function");
  try {
    work();
    return undefined;
  } catch (error) {
    return { error };
  }
}

type Pending = PromiseLike<unknown> | (() => PromiseLike<unknown>);

function catchRejection(work: Pending): PromiseLike<Caught> {
  const promise = typeof work === "function" ? work() : work;
  if (typeof promise?.then !== "function") throw wrongType("promiseFn", "a promise, or a function that returns one");
  return promise.then(
    () => undefined,
    (error: unknown) => ({ error }),
  );
}

function hasFields(error: unknown, expected: Record<string, unknown>): boolean {
  const keys = [...Object.keys(expected), ...(expected instanceof Error ? ["name", "message"] : [])];
  const isLike = (found: unknown, expectedValue: unknown): boolean =>
    typeof found === "string" && expectedValue instanceof RegExp
      ? expectedValue.test(found)
      : isDeepStrictEqual(found, expectedValue);
  return isObject(error) && keys.every((key) => key in error && isLike(error[key], expected[key]));
}

/** @param expected a pattern, an object with some of the error's fields, a class, a predicate, or nothing */
function matches(error: unknown, expected: unknown): boolean {
  if (expected instanceof RegExp) return expected.test(String(error));
  if (isObject(expected)) return hasFields(error, expected);
  if (typeof expected !== "function") return true;
  if (expected.prototype !== undefined && error instanceof expected) return true;
  return !(expected.prototype instanceof Error) && Reflect.apply(expected, {}, [error]) === true;
}

/** A string in place of the expected error is the message. */
function normalizeExpectation([expected, message]: Expectation): Expectation {
  return typeof expected === "string" ? [undefined, expected] : [expected, message];
}

function requireError(operator: string, caught: Caught, expectation: Expectation): void {
  const [expected, message] = normalizeExpectation(expectation);
  const details = { actual: caught?.error, expected, operator };
  if (caught === undefined) throw failure(message, "Expected an error, but there was none", details);
  if (!matches(caught.error, expected))
    throw failure(message, `Expected ${show(caught.error)} to match ${show(expected)}`, details);
}

function forbidError(operator: string, caught: Caught, expectation: Expectation): void {
  if (caught === undefined) return;
  const [expected, message] = normalizeExpectation(expectation);
  const actual = caught.error;
  if (!matches(actual, expected)) throw actual;
  throw failure(message, `Expected no error, but got ${show(actual)}`, { actual, expected, operator });
}

export const errorAssertions = {
  throws: (work: () => unknown, ...rest: Expectation): void => requireError("throws", catchError(work), rest),
  doesNotThrow: (work: () => unknown, ...rest: Expectation): void =>
    forbidError("doesNotThrow", catchError(work), rest),
  rejects: async (work: Pending, ...rest: Expectation): Promise<void> =>
    requireError("rejects", await catchRejection(work), rest),
  doesNotReject: async (work: Pending, ...rest: Expectation): Promise<void> =>
    forbidError("doesNotReject", await catchRejection(work), rest),
};
