/** Assumptions about a program's messages, for tests that can't parse them. */
import type { Message } from "raftlab/kit";

/** Long enough for a typical heartbeat, but too short for an election to start. */
export const USUAL_HEARTBEAT_MS = 140;

/** Returns the last message for each link and method. */
export function latestOfEachLink(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [`${message.from}>${message.to} ${message.method}`, message])).values()];
}

/** Time for a leader to announce a commit: a slow heartbeat, with some slack. */
export const ANNOUNCED_WITHIN_MS = 300;

/** Returns a predicate for messages that contain one of the given commands. */
export function carriesOneOf(some: readonly string[]): (message: Message) => boolean {
  return ({ text }) => some.some((command) => text.includes(command));
}
