/** A get, held against the entries that its server had applied. */
import type { EventOf, NodeId, TraceEvent } from "../../../engine/trace/event";
import type { Asked, Clients } from "./clerk-operations";

type Applied = ReadonlyMap<number, EventOf<"apply">>;

/** A write that a get should show, and doesn't. */
export interface Overlooked {
  write: Asked;
  /** The server that answered the get. */
  server: NodeId;
  /** Where that server had applied the write before it answered; absent if it hadn't. */
  applied: EventOf<"apply"> | undefined;
  /** It had applied the write when it was asked already. */
  isKnown: boolean;
  /** The get shows something that stands behind the write in the log: then it didn't come too early for it. */
  isSkipped: boolean;
  /** A put from before the write that the server applied once more after it. */
  again: { put: Asked; at: EventOf<"apply"> } | undefined;
}

/**
 * The first write that a get lacks, of those that had been answered when it began, or that its server had applied when it
 * was asked. `undefined` where the log doesn't say what the get should return.
 */
export function overlookedBy(get: Asked, clients: Clients): Overlooked | undefined {
  const server = clients.answererOf(get);
  const writes = writesTo(get, clients);
  const own = server === undefined ? undefined : appliedFor(get, server, clients);
  if (server === undefined || own === undefined || writes === undefined) return undefined;
  const askedAt = firstTaken(get, clients);
  const isDue = ({ ok, entries }: Asked): boolean => {
    return (
      (ok?.n ?? Infinity) < get.invoke.n ||
      [...entries.keys()].some((index) => (own.get(index)?.n ?? Infinity) < askedAt)
    );
  };
  const write = firstMissing(writes.filter(isDue), writes, get);
  if (write === undefined) return undefined;
  const applied = own.get([...write.entries.keys()].find((index) => own.has(index)) ?? -1);
  const isSkipped = writes.slice(writes.indexOf(write)).some((each) => shows(get, each));
  const isKnown = applied !== undefined && applied.n < askedAt;
  return {
    write,
    server,
    applied,
    isKnown,
    isSkipped,
    again: againAfter(
      write,
      writes.filter((each) => clients.isDistinct(each) || each === write),
      own,
    ),
  };
}

/** When a get may have been executed first: an answer may have been kept since an earlier try. */
function firstTaken(get: Asked, clients: Clients): number {
  const [first, ...more] = clients.takenOf(get);
  return more.length === 0 && first?.delivery !== undefined ? first.delivery.at.n : get.invoke.n;
}

/** Writes to the key of a get, in the order of the log; `undefined` if one of them can't be told from nothing. */
function writesTo({ invoke }: Asked, { asked }: Clients): Asked[] | undefined {
  const all = [...asked.values()].filter(({ invoke: { op, key } }) => op !== "get" && key === invoke.key);
  if (all.some(({ invoke: { value } }) => (value ?? "") === "")) return undefined;
  return all.filter(({ entries }) => entries.size > 0).sort((a, b) => placeOf(a) - placeOf(b));
}

/** Where a write stands in the log first: its index, and how far into the command, which may hold several writes. */
function placeOf({ entries, invoke }: Asked): number {
  const [index, { command }] = [...entries].reduce((a, b) => (a[0] < b[0] ? a : b));
  return index + command.indexOf(JSON.stringify(invoke.value)) / command.length;
}

/** What a server had applied when it answered a get, since it began with nothing; `undefined` if it began with a snapshot. */
function appliedFor(get: Asked, server: NodeId, clients: Clients): Applied | undefined {
  const answer = clients
    .callsOf(get)
    .filter(({ send }) => send.to === server)
    .at(-1)?.answer;
  const own = clients.eventsOf(server, answer?.n ?? get.ok!.n);
  const begin = own.filter(({ kind }) => kind === "boot" || kind === "applySnapshot").at(-1);
  const hasSnapshot = own.some((event) => event.kind === "save" && event.snapshot !== undefined && event.n < begin!.n);
  if (begin?.kind !== "boot" || hasSnapshot) return undefined;
  const isApplied = (event: TraceEvent): event is EventOf<"apply"> => event.kind === "apply" && event.n > begin.n;
  return new Map(own.filter(isApplied).map((event) => [event.index, event]));
}

/** Of some writes, in the order of the log, the last put and what follows it stand in the value, unless a later put does. */
function firstMissing(some: readonly Asked[], all: readonly Asked[], get: Asked): Asked | undefined {
  const isPut = ({ invoke }: Asked): boolean => invoke.op === "put";
  const base = all.filter((write) => isPut(write) && get.ok!.value!.startsWith(write.invoke.value!)).at(-1);
  const due = some.slice(Math.max(some.map(isPut).lastIndexOf(true), 0));
  return due.find((write) => all.indexOf(write) > all.indexOf(base!) && !shows(get, write));
}

function shows({ ok }: Asked, { invoke }: Asked): boolean {
  return ok!.value!.includes(invoke.value!);
}

/** A put that stands in the log before a write, and was applied after it, too. */
function againAfter(write: Asked, writes: readonly Asked[], own: Applied): Overlooked["again"] {
  for (const put of writes.slice(0, writes.indexOf(write))) {
    const later = [...put.entries.keys()].find((index) => index > placeOf(write) && own.has(index));
    if (put.invoke.op === "put" && later !== undefined) return { put, at: own.get(later)! };
  }
  return undefined;
}
