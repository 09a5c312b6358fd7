/**
 * Describes a run's messages for the report's narrative. It uses the protocol's own words where the messages can be
 * parsed (`vote request for term 3`), and otherwise their method names.
 */
import { shouldThrowHiddenErrors } from "../../../base/fault";
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import { parseFields } from "../../../engine/trace/json-text";
import { baseProtocolOf } from "../../../protocols/base-protocol";
import { protocolIn } from "../../../protocols/protocols";
import { splitIntoGroups } from "../../groups";
import type { AppendRequest } from "../../raft/message";
import { playTurns } from "../../raft/playback";
import { World } from "../../raft/world";
import { methodText, type MessagePhrases, type RequestPhrase } from "./phrases";
import { paxosPhrases } from "./px-phrases";
import { vrPhrases } from "./vr-phrases";

const RAFT_WORDS = { starts: "starts an election for term", wins: "wins term", vote: "vote" };

export function messagePhrasesIn(events: readonly TraceEvent[]): MessagePhrases {
  const plain = { events, words: RAFT_WORDS, request: phraseByMethod, reply: () => ({}) };
  const protocol = baseProtocolOf(protocolIn(events).name);
  if (protocol === "vr") return { events, ...vrPhrases };
  if (protocol === "px") return { events, ...paxosPhrases };
  try {
    return protocol === "raft" ? raftPhrases(events) : plain;
  } catch (error) {
    if (shouldThrowHiddenErrors()) throw error;
    // The submission wrote these messages, so they can take any form.
    return plain;
  }
}

function phraseByMethod(send: EventOf<"send">): RequestPhrase {
  return { text: methodText(send) };
}

function raftPhrases(events: readonly TraceEvent[]): MessagePhrases {
  const hasGroups = (events[0] as EventOf<"run">).facts.groups !== undefined;
  const traces = hasGroups ? splitIntoGroups(events).map((group) => group.events) : [events];
  const worlds = traces.map((trace) => new World(trace));
  // Replay each trace without detectors, only to fill in the parsed calls.
  for (const world of worlds) playTurns(world);
  const worldOf = (send: EventOf<"send">): World | undefined => worlds.find((world) => world.requestOf(send));
  return {
    events: hasGroups ? events : worlds[0].events,
    words: RAFT_WORDS,
    request: (send) => phraseRaftRequest(send, worldOf(send)),
    reply: (answer, send) => worldOf(send)?.replyOf(answer) ?? {},
  };
}

function phraseRaftRequest(send: EventOf<"send">, world: World | undefined): RequestPhrase {
  const { request, mayBePreVote } = world?.calls.get(send.call) ?? {};
  if (request === undefined) return { ...phraseByMethod(send), election: isCalledPreVote(send) ? "probe" : undefined };
  const { term } = request;
  if (request.kind === "vote") {
    if (isCalledPreVote(send)) return { term, text: `pre-vote request for term ${term}`, election: "probe" };
    // The sender wasn't seen to enter that term. That has many causes, such as a crash, a kill or a wrong getState.
    if (mayBePreVote) return { term, text: `${phraseByMethod(send).text} for term ${term}` };
    return { term, text: `vote request for term ${term}`, election: "ask" };
  }
  if (request.kind === "install") return { term, text: `snapshot up to index ${request.lastIncludedIndex}` };
  // `isLoaded` means that the request may carry entries that can't be read, so it isn't called a heartbeat.
  if (request.kind === "heartbeat") return { term, text: request.isLoaded ? phraseByMethod(send).text : "heartbeat" };
  return { term, text: describeAppend(request) };
}

/** Whether the program itself calls a request a pre-vote: in its method's name, in a flag or in a value. */
function isCalledPreVote({ method, args }: EventOf<"send">): boolean {
  const labels = Object.entries(parseFields(args)).map(([name, value]) => (value === true ? name : value));
  return [method, ...labels].some((word) => typeof word === "string" && /pre[-_]?vote|^(is_?)?pre$/i.test(word));
}

function describeAppend({ prevLogIndex: prev, entries }: AppendRequest): string {
  if (entries.length === 0) return prev === 0 ? "heartbeat" : `heartbeat after index ${prev}`;
  return entries.length === 1 ? `entry ${prev + 1}` : `entries ${prev + 1} to ${prev + entries.length}`;
}
