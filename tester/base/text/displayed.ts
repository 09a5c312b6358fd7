/** Escapes every string in a data structure for printing, as shown.ts does for a single string. */
import { shown, shownLines, type Shown } from "./shown";

/** The type `T` with every `string` replaced by `Shown`. String literal types are unchanged. */
export type Displayed<T> = T extends string
  ? string extends T
    ? Shown
    : T
  : T extends number | boolean | null | undefined
    ? T
    : { [K in keyof T]: Displayed<T[K]> };

/** The fields that hold the kit's own multiline text, which was already escaped before it was stored. */
const KEPT_TEXTS: ReadonlySet<string> = new Set(["message", "outline"]);

/** Returns a copy of the data in which every string and key is escaped for printing. */
export function displayed<T>(value: T): Displayed<T> {
  return displayedAt("", value) as Displayed<T>;
}

function displayedAt(name: string, value: unknown): unknown {
  if (typeof value === "string") return KEPT_TEXTS.has(name) ? shownLines(value) : shown(value);
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((each: unknown) => displayedAt("", each));
  const fields = Object.entries(value).map(([key, field]) => [shown(key), displayedAt(key, field)] as const);
  return Object.fromEntries(fields);
}
