/**
 * For the report on a Raft run in which commands make no progress, follows a command from a stable leader to its
 * followers, and finds the stage at which it is stuck. sending.ts looks at the early stages, and applying.ts at the
 * late ones.
 */
import { hasFollowerApplied } from "../../trace-index";
import type { ObservedNode } from "../observed-node";
import {
  findFollowerBehind,
  findUnofferedEntries,
  type ApplyingFact,
  findUnappliedEntry,
  findWaitingServer,
} from "./applying";
import { type Ending, type FollowerCalls, findNewestLeader, findLinks } from "./ending";
import { findRefusals, type RefusalFact } from "./refusals";
import {
  findMissingMessages,
  findRepeatedSnapshot,
  type SendingFact,
  findRefusedStart,
  findUnsentCommand,
} from "./sending";

export type ReplicationFact = SendingFact | RefusalFact | ApplyingFact;

/**
 * Looks at the stages in the order in which a command passes them, because a command that is stuck early also misses
 * every later stage. It finds nothing unless a leader has been stable for the last 2 s.
 */
export function replicationFacts(ending: Ending): ReplicationFact[] {
  const leader = findNewestLeader(ending);
  if (leader === undefined || ending.hasJustChanged(leader)) return [];
  const allLinks = findLinks(ending, leader);
  // A follower that hears nothing matters only if the test waits for it.
  const links = allLinks.filter(
    ({ follower, recent }) => recent.length > 0 || ending.violation.servers.includes(follower.id),
  );
  const facts: ReplicationFact[] = [
    ...findRefusedStart(ending, leader),
    ...onFirstLink(ending, links, findMissingMessages),
  ];
  // The later stages depend on what the followers confirmed.
  if (ending.world.canReadAppendReplies) {
    facts.push(
      ...onFirstLink(ending, links, findRefusals),
      ...onFirstLink(ending, links, findRepeatedSnapshot),
      ...findUnsentCommand(ending, leader, links),
      ...findUnappliedEntry(ending, leader, allLinks),
    );
  }
  return facts.length > 0 ? facts : findServerBehind(ending, leader, links);
}

/** Finds who is behind, although the leader and its followers exchange messages as they should. */
function findServerBehind(ending: Ending, leader: ObservedNode, links: FollowerCalls[]): ApplyingFact[] {
  const fromReplies = ending.world.canReadAppendReplies
    ? [...onFirstLink(ending, links, findUnofferedEntries), ...onFirstLink(ending, links, findFollowerBehind)]
    : [];
  const [first, ...others] = fromReplies.length > 0 ? fromReplies : findWaitingServer(ending, leader, links);
  if (first === undefined) return [];
  return [{ ...first, noFollowerApplied: "follower" in first && !hasFollowerApplied(ending.events) }, ...others];
}

/** A link is the leader's RPCs to one follower. The same fact about a second follower would add nothing. */
function onFirstLink<Fact>(
  ending: Ending,
  links: FollowerCalls[],
  find: (ending: Ending, link: FollowerCalls) => Fact[],
) {
  return links.flatMap((link) => find(ending, link)).slice(0, 1);
}
