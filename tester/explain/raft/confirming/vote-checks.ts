/** Compares the votes that we read in saves with the votes that the servers cast. */
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import type { VoteRequest } from "../message";
import type { Readings } from "../reading/readings";
import { check, type Check } from "./check";

/**
 * A vote should be in the voter's saved state. A program may do without that, for example if it votes only as it enters
 * a term. A second vote in one term shows that it can't.
 */
export function savedVoteChecks(readings: Readings): Check[] {
  const [states, votes] = [new Map<NodeId, string>(), new Map<string, NodeId>()];
  const checks: Check[] = [];
  for (const event of readings.events) {
    if (event.kind === "save") states.set(event.server, event.state);
    const vote = voteIn(event, readings);
    if (vote === undefined || !("server" in event)) continue;
    const key = `${event.server} ${vote.term}`;
    if (votes.get(key) === vote.candidate) continue;
    const disk = readings.savedStates.read(states.get(event.server) ?? "");
    if (votes.has(key)) checks.push({ situation: "vote", result: "acted on" });
    else if (disk?.term === vote.term && disk.votedFor !== undefined)
      checks.push(check("vote", disk.votedFor === vote.candidate));
    votes.set(key, vote.candidate);
  }
  return checks;
}

/** Returns the request that a server grants, or with which it votes for itself. Pre-votes don't count. */
function voteIn(event: TraceEvent, { messages, replies, evidence }: Readings): VoteRequest | undefined {
  if (event.kind !== "send" && event.kind !== "answer") return undefined;
  const request = messages.requestOf(event.call);
  if (request?.kind !== "vote") return undefined;
  const isCast = event.kind === "send" ? evidence.at(event.n).term === request.term : replies.read(event).yes;
  return isCast === true ? request : undefined;
}
