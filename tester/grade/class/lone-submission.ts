/**
 * Gives `grade-one` what a class gets from its ledger and its roster: whether the upload can be judged, and the rest of
 * the sum.
 */
import { line } from "../../base/text/shown";
import { objectionToOnly, collectSubmission } from "../candidate/submission";
import type { Listener } from "../listener";
import { noteOlderDefaults } from "../older-defaults";
import type { GradingPlan } from "../plan";
import type { Grade } from "../result";
import { withCircumstances } from "../sheet";
import { latenessOf } from "../time/deadline";
import { lateRuleFrom } from "../rules";
import type { Rules } from "../options";
import { zoneNamed } from "../time/zone";
import { courseSettings, isWeighted } from "../settings";
import { submissionTimeFrom } from "./submission-time";
import type { Lateness } from "../../score/corrections";
import { currentCourse } from "../../course/course";

/**
 * Returns why `grade` would leave this upload open. The sentence concerns only the upload, so its author may see it.
 */
export function objectionToUpload(path: string, protocol: string | undefined, listener: Listener): string | undefined {
  const contents = collectSubmission(path, protocol, { looksForRivals: true });
  const objection = objectionToOnly(contents);
  if (objection === undefined || contents.problem !== undefined || currentCourse().routesAgree) return objection;
  noteOlderDefaults(`This submission is graded, although raftlab grade would leave it open: ${objection}`, listener);
  return undefined;
}

/** Returns the function that adds the weights and the lateness to the results of the tests. @throws UsageError */
export function circumstancesFrom(
  options: Rules & { submitted?: string | undefined },
  { labs }: GradingPlan,
  listener: Listener,
): (grade: Grade) => Grade {
  const lateness = latenessFrom(options, listener);
  const { routesAgree } = currentCourse();
  const worth = routesAgree ? courseSettings().grading.labs : {};
  if (!routesAgree && isWeighted(labs))
    noteOlderDefaults("This total leaves out the weights that raftlab grade applies.", listener);
  return (grade) => withCircumstances(grade, lateness, worth);
}

function latenessFrom(options: Rules & { submitted?: string | undefined }, listener: Listener): Lateness | undefined {
  const late = lateRuleFrom(options, zoneNamed(options.timeZone));
  if (late.dueMs === undefined) return undefined;
  if (options.submitted === undefined) {
    if (late.percentADay > 0) listener.note(line`Without --submitted, no late days are counted.`);
    return undefined;
  }
  const { submittedAtMs, extendedToMs = late.dueMs } = submissionTimeFrom(options.submitted, late);
  return latenessOf({ submittedAtMs, extension: "" }, { ...late, dueMs: Math.max(late.dueMs, extendedToMs) });
}
