/**
 * For the report on a stuck Raft run, counts the AppendEntries that a follower recently rejected, and quotes what it
 * has saved or confirmed at prevLogIndex.
 */
import { parseFields } from "../../../engine/trace/json-text";
import type { Fact, Observation } from "../../diagnosis";
import { endOf, describePrevious, type AppendRequest } from "../message";
import { lastIndex, termOfEntry } from "../saved-state";
import type { ObservedNode, ObservedCall } from "../observed-node";
import { REPEATS_MIN, fact, IN_LAST_2_S, type Ending } from "./ending";

type Refused = ObservedCall & { request: AppendRequest };

/**
 * Returns a fact if the follower rejected several requests in the last 2 s. The three cases are: it replied with
 * another term, the leader is still moving prevLogIndex, or the leader is stuck at one prevLogIndex. The fact's
 * `subcase` decides which code the report shows.
 *
 * @param link a follower, and the RPCs that its leader sent it
 */
export function describeRefusals(
  ending: Ending,
  link: { follower: ObservedNode; sent: readonly ObservedCall[] },
): Fact[] {
  const { follower, sent } = link;
  const refused = sent.filter(
    (call): call is Refused =>
      call.request?.kind === "append" && call.reply?.isSuccess === false && ending.isRecent(call.answer!),
  );
  if (refused.length < REPEATS_MIN) return [];
  const { send, request, reply, delivery, answer } = refused.at(-1)!;
  const prev = request.prevLogIndex;
  const nodes = [follower.id, send.server];
  const at = [delivery!.at.n];
  const count = `${follower.name} rejected ${refused.length} AppendEntries from ${ending.name(send.server)} ${IN_LAST_2_S}`;
  if (reply!.term !== undefined && reply!.term !== request.term)
    return fact(
      "refusals",
      `${count}. The requests had term ${request.term}, and it replied with term ${reply!.term}`,
      nodes,
      { at, subcase: "other-term" },
    );
  const same = refused.filter((call) => call.request.prevLogIndex === prev).length;
  if (same < REPEATS_MIN)
    return fact(
      "refusals",
      `${count}, while prevLogIndex went from ${ending.world.describeNumber(refused[0].request.prevLogIndex, "index")} to ${ending.world.describeNumber(prev, "index")}`,
      nodes,
      { at },
    );
  const where = `${same === refused.length ? "all" : `${same} of them`} with prevLogIndex ${describePrevious(request)}`;
  const { text, subcase } = describeOwnEntry(ending, follower, request);
  // A number in the reply may tell the leader where to retry. One above prevLogIndex can't make the leader back up.
  const hints = Object.entries(parseFields(answer!.reply)).filter(([name]) => !/term/i.test(name));
  const isSameHint = hints.some(([, value]) => typeof value === "number" && value > prev);
  return fact("refusals", `${count}, ${where}${text}`, nodes, {
    at,
    subcase: subcase ?? (isSameHint ? "same-hint" : undefined),
  });
}

/**
 * Returns a sentence, starting with ". ", on what the follower has at prevLogIndex. Without a saved log, it uses what
 * the follower has confirmed. A saved log's `base` is the last index of its snapshot.
 */
function describeOwnEntry(
  ending: Ending,
  follower: ObservedNode,
  { prevLogIndex: prev, prevLogTerm, term }: AppendRequest,
): Observation {
  const { id, savedLog: disk, incarnation, hasSaved } = follower;
  if (prev === 0 && (disk?.base ?? 0) === 0)
    return prevLogTerm === 0
      ? { text: ". Every log matches at that index", subcase: "has-entry" }
      : { text: ". No log has an entry at that index", subcase: "impossible-entry" };
  if (disk === undefined) {
    const confirmed = ending.rpcs.filter(
      ({ send, request, reply }) => send.to === id && request?.term === term && reply?.isSuccess === true,
    );
    const upTo = confirmed.reduce((most, { request }) => Math.max(most, endOf(request) ?? 0), 0);
    return upTo >= prev
      ? { text: ". It had confirmed that index before" }
      : { text: ". It has never confirmed that index to this leader" };
  }
  const own = termOfEntry(disk, prev);
  if (prev < disk.base) return { text: `. Its saved snapshot covers up to index ${disk.base}`, subcase: "has-entry" };
  if (own === undefined) return describeShortLog(ending, follower);
  if (own !== prevLogTerm) return { text: `. Its saved entry at that index has term ${own}` };
  if (prev === disk.base) return { text: ". That is the last entry of its saved snapshot", subcase: "has-entry" };
  return incarnation > 1 && !hasSaved
    ? { text: ". It saved exactly that entry before its restart", subcase: "had-entry-at-boot" }
    : { text: ". It has saved exactly that entry", subcase: "has-entry" };
}

/** Says where a follower's saved log ends, and mentions the last snapshot that it received if that goes further. */
function describeShortLog(ending: Ending, { id, disk }: ObservedNode): Observation {
  const installs = ending.rpcs.filter(
    ({ send, request, delivery }) => send.to === id && request?.kind === "install" && delivery,
  );
  const index = endOf(installs.at(-1)?.request) ?? 0;
  const text = `. Its saved log ends at index ${lastIndex(disk!)}`;
  if (index <= lastIndex(disk!)) return { text };
  return { text: `${text}, although it received a snapshot up to index ${index}`, subcase: "lost-snapshot" };
}
