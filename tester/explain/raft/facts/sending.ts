/** Finds a command that is stuck on its way: the leader refuses it or doesn't send it, or no follower replies. */
import { canonical } from "../../../engine/trace/canonical";
import type { NodeId, TraceEvent, EventOf } from "../../../engine/trace/event";
import { parseVoterChange } from "../../../engine/trace/voters";
import type { Cited } from "../../finding";
import { type SentNumber, endOf } from "../message";
import { type ObservedCall, type ObservedNode, appliedBy } from "../observed-node";
import { REPEATS_MIN, type Ending, type FollowerCalls, findNewestLeader, findLinks, findAccepted } from "./ending";

/** A leader that sends heartbeats at all sends them more often than this. */
const SILENCE_US = 700_000;

export type SendingFact = Cited & { leader: NodeId } & (
    | { kind: "start-refuses"; term: number }
    | { kind: "no-heartbeat"; term: number; follower: NodeId; since: TraceEvent }
    | { kind: "no-reply"; follower: NodeId; requests: number }
    | { kind: "same-snapshot"; follower: NodeId; snapshotEnd: number; times: number; applied: number }
    | {
        kind: "not-sent";
        start: EventOf<"start">;
        started: EventOf<"started">;
        requests: number;
        last: LastAppend | undefined;
      }
  );

interface LastAppend {
  prevLogIndex: SentNumber;
  entries: number;
}

/** Finds a leader whose `start` has refused a command since it was elected. */
export function findRefusedStart(ending: Ending, { id, term }: ObservedNode): SendingFact[] {
  const last = ending.eventsOf("started", id).at(-1);
  // A leader may refuse a change of voters.
  if (parseVoterChange(ending.eventsOf("start", id).at(-1)?.command ?? "null") !== undefined) return [];
  if (last === undefined || last.isLeader || last.n < ending.last(id, "state")!.n) return [];
  return [{ kind: "start-refuses", leader: id, term, nodes: [id] }];
}

/** Finds the newest leader, if it has stopped sending to a server that the violation names. */
export function findSilentLeader(ending: Ending): SendingFact[] {
  const { servers, atUs } = ending.violation;
  const leader = findNewestLeader(ending);
  if (leader === undefined) return [];
  const links = findLinks(ending, leader).filter(({ follower }) => servers.includes(follower.id));
  const silent = links.find((link) => atUs - lastSend(ending, link).atUs > SILENCE_US);
  return silent === undefined ? [] : [silenceOn(ending, silent)];
}

function lastSend(ending: Ending, { leader, sent }: FollowerCalls): TraceEvent {
  return sent.at(-1)?.send ?? ending.last(leader.id, "state")!;
}

function silenceOn(ending: Ending, link: FollowerCalls): SendingFact {
  const { leader, follower } = link;
  const since = lastSend(ending, link);
  const cited = { nodes: [leader.id, follower.id], at: [ending.violation.n, since.n] };
  return { kind: "no-heartbeat", leader: leader.id, term: leader.term, follower: follower.id, since, ...cited };
}

/** Finds a leader that sends a follower nothing, or a follower that never replies. */
export function findMissingMessages(ending: Ending, link: FollowerCalls): SendingFact[] {
  const { leader, follower, sent, recent } = link;
  if (!sent.some(({ send }) => ending.isRecent(send))) return [silenceOn(ending, link)];
  const mayHaveReplied = ending.world.isOneWay || recent.some(({ answer }) => answer !== undefined);
  if (recent.length < REPEATS_MIN || mayHaveReplied) return [];
  const cited = { nodes: [follower.id], at: [ending.violation.n, recent[0].delivery!.at.n] };
  return [{ kind: "no-reply", leader: leader.id, follower: follower.id, requests: recent.length, ...cited }];
}

/** Finds a snapshot that is sent again and again. If the follower has installed it, the leader's code is cited. */
export function findRepeatedSnapshot(_: Ending, { leader, follower, recent }: FollowerCalls): SendingFact[] {
  const snapshotEnd = endOf(recent.at(-1)?.request);
  const same = recent.filter(({ request }) => request?.kind === "install" && request.lastIncludedIndex === snapshotEnd);
  if (snapshotEnd === undefined || same.length < REPEATS_MIN) return [];
  const applied = appliedBy(follower);
  const cited =
    applied >= snapshotEnd ? { nodes: [leader.id] } : { nodes: [follower.id], at: [same.at(-1)!.delivery!.at.n] };
  return [
    {
      kind: "same-snapshot",
      leader: leader.id,
      follower: follower.id,
      snapshotEnd,
      times: same.length,
      applied,
      ...cited,
    },
  ];
}

/** Finds a leader that never sent the command that is owed, or else the last one that it accepted. */
export function findUnsentCommand(
  ending: Ending,
  leader: ObservedNode,
  links: readonly FollowerCalls[],
): SendingFact[] {
  const accepted = findAccepted(ending, leader);
  const started = accepted.find(({ index }) => index === ending.violation.debt?.index) ?? accepted.at(-1);
  const start = ending.eventsOf("start", leader.id, 0, started?.n).at(-1);
  if (started === undefined || start === undefined) return [];
  const since = links.flatMap(({ sent }) => sent.filter(({ send }) => send.n > start.n));
  if (since.length < REPEATS_MIN || since.some((call) => mayCarry(call, start))) return [];
  const { request } = since.at(-1)!;
  const last =
    request?.kind === "append"
      ? { prevLogIndex: ending.world.asSent(request.prevLogIndex, "index"), entries: request.entries.length }
      : undefined;
  return [{ kind: "not-sent", leader: leader.id, start, started, requests: since.length, last, nodes: [leader.id] }];
}

function mayCarry({ request }: ObservedCall, start: EventOf<"start">): boolean {
  if (request?.kind !== "append") return request?.kind !== "heartbeat" || request.isLoaded;
  return request.entries.some(
    ({ command }) => command === undefined || canonical(command) === canonical(start.command),
  );
}
