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
const PRE_ESCAPED_FIELDS: ReadonlySet<string> = new Set(["message", "outline"]);

/** Returns a copy of the data in which every string and key is escaped for printing. */
export function escapeDeep<T>(value: T): Displayed<T> {
  return escapeField("", value) as Displayed<T>;
}

function escapeField(name: string, value: unknown): unknown {
  if (typeof value === "string") return PRE_ESCAPED_FIELDS.has(name) ? shownLines(value) : shown(value);
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((each: unknown) => escapeField("", each));
  const fields = Object.entries(value).map(([key, field]) => [shown(key), escapeField(key, field)] as const);
  return Object.fromEntries(fields);
}
