/**
 * For the report on a Raft run in which commands make no progress, follows a command from a stable leader to its
 * followers, and finds the stage at which it is stuck. sending.ts looks at the early stages, and applying.ts at the
 * late ones.
 */
import { hasFollowerApplied } from "../../trace-index";
import {
  findFollowerBehind,
  findUnofferedEntries,
  type ApplyingFact,
  findUnappliedEntry,
  findWaitingServer,
} from "./applying";
import type { Ending } from "./ending";
import { type FollowerCalls, findNewestLeader, findLinks } from "./follower-calls";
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
  if (leader === undefined || ending.isRecent(ending.last(leader.id, "state")!)) return [];
  const allLinks = findLinks(ending, leader);
  // A follower that hears nothing matters only if the test waits for it.
  const links = allLinks.filter(
    ({ follower, recent }) => recent.length > 0 || ending.violation.servers.includes(follower.id),
  );
  const onFirstLink = <Found>(find: (ending: Ending, link: FollowerCalls) => Found[]): Found[] =>
    links.flatMap((link) => find(ending, link)).slice(0, 1);

  const facts: ReplicationFact[] = [...findRefusedStart(ending, leader), ...onFirstLink(findMissingMessages)];
  // The later stages depend on what the followers confirmed.
  if (ending.world.canReadAppendReplies) {
    facts.push(
      ...onFirstLink(findRefusals),
      ...onFirstLink(findRepeatedSnapshot),
      ...findUnsentCommand(ending, leader, links),
      ...findUnappliedEntry(ending, leader, allLinks),
    );
  }
  if (facts.length > 0) return facts;

  const behind = ending.world.canReadAppendReplies
    ? [...onFirstLink(findUnofferedEntries), ...onFirstLink(findFollowerBehind)]
    : [];
  const [first, ...others] = behind.length > 0 ? behind : findWaitingServer(ending, leader, links);
  if (first === undefined) return [];
  return [{ ...first, noFollowerApplied: "follower" in first && !hasFollowerApplied(ending.events) }, ...others];
}
