/** Decides whether a failure's screen shows the mistake. */
import { withRunReport, type ExplainedResult } from "../../../tester/explain/explain";
import { METHODS } from "../../../tester/explain/locate/actions";
import { MESSAGE_NAMES, STATE_NAMES } from "../../../tester/explain/locate/vocabulary";
import type { ScenarioResult } from "../../../tester/run/result";
import type { Mistake } from "./mistakes";
import { framedLines, screenOf } from "./screen";
import { strayValue } from "./stray";

export const VERDICTS = ["right", "wrong", "missing"] as const;

export interface Scored {
  program: string;
  verdict: (typeof VERDICTS)[number];
  /** The rule, the fact or the law from which the search started. */
  lead: string;
  /** The screen, below a line that says where the mistake is. */
  screen: string;
  /** What the first frame shows of another event, if anything. */
  stray: string | undefined;
}

function leadOf({ runReport }: ExplainedResult): string {
  const { run, diagnosis, failure } = runReport!;
  if (failure?.origin !== undefined) return `rule ${diagnosis!.broken[0].rule}`;
  const fact = diagnosis?.facts?.at(0);
  return fact === undefined ? `law ${run.violation?.law}` : `fact ${fact.kind}`;
}

export function scoreFrames({ program, places }: Mistake, failure: ScenarioResult): Scored {
  const result = withRunReport(failure);
  const screen = screenOf(result);
  const shown = framedLines(screen);
  const isRight = shown.some(({ file, line }) => places.some((place) => place.file === file && place.line === line));
  const heading = `The mistake is at ${places.map(({ file, line }) => `${file}:${line}`).join(", ")}.`;
  const verdict = isRight ? "right" : shown.length > 0 ? "wrong" : "missing";
  return { program, verdict, lead: leadOf(result), screen: `${heading}\n${screen}`, stray: strayValue(result) };
}

const PATTERNS: Record<string, Record<string, RegExp>> = { state: STATE_NAMES, message: MESSAGE_NAMES, call: METHODS };

/** Returns the patterns on names without which a right frame would be wrong. */
export function neededPatterns(mistake: Mistake, failure: ScenarioResult): string[] {
  const all = Object.entries(PATTERNS).flatMap(([kind, table]) =>
    Object.entries(table).map(([key, pattern]) => ({ name: `${kind} ${key}`, table, key, pattern })),
  );
  const used = new Set<string>();
  const isRightWithout = (without?: string): boolean => {
    for (const { name, table, key, pattern } of all)
      table[key] = Object.assign(/$^/, {
        test: (text: string) => {
          used.add(name);
          return name !== without && pattern.test(text);
        },
      });
    // A copy of the code makes the search run again.
    const { verdict } = scoreFrames(mistake, { ...failure, code: { ...failure.code } });
    for (const { table, key, pattern } of all) table[key] = pattern;
    return verdict === "right";
  };
  isRightWithout();
  return [...used].filter((name) => !isRightWithout(name));
}
