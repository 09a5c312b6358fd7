/**
 * For the report on a stuck Raft run, counts the AppendEntries that a follower recently rejected, and finds what it
 * has saved or confirmed at prevLogIndex.
 */
import type { NodeId, EventOf } from "../../../engine/trace/event";
import { parseFields } from "../../../engine/trace/json-text";
import type { Subcase, Cited } from "../../finding";
import { highest } from "../../search-lists";
import { endOf, type AppendRequest, type LogEnd, type SentNumber, previousOf } from "../message";
import type { ObservedNode, ObservedCall } from "../observed-node";
import { lastIndex, termOfEntry } from "../saved-state";
import { REPEATS_MIN, type Ending } from "./ending";

export type RefusalFact = Cited & { kind: "refusals"; last: EventOf<"send">; count: number; pattern: RefusalPattern };

export type RefusalPattern =
  | { kind: "other-term"; term: number; replyTerm: number }
  | { kind: "backing-up"; first: SentNumber; last: SentNumber }
  /** `same` of the requests had this previous entry. */
  | { kind: "stuck"; previous: LogEnd; same: number; own: OwnEntry };

/** What the follower has at prevLogIndex. */
export type OwnEntry =
  | {
      kind:
        | "log-start"
        | "impossible"
        | "confirmed"
        | "unconfirmed"
        | "snapshot-end"
        | "saved"
        | "saved-before-restart";
    }
  | { kind: "in-snapshot" | "short-log"; end: number }
  | { kind: "lost-snapshot"; end: number; snapshotEnd: number }
  | { kind: "other-term"; term: number };

const SUBCASES: Partial<Record<OwnEntry["kind"], Subcase>> = {
  "log-start": "has-entry",
  "in-snapshot": "has-entry",
  "snapshot-end": "has-entry",
  saved: "has-entry",
  "saved-before-restart": "had-entry-at-boot",
  impossible: "impossible-entry",
  "lost-snapshot": "lost-snapshot",
};

type Refused = ObservedCall & { request: AppendRequest };

/**
 * Returns a fact if the follower rejected several requests in the last 2 s. The three cases are: it replied with
 * another term, the leader is still moving prevLogIndex, or the leader is stuck at one prevLogIndex. The fact's
 * `subcase` decides which code the report shows.
 *
 * @param link a follower, and the RPCs that its leader sent it
 */
export function findRefusals(
  ending: Ending,
  link: { follower: ObservedNode; sent: readonly ObservedCall[] },
): RefusalFact[] {
  const { follower, sent } = link;
  const refused = sent.filter(
    (call): call is Refused =>
      call.request?.kind === "append" && call.reply?.isSuccess === false && ending.isRecent(call.answer!),
  );
  if (refused.length < REPEATS_MIN) return [];
  const { send, request, reply, delivery, answer } = refused.at(-1)!;
  const prev = request.prevLogIndex;
  const cited = { nodes: [follower.id, send.server], at: [delivery!.at.n] };
  const found = (pattern: RefusalPattern, subcase?: Subcase): RefusalFact[] => [
    { kind: "refusals", last: send, count: refused.length, pattern, subcase, ...cited },
  ];
  const replyTerm = reply!.term ?? request.term;
  if (replyTerm !== request.term) return found({ kind: "other-term", term: request.term, replyTerm }, "other-term");
  const same = refused.filter((call) => call.request.prevLogIndex === prev).length;
  if (same < REPEATS_MIN) {
    const first = ending.world.asSent(refused[0].request.prevLogIndex, "index");
    return found({ kind: "backing-up", first, last: ending.world.asSent(prev, "index") });
  }
  const own = findOwnEntry(ending, follower, request);
  // A number in the reply may tell the leader where to retry. One above prevLogIndex can't make the leader back up.
  const hints = Object.entries(parseFields(answer!.reply)).filter(([name]) => !/term/i.test(name));
  const isSameHint = hints.some(([, value]) => typeof value === "number" && value > prev);
  const subcase = SUBCASES[own.kind] ?? (isSameHint ? "same-hint" : undefined);
  return found({ kind: "stuck", previous: previousOf(request), same, own }, subcase);
}

/**
 * Finds what the follower has at prevLogIndex. Without a saved log, it uses what
 * the follower has confirmed. A saved log's `base` is the last index of its snapshot.
 */
function findOwnEntry(
  ending: Ending,
  follower: ObservedNode,
  { prevLogIndex: prev, prevLogTerm, term }: AppendRequest,
): OwnEntry {
  const { id, savedLog: disk, incarnation, hasSaved } = follower;
  if (prev === 0 && (disk?.base ?? 0) === 0) return { kind: prevLogTerm === 0 ? "log-start" : "impossible" };
  if (disk === undefined) {
    const confirmed = ending.rpcs.filter(
      ({ send, request, reply }) => send.to === id && request?.term === term && reply?.isSuccess === true,
    );
    const upTo = highest(confirmed, ({ request }) => endOf(request) ?? 0);
    return { kind: upTo >= prev ? "confirmed" : "unconfirmed" };
  }
  const own = termOfEntry(disk, prev);
  if (prev < disk.base) return { kind: "in-snapshot", end: disk.base };
  if (own === undefined) return findShortLog(ending, id, lastIndex(disk));
  if (own !== prevLogTerm) return { kind: "other-term", term: own };
  if (prev === disk.base) return { kind: "snapshot-end" };
  return { kind: incarnation > 1 && !hasSaved ? "saved-before-restart" : "saved" };
}

/** Compares the end of a follower's saved log with the last snapshot that it received. */
function findShortLog(ending: Ending, id: NodeId, end: number): OwnEntry {
  const installs = ending.rpcs.filter(
    ({ send, request, delivery }) => send.to === id && request?.kind === "install" && delivery,
  );
  const snapshotEnd = endOf(installs.at(-1)?.request) ?? 0;
  return snapshotEnd <= end ? { kind: "short-log", end } : { kind: "lost-snapshot", end, snapshotEnd };
}
