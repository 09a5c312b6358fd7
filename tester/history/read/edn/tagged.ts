/**
 * Interprets the tagged values of EDN, such as `#inst "2020-01-01T00:00:00Z"`, for the parser of Jepsen's histories.
 */
import { textValue, type Value } from "../value";

/** Returns a tagged value. For EDN's built-in tags, equal values are normalized to one form. */
export function applyTag(tag: string, of: Value): Value {
  // Expand a namespaced map: `#:user{:id 7}` means `{:user/id 7}`.
  if (tag.startsWith(":") && of.kind === "map") return qualifyKeys(tag.slice(1), of.entries);
  if (of.kind === "text" && tag === "inst") of = textValue(instantOf(of.text) ?? of.text);
  if (of.kind === "text" && tag === "uuid") of = textValue(of.text.toLowerCase());
  return { kind: "tagged", tag, of };
}

/** Adds the namespace to keys that have none. The namespace `_` means that a key stays unqualified. */
function qualifyKeys(namespace: string, entries: ReadonlyMap<string, Value>): Value {
  const rename = (key: string): string => {
    if (!/^[:a-zA-Z]/.test(key) || key === "nil" || key === "true" || key === "false") return key;
    const [colon, name] = key.startsWith(":") ? [":", key.slice(1)] : ["", key];
    if (name.startsWith("_/")) return `${colon}${name.slice(2)}`;
    return name.includes("/") ? key : `${colon}${namespace}/${name}`;
  };
  return { kind: "map", entries: new Map([...entries].map(([key, each]) => [rename(key), each])) };
}

const INSTANT = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(?:Z|([+-])(\d\d):(\d\d))$/;

/** Normalizes an RFC 3339 timestamp to UTC without trailing zeros. Returns undefined for any other text. */
function instantOf(text: string): string | undefined {
  const parts = INSTANT.exec(text);
  if (parts === null) return undefined;
  const [, date, time, decimals = "", sign, hours, minutes] = parts;
  const local = new Date(`${date}T${time}Z`);
  // Reject a date such as `2020-02-31`, which `Date` would roll over to March.
  if (Number.isNaN(local.getTime()) || !local.toISOString().startsWith(`${date}T${time}`)) return undefined;
  const aheadMs = sign === undefined ? 0 : Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000;
  const fraction = decimals.replace(/0+$/, "");
  const instant = new Date(local.getTime() - aheadMs).toISOString();
  return instant.replace(/\.\d+Z$/, fraction === "" ? "Z" : `.${fraction}Z`);
}
