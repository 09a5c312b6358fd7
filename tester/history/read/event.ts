import type { Value } from "./value";

/** `fail`: it didn't happen. `info`: nobody knows whether it did, or will. */
export const EVENT_TYPES = ["invoke", "ok", "fail", "info"] as const;
export type EventType = (typeof EVENT_TYPES)[number];

/** One line of a history, whichever format it came in. */
export interface HistoryEvent {
  /** Counts from 1. */
  line: number;
  /** The number that the file itself gives the event, where people know it by that. */
  number?: number;
  type: EventType;
  /** Who asks, one operation at a time: `3`, `C0`. */
  client: string;
  /** Tells the operations of a client apart, where the format numbers them. */
  operation?: number;
  /** What is asked for: `get`, `cas`. Absent where a return leaves it to its invocation. */
  f?: string;
  /** Absent where the line has none. */
  key?: Value | undefined;
  value?: Value | undefined;
  /** µs from the start of the test, where the line says so. */
  atUs?: number | undefined;
}

/** What is wrong with a line, in words that follow «line 7». */
export interface Problem {
  line: number;
  text: string;
}

/** Takes what a format's reader finds, in the file's order. */
export interface Sink {
  event(event: HistoryEvent): void;
  problem(line: number, text: string): void;
}

/** Reads the lines of one format, in order. */
export interface FormatReader {
  take(text: string, line: number): void;
  /** No more lines. */
  end(): void;
}

/** A line for people to recognise, cut to a bearable length. */
export function quote(line: string): string {
  // Only so much of a long line is looked at.
  const text = line.trimStart().slice(0, 200).trimEnd();
  return text.length <= 80 ? text : `${text.slice(0, 79)}…`;
}
