/**
 * Reports a replica's state as JSON, for the visualization of a run. It reads only the fields that the protocol lists.
 *
 * It never runs the submission's code, such as a getter, `toJSON` or a proxy trap, so inspection doesn't change the
 * run.
 */
import type { ReplicaClass } from "../../entries";
import { construct, get, getOwnPropertyDescriptor, getOwnPropertyNames, hasOwn, hide, isArray } from "../builtins";
import { isFinite, mapGet, mapSet, ProxyBuiltin, put, realm, slice, stringify, weakAdd, weakHas } from "../builtins";

let inspectedFields: Pick<ReplicaClass, "fields" | "log"> = { fields: [], log: "" };

/** Sets the fields to report. Call it before the submission's modules run. */
export function setInspectedFields(replica: ReplicaClass): void {
  inspectedFields = replica;
}

/**
 * The maximum reported length of a string, the maximum length of a field's or entry's JSON, and the maximum nesting
 * depth.
 */
const TEXT_MAX = 120;
const JSON_MAX = 2_000;
const DEPTH_MAX = 6;
/** The maximum number of fields to read from a log that is an instance of a custom class. */
const SIZES_MAX = 12;

/** All proxies that the submission has created. There is no other way to distinguish a proxy from its target. */
const proxies = new WeakSet<object>();

export const isProxy = (value: object): boolean => weakHas(proxies, value);

const { revocable: newRevocable } = Proxy;

/** Starts recording new proxies. Call it before the submission's modules run. */
export function watchProxies(): void {
  const remember = (created: object): object => {
    weakAdd(proxies, created);
    return created;
  };
  const revocable = (target: object, handler: ProxyHandler<object>) => {
    const created: { proxy: object; revoke(): void } = newRevocable(target, handler);
    remember(created.proxy);
    return created;
  };
  const watched = new ProxyBuiltin(ProxyBuiltin, {
    __proto__: null,
    construct: (target, args, newTarget) => remember(construct(target, args, newTarget) as object),
    get: (target, key) => (key === "revocable" ? revocable : (get(target, key) as unknown)),
  } as ProxyHandler<ProxyConstructor>);
  hide(realm, "Proxy", watched);
}

/** Returns an own data property, or undefined if the property is missing or is an accessor. */
export function ownDataProperty(holder: object, name: string | number): { value: unknown } | undefined {
  const found = getOwnPropertyDescriptor(holder, name);
  return found !== undefined && hasOwn(found, "value") ? (found as { value: unknown }) : undefined;
}

/** Returns the JSON of plain data, and "" for any other value. */
function plainJson(value: unknown, depth: number): string {
  switch (typeof value) {
    case "string":
      return stringify(value.length > TEXT_MAX ? slice(value, 0, TEXT_MAX - 1) + "…" : value);
    case "number":
      return isFinite(value) ? "" + value : "";
    case "boolean":
      return value ? "true" : "false";
    case "undefined":
      return "null";
    case "object":
      if (value === null) return "null";
      if (depth === DEPTH_MAX || weakHas(proxies, value)) return "";
      return isArray(value) ? plainArrayJson(value, depth + 1) : plainObjectJson(value, depth + 1);
    default:
      return "";
  }
}

function plainArrayJson(items: unknown[], depth: number): string {
  let json = "";
  for (let i = 0; i < items.length && json.length < JSON_MAX; i++) {
    const item = ownDataProperty(items, i);
    const text = item === undefined ? "" : plainJson(item.value, depth);
    json += (i === 0 ? "" : ",") + (text === "" ? "null" : text);
  }
  return "[" + json + "]";
}

/** Serializes an object's own data properties. Returns "" if it has none, as is the case for a Map or a Set. */
function plainObjectJson(value: object, depth: number): string {
  const names = getOwnPropertyNames(value);
  let json = "";
  for (let i = 0; i < names.length && json.length < JSON_MAX; i++) {
    const member = ownDataProperty(value, names[i]!);
    const text = member === undefined || member.value === undefined ? "" : plainJson(member.value, depth);
    if (text !== "") json += (json === "" ? "" : ",") + stringify(names[i]!) + ":" + text;
  }
  return json === "" ? "" : "{" + json + "}";
}

/**
 * A log entry that has been reported. Entries rarely change, so the same object with the same term counts as unchanged.
 */
interface CachedEntry {
  entry: unknown;
  term: unknown;
  json: string;
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !weakHas(proxies, value);

/** Returns an entry's JSON. An oversized entry is reduced to its term, and one that can't be shown becomes null. */
function entryJson(entry: unknown): string {
  const whole = plainJson(entry, 0);
  if (whole.length <= JSON_MAX || !isObject(entry)) return whole === "" || whole.length > JSON_MAX ? "null" : whole;
  const term = plainJson(ownDataProperty(entry, "term")?.value, 0);
  return '{"term":' + (term === "" ? "null" : term) + "}";
}

/** The last reported value of each field, and the last reported log, which is undefined before the first report. */
const reported = new Map<string, string>();
let reportedLog: CachedEntry[] | undefined;

/** Returns `last` if the entry hasn't changed, and a new cache record otherwise. */
function cacheEntry(entry: unknown, last: CachedEntry | undefined): CachedEntry {
  const term = isObject(entry) ? ownDataProperty(entry, "term")?.value : undefined;
  if (last !== undefined && last.entry === entry && last.term === term) return last;
  return { entry, term, json: entryJson(entry) };
}

/**
 * Returns `[unchanged, …newEntries]`: the number of unchanged entries, followed by the new ones. Returns "" if nothing
 * changed.
 */
function logJson(log: unknown): string {
  if (!isArray(log) || weakHas(proxies, log)) return "";
  const before = reportedLog ?? [];
  let unchanged = 0;
  let newEntries = "";
  for (let i = 0; i < log.length; i++) {
    const last = i < before.length ? before[i] : undefined;
    const next = cacheEntry(ownDataProperty(log, i)?.value, last);
    if (unchanged === i && last?.json === next.json) unchanged++;
    else newEntries += "," + next.json;
    if (next !== last) put(before, i, next);
  }
  const isUnchanged = unchanged === log.length && unchanged === before.length && reportedLog !== undefined;
  before.length = log.length;
  reportedLog = before;
  return isUnchanged ? "" : "[" + unchanged + newEntries + "]";
}

/** Summarizes a custom log class by its numeric fields and array lengths, such as `{"base":4,"ops":[2]}`. */
function sizesJson(log: unknown): string {
  if (!isObject(log) || isArray(log)) return "";
  const names = getOwnPropertyNames(log);
  let json = "";
  for (let i = 0; i < names.length && i < SIZES_MAX; i++) {
    const value = ownDataProperty(log, names[i]!)?.value;
    const text =
      typeof value === "number"
        ? plainJson(value, 0)
        : isObject(value) && isArray(value)
          ? "[" + value.length + "]"
          : "";
    if (text !== "") json += (json === "" ? "" : ",") + stringify(names[i]!) + ":" + text;
  }
  return json === "" ? "" : "{" + json + "}";
}

/**
 * Returns the fields that changed since the last call, such as `{"currentTerm":2,"log":[1,{"term":2}]}`, or "" if none
 * did.
 *
 * @param all the JSON of the member `all`, or "". `Inspected.fields` describes it.
 */
export function inspect(replica: object | undefined, all: string): string {
  const json =
    (replica === undefined || isProxy(replica) ? "" : formatChangedMembers(replica)) + (all && ',"all":' + all);
  return json && "{" + slice(json, 1) + "}";
}

/** Returns the protocol's fields that have changed, each after a comma. */
function formatChangedMembers(replica: object): string {
  const { fields, log: logField } = inspectedFields;
  let json = "";
  const add = (name: string, text: string): void => {
    json += ',"' + name + '":' + text;
  };
  for (let i = 0; i < fields.length; i++) {
    const name = fields[i]!;
    const field = ownDataProperty(replica, name);
    const text = field === undefined ? "" : plainJson(field.value, 0);
    if (text === "" || text.length > 2 * JSON_MAX || mapGet(reported, name) === text) continue;
    mapSet(reported, name, text);
    add(name, text);
  }
  const log = ownDataProperty(replica, logField);
  const text = log === undefined ? "" : logJson(log.value);
  if (text !== "") add(logField, text);
  const sizes = sizesJson(log?.value);
  if (sizes !== "" && mapGet(reported, "logSizes") !== sizes) {
    mapSet(reported, "logSizes", sizes);
    add("logSizes", sizes);
  }
  return json;
}
