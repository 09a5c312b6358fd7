/**
 * Freezes a JavaScript context, so that many servers and clerks can share it without passing anything to each other
 * through it. Sharing one context is much cheaper than creating one for each boot.
 *
 * A write to a built-in then fails the run, even if `try` or a promise's handler hides the error. The tester repeats
 * such a run in separate contexts, where the write works.
 */
import { apply, regExpExec, getOwnPropertyDescriptor, inherits, own, put, TypeErrorBuiltin } from "./builtins";
import { loadInspect } from "./format";
import { reportViolation } from "./thrown";

/** The properties of `RegExp` that describe the context's latest match. Freezing doesn't stop them from changing. */
const LAST_MATCH = /^(\$.|input|lastMatch|lastParen|leftContext|rightContext)$/;

/**
 * Returns values that lead to built-ins which no global leads to, such as prototypes and a stack's accessors.
 *
 * A new version of Node may add such a prototype, which must then be listed here. A test finds them by calling every
 * built-in function.
 */
function captureUnlisted(): unknown[] {
  const wrapper = Iterator.from({ next: Object });
  return [
    [].values(),
    new Map().values(),
    new Set().values(),
    ""[Symbol.iterator](),
    "".matchAll(/./g),
    function* () {},
    async function () {},
    async function* () {},
    new Error(),
    wrapper,
    wrapper.drop(0),
  ];
}

/** Returns every object that can be reached from the roots through prototypes, values and accessors. */
function captureReachable(roots: unknown[]): Set<object> {
  const found = new Set<unknown>(roots);
  for (const each of found) {
    if (Object(each) !== each) {
      found.delete(each);
      continue;
    }
    found.add(Object.getPrototypeOf(each));
    for (const key of Reflect.ownKeys(each as object)) {
      const property = Object.getOwnPropertyDescriptor(each, key) as Record<string, unknown>;
      found.add(property["value"]).add(property["get"]).add(property["set"]);
    }
  }
  return found as Set<object>;
}

function refuseLastMatch(): never {
  throw new TypeErrorBuiltin("a shared context has no last match");
}

/** Lets `this.name = …` work in an error's constructor. A frozen property of a prototype would forbid that. */
function installOverridable(prototype: object, name: string): void {
  const value = (prototype as Record<string, unknown>)[name];
  Object.defineProperty(prototype, name, {
    get: () => value,
    set(this: object, assigned: unknown) {
      put(this, name, assigned);
    },
  });
}

/** Freezes everything that the roots lead to. */
export function installFrozen(roots: unknown[]): void {
  for (const each of captureReachable(roots)) Object.freeze(each);
}

let isFrozen = false;

const TypeErrorPrototype = TypeError.prototype;
const BUILTIN_WRITE_MESSAGE = "this server may have tried to change a built-in";

/** Matches the messages of the errors that freezing can cause. */
const DUE_TO_FREEZING = /read.only|extensible|configurable|(define|delete) property|frozen|sealed|on proxy|last match/;

function mayBeDueToFreezing(error: unknown): boolean {
  if (typeof error !== "object" || error === null || !inherits(error, TypeErrorPrototype)) return false;
  const descriptor = getOwnPropertyDescriptor(error, "message");
  const message: unknown = descriptor && own(descriptor, "value");
  return typeof message === "string" && regExpExec(DUE_TO_FREEZING, message) !== null;
}

/**
 * Called with each error that the submission is about to catch. Fails the run if freezing may have caused the error,
 * and returns the error.
 */
export function noteCaught(error: unknown): unknown {
  if (isFrozen && mayBeDueToFreezing(error)) reportViolation(BUILTIN_WRITE_MESSAGE);
  return error;
}

type Builtin = (this: unknown, ...args: unknown[]) => unknown;

/** Watches the built-ins that hide a failed write. The compiler does the same for `try` statements. */
function installRefusalChecks(): void {
  const [reflect, promises] = [Reflect, Promise.prototype] as unknown as Record<string, Builtin>[];
  for (const name of ["set", "defineProperty", "deleteProperty", "setPrototypeOf"]) {
    const write = reflect[name];
    reflect[name] = (...args) => {
      const isDone = apply(write, undefined, args);
      if (!isDone) reportViolation(BUILTIN_WRITE_MESSAGE);
      return isDone;
    };
  }
  // `catch`, `finally` and the methods that combine promises all call `then`.
  const { then } = promises;
  promises["then"] = function (onValue, onError) {
    const onErrorChecked = (error: unknown): unknown => (onError as Builtin)(noteCaught(error));
    return apply(then, this, [onValue, typeof onError === "function" ? onErrorChecked : onError]);
  };
}

/** Call it after the submission's script, and before any node boots. */
export function installFreeze(): void {
  isFrozen = true;
  // A node could otherwise leave the library half loaded, by overflowing the stack.
  loadInspect();
  for (const name of Object.getOwnPropertyNames(RegExp))
    if (LAST_MATCH.test(name)) Object.defineProperty(RegExp, name, { get: refuseLastMatch, set: refuseLastMatch });
  for (const { prototype } of [
    Error,
    AggregateError,
    EvalError,
    RangeError,
    ReferenceError,
    SuppressedError,
    SyntaxError,
    TypeError,
    URIError,
  ])
    for (const name of ["name", "message"]) installOverridable(prototype, name);
  installRefusalChecks();
  installFrozen([globalThis, ...captureUnlisted()]);
}
