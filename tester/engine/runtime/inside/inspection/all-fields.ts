/**
 * Reports all fields of a server as text, with the contents of collections and objects, for the visualization of a run.
 * It never runs the submission's code, such as a getter or a proxy trap, so inspection doesn't change the run.
 */
import { captureGetter, getPrototypeOf, isArray, keys, ObjectPrototype } from "../builtins";
import { mapGet, mapSet, slice, stringify, uncurry, weakAdd, weakHas } from "../builtins";
import { ownDataProperty, isProxy } from "./replica";
import { valueText } from "./value-text";

/** A list stops growing once its text is longer than this. Each level of nesting gets half as much. */
const TEXT_MAX = 600;
/** An array gets less, because it is often a long log that has a picture of its own. */
const ARRAY_MAX = 120;
const NAME_MAX = 60;
/** A longer string shows its start and its end, where appends change it. */
const STRING_START = 12;
const STRING_END = 24;
const DEPTH_MAX = 3;
const FIELDS_MAX = 100;

/** The kit's channel of applied messages. It is compiled with the submission, so only its name identifies it. */
const APPLY_CHANNEL = "ApplyChannel";

type EntryIterator = object;

/** The captured methods of Map or Set. `size` and `entries` throw for any other object. */
interface CollectionMethods {
  name: string;
  prototype: object;
  size(collection: object): number;
  entries(collection: object): EntryIterator;
  next(entries: EntryIterator): { value: [key: unknown, value: unknown] };
}

function captureCollection(name: string, empty: Map<unknown, unknown> | Set<unknown>): CollectionMethods {
  const prototype = getPrototypeOf(empty) as Set<unknown>;
  const { next } = getPrototypeOf(empty.entries()) as { next: () => unknown };
  return {
    name,
    prototype,
    size: captureGetter(prototype, "size"),
    entries: uncurry(prototype.entries),
    next: uncurry(next),
  };
}

const MAP = captureCollection("Map", new Map());
const SET = captureCollection("Set", new Set());
const { isView } = ArrayBuffer;

/** The objects whose fields are listed one by one. A reference to one of them shows only its class. */
const ownerObjects = new WeakSet<object>();

const isReadable = (value: unknown): value is object => typeof value === "object" && value !== null && !isProxy(value);

/** Whether a value is a peer, the persister or the channel of applied messages, judging by its method or its class. */
function isKitObject(value: unknown): boolean {
  if (!isReadable(value)) return false;
  const method =
    ownDataProperty(value, "call") ?? ownDataProperty(value, "readRaftState") ?? ownDataProperty(value, "send");
  return getPrototypeOf(value) === ObjectPrototype
    ? typeof method?.value === "function"
    : classNameOf(value) === APPLY_CHANNEL;
}

/** Returns "" for a plain object, and for one whose class has no readable name. */
function classNameOf(value: object): string {
  const prototype: unknown = getPrototypeOf(value);
  const ownerClass =
    isReadable(prototype) && prototype !== ObjectPrototype
      ? ownDataProperty(prototype, "constructor")?.value
      : undefined;
  const name =
    typeof ownerClass === "function" && !isProxy(ownerClass) ? ownDataProperty(ownerClass, "name")?.value : undefined;
  return typeof name === "string" ? slice(name, 0, NAME_MAX) : "";
}

/** Joins the items that fit, and counts the others. */
function listText(count: number, textMax: number, itemAt: (i: number) => string): string {
  let text = "";
  for (let i = 0; i < count; i++) {
    if (text.length > textMax) return text + ", … " + (count - i) + " more";
    text += (i === 0 ? "" : ", ") + itemAt(i);
  }
  return text;
}

function collectionText(kind: CollectionMethods, value: object, depth: number): string {
  try {
    const size = kind.size(value);
    const entries = kind.entries(value);
    const itemAt = (): string => {
      const entry = kind.next(entries).value;
      return (kind === MAP ? formatValue(entry[0], depth + 1) + " => " : "") + formatValue(entry[1], depth + 1);
    };
    return (
      kind.name +
      "(" +
      size +
      ")" +
      (size === 0 || depth === DEPTH_MAX ? "" : " {" + listText(size, TEXT_MAX >> depth, itemAt) + "}")
    );
  } catch {
    // The object only inherits from the class.
    return "…";
  }
}

function memberText(holder: object, name: string | number, depth: number): string {
  const member = ownDataProperty(holder, name);
  return member === undefined ? "…" : formatValue(member.value, depth + 1);
}

function objectText(value: object, depth: number): string {
  const className = classNameOf(value);
  if (isView(value) || weakHas(ownerObjects, value) || depth === DEPTH_MAX) return className || "{…}";
  const names = keys(value);
  if (names.length === 0) return className || "{}";
  const itemAt = (i: number): string =>
    slice(stringify(slice(names[i]!, 0, NAME_MAX)), 1, -1) + ": " + memberText(value, names[i]!, depth);
  return (className && className + " ") + "{" + listText(names.length, TEXT_MAX >> depth, itemAt) + "}";
}

function stringText(text: string): string {
  if (text.length <= STRING_START + STRING_END) return stringify(text);
  return stringify(slice(text, 0, STRING_START) + "…" + slice(text, text.length - STRING_END, text.length));
}

function formatValue(value: unknown, depth: number): string {
  if (typeof value === "string") return stringText(value);
  if (!isReadable(value)) return typeof value === "function" ? "function" : valueText(value) || "…";
  if (isArray(value)) {
    if (depth === DEPTH_MAX) return "Array(" + value.length + ")";
    return "[" + listText(value.length, ARRAY_MAX, (i) => memberText(value, i, depth)) + "]";
  }
  const prototype: unknown = getPrototypeOf(value);
  if (prototype === MAP.prototype) return collectionText(MAP, value, depth);
  return prototype === SET.prototype ? collectionText(SET, value, depth) : objectText(value, depth);
}

/** Returns "" for a function, a listed object, an object of the kit, or an array of those. */
function fieldText(value: unknown): string {
  const sample = isReadable(value) && isArray(value) ? ownDataProperty(value, 0)?.value : value;
  return typeof value === "function" || isKitObject(sample) || weakHas(ownerObjects, value as object)
    ? ""
    : formatValue(value, 0);
}

/** A field as it was last reported. */
interface Reported {
  value: unknown;
  text: string;
}

const reported = new Map<string, Reported>();

/** Returns the field's pair of name and text after a comma, or "" if it hasn't changed. */
function formatChange(name: string, value: unknown): string {
  const last = mapGet(reported, name);
  if (last !== undefined && last.value === value && typeof value !== "object") return "";
  const text = fieldText(value);
  mapSet(reported, name, { value, text });
  return text === (last?.text ?? "") ? "" : ",[" + stringify(name) + "," + stringify(text) + "]";
}

function formatChanges(className: string, owner: object): string {
  const names = keys(owner);
  let json = "";
  for (let i = 0; i < names.length && i < FIELDS_MAX; i++) {
    const field = ownDataProperty(owner, names[i]!);
    if (field !== undefined) json += formatChange(className + "." + slice(names[i]!, 0, NAME_MAX), field.value);
  }
  return json;
}

/**
 * Returns the changed fields of a server's objects as JSON, in the form of `all` in `Inspected.fields`, or "" if none
 * changed.
 *
 * @param owners the objects by class name
 */
export function formatChangedFields(owners: Record<string, object>): string {
  const classNames = keys(owners);
  let json = "";
  for (let i = 0; i < classNames.length; i++) weakAdd(ownerObjects, owners[classNames[i]!]!);
  for (let i = 0; i < classNames.length; i++) {
    const owner = owners[classNames[i]!]!;
    if (!isProxy(owner)) json += formatChanges(classNames[i]!, owner);
  }
  return json && "[" + slice(json, 1) + "]";
}
