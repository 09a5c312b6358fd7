/** Collects the warnings of several runs. */
import type { RunWarning } from "../engine/realm/mailbox";
import type { RunOutcome } from "./outcome";

/** A warning with the run that shows it. */
type Seen = RunWarning & { token: string };

export function firstOfEachLine(all: readonly Seen[]): Seen[] {
  return all.filter((one, i) => all.findIndex(({ file, line }) => file === one.file && line === one.line) === i);
}

export function warningsIn(runs: readonly RunOutcome[]): Seen[] {
  return firstOfEachLine(
    runs.flatMap(({ token, warnings = [] }) => warnings.map((each) => ({ ...each, token: each.token ?? token }))),
  );
}
