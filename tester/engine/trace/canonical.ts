import type { JsonText } from "./event";

/** Caches the latest result, because several laws in a row canonicalize the same command. */
let latest = { json: "{}", text: "{}" };

/** Returns the JSON with all object keys sorted. Two values are deeply equal if and only if their results are equal. */
export function canonical(json: JsonText): string {
  if (!json.includes("{")) return json;
  if (json !== latest.json) latest = { json, text: JSON.stringify(sorted(JSON.parse(json))) };
  return latest.text;
}

export function canonicalOf(value: unknown): JsonText {
  return canonical(JSON.stringify(value));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (value === null || typeof value !== "object") return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, member]) => [key, sorted(member)]));
}
