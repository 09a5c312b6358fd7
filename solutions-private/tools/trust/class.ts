/** Extrapolates the errors on correct programs to a class. */
import { sumBy } from "../../../tester/base/sum";
import { labsAbout } from "../../../tester/course/registry";
import { thousands } from "../bank/markdown";
import { upperBound } from "./bound";
import type { Evidence, FirstSight } from "./evidence";

const STUDENTS = 300;

function extrapolate(errors: number, trials: number, trialsPerGrade: number, noun: string): string {
  const classTrials = STUDENTS * trialsPerGrade;
  const expected = Number(((classTrials * errors) / trials).toPrecision(2));
  const bound = Math.ceil(classTrials * upperBound(errors, trials));
  return `**${expected} ${noun} (at most ${thousands(bound)})**`;
}

export function classText({ labs }: Pick<Evidence, "labs">, walks: FirstSight["walks"]): string {
  const { runs, programs, charged, warned, method } = walks;
  const parts = labsAbout("raft").map((lab) => labs[lab]);
  if (parts.some(({ grades }) => grades === 0)) return "Too few correct programs ran to extrapolate to a class.";
  const each = Math.round(sumBy(parts, ({ extraRuns, grades }) => extraRuns / grades));
  return `Rare errors need a larger sample. In a campaign of ${thousands(runs)} walks on ${programs} correct programs, ${charged} cost points and ${warned} gave a warning. ${method}

A grade of Labs 2 and 3 averages ${thousands(each)} [walks and audits](how-grades-work.md#audits-and-walks). If audits err as often as those walks, **a class of ${STUDENTS}**
correct programs can expect ${extrapolate(charged, runs, each, "false charges")} and ${extrapolate(warned, runs, each, "false warnings")} from them.`;
}
