/** Counts the AppendEntries that a follower rejected, and quotes what it has saved or confirmed at prevLogIndex. */
import type { Fact } from "../../diagnosis";
import { endOf, type AppendRequest } from "../message";
import { lastIndex, termOfEntry } from "../saved-state";
import type { Seen, SeenCall } from "../seen";
import { REPEATS_MIN, fact, LATELY, type Ending } from "./ending";

type Refused = SeenCall & { request: AppendRequest };

/** @param link a follower, and the RPCs that its leader recently sent it */
export function refusals(end: Ending, link: { follower: Seen; lately: readonly SeenCall[] }): Fact[] {
  const { follower, lately } = link;
  const refused = lately.filter(
    (call): call is Refused => call.request?.kind === "append" && call.reply?.yes === false,
  );
  if (refused.length < REPEATS_MIN) return [];
  const { send, request, reply } = refused.at(-1)!;
  const { prevLogIndex: prev, prevLogTerm } = request;
  const count = `${end.name(follower.id)} rejected ${refused.length} AppendEntries from ${end.name(send.server)} ${LATELY}`;
  if (reply!.term !== undefined && reply!.term !== request.term)
    return fact("refusals", `${count}. The requests had term ${request.term}, and it replied with term ${reply!.term}`);
  const same = refused.filter((call) => call.request.prevLogIndex === prev).length;
  if (same < REPEATS_MIN)
    return fact("refusals", `${count}, while prevLogIndex went from ${refused[0].request.prevLogIndex} to ${prev}`);
  const where = `${same === refused.length ? "all" : `${same} of them`} with prevLogIndex ${prev} (term ${prevLogTerm})`;
  return fact("refusals", `${count}, ${where}${ownEntry(end, follower, request)}`);
}

function ownEntry(end: Ending, follower: Seen, { prevLogIndex: prev, prevLogTerm, term }: AppendRequest): string {
  const { id, disk, savesNothing, incarnation, hasSaved } = follower;
  if (prev === 0 && (disk?.base ?? 0) === 0)
    return prevLogTerm === 0 ? ". Every log matches at that index" : ". No log has an entry at that index";
  if (disk === undefined || savesNothing) {
    const confirmed = end.calls.filter(
      ({ send, request, reply }) => send.to === id && request?.term === term && reply?.yes === true,
    );
    const upTo = confirmed.reduce((most, { request }) => Math.max(most, endOf(request) ?? 0), 0);
    return upTo >= prev ? ". It had confirmed that index before" : ". It has never confirmed that index to this leader";
  }
  const own = termOfEntry(disk, prev);
  if (prev < disk.base) return `. Its saved snapshot covers up to index ${disk.base}`;
  if (own === undefined) return `. Its saved log ends at index ${lastIndex(disk)}${lostSnapshot(end, follower)}`;
  if (own !== prevLogTerm) return `. Its saved entry at that index has term ${own}`;
  if (prev === disk.base) return ". That is the last entry of its saved snapshot";
  return incarnation > 1 && !hasSaved
    ? ". It saved exactly that entry before its restart"
    : ". It has saved exactly that entry";
}

/** Mentions the last snapshot that a follower received, if its saved log ends before that snapshot. */
function lostSnapshot(end: Ending, { id, disk }: Seen): string {
  const got = end.calls.filter(
    ({ send, request, delivery }) => send.to === id && request?.kind === "install" && delivery,
  );
  const index = endOf(got.at(-1)?.request) ?? 0;
  return index > lastIndex(disk!) ? `, although it received a snapshot up to index ${index}` : "";
}
