/**
 * Collects facts for the report on a Raft run that exceeded a limit: too many messages, or too many entries in a saved
 * log.
 */
import { counted } from "../../../base/text/counted";
import { methodName } from "../../../engine/trace/event";
import type { Fact } from "../../diagnosis";
import { endOf } from "../message";
import { lastIndex } from "../saved-state";
import type { ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, IN_LAST_2_S, type Ending } from "./ending";
import { describeRefusals } from "./refusals";
import { confirmedBy } from "./replication";
import { entriesText } from "../entries-text";

/**
 * Returns the calls that count toward the exceeded limit: those on one link if the violation names a link, or else all
 * calls between servers.
 */
function countedCalls(ending: Ending): readonly ObservedCall[] {
  const link = ending.violation.traffic?.link;
  if (link === undefined) return ending.rpcs;
  return ending.rpcs.filter(({ send }) => send.server === link.from && send.to === link.to);
}

/** Describes the recent traffic of the method and the link with the most counted requests. */
export function trafficFacts(ending: Ending): Fact[] {
  const recent = countedCalls(ending).filter(({ send }) => ending.isRecent(send));
  const links = Map.groupBy(recent, ({ send }) => `${send.server} ${send.to} ${send.method}`);
  const [busiest = []] = [...links.values()].sort((a, b) => b.length - a.length);
  if (busiest.length < REPEATS_MIN) return [];
  const { server, to, method } = busiest[0].send;
  const onLink = ending.rpcs.filter(({ send }) => send.server === server && send.to === to && send.method === method);
  const refused = describeRefusals(ending, { follower: ending.world.server(to), sent: onLink });
  const sent = `${ending.name(server)} sent ${busiest.length} ${methodName(method)} requests to ${ending.name(to)} ${IN_LAST_2_S}`;
  const [count, what] = countByKind(busiest).find(([count]) => 2 * count >= busiest.length) ?? [];
  const text = count === undefined ? sent : `${sent}, and ${count} of them ${what}`;

  return [...fact("traffic", text, [server], { at: [busiest.at(-1)!.send.n] }), ...refused];
}

/**
 * Counts the calls that failed, were empty or were needless repeats, the most telling kind first. Each count comes with
 * the words that complete "12 of them …".
 */
function countByKind(calls: readonly ObservedCall[]): [count: number, what: string][] {
  const returnedUs = (call: ObservedCall): number => (call.isReturned ? call.answer!.atUs : Infinity);
  const confirmations = calls.filter((call) => confirmedBy(call) > 0);
  const isRepeated = ({ request, send }: ObservedCall): boolean =>
    request?.kind === "append" &&
    request.entries.length > 0 &&
    confirmations.some((each) => returnedUs(each) < send.atUs && confirmedBy(each) > request.prevLogIndex);
  const count = (matches: (call: ObservedCall) => boolean): number => calls.filter(matches).length;
  return [
    [count(({ isSettled, isReturned }) => isSettled === true && isReturned === undefined), "failed"],
    [count(({ request }) => request?.kind === "append" && endOf(request) === request.prevLogIndex), "had no entries"],
    [count(isRepeated), "repeated entries that the receiver had already confirmed"],
  ];
}

/** Compares the last snapshot that a server received from its service with the server's saved state. */
export function compactionFacts(ending: Ending): Fact[] {
  const [id = 0] = ending.violation.servers;
  const snapshots = ending.eventsOf("snapshot", id);
  if (snapshots.length === 0 || id >= ending.servers) return [];
  const { savedLog: disk, snapshot } = ending.world.server(id);
  const receivedText = `${ending.name(id)} received ${counted(snapshots.length, "snapshot")} from its service, most recently up to index ${snapshots.at(-1)!.index}`;
  if (!snapshot) return fact("no-compaction", `${receivedText}. It never passed a snapshot to the persister`, [id]);
  if (disk === undefined) return [];
  return fact("no-compaction", `${receivedText}. Its saved log holds ${entriesText(disk.base + 1, lastIndex(disk))}`, [
    id,
  ]);
}
