/**
 * The language's built-ins, captured before the submission runs.
 *
 * A submission may patch any built-in (`Array.prototype.push = …`), and the kit must not be affected. So once the
 * submission has run, code inside the realm uses these captured versions instead of calling built-ins directly.
 * captured.slow.test.ts enforces this.
 *
 * Methods that look up other methods can't be captured safely, such as `split` (`Symbol.split`) and `then`
 * (`Symbol.species`).
 */

type BuiltinMethod = (this: never, ...args: never[]) => unknown;

/** Converts a method to a function that takes `this` as its first argument. */
export const uncurry = Function.prototype.bind.bind(Function.prototype.call as BuiltinMethod) as <F>(
  method: BuiltinMethod,
) => F;

/** Converts a property's getter to a function that takes the object. Call it only before the submission runs. */
export function captureGetter<F>(prototype: object, name: PropertyKey): F {
  return uncurry<F>(Object.getOwnPropertyDescriptor(prototype, name)!.get as BuiltinMethod);
}

export const indexOf = uncurry<(text: string, what: string, from?: number) => number>(String.prototype.indexOf);
export const slice = uncurry<(text: string, from: number, to?: number) => string>(String.prototype.slice);
export const charCodeAt = uncurry<(text: string, at: number) => number>(String.prototype.charCodeAt);

/** The original `RegExp.prototype.exec`, which keeps working if a submission patches `test` or `exec`. */
export const regExpExec = uncurry<(pattern: RegExp, text: string) => RegExpExecArray | null>(RegExp.prototype.exec);

export const mapGet = uncurry<<K, V>(map: Map<K, V>, key: K) => V | undefined>(Map.prototype.get);
export const mapSet = uncurry<<K, V>(map: Map<K, V>, key: K, value: V) => void>(Map.prototype.set);
export const mapDelete = uncurry<<K>(map: Map<K, unknown>, key: K) => boolean>(Map.prototype.delete);
export const setHas = uncurry<<K>(set: Set<K>, key: K) => boolean>(Set.prototype.has);
export const setAdd = uncurry<<K>(set: Set<K>, key: K) => void>(Set.prototype.add);
export const timeOf = uncurry<(date: object) => number>(Date.prototype.getTime);
export const weakHas = uncurry<(set: WeakSet<object>, key: object) => boolean>(WeakSet.prototype.has);
export const weakAdd = uncurry<(set: WeakSet<object>, key: object) => void>(WeakSet.prototype.add);

export const { parse, stringify } = JSON;
export const { keys, create, defineProperty, getPrototypeOf, getOwnPropertyDescriptor, getOwnPropertyNames, hasOwn } =
  Object;
export const { isArray } = Array;
export const { isFinite, isSafeInteger } = Number;
export const { floor, trunc } = Math;
export const { apply, construct, get, deleteProperty } = Reflect;
export const StringBuiltin = String;
export const NumberBuiltin = Number;
export const ObjectBuiltin = Object;
export const ErrorBuiltin = Error;
export const TypeErrorBuiltin = TypeError;
export const MapBuiltin = Map;
export const SetBuiltin = Set;
export const WeakSetBuiltin = WeakSet;
export const WordsBuiltin = Int32Array;
export const ProxyBuiltin = Proxy;
export const PromiseBuiltin = Promise;
export const ObjectPrototype = Object.prototype;
/** The global object. It is captured because a submission can reassign `globalThis`. */
export const realm = globalThis;

const toStringOf = uncurry<(value: unknown) => string>(Object.prototype.toString);
/** Returns an object's built-in tag, such as `Map`, `Date` or `Object`. An object can fake its tag. */
export const kindOf = (value: object): string => slice(toStringOf(value), 8, -1);

/** Whether `prototype` is in the value's prototype chain. Unlike `instanceof`, this can't be patched. */
export function inherits(value: object, prototype: object): boolean {
  let ancestor = getPrototypeOf(value) as object | null;
  while (ancestor !== null && ancestor !== prototype) ancestor = getPrototypeOf(ancestor) as object | null;
  return ancestor === prototype;
}

/** Returns an own property, or undefined if it is missing. A plain read would fall back to `Object.prototype`. */
export function own<T extends object, K extends keyof T>(holder: T, key: K): T[K] | undefined {
  return hasOwn(holder, key) ? holder[key] : undefined;
}

/**
 * Defines a non-enumerable property, like those of the built-ins. Call it only before the submission runs. To replace
 * an existing property, assign to it instead, which keeps its attributes and is twice as fast.
 */
export function install(holder: object, key: string | symbol, value: unknown): void {
  defineProperty(holder, key, { value, writable: true, enumerable: false, configurable: true });
}

/**
 * An array or a table without a prototype. It inherits no setters, so plain assignment can replace the slow
 * {@link put}.
 */
export interface Bare<T> {
  [at: number | string]: T | undefined;
}

export function bare<T>(): Bare<T> {
  return create(null) as Bare<T>;
}

const enumerableDescriptor = {
  __proto__: null,
  value: undefined as unknown,
  writable: true,
  enumerable: true,
  configurable: true,
};
const hiddenDescriptor = {
  __proto__: null,
  value: undefined as unknown,
  writable: true,
  enumerable: false,
  configurable: true,
};

/** Defines a property or an array element. A plain assignment could trigger a setter on a prototype. */
export function put(holder: object, key: string | number, value: unknown): void {
  enumerableDescriptor.value = value;
  defineProperty(holder, key, enumerableDescriptor as PropertyDescriptor);
  enumerableDescriptor.value = undefined;
}

/** Like {@link put}, but the property isn't enumerable. */
export function hide(holder: object, key: string, value: unknown): void {
  hiddenDescriptor.value = value;
  defineProperty(holder, key, hiddenDescriptor as PropertyDescriptor);
  hiddenDescriptor.value = undefined;
}

/**
 * Awaits a value, which may or may not be a promise, and calls `onFulfilled` or `onRejected` with the outcome.
 *
 * We use `await` because it reads only `constructor` or `then` of the value, which belongs to the submission anyway.
 * Calling `then` directly would also read `Symbol.species`, which the submission may have patched.
 */
export async function follow(
  value: unknown,
  onFulfilled: (value: unknown) => void,
  onRejected: (reason: unknown) => void,
): Promise<void> {
  let settled: unknown;
  try {
    settled = await value;
  } catch (error) {
    return onRejected(error);
  }
  onFulfilled(settled);
}
