/** Names a run's messages in the protocol's own words where they can be read, and otherwise by their methods. */
import { throwsHiddenErrors } from "../base/fault";
import { brief } from "../engine/trace/brief";
import { methodName, type EventOf, type TraceEvent } from "../engine/trace/event";
import { fieldsOf } from "../engine/trace/json-text";
import { argumentsOf } from "../engine/trace/operations";
import { baseProtocolOf } from "../protocols/base-protocol";
import { protocolIn } from "../protocols/protocols";
import { messageOf } from "../protocols/vr/message";
import { groupTracesIn } from "./groups";
import type { AppendRequest, RaftReply } from "./raft/message";
import { World } from "./raft/world";

export interface RequestPhrase {
  /** It follows the sender's name: `S0's entries 1 to 3`. */
  text: string;
  term?: number | undefined;
  /** Its part in the election of that term. `support` counts like a granted vote. */
  election?: "ask" | "probe" | "support" | undefined;
}

export interface MessagePhrases {
  /** The trace, in which a reply that was sent as a one-way message may have become an ordinary one. */
  events: readonly TraceEvent[];
  /** How a server wins: it `wins term` 1 with the `vote` of S1, after it `starts an election for term` 1. */
  words: Record<"starts" | "wins" | "vote", string>;
  request(send: EventOf<"send">): RequestPhrase;
  reply(answer: EventOf<"answer">, send: EventOf<"send">): RaftReply;
}

const RAFT_WORDS = { starts: "starts an election for term", wins: "wins term", vote: "vote" };
const VR_WORDS = { starts: "starts a change to view", wins: "becomes primary of view", vote: "doViewChange" };
const PAXOS_WORDS = { starts: "prepares ballot", wins: "wins ballot", vote: "promise" };

export function messagePhrasesIn(events: readonly TraceEvent[]): MessagePhrases {
  const plain = { events, words: RAFT_WORDS, request: byMethod, reply: () => ({}) };
  const protocol = baseProtocolOf(protocolIn(events).name);
  if (protocol === "vr") return { ...plain, words: VR_WORDS, request: vrRequest };
  if (protocol === "px") return { events, words: PAXOS_WORDS, request: paxosRequest, reply: paxosReply };
  try {
    return protocol === "raft" ? raftPhrases(events) : plain;
  } catch (error) {
    if (throwsHiddenErrors()) throw error;
    // The submission wrote these messages, so they can take any form.
    return plain;
  }
}

function byMethod({ method }: EventOf<"send">): RequestPhrase {
  return { text: brief(methodName(method), 40) };
}

/** Names a client's request by its method and the operation's strings that it carries: `submit("put", "k", "v")`. */
export function clientRequestText(send: EventOf<"send">, operation: EventOf<"invoke">): string {
  const method = byMethod(send).text;
  const words = [method.toLowerCase() === operation.op.toLowerCase() ? null : operation.op, ...argumentsOf(operation)];
  const strings = words.filter((word) => typeof word === "string").map((word) => JSON.stringify(word));
  const carried = strings.filter((text) => send.args.includes(text)).map((text) => brief(text, 20));
  return carried.length === 0 ? method : `${method}(${carried.join(", ")})`;
}

function raftPhrases(events: readonly TraceEvent[]): MessagePhrases {
  const hasGroups = (events[0] as EventOf<"run">).facts.groups !== undefined;
  const traces = hasGroups ? groupTracesIn(events).map((group) => group.events) : [events];
  const worlds = traces.map((trace) => new World(trace));
  for (const world of worlds) world.show([]);
  const worldOf = (send: EventOf<"send">): World | undefined => worlds.find((world) => world.requestOf(send));
  return {
    events: hasGroups ? events : worlds[0].events,
    words: RAFT_WORDS,
    request: (send) => raftRequest(send, worldOf(send)),
    reply: (answer, send) => worldOf(send)?.replyOf(answer) ?? {},
  };
}

function raftRequest(send: EventOf<"send">, world: World | undefined): RequestPhrase {
  const { request, isProbe } = world?.calls.get(send.call) ?? {};
  if (request === undefined) return { ...byMethod(send), election: isCalledPreVote(send) ? "probe" : undefined };
  const { term } = request;
  if (request.kind === "vote") {
    if (isCalledPreVote(send)) return { term, text: `pre-vote request for term ${term}`, election: "probe" };
    // The sender wasn't seen to enter that term. That has many causes, such as a crash, a kill or a wrong getState.
    if (isProbe) return { term, text: `${byMethod(send).text} for term ${term}` };
    return { term, text: `vote request for term ${term}`, election: "ask" };
  }
  if (request.kind === "install") return { term, text: `snapshot up to index ${request.lastIncludedIndex}` };
  if (request.kind === "heartbeat") return { term, text: request.isLoaded ? byMethod(send).text : "heartbeat" };
  return { term, text: appendText(request) };
}

/** Whether the program itself calls a request a pre-vote: in its method's name, in a flag or in a value. */
export function isCalledPreVote({ method, args }: EventOf<"send">): boolean {
  const words = Object.entries(fieldsOf(args)).map(([name, value]) => (value === true ? name : value));
  return [method, ...words].some((word) => typeof word === "string" && /pre[-_]?vote|^(is_?)?pre$/i.test(word));
}

function appendText({ prevLogIndex: prev, entries }: AppendRequest): string {
  if (entries.length === 0) return prev === 0 ? "heartbeat" : `heartbeat after index ${prev}`;
  return entries.length === 1 ? `entry ${prev + 1}` : `entries ${prev + 1} to ${prev + entries.length}`;
}

function vrRequest(send: EventOf<"send">): RequestPhrase {
  const { name, view: term, opNumber } = messageOf(send.method, send.args) ?? {};
  if (term !== undefined && (name === "startViewChange" || name === "doViewChange"))
    return { term, text: `${name} for view ${term}`, election: name === "doViewChange" ? "support" : "ask" };
  return { term, text: name === "prepare" && opNumber ? `prepare with op-number ${opNumber}` : byMethod(send).text };
}

function paxosRequest(send: EventOf<"send">): RequestPhrase {
  const { ballot: term } = fieldsOf(send.args);
  if (typeof term !== "number") return byMethod(send);
  if (send.method !== "Replica.prepare") return { term, text: `${byMethod(send).text} request` };
  return { term, text: `prepare for ballot ${term}`, election: "ask" };
}

function paxosReply({ reply: json }: EventOf<"answer">, { method }: EventOf<"send">): RaftReply {
  // A reply without a promise may be a refusal, or may have other names for its fields.
  return method === "Replica.prepare" && fieldsOf(json).promise ? { yes: true } : {};
}
