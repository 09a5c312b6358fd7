/** Reads what the probes of an inspected run reported. */
import type { Probe } from "../../engine/realm/program";

/** One evaluation of a probe. `Inspected.probed` describes the result. */
export interface Report {
  probe: Probe;
  result: string;
}

/** An expression as the student wrote it, and its value. */
export interface ProbedValue {
  text: string;
  value: string;
}

export function reportsIn(probed: string, probes: readonly Probe[]): Report[] {
  return [...probed.matchAll(/^(\d+) (.*)$/gm)].flatMap(([, number, result]) => {
    const probe: Probe | undefined = probes[Number(number)];
    return probe === undefined ? [] : { probe, result };
  });
}

/**
 * Splits the reports of one statement into its executions. A probe reports once in each, and the first probe always
 * starts one.
 */
export function executionsOf(reports: readonly Report[]): Report[][] {
  const executions: Report[][] = [];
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
  const bare = (code: string): string => code.replace(/[\s!]/g, "").replaceAll("'", '"');
  const renamed = text.replace(/\b([A-Za-z_$][\w$]*?)\d+\b/g, (whole, stem: string) =>
    source.includes(whole) ? whole : stem,
  );
  return bare(source).includes(bare(renamed)) ? renamed : undefined;
}

/** Returns the values that one execution of a statement read, in order and each once. */
export function valuesIn(execution: readonly Report[], source: string): ProbedValue[] {
  const values = new Map<string, string>();
  for (const { probe, result } of execution) {
    const text = probe.kind === "read" && !probe.text.includes("=>") ? asWritten(probe.text, source) : undefined;
    if (text !== undefined && text !== result && result !== "" && !values.has(text)) values.set(text, result);
  }
  return [...values].map(([text, value]) => ({ text, value }));
}
