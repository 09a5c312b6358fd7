import { DEFAULT_IMPL } from "../../report/run-commands";
import { accountOf, type Account } from "../../explain/account";
import { failureText } from "../../report/failure";
import { fitted } from "../../report/terminal/fitted";
import { outlineText } from "../../report/outline";
import { paintFor } from "../../report/terminal/paint";
import { WIDTH } from "../../report/terminal/width";
import type { RunOutcome } from "../../run/outcome";
import type { ScenarioResult } from "../../run/result";
import { cutShown, paragraph, shown, type Shown } from "../../base/text/shown";
import type { TestGrade } from "../result";
import { explain } from "../../explain/explain";

/** Most characters of a trace that is diagnosed or drawn: the longest have 20,000,000. The grader itself reads it. */
export const TRACE_MAX = 40_000_000;
/** Most characters of a message's line: a submission's own texts stand in some of them. */
const LINE_MAX = 500;

/**
 * What a grade says of a test that failed: its first failing run as a student's terminal shows it, diagnosis and all,
 * but for the smaller run, as a search for one takes what time there is.
 * @param sources the folder with the submission's files: for its student they lie in the starter
 */
export function failureOf(result: ScenarioResult, sources: string): TestGrade["failure"] {
  const { shown: run, verdict } = result;
  const violation = run?.violation;
  if (run === undefined || violation === undefined || verdict === "unknown") return undefined;
  const account = accountFrom(run, result.trace);
  // Cut before it is fitted: a long text would come back in many short lines.
  const text = failureText(account, { impl: DEFAULT_IMPL, sources, paint: paintFor(false), width: Infinity });
  const message = fitted(paragraph(text.trim().split("\n").map(cut)), WIDTH);
  return { token: run.token, violation, message, outline: outlineText(account), cause: account.failure!.cause };
}

/** The trace is a child's word: one that makes no sense is no reason for anybody to go without a grade. */
function accountFrom(run: RunOutcome, trace: string | undefined): Account {
  try {
    return explain({ shown: run, trace: trace !== undefined && trace.length > TRACE_MAX ? undefined : trace });
  } catch {
    return accountOf(run);
  }
}

function cut(text: string): Shown {
  return cutShown(shown(text), LINE_MAX);
}
