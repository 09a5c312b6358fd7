/** Tells apart what the messages of one method ask for, where a program sends several kinds by the same method. */
import { groupBy } from "../../../base/group-by";
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { isInteger, nameAt, scalarsIn, valueAt } from "./json";

/** A message may have an envelope that says its kind. */
const DEPTH = 2;
/** A word that says a message's kind has at most so many values. */
const KINDS_MAX = 8;
const WORD = /^(?=.*\p{L})[^"{}[\]]{1,30}$/u;
/** Names under which several such words may stand: `{ callType: "request", procedure: "vote" }`. */
export const KIND = /type|kind|method|procedure|action|rpc/i;

/** Finds, for each method, the texts that name the kind of a message: `{ type: "vote", … }`. */
export class Forms {
  private readonly paths = new Map<string, readonly string[]>();

  constructor(sends: readonly { send: EventOf<"send">; root: unknown }[], events: readonly TraceEvent[]) {
    // A short snapshot looks like a word, but names no kind.
    const snapshots = new Set<unknown>(events.flatMap((event) => ("snapshot" in event ? (event.snapshot ?? []) : [])));
    for (const [method, own] of groupBy(sends, ({ send }) => send.method)) {
      const holdsSnapshot = (path: string): boolean => own.some(({ root }) => snapshots.has(valueAt(root, path)));
      this.paths.set(method, kindPaths(own, holdsSnapshot));
    }
  }

  /** The method, and the kind where there are several. */
  formOf(method: string, root: unknown): string {
    const kinds = (this.paths.get(method) ?? []).map((path) => valueAt(root, path));
    return [method, ...kinds.filter((kind) => typeof kind === "string" || typeof kind === "number")].join(" ");
  }
}

/**
 * Words in every message, of few values, or numbers that stand for them. A word that never changes between two servers may
 * be the name of either: then its own name must say that it is a kind.
 */
function kindPaths(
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
      if (typeof value === "string" ? !WORD.test(value) : !(isInteger(value) && KIND.test(nameAt(path)))) return false;
      if (values.add(value).size > KINDS_MAX) return false;
      const link = `${send.server} ${send.to}`;
      isChanged ||= byLink.has(link) && byLink.get(link) !== value;
      byLink.set(link, value);
    }
    return isChanged || (values.size > 1 && KIND.test(nameAt(path)));
  });
  return changing.filter((path) => !isData(path)).filter((path, i) => i === 0 || KIND.test(nameAt(path)));
}
