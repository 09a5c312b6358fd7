/**
 * The interface through which each protocol words its messages and elections for the report's narrative, the numbered
 * account of a failed run.
 */
import { brief } from "../../../engine/trace/brief";
import { methodName, type EventOf, type TraceEvent } from "../../../engine/trace/event";
import type { TraceIndex } from "../../trace-index";

export interface RequestPhrase {
  /** It follows the sender's name: `S0's entries 1 to 3`. */
  text: string;
  term?: number | undefined;
  /**
   * Its part in the election of that term: `ask` requests a vote, `probe` is a pre-vote request, and `support` counts
   * like a granted vote.
   */
  election?: "ask" | "probe" | "support" | undefined;
}

export interface ReplyPhrase {
  isSuccess?: boolean | undefined;
  term?: number | undefined;
  /** What follows `replies`, if the reply is neither a yes nor a no: `that it has promised ballot 7`. */
  text?: string | undefined;
}

export interface MessagePhrases {
  /** The trace, in which a reply that was sent as a one-way message may have become an ordinary one. */
  events: readonly TraceEvent[];
  /** How a server wins: it `wins term` 1 with the `vote` of S1, after it `starts an election for term` 1. */
  words: Record<"starts" | "wins" | "vote", string>;
  request(send: EventOf<"send">): RequestPhrase;
  reply(answer: EventOf<"answer">, send: EventOf<"send">): ReplyPhrase;
  /** Says which log a new leader chooses, in a protocol where it has a choice: `takes S2's log`. */
  choice?(win: EventOf<"state">, run: TraceIndex): string | undefined;
}

/** A protocol's phrases for any of its runs. */
export type ProtocolPhrases = Omit<MessagePhrases, "events">;

/** Names a request that can't be read. */
export function methodText({ method }: EventOf<"send">): string {
  return brief(methodName(method), 40);
}
