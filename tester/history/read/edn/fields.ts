/**
 * Converts an EDN map or a JSON object from a Jepsen history, such as `{:process 0, :type :invoke, :f :read}`, to a
 * history event.
 */
import { EVENT_TYPES, type HistoryEvent } from "../event";
import { isNemesis } from "../nemesis";
import { canonicalForm, type Value } from "../value";
import type { Syntax } from "./reader";

/** A map's fields, keyed by their lowercase names, such as `process`. */
export type EdnFields = ReadonlyMap<string, Value>;

/** How each syntax writes the name of a field or a type. */
const NAME_FORMATS: Readonly<Record<Syntax, (name: string) => string>> = {
  EDN: (name) => `:${name}`,
  JSON: (name) => `"${name}"`,
};

/**
 * Normalizes a field's name, such as `:key`, `":key"` or `"Key"`. If `key` went unrecognized, all registers would be
 * merged.
 */
function plainName(spelling: string): string {
  return spelling
    .replace(/^"?\s*:?|"$/g, "")
    .trim()
    .toLowerCase();
}

/**
 * Returns the fields of a map, which may be tagged (`#jepsen.history.Op{…}`). If a name appears in several forms,
 * `:key` wins, then `"key"`.
 */
export function fieldsOf(value: Value): EdnFields | undefined {
  if (value.kind === "tagged") return fieldsOf(value.of);
  if (value.kind !== "map") return undefined;
  const fields = new Map<string, Value>();
  for (const [spelling, field] of value.entries) {
    const name = plainName(spelling);
    const isUsual = spelling === `:${name}` || (spelling === `"${name}"` && !value.entries.has(`:${name}`));
    if (isUsual || !fields.has(name)) fields.set(name, field);
  }
  return fields;
}

/** Returns the normalized name of a keyword, symbol or string. */
function nameOf(value: Value | undefined): string | undefined {
  if (value?.kind === "text") return plainName(value.text);
  return value?.kind === "keyword" || value?.kind === "symbol" ? plainName(value.spelling) : undefined;
}

/** Returns the event or an error message. Returns undefined for an event from the nemesis (Jepsen's fault injector). */
export function parseEvent(fields: EdnFields, line: number, syntax: Syntax): HistoryEvent | string | undefined {
  const formatName = NAME_FORMATS[syntax];
  const process = fields.get("process");
  if (process?.kind !== "number" && process?.kind !== "text" && process?.kind !== "keyword") {
    const isOfTrace = fields.has("kind") && fields.has("atus");
    if (isOfTrace) return "starts a trace event, but a trace must have exactly one event per line and nothing else";
    return `has no ${formatName("process")} number`;
  }
  const client = canonicalForm(process);
  const f = nameOf(fields.get("f"));
  if (isNemesis(client, f)) return undefined;
  const typeName = nameOf(fields.get("type"));
  const type = EVENT_TYPES.find((each) => each === typeName);
  if (type === undefined)
    return `has no valid ${formatName("type")}: expected one of ${EVENT_TYPES.map(formatName).join(", ")}`;
  if (f === undefined) return `has no ${formatName("f")}, the function that was called`;
  return { line, type, client, f, key: fields.get("key"), value: fields.get("value"), atUs: timeUsOf(fields) };
}

/** Jepsen's `:time` is in nanoseconds. */
function timeUsOf(fields: EdnFields): number | undefined {
  const time = fields.get("time");
  const timeNs = time?.kind === "number" ? Number(time.spelling.replace("N", "")) : NaN;
  return Number.isFinite(timeNs) ? Math.round(timeNs / 1000) : undefined;
}
