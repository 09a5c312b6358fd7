/** Words places in a Raft log, so that a student finds them in her own messages. */
import type { LogEnd, SentNumber } from "../../raft/message";

/** `3 (term 2)`, or `3 (sent as LastLogIndex 2, LastLogTerm 2)` if the message has other numbers. */
export function describePosition({ index, term, asSent }: LogEnd): string {
  return `${index} (${asSent === undefined ? `term ${term}` : `sent as ${asSent}`})`;
}

/** `3`, or `3 (sent as 2)`. */
export function describeNumber({ value, sent }: SentNumber): string {
  return value === sent ? `${value}` : `${value} (sent as ${sent})`;
}

/** `the entries from index 4 to 7`. A stretch of a log may have one entry or none. */
export function entriesText(first: number, last: number): string {
  if (last < first) return "no entries";
  return first === last ? `the entry at index ${first}` : `the entries from index ${first} to ${last}`;
}
