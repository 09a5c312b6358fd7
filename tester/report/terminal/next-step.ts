/** Tells a student what to do after a test command. A test's `shown` run is the one that its report is about. */
import { line, shownLine, type Shown } from "../../base/text/shown";
import type { ScenarioResult, SuiteResult } from "../../run/result";
import { hasRunAllTests, type LabScore } from "../lab-scores";
import { replayCommand, testCommand } from "../run-commands";
import { labTitle, type LabNumbers } from "./test-lines";
import { isStepListRun } from "../narrative/whole-run";

export interface NextStepOptions {
  /** The submission's folder, as the user typed it. */
  impl: string;
  /** The failed or not-started test that the student should look at first. */
  first?: ScenarioResult | undefined;
  /** Returns the lab part that follows this one in the course, if any. */
  after?: ((lab: string) => string | undefined) | undefined;
  /** Returns the lines that say how to rehearse these lab parts, which have passed, and to submit the last one. */
  rehearsal?: ((labs: readonly string[]) => Shown[]) | undefined;
  /** The lab numbers of the student's course, if it uses a different handout. */
  numbers?: LabNumbers | undefined;
  /** Returns the names of a lab part's optional tests, which check more than the student's course requires. */
  beyond?: ((lab: string) => readonly string[]) | undefined;
}

/** Suggests the next step: rerun the first failing test, or rehearse and start the next lab part. */
export function nextLines(suite: SuiteResult, scores: readonly LabScore[], options: NextStepOptions): Shown[] {
  const { first, impl, beyond } = options;
  if (first === undefined) return afterPassLines(scores, options);
  // The report of a `todo` has already said what to write.
  if (first.verdict === "not-started") return [];
  if (suite.scenarios.length === 1 || beyond?.(first.lab).includes(first.scenario)) return [];
  const { token } = first.shown!;
  if (isStepListRun(first.shown!)) return [line`Fix this counterexample first:`, line`  ${replayCommand(token, impl)}`];
  return [line`Fix ${shownLine(token)} first. To run that test again:`, line`  ${testCommand(token, impl)}`];
}

function afterPassLines(scores: readonly LabScore[], { after, numbers, rehearsal }: NextStepOptions): Shown[] {
  const last = scores.at(-1);
  const isDone =
    last !== undefined && hasRunAllTests(last) && scores.every(({ earned, pointsRun }) => earned === pointsRun);
  if (!isDone) return [];
  const offer = rehearsal?.(scores.map(({ lab }) => lab)) ?? [];
  const next = after?.(last.lab);
  if (next === undefined) return offer;
  const handout = numbers === undefined ? line`labs/${shownLine(next)}/README.md` : line`your course's handout`;
  return [...offer, line`Next: ${labTitle(next, numbers)}. Read ${handout}.`];
}
