/** The matrix of mutants and styles, summed up by style. */
import { namingOf, type DiagnosedRow } from "./diagnosed";
import type { Silence } from "./silence";
import { aligned } from "../matrix/table";

/**
 * `right`: the first rule that is named as certain is the planted one, or another that the program breaks, too; `wrong`: it is one
 * that it may not break; `silent`: there is none.
 */
export type Judgement = "right" | "silent" | "wrong";

export function judgementOf(row: DiagnosedRow): Judgement {
  const naming = row.isHint === true ? "silent" : namingOf(row);
  return naming === "too" ? "right" : naming;
}

/** What the diagnosis said of programs in one style. */
export interface StyleRow {
  style: string;
  right: number;
  silent: number;
  wrong: number;
  /** Of those about which it was silent: how often the first hint was the planted rule, and how often another. */
  hints: { right: number; wrong: number };
  /** Mutants that no run at these seeds catches: they count as none of the above. */
  uncaught: number;
  /** Passing runs of the right program, and those of them in which a broken rule was found. */
  runs: number;
  alarms: number;
}

/** One alarm a run, the first. */
function runsIn(alarms: Silence["alarms"]): Silence["alarms"] {
  const isFirst = ({ name, token }: Silence["alarms"][number], i: number): boolean =>
    alarms.findIndex((other) => other.name === name && other.token === token) === i;
  return alarms.filter(isFirst);
}

export function styleRow(style: string, cells: readonly DiagnosedRow[], silence: Silence): StyleRow {
  const caught = cells.filter(({ law }) => law !== undefined);
  const count = (judgement: Judgement): number => caught.filter((cell) => judgementOf(cell) === judgement).length;
  const hinted = caught.filter(({ isHint }) => isHint === true);
  const hintsRight = hinted.filter(({ planted, named }) => named[0] === planted).length;
  return {
    style,
    right: count("right"),
    silent: count("silent"),
    wrong: count("wrong"),
    hints: { right: hintsRight, wrong: hinted.length - hintsRight },
    uncaught: cells.length - caught.length,
    runs: silence.runs,
    alarms: runsIn(silence.alarms).length,
  };
}

function percent(part: number, { right, silent, wrong }: StyleRow): string {
  const all = right + silent + wrong;
  return all === 0 ? "–" : `${Math.round((100 * part) / all)} %`;
}

function line(row: StyleRow): string[] {
  const { style, right, silent, wrong, hints, uncaught, runs, alarms } = row;
  return [
    style,
    ...[right, silent, wrong].map(String),
    percent(right, row),
    percent(wrong, row),
    ...[hints.right, hints.wrong, uncaught, runs, alarms].map(String),
  ];
}

function sumOf(rows: readonly StyleRow[]): StyleRow {
  const sum = (of: (row: StyleRow) => number): number => rows.reduce((all, row) => all + of(row), 0);
  return {
    style: "all",
    right: sum((row) => row.right),
    silent: sum((row) => row.silent),
    wrong: sum((row) => row.wrong),
    hints: { right: sum((row) => row.hints.right), wrong: sum((row) => row.hints.wrong) },
    uncaught: sum((row) => row.uncaught),
    runs: sum((row) => row.runs),
    alarms: sum((row) => row.alarms),
  };
}

/** For a terminal: the table, and the first false alarm of each run. */
export function stylesText(rows: readonly StyleRow[], alarms: Silence["alarms"]): string {
  const head = [
    "style",
    "right",
    "silent",
    "wrong",
    "right",
    "wrong",
    "hints right",
    "hints wrong",
    "not caught",
    "passing runs",
    "false alarms",
  ];
  return [
    ...aligned([head, ...[...rows, sumOf(rows)].map(line)]),
    ...runsIn(alarms).map(({ name, token, rule, what }) => `${name} ${token}, ${rule}: ${what}`),
  ].join("\n");
}
