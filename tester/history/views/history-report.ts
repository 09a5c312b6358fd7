/**
 * The data for the report of `raftlab check-history`, which checks a history for linearizability, and for its chart.
 * The HTML page embeds it as JSON.
 */
import type { HistoryResults } from "./json";

/** One operation, which the chart draws as a bar. */
export interface PageOperation {
  client: string;
  /** The operation's key or register, as an index into {@link PageData.parts}. */
  part: number;
  /** The description: `get("x") → "ab"`. */
  text: string;
  /** The bar's label, which omits the key: `get → "ab"`. */
  label: string;
  /** The event numbers of the invocation and the return. `to` is null if the operation never returned. */
  from: number;
  to: number | null;
  /** The time range, if the file has times: `1.204 s to 1.310 s`. */
  time?: string;
  /** The operation's position (from 1) in the order found for its key, or null if that order doesn't include it. */
  place: number | null;
  /** The key's value after this operation, shortened. It is set only if `place` is. */
  after?: string;
  /**
   * True if the operation is in the minimal counterexample: the smallest set of operations found that has no valid
   * order.
   */
  isSmallest: boolean;
  /** True if the operation was a candidate to extend the longest valid order, but didn't fit. */
  isStuck: boolean;
}

export interface PageData {
  /** Whether event numbers refer to the file's lines or to the trace's events. */
  clock: "line" | "event";
  parts: HistoryResults["parts"];
  /** The index of the part to show first. */
  first: number;
  /** Sorted by invocation. */
  operations: PageOperation[];
}

export interface HistoryReport {
  /** The file name that the user typed. */
  file: string;
  /** The model's name, as for `--model`. */
  model: string;
  verdict: HistoryResults["verdict"];
  headline: string;
  /** Further explanation, such as the anomaly's name, or what to do about an unknown verdict. */
  sentences: string[];
  /** A description of where the longest valid order ends. Present only if the verdict is `not`. */
  stop?: string | undefined;
  data: PageData;
}
