/**
 * Makes a context immutable, so that its nodes can't leave anything in it for each other.
 *
 * A write to a built-in then throws. The run fails, and the host repeats it in fresh realms, where the write works.
 */
import { put, TypeErrorBuiltin } from "./builtins";
import { loadInspect } from "./console";

/** The properties of `RegExp` that describe the context's latest match. Freezing doesn't stop them from changing. */
const LAST_MATCH = /^(\$.|input|lastMatch|lastParen|leftContext|rightContext)$/;

interface IteratorHelpers {
  from(source: object): { drop(count: number): object };
}

/** Returns values whose prototypes a program can get from syntax or from a call, but not by reading properties. */
function captureUnlisted(): unknown[] {
  const helpers = (globalThis as { Iterator?: IteratorHelpers }).Iterator;
  const wrapper = helpers?.from({ next: Object });
  return [
    [].values(),
    new Map().values(),
    new Set().values(),
    ""[Symbol.iterator](),
    "".matchAll(/./g),
    function* () {},
    async function () {},
    async function* () {},
    wrapper,
    wrapper?.drop(0),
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

/** Lets an error's constructor assign `this.name`. A frozen property of a prototype would forbid that. */
function installOverridable(prototype: object, name: string): void {
  const value = (prototype as Record<string, unknown>)[name];
  Object.defineProperty(prototype, name, {
    get: () => value,
    set(this: object, own: unknown) {
      put(this, name, own);
    },
  });
}

/** A run that fails in a frozen context is repeated elsewhere, so nothing here needs to explain a failure. */
export let isFrozen = false;

/** Call it after the submission's script, and before any node boots. */
export function installFreeze(): void {
  isFrozen = true;
  // A node could otherwise leave the library half loaded, by overflowing the stack.
  loadInspect();
  for (const name of Object.getOwnPropertyNames(RegExp))
    if (LAST_MATCH.test(name)) Object.defineProperty(RegExp, name, { get: refuseLastMatch, set: refuseLastMatch });
  for (const { prototype } of [Error, RangeError, TypeError]) {
    installOverridable(prototype, "name");
    installOverridable(prototype, "message");
  }
  for (const each of captureReachable([globalThis, ...captureUnlisted()])) Object.freeze(each);
}
