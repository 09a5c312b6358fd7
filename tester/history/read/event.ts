/**
 * The types that all readers of history files share. A history is a list of events in which clients invoke and complete
 * operations, as Jepsen records them. Each format's reader turns lines into these events.
 */
import type { Value } from "./value";

/** `fail` means that the operation didn't take effect. `info` means that its outcome is unknown. */
export const EVENT_TYPES = ["invoke", "ok", "fail", "info"] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** One event of a history, in any format. */
export interface HistoryEvent {
  /** The line number, starting at 1. */
  line: number;
  /** The number that the file gives the event, if its format numbers events. */
  number?: number;
  type: EventType;
  /** The client, such as `3` or `C0`. It has one open operation at a time. */
  client: string;
  operation?: number;
  /** The operation's name: `get`, `cas`. A completion may omit it. */
  f?: string;
  key?: Value | undefined;
  value?: Value | undefined;
  /** The time since the start of the test, if the event has one. */
  atUs?: number | undefined;
}

/** An error in a line. `text` completes a sentence that starts with "line 7". */
export interface LineProblem {
  line: number;
  text: string;
}

/** Receives the events and errors that a format's reader finds, in file order. */
export interface Sink {
  event(event: HistoryEvent): void;
  problem(line: number, text: string): void;
}

export interface FormatReader {
  take(text: string, line: number): void;
  end?(): void;
}

/** Shortens a line of the file to at most 80 characters, for an error message. */
export function quote(line: string): string {
  // Slice first, so that a very long line isn't processed in full.
  const text = line.trimStart().slice(0, 200).trimEnd();
  return text.length <= 80 ? text : `${text.slice(0, 79)}…`;
}
