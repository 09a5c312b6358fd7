/** Reports the errors of the extra runs on correct programs, and extrapolates them to a class. */
import { walkEventsOf } from "../../../tester/course/scenario";
import { sumBy } from "../../../tester/base/sum";
import { counted } from "../../../tester/base/text/counted";
import { labNames, labsAbout, scenariosOf } from "../../../tester/course/registry";
import { thousands } from "../bank/markdown";
import { upperBound } from "./bound";
import { countRuns, type Evidence, type Origin, type WalksEvidence } from "./evidence";

const STUDENTS = 300;

type Walks = Omit<WalksEvidence, keyof Origin>;

function extrapolate(errors: number, trials: number, trialsPerGrade: number, noun: string): string {
  const classTrials = STUDENTS * trialsPerGrade;
  const expected = Number(((classTrials * errors) / trials).toPrecision(2));
  const bound = Math.ceil(classTrials * upperBound(errors, trials));
  return `**${expected} ${noun} (at most ${thousands(bound)})**`;
}

export function walksText(walked: Walks): string {
  const { programs, labs, charges, warnings } = walked;
  const omitted = labNames().filter((lab) => !labs.includes(lab) && scenariosOf(lab).some(walkEventsOf));
  const except = omitted.length === 0 ? "" : `, except ${omitted.join(", ").toUpperCase()}`;
  const errors = `**${counted(charges.length, "false charge")}** and ${counted(warnings.length, "false warning")}`;
  return `${programs} correct programs made ${thousands(countRuns(walked))} extra runs with new seeds, in every lab part that has random faults${except}. They gave ${errors}. Only the tests with random faults ran, so the first table alone measures the other tests' extra runs.`;
}

export function classText({ labs }: Pick<Evidence, "labs">, walked: Walks): string {
  const { charges, warnings } = walked;
  const parts = labsAbout("raft").map((lab) => labs[lab]);
  if (parts.some(({ grades }) => grades === 0)) return "Too few correct programs ran to extrapolate to a class.";
  const each = Math.round(sumBy(parts, ({ extraRuns, grades }) => extraRuns / grades));
  const runs = countRuns(walked);
  return `A grade of Labs 2 and 3 averages ${thousands(each)} [extra runs](how-grades-work.md#extra-runs). If they err as often as this sample's, **a class of ${STUDENTS}**
correct programs can expect ${extrapolate(charges.length, runs, each, "false charges")} and ${extrapolate(warnings.length, runs, each, "false warnings")} from them.`;
}
