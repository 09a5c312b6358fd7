/**
 * Tells a student which parts of her messages or saved state the Raft diagnosis couldn't parse, so that she knows which
 * mistakes the report can't show.
 */
import type { World } from "./world";

/** Returns a sentence for each part of the submission's messages or saved state that the tester can't read. */
export function describeUnreadableParts(world: World): string[] {
  if (world.unconfirmed.size === 0) return describeUnparsed(world);
  const fields = new Intl.ListFormat("en").format(world.unconfirmed);
  return [`The tester can't confirm how this program encodes ${fields}, so it doesn't look for mistakes there.`];
}

function describeUnparsed(world: World): string[] {
  const sentences: string[] = [];
  const calls = [...world.calls.values()].filter(({ send }) => send.server < world.servers);
  if (calls.length > 0 && calls.every(({ request }) => request === undefined)) {
    sentences.push(
      "The tester can't read the servers' messages, so it can't see votes and entries. It looks for the names in Figure 2 (term, candidateId, prevLogIndex …).",
    );
  } else {
    const hasRequest = (kind: string): boolean => calls.some(({ request }) => request?.kind === kind);
    const ofLeaders = calls.filter(({ isByLeader }) => isByLeader);
    if (2 * ofLeaders.filter(({ request }) => request === undefined).length > ofLeaders.length) {
      sentences.push("The tester can't read what leaders send, so it can't see entries.");
    }
    if (hasRequest("vote") && !world.canReadVoteReplies)
      sentences.push(
        "The tester can't read the replies to vote requests, so it can't see who got which vote. It looks for voteGranted.",
      );
    if (world.hasGaps) {
      sentences.push("The tester can't read everything that leaders send, so it can't see what followers accept.");
    } else if (hasRequest("append") && !world.canReadAppendReplies) {
      sentences.push(
        "The tester can't read the replies to AppendEntries, so it can't see what followers accept. It looks for success.",
      );
    }
  }
  if (world.saves.unread > world.saves.read) {
    const format = world.run.facts.hasOwnHandout ? "the encoded values of" : "JSON with";
    sentences.push(
      world.savedStates.isUnplaced
        ? "The tester can't work out the indices of the saved log entries, so it can't see what is on disk."
        : `The tester can't read the saved state, so it can't see what is on disk. It looks for ${format} currentTerm, votedFor and log.`,
    );
  }
  return sentences;
}
