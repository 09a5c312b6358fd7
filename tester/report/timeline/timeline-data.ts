/**
 * The types of the data that is embedded in a run's timeline page. A "step" here is a numbered step of the run's
 * narrative, and a "turn" is a node's handling of one event.
 */
import type { Inspected } from "../../engine/trace/inspected";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { SourceLine } from "../../explain/replay/ran-line";
import type { FrameLine } from "../html-frame";
import type { RunNarrative } from "../narrative/run-narrative";
import type { NarrativeStep } from "../narrative/step";

/** Whether a step is the cause or the violation. */
export function isBad({ kind }: Pick<NarrativeStep, "kind">): boolean {
  return kind !== "event";
}

/** A line that ran in an event. */
export interface MarkedLine extends SourceLine {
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
  site?: (SourceLine & { n: number } & Pick<FrameLine, "values" | "look">) | undefined;
  lines: MarkedLine[];
  /** Lists of indexes into `lines`. The first list is empty. */
  lists: number[][];
  /** An index into `lists` for each event of the page. */
  ofEvents: number[];
  /** Lists of the values that an event's lines read, with one text for each line. The first list is empty. */
  values: string[][];
  /** An index into `values` for each event of the page, or {@link VALUES_LEFT_OUT} or {@link TURN_LOST}. */
  valuesOfEvents: number[];
}

export const VALUES_LEFT_OUT = -1;
export const TURN_LOST = -2;
export const NOT_RECORDED = "Not recorded from here";

/** A write to a field and its repeats, or the start of a gap in the recording. */
export interface Write {
  /** The first event's number, and then the distance to each repeat. */
  ns: number[];
  /** An index into `FieldWrites.lines`. A gap has none. */
  line?: number;
  value?: string;
  /** Set if that is the value of the whole field, and not of a part. */
  isWhole?: true;
  /** The values that the line read. */
  reads?: string;
}

export interface FieldWrites {
  /** The lines that write. A `target` is what one assigns to, or the method that it calls: `this.log.push`. */
  lines: (SourceLine & { text: string; target: string })[];
  /** The field that a member such as `this.log` stands for in a file. In a method, it may stand for several. */
  members: { text: string; file: string; field: string }[];
  /** The writes of a node to a field such as `Raft.log`, oldest first. */
  lists: { node: NodeId; field: string; writes: Write[] }[];
  /** The events from which nothing of a node was recorded, until its next boot. */
  lost: { node: NodeId; n: number }[];
  /** For an event that its node handled later, as after a pause: the number of the last event of that turn. */
  lateEnds: Record<number, number>;
}

/** The lines of one function that ran in a turn, or the code frame. */
export interface CodeSection {
  /** The file and line: `raft.ts:12`. */
  place: string;
  /** The function's name. */
  name?: string | undefined;
  /** The time, if the end has several turns. A code frame has its own words for the function, the node and the time. */
  when?: string | undefined;
  lines: FrameLine[];
  isFrame?: true | undefined;
  /** Set if the section stands for code that wasn't recorded. It then has no lines. */
  isGap?: true | undefined;
  /** The index of the line to scroll to. */
  focus?: number | undefined;
}

/** The code that ran on one node, at its end of a step's message. */
export interface CodeEnd {
  /** The number of the node's last event in the step. */
  n: number;
  /** Who did what: `S1 gets S0's request`. It is "" for a code frame whose turn is unknown. */
  title: string;
  when: string;
  sections: CodeSection[];
  /** Set for the end that the step is mainly about. */
  isMain?: true | undefined;
}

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
  writes?: FieldWrites | undefined;
  steps: NarrativeStep[];
  /** The code of each step. */
  stepCode: CodeEnd[][];
  /** Set only if the servers run a service: the class of their replicas. Other classes' fields are the service's. */
  replicaClass?: string | undefined;
  /** The nodes that take part in the steps. */
  lanes: NodeId[];
  /** Set if the steps are a counterexample's whole run. */
  isWhole?: true | undefined;
  /** The length of the wait that failed the test, if one did. */
  waitUs?: number | undefined;
  /** The number of events that were dropped from the start because the run is too long for a page. */
  omitted: number;
}

export interface TimelineReport extends Pick<RunNarrative, "operations" | "legend"> {
  audienceTag?: string | undefined;
  token: string;
  /** The lab part and the test. */
  crumbs: string[];
  /** The sentence that explains the failure best, or that says that there was none. */
  headline: string;
  /** Set if the page has no events from this time until the failure. */
  cutAtUs?: number;
  /** The first broken rule, or else the law, worded as a demand. */
  rule?: { text: string; source: string } | undefined;
  /** The rest of the diagnosis and the warnings, the most useful first. */
  notes: string[];
  /** The rows of the failing step, such as the expected result. */
  verdict: [name: string, text: string][];
  isFailure: boolean;
  /** What the test did, and then everything that the terminal prints for the failure, except for the code. */
  report: string;
  /** The command that replays the run. A grader's page has none. */
  replay: string | undefined;
  data: TimelineData;
}
