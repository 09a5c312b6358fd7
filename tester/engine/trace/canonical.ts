import type { JsonText } from "./event";

/** Caches recent results, because several laws canonicalize a command each time that a server applies it. */
const recent = new Map<JsonText, string>();
let recentChars = 0;
const RECENT_CHARS_MAX = 500_000;

/** Returns the JSON with all object keys sorted. Two values are deeply equal if and only if their results are equal. */
export function canonical(json: JsonText): string {
  if (!json.includes("{")) return json;
  return recent.get(json) ?? remember(json, JSON.stringify(sortKeys(JSON.parse(json))));
}

function remember(json: JsonText, text: string): string {
  if (recentChars > RECENT_CHARS_MAX) {
    recent.clear();
    recentChars = 0;
  }
  recent.set(json, text);
  recentChars += json.length;
  return text;
}

export function canonicalOf(value: unknown): JsonText {
  return canonical(JSON.stringify(value));
}

function sortKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortKeys);
  if (value === null || typeof value !== "object") return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, member]) => [key, sortKeys(member)]));
}
