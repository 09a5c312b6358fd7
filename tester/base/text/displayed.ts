import { shown, shownLines, type Shown } from "./shown";

/** Plain data whose texts may be printed. Words of which a type knows all stay what they are. */
export type Displayed<T> = T extends string
  ? string extends T
    ? Shown
    : T
  : T extends number | boolean | null | undefined
    ? T
    : { [K in keyof T]: Displayed<T[K]> };

/** Fields that hold a text of the kit's own, of many lines, that was shown once before it was kept. */
const KEPT_TEXTS: ReadonlySet<string> = new Set(["message", "outline"]);

/** The same data, and every text in it shown, keys too. */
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
