/** The types of the data in a timeline page. */
import type { PlayerStep } from "../cluster-view/player";
import type { Inspected } from "../../engine/trace/inspected";
import type { TraceEvent } from "../../engine/trace/event";

export interface TimelineMark extends Omit<PlayerStep, "place" | "kind"> {
  n: number;
  /** A turning point is a fault, a crash or a new leader, in a run without a diagnosis. */
  kind: PlayerStep["kind"] | "turning point";
}

export const KEY_EVENTS_MAX = 10;

/** Whether a mark is the cause or the violation. Only these are red. */
export function isBad({ kind }: TimelineMark): boolean {
  return kind !== "event" && kind !== "turning point";
}

export interface FileLine {
  file: string;
  /** Counts from 1. */
  line: number;
}

/** A line that ran in an event. */
export interface MarkedLine extends FileLine {
  /** A fact about the line, such as "this was true". */
  note?: string | undefined;
  /** The name of the line's function, if this is the first of its lines that ran. */
  starts?: string | undefined;
}

/** The lines that ran in each event. Many events run the same lines, so each line and each list is stored once. */
export interface Listings {
  /** All lines of each file in which something ran. */
  files: Record<string, string[]>;
  /** The line that the terminal's code frame marks, and the number of the event in which it ran. */
  site?: (FileLine & { n: number; values?: string | undefined }) | undefined;
  lines: MarkedLine[];
  /** Lists of indexes into `lines`. The first list is empty. */
  lists: number[][];
  /** An index into `lists` for each event of the page. */
  ofEvents: number[];
  /** Lists of the values that an event's lines read, with one text for each line. The first list is empty. */
  values: string[][];
  /** An index into `values` for each event of the page, or {@link VALUES_LEFT_OUT}. */
  valuesOfEvents: number[];
}

export const VALUES_LEFT_OUT = -1;

/** The data that the page draws: the run and its analysis. It must be serializable as JSON. */
export interface TimelineData {
  protocol: string;
  /** The number of servers. It doesn't include the clerks. */
  servers: number;
  events: TraceEvent[];
  /** The inspected fields in event order. It is empty if the run wasn't inspected. */
  states: Inspected[];
  /** Source positions such as `raft.ts:12:3`, by the number of the event that printed or threw. */
  sources?: Record<number, string> | undefined;
  listings?: Listings | undefined;
  /** The marks in event order. Among the marks of one event, the violation comes last. */
  marks: TimelineMark[];
  /** The length of the wait that failed the test, if one did. */
  waitUs?: number | undefined;
  /** The number of events that were dropped from the start because the run is too long for a page. */
  omitted: number;
}

export interface TimelineReport {
  token: string;
  /** The sentence that explains the failure best, or that says that there was none. */
  headline: string;
  /** The rest of the diagnosis, which stands below the headline. */
  diagnosis: string[];
  /** The law that was broken, with the time, the servers and what happened, or "". */
  law: string;
  /** What the failed test did, and where to read it, or "". */
  test: string;
  isFailure: boolean;
  /** The other lines that the terminal prints for the failure, such as the expected result. */
  facts: string[];
  replay: string;
  /** The terminal's code frame as text, or "". */
  frame: string;
  /** A counterexample's diagram, as HTML. */
  diagram?: string | undefined;
  data: TimelineData;
}
