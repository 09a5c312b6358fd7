/** Runs the tests of a class, as far as the journal doesn't have them, and shows the progress. */
import { join } from "node:path";
import type { Again } from "../folder/regrading";
import { JOURNAL_FILE } from "../folder/unlisted-outputs";
import { doneBefore, gradeAll, groundHashOf, type Candidate, type Means } from "../execute/grader";
import { graderKit } from "../execute/grader-kit";
import { Journal } from "../execute/journal";
import { planFor, type Plan } from "../plan";
import { isGraded, type Grade, type LabGrade, type Unit } from "../result";
import { sampleOf, verify } from "../execute/verification";
import { count } from "../../history/report/words";
import { progressOn } from "../../report/terminal/progress";
import { labs } from "../../course/registry";
import type { Confinement } from "../../run/sandbox/sandbox";
import { displayed } from "../../base/text/displayed";
import { fixed, line, shown, shownLine, type Shown } from "../../base/text/shown";
import { executorFor, type ExecutorOptions } from "../execute/executor";
import { say, sayAside } from "../../cli/say";

/** How a class is tested. */
export interface Testing {
  plan: Plan;
  options: ExecutorOptions;
  confinement: Confinement;
  signal: AbortSignal;
}

/** Returns the grades by the tests alone, or undefined if the command was interrupted. */
export async function gradeClass(
  all: readonly Candidate[],
  testing: Testing,
  again: Again,
): Promise<Grade[] | undefined> {
  const { plan, options, confinement, signal } = testing;
  const means = meansFrom(all, testing, again);
  const executor = await executorFor(all.length, options, confinement, signal);
  const parts = all.length * plan.labs.length;
  const told = new GradingProgress(parts);
  const before = doneBefore(all, plan, means);
  if (before > 0)
    sayAside(line`${before} of ${parts} lab parts were graded before, and the command continues from there.`);
  const graded = await gradeAll(all, plan, { ...means, ...executor, signal, done: told.done }).finally(() => {
    told.clear();
    return executor.close();
  });
  const grades = graded.filter((each) => each !== undefined);
  if (grades.length === all.length) return grades;
  sayAside(line`Stopped after ${grades.length} of ${all.length} submissions. The same command continues from here.`);
  return undefined;
}

function meansFrom(
  all: readonly Candidate[],
  { plan, options }: Testing,
  again: Again,
): Pick<Means, "kit" | "journal" | "counts"> {
  const kit = graderKit();
  const planned = all.flatMap((candidate) => plan.labs.map((lab) => planFor(candidate, lab)));
  const plans = new Map(planned.map((lab) => [groundHashOf(kit, lab), lab]));
  return {
    kit,
    journal: new Journal(join(options.out, JOURNAL_FILE), { plans, labs }),
    counts: (name, lab) => !isWantedAgain(name, lab, again),
  };
}

/** --only narrows --failed and --force to some submissions, and alone it forces. A part without a grade is always tried. */
function isWantedAgain(name: string, lab: LabGrade, { force = false, failed = false, only }: Again): boolean {
  if (!isGraded({ labs: [lab] })) return true;
  if (only !== undefined && !only.includes(name)) return false;
  return force || (failed ? lab.earned < lab.points : only !== undefined);
}

/** A bar on a terminal, a line a lab part elsewhere. */
class GradingProgress {
  private readonly progress = progressOn(process.stderr, "lab parts");
  private count = 0;

  constructor(private readonly total: number) {}

  readonly done = (unit: Unit, isOld: boolean): void => {
    this.progress.update(++this.count, this.total);
    if (!isOld && !process.stderr.isTTY) sayAside(line`${this.count}/${this.total} ${lineOf(unit)}`);
  };

  clear(): void {
    this.progress.clear();
  }
}

/** Grades a sample once more, without the journal. @returns whether that came to its end, and every result was the same */
export async function verified(
  all: readonly Candidate[],
  grades: readonly Grade[],
  size: number,
  { plan, options, confinement, signal }: Testing,
): Promise<boolean> {
  const sample = sampleOf(all, size);
  const executor = await executorFor(sample.length, { ...options, queue: undefined }, confinement, signal);
  const differing = await verify(sample, grades, plan, executor, signal);
  await executor.close();
  for (const { submission, lab, what } of displayed(differing)) say(line`${submission} ${lab}: ${what}`);
  const count = differing.length === 1 ? line`1 result differs` : line`${differing.length} results differ`;
  const whole = line`${sample.length} submissions graded again: ${count}.`;
  say(signal.aborted ? line`Interrupted while grading again: ${count} so far.` : whole);
  return differing.length === 0 && !signal.aborted;
}

export function lineOf({ submission, result, cost }: Unit): Shown {
  const { lab, status, earned, points, because = "" } = result;
  const what = status === "graded" ? line`${earned} of ${points} points` : line`${status}: ${shown(because)}`;
  const noted = result.tests.filter(({ note }) => note !== undefined).length;
  const also = noted === 0 ? "" : line`, ${count(noted, "test depends", "tests depend")} on the machine`;
  return line`${shownLine(submission)} ${shownLine(lab)}: ${what}${also} (${fixed(cost.cpuMs / 1_000, 1)} s of CPU)`;
}
