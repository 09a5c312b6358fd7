/** Scores the diagnosis of a failure, and checks whether the source lines that it shows contain the mutation. */
import type { ExplainedResult } from "../../../tester/explain/explain";
import { NO_CODE, type Place } from "../frames/mistakes";
import { framedLines, screenOf } from "../frames/screen";
import type { Mutation } from "./mutations";
import type { Trial } from "./trial";

/** The classes of diagnosis, from most to least helpful. A failure gets the best class that applies. */
export const CLASSES = ["certain", "own-line", "fact", "hint", "nothing"] as const;

export interface ReportedFailure {
  token: string;
  law: string;
  /** The violation's message. */
  what: string;
  class: (typeof CLASSES)[number];
  /** The first rule that the diagnosis names, and its explanation. */
  rule?: string | undefined;
  sentence?: string | undefined;
  facts: { kind: string; text: string }[];
  often: string;
  /** The lines of the program that the terminal prints. */
  lines: Place[];
  /** True if the watchdog killed the run. */
  lacksTrace?: true | undefined;
}

/** Extracts the file and line from a stack frame such as `at start (raft.ts:88:39)`. */
function placesIn(frame: string | undefined): Place[] {
  const [, file, line] = /([^\s(]+\.m?ts):(\d+)/.exec(frame ?? "") ?? [];
  return file === undefined ? [] : [{ file, line: Number(line) }];
}

export async function saidOf(result: ExplainedResult, trial: Trial): Promise<ReportedFailure> {
  const { run, diagnosis, failure } = result.runReport!;
  const { violation, origin, storm, often } = failure!;
  const facts: ReportedFailure["facts"] = [
    ...failure!.facts.map((text, i) => ({ kind: diagnosis!.facts![i].kind, text })),
    ...(storm === undefined ? [] : [{ kind: "storm", text: storm.what }]),
  ];
  const holds = [origin?.isCertain, violation.frames.length > 0, facts.length > 0, origin !== undefined, true];
  const ran = result.trace !== undefined ? framedLines(screenOf(await trial.inspected(result))) : [];
  return {
    token: run.token,
    law: violation.law,
    what: violation.what,
    class: CLASSES[holds.indexOf(true)],
    rule: origin && diagnosis!.broken[0].rule,
    sentence: origin?.what,
    facts,
    often,
    lacksTrace: result.trace === undefined || undefined,
    lines: [...ran, ...placesIn(violation.frames[0]), ...placesIn(storm?.frames[0])],
  };
}

/**
 * Whether the lines contain the mutation. A dropped statement can't be shown, so the nearest line of code on either
 * side counts.
 *
 * @param text the mutated file
 */
export function isShown({ file, line, lastLine, operator }: Mutation, text: string, lines: readonly Place[]): boolean {
  const source = text.split("\n");
  const nearest = (at: number, step: number): number =>
    NO_CODE.test(source[at - 1] ?? "the end") ? nearest(at + step, step) : at;
  const [first, last] = operator === "drop" ? [nearest(line, -1), nearest(lastLine, 1)] : [line, lastLine];
  return lines.some((place) => place.file === file && place.line >= first && place.line <= last);
}
