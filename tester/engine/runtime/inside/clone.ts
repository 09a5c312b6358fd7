/**
 * Implements `structuredClone`, which a bare realm lacks. It supports the language's built-in types and cyclic
 * references.
 */
import { ErrorBuiltin, hasOwn, hide, install, isArray, keys, kindOf, mapGet, mapSet, put, realm } from "./builtins";
import { regExpExec, MapBuiltin, setAdd, SetBuiltin, StringBuiltin, timeOf, uncurry } from "./builtins";
import { refuseOption } from "./options";
import { BytesBuiltin, elementsOf, isView, byteRangeOf, sizeOfBuffer, typedArrayName } from "./views";

const ObjectBuiltin = Object;
const DateBuiltin = Date;
const RegExpBuiltin = RegExp;
const BufferBuiltin = ArrayBuffer;
const DataViewBuiltin = DataView;

const forEachOfMap = uncurry<(map: object, each: (value: unknown, key: unknown) => void) => void>(
  Map.prototype.forEach,
);
const forEachOfSet = uncurry<(set: object, each: (value: unknown) => void) => void>(Set.prototype.forEach);

type Unbox = (box: object) => unknown;
type NewError = new (message: string) => Error;
type NewView = new (buffer: ArrayBuffer, offset: number, elements: number) => ArrayBufferView;

// These tables are parallel arrays, because a new realm creates arrays four times as fast as objects.
const BOX_NAMES = ["Number", "String", "Boolean", "BigInt"];
const UNBOXED: readonly Unbox[] = [
  uncurry(Number.prototype.valueOf),
  uncurry(String.prototype.valueOf),
  uncurry(Boolean.prototype.valueOf),
  uncurry(BigInt.prototype.valueOf),
];
const ERROR_NAMES = ["EvalError", "RangeError", "ReferenceError", "SyntaxError", "TypeError", "URIError"];
const ERRORS: readonly NewError[] = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
const VIEW_NAMES = [
  "Int8Array",
  "Uint8Array",
  "Uint8ClampedArray",
  "Int16Array",
  "Uint16Array",
  "Int32Array",
  "Uint32Array",
  "Float32Array",
  "Float64Array",
  "BigInt64Array",
  "BigUint64Array",
  "Float16Array",
];
const VIEWS: readonly (NewView | undefined)[] = [
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  Uint16Array,
  Int32Array,
  Uint32Array,
  Float32Array,
  Float64Array,
  BigInt64Array,
  BigUint64Array,
  (globalThis as { Float16Array?: NewView }).Float16Array, // some browsers lack it
];

/**
 * The tags of built-ins that can't be cloned. An object with a tag of the submission's own is cloned like any other.
 */
const UNCLONEABLE = /^(Promise|WeakMap|WeakSet|Symbol|Arguments|(Async)?Generator|.+ Iterator|Iterator Helper)$/;

function findByName<T>(name: unknown, names: readonly string[], values: readonly T[]): T | undefined {
  for (let i = 0; i < names.length; i++) if (names[i] === name) return values[i];
  return undefined;
}

type Clones = Map<object, unknown>;

function throwCloneError(what: string): never {
  const error = new ErrorBuiltin(`${what} could not be cloned`);
  put(error, "name", "DataCloneError");
  throw error;
}

function remember<T>(copies: Clones, original: object, copy: T): T {
  mapSet(copies, original, copy);
  return copy;
}

function cloneMembers(from: object, to: object, copies: Clones): void {
  const names = keys(from);
  for (let i = 0; i < names.length; i++) {
    const name = names[i]!;
    put(to, name, clone((from as Record<string, unknown>)[name], copies));
  }
}

function cloneArray(from: unknown[], copies: Clones): unknown[] {
  const to = remember<unknown[]>(copies, from, []);
  to.length = from.length;
  cloneMembers(from, to, copies);
  return to;
}

/**
 * Clones a Map. It lists the entries first, because cloning one may run a getter of the submission that changes the
 * Map.
 */
function cloneMap(from: object, copies: Clones): Map<unknown, unknown> {
  const to = remember(copies, from, new MapBuiltin<unknown, unknown>());
  const found: unknown[] = [];
  forEachOfMap(from, (value, key) => {
    put(found, found.length, key);
    put(found, found.length, value);
  });
  for (let i = 0; i < found.length; i += 2) mapSet(to, clone(found[i], copies), clone(found[i + 1], copies));
  return to;
}

function cloneSet(from: object, copies: Clones): Set<unknown> {
  const to = remember(copies, from, new SetBuiltin<unknown>());
  const found: unknown[] = [];
  forEachOfSet(from, (value) => put(found, found.length, value));
  for (let i = 0; i < found.length; i++) setAdd(to, clone(found[i], copies));
  return to;
}

function cloneBuffer(from: object, copies: Clones): ArrayBuffer {
  const size = sizeOfBuffer(from) ?? throwCloneError("an object that only claims to be an ArrayBuffer");
  const to = remember(copies, from, new BufferBuiltin(size));
  const source = new BytesBuiltin(from as ArrayBuffer);
  const target = new BytesBuiltin(to);
  for (let i = 0; i < size; i++) target[i] = source[i]!;
  return to;
}

function cloneView(from: ArrayBufferView, copies: Clones): unknown {
  const { buffer, offset, bytes } = byteRangeOf(from);
  const copy = clone(buffer, copies) as ArrayBuffer;
  const name = typedArrayName(from);
  if (name === undefined) return remember(copies, from, new DataViewBuiltin(copy, offset, bytes));
  const View = findByName(name, VIEW_NAMES, VIEWS) ?? throwCloneError(`a ${name}`);
  return remember(copies, from, new View(copy, offset, elementsOf(from)));
}

function cloneError(from: object, copies: Clones): Error {
  const { name, message, stack } = from as { name?: unknown; message?: unknown; stack?: unknown };
  const ErrorClass = findByName(name, ERROR_NAMES, ERRORS) ?? ErrorBuiltin;
  const to = remember(copies, from, new ErrorClass(message as string));
  if (typeof stack === "string") hide(to, "stack", stack);
  if (hasOwn(from, "cause")) hide(to, "cause", clone((from as { cause?: unknown }).cause, copies));
  return to;
}

function cloneObject(from: object, copies: Clones): unknown {
  if (isArray(from)) return cloneArray(from, copies);
  if (isView(from)) return cloneView(from, copies);
  const kind = kindOf(from);
  switch (kind) {
    case "Map":
      return cloneMap(from, copies);
    case "Set":
      return cloneSet(from, copies);
    case "Error":
      return cloneError(from, copies);
    case "Date":
      return remember(copies, from, new DateBuiltin(timeOf(from)));
    case "RegExp":
      return remember(copies, from, new RegExpBuiltin(from as RegExp));
    case "ArrayBuffer":
      return cloneBuffer(from, copies);
    default: {
      const unboxed = findByName(kind, BOX_NAMES, UNBOXED);
      if (unboxed !== undefined) return remember(copies, from, ObjectBuiltin(unboxed(from)) as unknown);
      if (kind !== "Object" && regExpExec(UNCLONEABLE, kind) !== null) throwCloneError(`a ${kind}`);
      const to = remember(copies, from, {});
      cloneMembers(from, to, copies);
      return to;
    }
  }
}

function clone(value: unknown, copies: Clones): unknown {
  if (typeof value === "function") {
    const { name } = value as { name?: unknown };
    throwCloneError(typeof name === "string" && name !== "" ? `function ${name}` : "a function");
  }
  if (typeof value === "symbol") throwCloneError(StringBuiltin(value));
  if (typeof value !== "object" || value === null) return value;
  // A copy is never `undefined`, so `??` is safe here.
  return mapGet(copies, value) ?? cloneObject(value, copies);
}

export function installClone(): void {
  const structuredClone = (value: unknown, options?: unknown): unknown => {
    refuseOption("structuredClone", options, "transfer");
    return clone(value, new MapBuiltin<object, object>());
  };
  install(realm, "structuredClone", structuredClone);
}
