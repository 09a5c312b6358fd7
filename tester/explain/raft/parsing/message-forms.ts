/**
 * Classifies a student's messages by form, so that the diagnosis can infer one layout for each form. A form is the
 * method, plus the kind if one method carries several, as in `{ type: "vote", … }`.
 */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { isInteger, nameAt, scalarsIn, valueAt } from "./json";

/** The nesting depth to search for the kind field, which may be in an envelope around the message. */
const DEPTH = 2;
/** The maximum number of distinct values in a field that names a message's kind. */
const KINDS_MAX = 8;
const WORD = /^(?=.*\p{L})[^"{}[\]]{1,30}$/u;
/**
 * Matches the names of fields that give the message kind. There may be several: `{ callType: "request", procedure:
 * "vote" }`.
 */
export const KIND_FIELD_NAME = /type|kind|method|procedure|action|rpc/i;

/** Whether a number with this name may be a code for a message's kind, rather than a serial number such as `rpcId`. */
function isCode(name: string): boolean {
  return KIND_FIELD_NAME.test(name) && !/(rpc|action)_?(id|seq|no|num|count|index)/i.test(name);
}

export class MessageForms {
  private readonly paths = new Map<string, readonly string[]>();

  constructor(sends: readonly { send: EventOf<"send">; root: unknown }[], events: readonly TraceEvent[]) {
    // A short snapshot can look like a word, but it doesn't name a kind of message.
    const snapshots = new Set<unknown>(events.flatMap((event) => ("snapshot" in event ? (event.snapshot ?? []) : [])));
    for (const [method, own] of Map.groupBy(sends, ({ send }) => send.method)) {
      const holdsSnapshot = (path: string) => own.some(({ root }) => snapshots.has(valueAt(root, path)));
      this.paths.set(method, findKindPaths(own, holdsSnapshot));
    }
  }

  formOf(method: string, root: unknown): string {
    const kinds = (this.paths.get(method) ?? []).map((path) => valueAt(root, path));
    return [method, ...kinds.filter((kind) => typeof kind === "string" || typeof kind === "number")].join(" ");
  }
}

/**
 * Returns the paths of the fields that give the message kind: words or numeric codes that every message has, with few
 * distinct values. A word that is constant on each link may just be a server's name, so it counts only if its field
 * name matches `KIND_FIELD_NAME`.
 */
function findKindPaths(
  sends: readonly { send: EventOf<"send">; root: unknown }[],
  isData: (path: string) => boolean,
): string[] {
  const paths = [...scalarsIn(sends[0].root, "", DEPTH).keys()];
  const changing = paths.filter((path) => {
    const values = new Set<unknown>();
    const byLink = new Map<string, unknown>();
    let isChanged = false;
    for (const { send, root } of sends) {
      const value = valueAt(root, path);
      if (typeof value === "string" ? !WORD.test(value) : !(isInteger(value) && isCode(nameAt(path)))) return false;
      values.add(value);
      if (values.size > KINDS_MAX) return false;
      const link = `${send.server} ${send.to}`;
      isChanged ||= byLink.has(link) && byLink.get(link) !== value;
      byLink.set(link, value);
    }
    return isChanged || (values.size > 1 && KIND_FIELD_NAME.test(nameAt(path)));
  });
  // Keep the first such field, and any others that are named like a kind.
  return changing.filter((path) => !isData(path)).filter((path, i) => i === 0 || KIND_FIELD_NAME.test(nameAt(path)));
}

/**
 * Tells by their names which fields of a student's messages and saved states hold terms. The parsers of the Raft
 * diagnosis use it when the names aren't those of Figure 2.
 *
 * Returns the only path in `others` whose name contains the program's word for "term", such as `floorEra` for `era`, or
 * `mandatoPrevio` for `mandato`. Only names are compared, so the field is found even if it holds a wrong value.
 *
 * @param term the path of the server's current term, which must not be in `others`
 */
export function namedLikeTerm(term: string | undefined, others: readonly string[]): string | undefined {
  const word = term === undefined ? "" : nameAt(term).toLowerCase();
  if (!/^\p{L}{2,}$/u.test(word)) return undefined;
  const alike = others.filter((path) => wordsOf(nameAt(path)).includes(word));
  return alike.length === 1 ? alike[0] : undefined;
}

/**
 * Leaves out the term of each nested pair such as `Last.Index` and `Last.Term`, which describes an entry and not the
 * server.
 */
export function withoutEntryTerms(paths: readonly string[]): string[] {
  const all = new Set(paths.map((path) => path.toLowerCase()));
  return paths.filter((path) => !/\.term$/i.test(path) || !all.has(path.toLowerCase().replace(/term$/, "index")));
}

/** Splits a name into lowercase words, so that `lastTerm`, `last_term` and `LastTerm` give the same result. */
function wordsOf(name: string): string[] {
  return name
    .replace(/(\p{Ll}|\d)(?=\p{Lu})/gu, "$1 ")
    .toLowerCase()
    .split(/[^\p{L}]+/u);
}
