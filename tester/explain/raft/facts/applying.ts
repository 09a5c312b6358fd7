/** Finds an entry that is stuck after it was sent: the leader doesn't commit it, or a follower doesn't apply it. */
import type { NodeId, EventOf } from "../../../engine/trace/event";
import type { Cited } from "../../finding";
import { highest } from "../../search-lists";
import { type SentNumber, endOf } from "../message";
import { type ObservedCall, type ObservedNode, appliedBy } from "../observed-node";
import { REPEATS_MIN, type Ending, confirmedBy, type FollowerCalls, findAccepted } from "./ending";

/** `applied` is the last index that the leader has applied, except in "not-applied". */
export type ApplyingFact = Cited & { leader: NodeId; applied: number } & (
    | { kind: "lone-leader"; accepted: number; isOnlyServer: boolean }
    | { kind: "not-committed"; index: number; term: number; holders: NodeId[]; leaderCommit: SentNumber | undefined }
    | { kind: "leader-waits"; open: EventOf<"started"> }
    | { kind: "not-offered"; follower: NodeId; requests: number; offered: number }
    | { kind: "commit-not-told"; follower: NodeId; leaderCommit: SentNumber }
    | { kind: "not-applied"; follower: NodeId; confirmed: number; leaderCommit: SentNumber }
    | { kind: "follower-waits"; follower: NodeId; next: number }
  ) & {
    /** Set on the first fact, if it is about a follower that is behind and no follower has ever applied an entry. */
    noFollowerApplied?: boolean;
  };

/** Finds an entry from the leader's term that a majority has confirmed, but that the leader hasn't applied. */
export function findUnappliedEntry(
  ending: Ending,
  leader: ObservedNode,
  links: readonly FollowerCalls[],
): ApplyingFact[] {
  const { id, term } = leader;
  // `isMadeBy` says whether some servers are a majority of every membership that may be in force.
  const { possible } = ending.world.voters;
  if (possible.isMadeBy([id])) return findStuckLoneLeader(ending, leader);
  const sent = links.flatMap((link) => link.sent);
  const returned = sent.filter(({ isReturned }) => isReturned);
  const firstConfirmations = (at: number): ObservedCall[] =>
    links.flatMap(
      ({ follower }) => returned.find((call) => call.send.to === follower.id && confirmedBy(call) >= at) ?? [],
    );
  const holdersOf = (at: number): NodeId[] => firstConfirmations(at).map(({ send }) => send.to);
  const confirmedIndices = links.map((link) =>
    highest(
      link.sent.filter(({ isReturned }) => isReturned),
      confirmedBy,
    ),
  );
  const index = Math.max(0, ...confirmedIndices.filter((at) => possible.isMadeBy([id, ...holdersOf(at)])));
  const applied = appliedBy(leader);
  // Replicating an entry from an earlier term doesn't commit it (Raft §5.4.2).
  const isOfOwnTerm = sent.some(
    ({ request }) => request?.kind === "append" && request.entries[index - request.prevLogIndex - 1]?.term === term,
  );
  if (index <= applied || !isOfOwnTerm) return [];
  const lastReply = Math.max(...firstConfirmations(index).map((call) => ending.returnOf(call)!.n));
  const sentCommit = highest(sent, commitIn);
  const leaderCommit = Number.isNaN(sentCommit) ? undefined : ending.world.asSent(sentCommit, "commit");
  const cited: Cited = { nodes: [id], at: [lastReply], subcase: sentCommit > applied ? "commit-announced" : undefined };
  return [
    { ...cited, kind: "not-committed", leader: id, applied, index, term, holders: holdersOf(index), leaderCommit },
  ];
}

/** Finds a command that a leader hasn't applied, although it is a majority by itself. */
function findStuckLoneLeader(ending: Ending, leader: ObservedNode): ApplyingFact[] {
  const accepted = findAccepted(ending, leader).at(-1)?.index ?? 0;
  const applied = appliedBy(leader);
  if (accepted <= applied) return [];
  return [
    {
      kind: "lone-leader",
      leader: leader.id,
      applied,
      accepted,
      isOnlyServer: ending.servers === 1,
      nodes: [leader.id],
    },
  ];
}

/** Finds a leader that has applied entries, but doesn't send them to a follower or doesn't call them committed. */
export function findUnofferedEntries(
  ending: Ending,
  { leader, follower, sent, recent }: FollowerCalls,
): ApplyingFact[] {
  if (recent.length < REPEATS_MIN) return [];
  const applied = appliedBy(leader);
  // The leader has had no chance to report what it applied after its last request.
  const since = ending.eventsOf("apply", leader.id, recent.at(-1)!.send.n).at(0);
  const expectedIndex = since === undefined ? applied : since.index - 1;
  if (appliedBy(follower) >= expectedIndex) return [];
  const link = { leader: leader.id, follower: follower.id, applied, nodes: [leader.id] };
  const offered = highest(recent, offeredIn);
  if (Math.max(offered, highest(sent, confirmedBy)) < expectedIndex)
    return [{ kind: "not-offered", ...link, requests: recent.length, offered }];
  const sentCommit = highest(recent, commitIn);
  return sentCommit < expectedIndex
    ? [{ kind: "commit-not-told", ...link, leaderCommit: ending.world.asSent(sentCommit, "commit") }]
    : [];
}

/** Finds a follower that has an entry and was told that it is committed, but doesn't apply it. */
export function findFollowerBehind({ world }: Ending, { leader, follower, recent }: FollowerCalls): ApplyingFact[] {
  const accepted = recent.filter(
    ({ reply, delivery }) => reply?.isSuccess === true && delivery!.incarnation === follower.incarnation,
  );
  const confirmed = highest(accepted, confirmedBy);
  const sentCommit = highest(accepted, commitIn);
  const applied = appliedBy(follower);
  const isBehind = Math.min(confirmed, sentCommit) > applied;
  if (accepted.length < REPEATS_MIN || !isBehind) return [];
  const leaderCommit = world.asSent(sentCommit, "commit");
  const cited = { nodes: [follower.id], at: [accepted.at(-1)!.delivery!.at.n] };
  return [
    { kind: "not-applied", leader: leader.id, follower: follower.id, applied, confirmed, leaderCommit, ...cited },
  ];
}

/** Finds the server that is behind, if its messages don't show why. It relies only on `start` and on the applies. */
export function findWaitingServer(
  ending: Ending,
  leader: ObservedNode,
  links: readonly FollowerCalls[],
): ApplyingFact[] {
  const { id } = leader;
  const applied = appliedBy(leader);
  const open = findAccepted(ending, leader).find((each) => each.index > applied && !ending.isRecent(each));
  const reply = ending.last(id, "return");
  if (open !== undefined && reply !== undefined)
    return [{ kind: "leader-waits", leader: id, applied, open, nodes: [id], at: [reply.n], index: open.index }];
  const expectedIndex =
    ending.eventsOf("apply", id, leader.bootAt).findLast((each) => !ending.isRecent(each))?.index ?? 0;
  const behind = links.find(({ follower, recent }) => appliedBy(follower) < expectedIndex && recent.length > 0);
  if (behind === undefined) return [];
  const { follower, recent } = behind;
  const cited = { nodes: [follower.id], at: [recent.at(-1)!.delivery!.at.n] };
  return [
    { kind: "follower-waits", leader: id, applied, follower: follower.id, next: appliedBy(follower) + 1, ...cited },
  ];
}

/** Returns the last index that a request carries. It is 0 for a heartbeat, and NaN if it can't be read. */
function offeredIn({ request }: ObservedCall): number {
  return endOf(request) ?? (request?.kind === "heartbeat" && !request.isLoaded ? 0 : NaN);
}

/** Returns a request's leaderCommit. It is 0 if the request carries none, and NaN if it can't be read. */
function commitIn({ request }: ObservedCall): number {
  if (request === undefined) return NaN;
  if (request.kind === "append") return request.leaderCommit === undefined ? NaN : (request.leaderCommit ?? 0);
  return request.kind === "heartbeat" ? (request.leaderCommit ?? 0) : 0;
}
