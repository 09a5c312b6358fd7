/** What clerks read, held against what they asked for and what is in the log. */
import type { Violation } from "../laws/violation";
import { brief } from "../engine/trace/brief";
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";

/** A get and what it returned. */
interface Read {
  n: number;
  key: string;
  value: string;
}

/** An append that is read twice, though it was asked for once. */
export interface ReadTwice {
  /** Read once before, after all its entries in the log: the servers have executed the same log differently. */
  isOnceElsewhere: boolean;
  n: number;
  atUs: number;
  servers: NodeId[];
  what: string;
}

/** Of the clients' operations in a run that isn't linearizable; the first that shows where a client table is missing. */
export function readTwice(events: readonly TraceEvent[], servers: number, { law }: Violation): ReadTwice | undefined {
  if (law !== "linearizable") return undefined;
  const invoked = new Map(events.flatMap((event) => (event.kind === "invoke" ? [[event.operation, event]] : [])));
  const reads = events.flatMap((event) => readBy(event, invoked));
  const distinct = [...invoked.values()].filter((append) => isDistinct(append, invoked));
  const found = distinct.flatMap((append) => twiceIn(append, reads, events, servers));
  return found.find(({ isOnceElsewhere }) => isOnceElsewhere) ?? found.at(0);
}

/** Whether no other operation on its key has a text that contains this one's: then whoever reads it, reads this one. */
function isDistinct({ key, value = "" }: EventOf<"invoke">, invoked: ReadonlyMap<number, EventOf<"invoke">>): boolean {
  return [...invoked.values()].filter((each) => each.key === key && each.value?.includes(value)).length === 1;
}

function readBy(event: TraceEvent, invoked: ReadonlyMap<number, EventOf<"invoke">>): Read[] {
  if (event.kind !== "ok" || event.value === undefined) return [];
  const { op, key } = invoked.get(event.operation)!;
  return op === "get" ? [{ n: event.n, key, value: event.value }] : [];
}

function twiceIn(
  { op, key, value, server }: EventOf<"invoke">,
  reads: readonly Read[],
  events: readonly TraceEvent[],
  servers: number,
): ReadTwice[] {
  if (op !== "append" || value === undefined || value.length < 2) return [];
  const own = reads.filter((read) => read.key === key);
  const twice = own.find((read) => read.value.split(value).length > 2);
  if (twice === undefined) return [];
  const text = JSON.stringify(value);
  const entries = events.filter(
    (event) => event.kind === "apply" && event.command.includes(text),
  ) as EventOf<"apply">[];
  const indices = [...new Set(entries.map(({ index }) => index))];
  const until = Math.max(...indices.map((index) => entries.find((entry) => entry.index === index)!.n));
  const once = own.find((read) => read.n > until && read.n < twice.n && read.value.split(value).length === 2);
  const isOnceElsewhere = once !== undefined && indices.length > 1;
  const clerk = nameOf(server, servers);
  const stands = indices.length > 1 ? `, which is in the log at ${indices.join(" and ")},` : "";
  const what = isOnceElsewhere
    ? `the append of ${text} by ${clerk}${stands} is read once at first, and more than once later`
    : `the append of ${text} by ${clerk}${stands} is read more than once: ${JSON.stringify(brief(twice.value))}`;
  const { n, atUs } = events[twice.n];
  return [{ isOnceElsewhere, n, atUs, servers: [server], what }];
}

/** A get that was answered though no server had executed anything for its key meanwhile: not from the log. */
export function readBesideTheLog(
  events: readonly TraceEvent[],
  servers: number,
  { law, servers: who }: Violation,
): Omit<ReadTwice, "isOnceElsewhere"> | undefined {
  if (law !== "linearizable" && law !== "no-answer-without-majority") return undefined;
  const open = new Map<number, EventOf<"invoke">>();
  for (const event of events) {
    if (event.kind === "invoke" && event.op === "get" && event.args === undefined) open.set(event.operation, event);
    if (event.kind === "apply") {
      const asked = [...open.values()].filter(({ key }) => event.command.includes(JSON.stringify(key)));
      for (const { operation } of asked) open.delete(operation);
    }
    const get = event.kind === "ok" ? open.get(event.operation) : undefined;
    if (get === undefined || (who.length > 0 && !who.includes(get.server))) continue;
    const { n, atUs } = event;
    const clerk = nameOf(get.server, servers);
    const what = `${clerk}'s get of ${JSON.stringify(get.key)} is answered, and no server has executed it`;
    return { n, atUs, servers: [get.server], what };
  }
  return undefined;
}
