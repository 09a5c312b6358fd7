/** Reports a failure on a hidden (secret) seed without giving the seed away, as text and as JSON. */
import type { RunReport } from "../explain/run-report";
import { withSource } from "../explain/wording/failure";
import { wordsOfLaw } from "../explain/law-words";
import { line, paragraph, shown, type Shown } from "../base/text/shown";
import type { Violation } from "../laws/violation";
import { adviceSection } from "./failure-sections";

/**
 * Describes a failed run using nothing that the submission controls: only the law, the time, the servers and the first
 * broken rule. Otherwise, a submission could leak a hidden seed through terms, indices, commands or source locations.
 */
export function renderRedactedFailure({ failure, run }: RunReport): Shown {
  if (failure === undefined) return line``;
  const { place, rule, origin, readAgain } = failure;
  const { title, source, often } = wordsOfLaw(failure.violation.law, run.violation);
  return paragraph([
    withSource(shown(title), shown(source)),
    line`    ${place}`,
    ...(rule.length === 0 ? [] : [line``, line`  ${rule}`]),
    ...(origin === undefined ? [] : [line`    at ${origin.at}`]),
    ...adviceSection({ often: often === "" ? line`` : line`Often: ${shown(often)}`, readAgain }),
  ]);
}

/** Strips a violation down to the information in its redacted text, for machine-readable output. */
export function redactViolation(violation: Violation): Violation {
  const { law, atUs, servers } = violation;
  const words = wordsOfLaw(law, violation);
  return { law, ...words, n: 0, atUs, servers, what: words.title, expected: "", got: "", frames: [] };
}
