/** What scenarios assume about the messages of a program that they can't read. */
import type { Message } from "raftlab/kit";

/** A usual heartbeat comes within this time, and no election yet. */
export const USUAL_HEARTBEAT_MS = 140;

/** Returns the last message of each link and method. */
export function latestOfEachLink(messages: readonly Message[]): Message[] {
  return [...new Map(messages.map((message) => [`${message.from}>${message.to} ${message.method}`, message])).values()];
}
