/**
 * Implements `node:assert` and `node:assert/strict`.
 *
 * The package `assert` depends on a copy of `util`, which every boot would load.
 */
import { errorAssertions } from "./assert-throws";
import { AssertionError, failure, show, type AssertionMessage } from "./assertion-error";
import { isDeepEqual, isDeepStrictEqual, isLooselyEqual } from "./deep-equal";
import { wrongType } from "./errors";

type Relation = (actual: unknown, expected: unknown) => boolean;
type Assertion = (actual: unknown, expected: unknown, message?: AssertionMessage) => void;

function assertion(operator: string, relationText: string, holds: Relation): Assertion {
  return (actual, expected, message) => {
    if (!holds(actual, expected))
      throw failure(message, `Expected ${show(actual)} ${relationText} ${show(expected)}`, {
        actual,
        expected,
        operator,
      });
  };
}

function not(holds: Relation): Relation {
  return (actual, expected) => !holds(actual, expected);
}

/** Returns undefined for a value that isn't a string, which fails both `match` and `doesNotMatch`. */
function matches(text: unknown, pattern: unknown): boolean | undefined {
  if (!(pattern instanceof RegExp)) throw wrongType("regexp", "a RegExp");
  return typeof text === "string" ? pattern.test(text) : undefined;
}

function ok(actual: unknown, message?: AssertionMessage): void {
  if (!actual)
    throw failure(message, `The asserted condition is ${show(actual)}`, { actual, expected: true, operator: "==" });
}

function fail(message?: AssertionMessage): never {
  throw failure(message, "Failed", { operator: "fail" });
}

function ifError(actual: unknown): void {
  if (actual === undefined || actual === null) return;
  throw failure(undefined, `Expected no error, but got ${show(actual)}`, {
    actual,
    expected: null,
    operator: "ifError",
  });
}

export const strict: typeof ok = (actual, message) => ok(actual, message);

export const assert = Object.assign(ok, errorAssertions, {
  AssertionError,
  strict,
  ok,
  fail,
  ifError,
  equal: assertion("==", "to loosely equal", isLooselyEqual),
  notEqual: assertion("!=", "not to loosely equal", not(isLooselyEqual)),
  strictEqual: assertion("strictEqual", "to be", Object.is),
  notStrictEqual: assertion("notStrictEqual", "not to be", not(Object.is)),
  deepEqual: assertion("deepEqual", "to loosely equal", isDeepEqual),
  notDeepEqual: assertion("notDeepEqual", "not to loosely equal", not(isDeepEqual)),
  deepStrictEqual: assertion("deepStrictEqual", "to equal", isDeepStrictEqual),
  notDeepStrictEqual: assertion("notDeepStrictEqual", "not to equal", not(isDeepStrictEqual)),
  match: assertion("match", "to match", (text, pattern) => matches(text, pattern) === true),
  doesNotMatch: assertion(
    "doesNotMatch",
    "to be a string without",
    (text, pattern) => matches(text, pattern) === false,
  ),
});

Object.assign(strict, assert, {
  equal: assert.strictEqual,
  notEqual: assert.notStrictEqual,
  deepEqual: assert.deepStrictEqual,
  notDeepEqual: assert.notDeepStrictEqual,
});
