/**
 * The two formats of `raftlab mutants --diagnose --json`. Scripts read them, so fields may be added but never removed.
 */
import type { RunReport } from "../../../tester/explain/run-report";
import type { ExplainedResult } from "../../../tester/explain/explain";
import { formatSeeds } from "../../../tester/course/tiers";
import { renderFailure } from "../../../tester/report/failure";
import { createPaint } from "../../../tester/report/terminal/paint";
import { rulesBrokenBy } from "../../programs/also-broken";
import type { Mutant } from "../../programs/change";
import { frozen } from "../../programs/frozen/reference-bugs";
import type { BankSelection } from "../bank/selection";
import type { FalseFindings } from "./bank-programs";
import { sumBy } from "../../../tester/base/sum";

export interface Row {
  name: string;
  planted: string;
  /** Other rules that the planted bug necessarily breaks. */
  also: string[];
  /** Absent if no run failed. */
  law?: string;
  token?: string;
  /**
   * The trace's length, and the failure message's word count, excluding the events it lists. Absent if there is no
   * trace.
   */
  events?: number;
  words?: number;
  /** The rules that the diagnosis named, in order. */
  named: string[];
  /** `isHint` and `what` describe the first named rule. */
  isHint?: true | undefined;
  what: string;
  hidden: string[];
}

export function rowOf(mutant: Mutant, result: ExplainedResult | undefined): Row {
  const [planted, ...also] = rulesBrokenBy(mutant);
  const uncaught = { name: mutant.name, planted, also, named: [], what: "", hidden: [] };
  if (result === undefined) return uncaught;
  const { run, diagnosis } = result.runReport!;
  const caught = { ...uncaught, law: run.violation!.law, token: run.token };
  if (diagnosis === undefined) return caught;
  const { broken, hidden } = diagnosis;
  const named = [...new Set(broken.map(({ rule }) => rule))];
  const sizes = { events: run.stats.events, words: wordsBesideEvents(result.runReport!) };
  return { ...caught, ...sizes, named, isHint: broken[0]?.isHint, what: broken[0]?.what ?? "", hidden };
}

function wordsBesideEvents({ run, failure }: RunReport): number {
  const violation = { ...failure!.violation, evidence: [] };
  const bare = { ...failure!, before: [], waiting: [], logs: [], violation };
  const text = renderFailure({ run, failure: bare }, { impl: "starter", paint: createPaint(false) });
  return text.trim().split(/\s+/).length;
}

export function isFrozen({ name }: { name: string }): boolean {
  return frozen.some((each) => each.name === name);
}

/** Returns the format used without `--styles`. */
export function bankJson(rows: readonly Row[], silences: readonly FalseFindings[]): object {
  const runs = sumBy(silences, (each) => each.runs);
  const silence = { runs, alarms: silences.flatMap(({ alarms }) => alarms) };
  return { rows: rows.filter((row) => !isFrozen(row)), frozen: rows.filter(isFrozen), silence };
}

/**
 * Returns the format used with `--styles`. A cell's name is `mutant@style`.
 *
 * @param silences the findings in passing runs, one entry per style
 */
export function stylesJson(
  cells: readonly Row[],
  silences: readonly FalseFindings[],
  { variants, seeds, field }: BankSelection,
): object {
  const cellsOf = (style: string): Row[] => cells.filter(({ name }) => name.endsWith(`@${style}`));
  return {
    format: "raftlab/styles/1",
    seeds: { choice: formatSeeds(seeds), base: field.base },
    styles: variants.map(({ name }, i) => ({ style: name, ...sumsOf(cellsOf(name), silences[i]) })),
    cells,
    alarms: silences.flatMap(({ alarms }) => alarms),
  };
}

/**
 * Totals the results. A proven finding is right if it names any rule that the bug breaks. A hint must name the planted
 * rule.
 */
function sumsOf(cells: readonly Row[], { runs, alarms }: FalseFindings): object {
  const caught = cells.filter(({ law }) => law !== undefined);
  const hinted = caught.filter(({ isHint }) => isHint === true);
  const certain = caught.filter(({ isHint, named }) => isHint !== true && named.length > 0);
  const right = certain.filter(({ planted, also, named }) => [planted, ...also].includes(named[0])).length;
  const hintsRight = hinted.filter(({ planted, named }) => named[0] === planted).length;
  return {
    right,
    silent: caught.length - certain.length,
    wrong: certain.length - right,
    hints: { right: hintsRight, wrong: hinted.length - hintsRight },
    uncaught: cells.length - caught.length,
    runs,
    alarms: new Set(alarms.map(({ token }) => token)).size,
  };
}
