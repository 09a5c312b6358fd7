/**
 * Adds a warning to a passing run when one of its extra runs failed or couldn't finish, but costs no points. These are
 * the runs with stalls (delays of single threads) or with a heavy load.
 */
import { brief } from "../engine/trace/brief";
import { findStallSpans, THREAD } from "../engine/trace/stalls";
import { WARNINGS_MAX } from "./limits";
import type { OutcomeWarning, RunOutcome } from "./outcome";
import type { Trace } from "../engine/trace/trace";
import { hasStalls, parseEdits } from "../engine/trace/edit";

/** The maximum number of characters that a warning quotes from a failure. */
const WHAT_MAX = 300;

const UNFINISHED =
  `a check with delayed ${THREAD}s exceeded a limit or crashed, so it has no result. ` +
  `Look for a loop that waits for another ${THREAD} without sleeping.`;

const OVERLOADED = "a check with many commands exceeded a limit, so it has no result. Look for retries that pile up.";

export function withWarning(passed: RunOutcome, warning: OutcomeWarning): RunOutcome {
  return { ...passed, warnings: [warning, ...(passed.warnings ?? [])].slice(0, WARNINGS_MAX) };
}

/** @param token the audit or walk that couldn't finish */
export function withUnfinishedAudit(passed: RunOutcome, token: string): RunOutcome {
  return withWarning(passed, {
    text: parseEdits(token.split("+")[1]).some(hasStalls) ? UNFINISHED : OVERLOADED,
    token,
  });
}

/** The warning names the line of the last stall, if the failure needs one. */
export function withFailedAudit(passed: RunOutcome, { token, violation }: RunOutcome, trace: Trace): RunOutcome {
  if (violation === undefined) return withUnfinishedAudit(passed, token);
  const what = brief(violation.what, WHAT_MAX);
  const place = placeOfLastStall(trace);
  const when = place === undefined ? "a run with extra faults fails" : `a run fails if a ${THREAD} is delayed here`;
  return withWarning(passed, { ...place, isFailure: true, text: `${when}. ${what}`, token });
}

/** Adds the line of the run's last stall, if it has one. */
export function withLastStallPlace(warning: OutcomeWarning, trace: Trace): OutcomeWarning {
  const place = placeOfLastStall(trace);
  return place ? { ...warning, ...place, text: `${warning.text} A ${THREAD} was delayed here.` } : warning;
}

function placeOfLastStall({ events }: Trace): { file: string; line: number } | undefined {
  const last = findStallSpans(events).at(-1);
  if (last === undefined) return undefined;
  const [, file, line] = /^([^]*):(\d+)$/.exec(last.stall.place)!;
  return { file, line: Number(line) };
}
