/**
 * Finds the place in a submission that may hold the mistake behind a failure, so that the report can show those lines.
 * It works on an inspected replay: a second run of the failure that records which code ran, and with which values.
 */
import { shouldThrowHiddenErrors } from "../../base/fault";
import { shownLine, type Shown } from "../../base/text/shown";
import type { Inspected } from "../../engine/trace/inspected";
import type { ExplainedResult } from "../explain";
import { traceOf } from "../parsed-trace";
import { recordingOf, type Recording } from "../replay/recording";
import type { RunReport } from "../run-report";
import { describeRemark } from "../wording/remarks";
import { describeStuck } from "../wording/stuck";
import { locate } from "./locate";
import { buildSite, type Site } from "./site";

export interface FoundCode {
  /** The place of the mistake or of its direct effect, if the run has evidence for one. */
  site?: Site | undefined;
  /** For a lack of progress: who is stuck, where in the code, and which servers are absent. */
  stuck?: Shown[] | undefined;
  /** For a wrong reply of a service: what the replay shows about it. */
  observed?: Shown | undefined;
  /** Whether the cause is a lock that is never released, or a reader of applyCh that has stopped. */
  isLocked?: true | undefined;
  /** The kit's own error, if the search failed. */
  error?: Shown;
}

export type InspectedResult = Pick<ExplainedResult, "runReport" | "trace" | "states" | "code">;

/** Caches the search, because the terminal, the hints and the page all ask about the same replay. */
const cache = new WeakMap<readonly Inspected[], { inputs: unknown[]; found: FoundCode }>();

function search(runReport: RunReport, run: Recording): FoundCode {
  const { hit, stuck } = locate(runReport, run);
  const violation = runReport.run.violation!;
  // Code that ran after the violation can't be its cause.
  const isInTime = hit !== undefined && hit.turn.n <= violation.n;
  const site = isInTime ? buildSite(run, hit) : undefined;
  const observation = stuck === undefined && site?.listing ? hit!.remark : undefined;
  return {
    site,
    stuck: stuck && describeStuck(stuck, run.events, violation).map(shownLine),
    observed: observation && shownLine(describeRemark(observation, run.events)),
    isLocked: stuck?.kind === "locked" || undefined,
  };
}

/** Returns nothing unless the run failed and was inspected. */
export function findCode({ runReport, trace, states, code }: InspectedResult): FoundCode {
  if (runReport?.failure === undefined || !trace || !states || !code) return {};
  const cached = cache.get(states);
  if (cached?.inputs[0] === runReport && cached.inputs[1] === code) return cached.found;
  try {
    const found = search(runReport, recordingOf(traceOf(runReport.run, trace).events, states, code));
    cache.set(states, { inputs: [runReport, code], found });
    return found;
  } catch (error) {
    if (shouldThrowHiddenErrors()) throw error;
    // The search reads the submission's code and data, which can take any form. The failure must still be reported.
    return { error: shownLine(String(error)) };
  }
}
