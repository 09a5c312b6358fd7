/**
 * Formats a value briefly, as a student would write it. It never runs the submission's code, such as a getter or a
 * proxy trap.
 */
import { captureGetter, getPrototypeOf, isArray, keys, ObjectPrototype, slice, stringify } from "../builtins";
import { ownDataProperty, isProxy } from "./replica";

const TEXT_MAX = 60;
const STRING_MAX = 24;
const DEPTH_MAX = 2;

const { prototype: MapPrototype } = Map;
const { prototype: SetPrototype } = Set;
const mapSize = captureGetter<(map: object) => number>(MapPrototype, "size");
const setSize = captureGetter<(set: object) => number>(SetPrototype, "size");

/** Returns "" for a function, and for an instance of a class, whose fields may be the course's secret. */
export function valueText(value: unknown, depth = 0): string {
  if (typeof value === "string")
    return stringify(value.length > STRING_MAX ? slice(value, 0, STRING_MAX - 1) + "…" : value);
  if (typeof value === "function" || typeof value === "symbol") return "";
  if (typeof value !== "object" || value === null) return slice(`${value as number}`, 0, TEXT_MAX);
  if (isProxy(value)) return "";
  if (isArray(value)) return arrayText(value, depth);
  const prototype: unknown = getPrototypeOf(value);
  if (prototype === MapPrototype) return sizeText("Map", mapSize, value);
  if (prototype === SetPrototype) return sizeText("Set", setSize, value);
  return prototype === ObjectPrototype ? objectText(value, depth) : "";
}

function memberText(holder: object, name: string | number, depth: number): string {
  const member = ownDataProperty(holder, name);
  return (member && valueText(member.value, depth + 1)) || "…";
}

/** An array that is too long to show is reduced to its length. */
function arrayText(items: unknown[], depth: number): string {
  let text = "";
  for (let i = 0; i < items.length; i++) {
    text += (i === 0 ? "" : ", ") + memberText(items, i, depth + 1);
    if (depth >= DEPTH_MAX || text.length > TEXT_MAX - 2 || text === "{…}") return "Array(" + items.length + ")";
  }
  return "[" + text + "]";
}

function objectText(value: object, depth: number): string {
  if (depth >= DEPTH_MAX) return "{…}";
  const names = keys(value);
  let text = "";
  for (let i = 0; i < names.length; i++) {
    const field = slice(stringify(names[i]!), 1, -1) + ": " + memberText(value, names[i]!, depth);
    if (text.length + field.length > TEXT_MAX - 5) return "{" + text + "…}";
    text += field + (i === names.length - 1 ? "" : ", ");
  }
  return "{" + text + "}";
}

function sizeText(name: string, sizeOf: (collection: object) => number, value: object): string {
  try {
    return name + "(" + sizeOf(value) + ")";
  } catch {
    // The object only inherits from the class.
    return "";
  }
}
