/**
 * Parses what the probes reported in an inspected replay. A probe is an instrumented read, write, call, condition or
 * wait of the submission. Each evaluation of one is a recorded hit.
 */
import { EPOCH_MS } from "../../engine/runtime/wire";
import type { Probe } from "../../engine/runtime/program";
import type { LoggedTurn } from "./logged-turns";

/** One evaluation of a probe. `Inspected.probed` describes the result. */
export interface Report {
  probe: Probe;
  result: string;
}

/** A report, and its place in the run. */
export interface RecordedHit extends Report {
  turn: LoggedTurn;
  /** The hit's index among the reports of its turn. It is -1 for a made-up hit, which has no values. */
  position: number;
}

/** An expression as the student wrote it, and its value. */
export interface ProbedValue {
  text: string;
  value: string;
}

export function parseReports(probed: string, probes: readonly Probe[]): Report[] {
  return [...probed.matchAll(/^(\d+) (.*)$/gm)].flatMap(([, number, result]) => {
    const probe: Probe | undefined = probes[Number(number)];
    return probe === undefined ? [] : { probe, result };
  });
}

/** The probes whose reports are missing from a turn: all of them, or some before the last one. */
export interface Gaps {
  lost: Probe[];
  skipped: Probe[];
}

export function parseGaps(probed: string, probes: readonly Probe[]): Gaps {
  const probesIn = (numbers: string[] | null | undefined): Probe[] =>
    (numbers ?? []).flatMap((number) => probes[Number(number)] ?? []);
  return {
    lost: probesIn(/^\?([\d,]+)/.exec(probed)?.[1].split(",")),
    skipped: probesIn(probed.includes("\nskipped ") ? probed.match(/(?<=^skipped )\d+/gm) : []),
  };
}

/**
 * Splits the reports of one statement into its executions. A probe reports once in each, and the first probe always
 * starts one.
 */
export function splitIntoExecutions(reports: readonly RecordedHit[]): RecordedHit[][] {
  const executions: RecordedHit[][] = [];
  for (const report of reports) {
    const last = executions.at(-1);
    const isRepeat = [reports[0], ...(last ?? [])].some(({ probe }) => probe === report.probe);
    if (last === undefined || isRepeat) executions.push([report]);
    else last.push(report);
  }
  return executions;
}

/** Returns an expression as it stands in the source, if it does. The compiler adds digits to names that collide. */
function asWritten(text: string, source: string): string | undefined {
  const normalize = (code: string) => code.replace(/[\s!]/g, "").replaceAll("'", '"');
  const renamed = text.replace(/\b([A-Za-z_$][\w$]*?)\d+\b/g, (whole, stem: string) =>
    source.includes(whole) ? whole : stem,
  );
  return normalize(source).includes(normalize(renamed)) ? renamed : undefined;
}

/** A number this close to the start of virtual time is a reading of the clock. */
const CLOCK_RANGE_MS = 1e9;

/** Turns a reading of `Date.now()` into its distance from the present. */
export function asDuration(value: string, nowUs: number): string {
  const aheadMs = Math.round(Number(value) - EPOCH_MS - Math.floor(nowUs / 1_000));
  if (!(Math.abs(aheadMs) < CLOCK_RANGE_MS)) return value;
  return aheadMs === 0 ? "now" : aheadMs < 0 ? `${-aheadMs} ms ago` : `in ${aheadMs} ms`;
}

/** Returns the values that one execution of a statement read, each once. Objects come last. */
export function valuesIn(execution: readonly Report[], source: string, nowUs = 0): ProbedValue[] {
  const values = new Map<string, string>();
  for (const { probe, result } of execution) {
    const text = probe.kind === "read" && !probe.text.includes("=>") ? asWritten(probe.text, source) : undefined;
    if (text !== undefined && ![text, ""].includes(result) && text !== "Date.now()" && !values.has(text))
      values.set(text, asDuration(result, nowUs));
  }
  const rank = ({ value }: ProbedValue) => Number(value.startsWith("{"));
  return [...values].map(([text, value]) => ({ text, value })).sort((a, b) => rank(a) - rank(b));
}
