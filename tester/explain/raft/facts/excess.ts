/**
 * Collects facts for the report on a Raft run that exceeded a limit: too many messages, or too many entries in a saved
 * log.
 */
import { counted } from "../../../base/text/counted";
import { groupBy } from "../../../base/group-by";
import { methodName } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import { endOf } from "../message";
import { lastIndex } from "../saved-state";
import type { ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, LATELY, type Ending } from "./ending";
import { refusals } from "./refusals";
import { confirmedBy } from "./replication";
import { entriesText } from "../entries-text";

/** Returns the calls on the link that the failed count names, or all calls if it names none. */
function countedCalls(end: Ending): readonly ObservedCall[] {
  const link = end.violation.traffic?.link;
  if (link === undefined) return end.rpcs;
  return end.rpcs.filter(({ send }) => send.server === link.from && send.to === link.to);
}

/** Describes the recent traffic of the method and the link with the most counted requests. */
export function trafficFacts(end: Ending): Fact[] {
  const late = countedCalls(end).filter(({ send }) => end.isLate(send));
  const links = groupBy(late, ({ send }) => `${send.server} ${send.to} ${send.method}`);
  const [lately = []] = [...links.values()].sort((a, b) => b.length - a.length);
  if (lately.length < REPEATS_MIN) return [];
  const { server, to, method } = lately[0].send;
  const onLink = end.rpcs.filter(({ send }) => send.server === server && send.to === to && send.method === method);
  const refused = refusals(end, { follower: end.world.server(to), sent: onLink });
  const sent = `${end.name(server)} sent ${lately.length} ${methodName(method)} requests to ${end.name(to)} ${LATELY}`;
  const [count, what] = kindsOf(lately).find(([count]) => 2 * count >= lately.length) ?? [];
  const text = count === undefined ? sent : `${sent}, and ${count} of them ${what}`;

  return [...fact("traffic", text, [server], { at: [lately.at(-1)!.send.n] }), ...refused];
}

/** Counts the calls of each kind, the most telling kind first. */
function kindsOf(calls: readonly ObservedCall[]): [count: number, what: string][] {
  const returnedUs = (call: ObservedCall): number => (call.isReturned ? call.answer!.atUs : Infinity);
  const confirmations = calls.filter((call) => confirmedBy(call) > 0);
  const isRepeated = ({ request, send }: ObservedCall): boolean =>
    request?.kind === "append" &&
    request.entries.length > 0 &&
    confirmations.some((each) => returnedUs(each) < send.atUs && confirmedBy(each) > request.prevLogIndex);
  const count = (isOne: (call: ObservedCall) => boolean): number => calls.filter(isOne).length;
  return [
    [count(({ isSettled, isReturned }) => isSettled === true && isReturned === undefined), "failed"],
    [count(({ request }) => request?.kind === "append" && endOf(request) === request.prevLogIndex), "had no entries"],
    [count(isRepeated), "repeated entries that the receiver had already confirmed"],
  ];
}

/** Compares the last snapshot that a server received from its service with the server's saved state. */
export function compactionFacts(end: Ending): Fact[] {
  const [id = 0] = end.violation.servers;
  const given = end.eventsOf("snapshot", id);
  if (given.length === 0 || id >= end.servers) return [];
  const { savedLog: disk, snapshot } = end.world.server(id);
  const got = `${end.name(id)} received ${counted(given.length, "snapshot")} from its service, most recently up to index ${given.at(-1)!.index}`;
  if (!snapshot) return fact("no-compaction", `${got}. It never passed a snapshot to the persister`, [id]);
  if (disk === undefined) return [];
  return fact("no-compaction", `${got}. Its saved log holds ${entriesText(disk.base + 1, lastIndex(disk))}`, [id]);
}
