/**
 * Collects facts for the report on a Raft run that exceeded a limit: too many messages, or too many entries in a saved
 * log.
 */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import type { Cited } from "../../finding";
import { maxBy } from "../../search-lists";
import { endOf } from "../message";
import type { ObservedCall } from "../observed-node";
import type { SavedState } from "../saved-state";
import { REPEATS_MIN, type Ending, confirmedBy } from "./ending";
import { findRefusals, type RefusalFact } from "./refusals";

export type ExcessFact = Cited &
  (
    | { kind: "traffic"; last: EventOf<"send">; requests: number; waste: Waste | undefined }
    /** `saved` is undefined if the server never passed a snapshot to the persister. */
    | { kind: "no-compaction"; last: EventOf<"snapshot">; snapshots: number; saved: SavedState | undefined }
  );

/** The requests that failed, were empty, or repeated entries that were already confirmed. */
export interface Waste {
  kind: "failed" | "empty" | "repeated";
  count: number;
}

/**
 * Returns the calls that count toward the exceeded limit: those on one link if the violation names a link, or else all
 * calls between servers.
 */
function countedCalls(ending: Ending): readonly ObservedCall[] {
  const link = ending.violation.traffic?.link;
  if (link === undefined) return ending.rpcs;
  return ending.rpcs.filter(({ send }) => send.server === link.from && send.to === link.to);
}

/** Counts the recent traffic of the method and the link with the most counted requests. */
export function trafficFacts(ending: Ending): (ExcessFact | RefusalFact)[] {
  const recent = countedCalls(ending).filter(({ send }) => ending.isRecent(send));
  const links = Map.groupBy(recent, ({ send }) => `${send.server} ${send.to} ${send.method}`);
  const busiest = maxBy(links.values(), ({ length }) => length) ?? [];
  if (busiest.length < REPEATS_MIN) return [];
  const { server, to, method } = busiest[0].send;
  const onLink = ending.rpcs.filter(({ send }) => send.server === server && send.to === to && send.method === method);
  const refused = findRefusals(ending, { follower: ending.world.server(to), sent: onLink });
  const waste = countWaste(busiest).find(({ count }) => 2 * count >= busiest.length);
  const last = busiest.at(-1)!.send;
  const late = waste?.kind === "repeated" ? findLateRefusal(ending.events, onLink) : undefined;
  const at = late === undefined ? [last.n] : [last.n, late.n];
  return [{ kind: "traffic", last, requests: busiest.length, waste, nodes: [server], at }, ...refused];
}

/** Counts the calls of each kind of waste, the most telling kind first. */
function countWaste(calls: readonly ObservedCall[]): Waste[] {
  const returnedUs = (call: ObservedCall) => (call.isReturned ? call.answer!.atUs : Infinity);
  const confirmations = calls.filter((call) => confirmedBy(call) > 0);
  const isRepeated = ({ request, send }: ObservedCall) =>
    request?.kind === "append" &&
    request.entries.length > 0 &&
    confirmations.some((each) => returnedUs(each) < send.atUs && confirmedBy(each) > request.prevLogIndex);
  const count = (matches: (call: ObservedCall) => boolean) => calls.filter(matches).length;
  return [
    { kind: "failed", count: count(({ isSettled, isReturned }) => isSettled === true && isReturned === undefined) },
    {
      kind: "empty",
      count: count(({ request }) => request?.kind === "append" && endOf(request) === request.prevLogIndex),
    },
    { kind: "repeated", count: count(isRepeated) },
  ];
}

/** Compares the last snapshot that a server received from its service with the server's saved state. */
export function compactionFacts(ending: Ending): ExcessFact[] {
  const [id = 0] = ending.violation.servers;
  const snapshots = ending.eventsOf("snapshot", id);
  if (snapshots.length === 0 || id >= ending.servers) return [];
  const { savedLog: disk, snapshot } = ending.world.server(id);
  if (snapshot && disk === undefined) return [];
  const saved = snapshot ? disk : undefined;
  return [{ kind: "no-compaction", last: snapshots.at(-1)!, snapshots: snapshots.length, saved, nodes: [id] }];
}

/**
 * Returns the arrival of the last refusal that was out of date: the leader already had a confirmation, from the same
 * term, of the entry that the follower had lacked.
 *
 * @param calls those of one link
 */
export function findLateRefusal(
  events: readonly TraceEvent[],
  calls: readonly ObservedCall[],
): EventOf<"return"> | undefined {
  const byNumber = new Map(calls.map((call) => [call.send.call, call]));
  const { server, to } = calls[0].send;
  const confirmedByTerm = new Map<number | undefined, number>();
  let late: EventOf<"return"> | undefined;
  for (const event of events) {
    if (event.kind !== "return" || event.server !== server || event.from !== to) continue;
    const call = byNumber.get(event.call);
    if (call?.request?.kind !== "append") continue;
    const { term, prevLogIndex } = call.request;
    const confirmed = confirmedByTerm.get(term) ?? -1;
    if (call.reply?.isSuccess === false && prevLogIndex <= confirmed) late = event;
    confirmedByTerm.set(term, Math.max(confirmed, confirmedBy(call) || -1));
  }
  return late;
}
