/** Extrapolates the errors on correct programs to a class. */
import { sumBy } from "../../../tester/base/sum";
import { labsAbout } from "../../../tester/course/registry";
import { thousands } from "../bank/markdown";
import { upperBound } from "./bound";
import type { ErrorTally, Evidence } from "./evidence";

const STUDENTS = 300;

function extrapolate({ cases, trials }: ErrorTally, trialsPerGrade: number, noun: string): string {
  const classTrials = STUDENTS * trialsPerGrade;
  const expected = Number(((classTrials * cases.length) / trials).toPrecision(2));
  const bound = Math.ceil(classTrials * upperBound(cases.length, trials));
  return `**${expected} ${noun} (at most ${thousands(bound)})**`;
}

export function classText({ labs, findings }: Pick<Evidence, "labs" | "findings">): string {
  const parts = labsAbout("raft").map((lab) => labs[lab]);
  if (parts.some(({ grades }) => grades === 0)) return "Too few correct programs ran to extrapolate to a class.";
  const runs = Math.round(sumBy(parts, ({ extraRuns, grades }) => extraRuns / grades));
  return `A grade of Labs 2 and 3 averaged ${thousands(runs)} [walks and audits](how-grades-work.md#audits-and-walks). At the rates above, **a class of ${STUDENTS}** correct programs
can expect ${extrapolate(findings.falseCharge, runs, "false charges")} and ${extrapolate(findings.falseWarning, runs, "false warnings")} from them. Counting the tests' own runs too, it can
expect ${extrapolate(findings.falseAlarm, parts.length, "wrongly graded lab parts")}. A longer measurement tightens these bounds.`;
}
