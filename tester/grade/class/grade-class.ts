/** Grades a class in six stages: download → ledger → plan → results → grades → outputs. */
import { isWithin } from "../../base/real-path";
import { EXIT, worstExitCode } from "../../run/outcome";
import { verifySample } from "./class-tests";
import { adjustmentsIn } from "../students/adjustments/folder-adjustments";
import { HeldFolder, makeOut } from "../folder/graded-folder";
import { keeping, noListener, type Caution, type Listener, tellLines, warning, withoutRepeats } from "../listener";
import { choicesIn, OptionError } from "../options";
import type { GradesFile } from "../result";
import { downloadIn } from "../stages/download";
import { gradesOf } from "../stages/grades";
import { ledgerOf } from "../stages/ledger";
import { writeOutputs } from "../stages/outputs";
import { planOf } from "../stages/plan";
import { resultsOf } from "../stages/results";
import { resolveOptions, type GradeOptions, type Grading } from "./resolve-options";
import { withCurrentMatches } from "../folder/saved-options";
import { checkAssignment } from "./other-assignment";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { memoryIn } from "../folder/memory-file";
import { withoutWrapper } from "../intake/open-download";
import type { LastGrading } from "../intake/reopened";
import type { Person } from "../roster/table/person";
import { Directory } from "../students/match/directory";
import { remarkOnMatches } from "../students/tell-matches";
import { labsIn } from "../../course/choose-tests";

interface GradedClass {
  /** The contents of grades.json, or undefined if the grading was stopped before all submissions were tested. */
  graded: GradesFile | undefined;
  /** 0 if every submission has a grade, 2 if some have none yet, 3 after a kit or machine error. */
  exitCode: number;
}

/**
 * Grades the submissions in `folder`, which may be a zip, and writes all outputs into `typed.out`. It resumes an
 * earlier grading in that folder.
 *
 * @param signal stops the grading; finished lab parts stay in the journal
 * @throws UsageError for bad input, before anything is graded
 * @throws MachineFault if the machine can't grade
 */
export async function gradeClass(
  folder: string,
  typed: GradeOptions,
  listener: Listener = noListener,
  signal: AbortSignal = new AbortController().signal,
): Promise<GradedClass> {
  return inScratchFolder((scratch) => gradeDownload(folder, typed, { listener, signal, scratch }));
}

async function gradeDownload(
  folder: string,
  typed: GradeOptions,
  { listener, signal, scratch }: { listener: Listener; signal: AbortSignal; scratch: string },
): Promise<GradedClass> {
  const rawDownload = downloadIn(folder, scratch);
  checkOut(folder, typed.out);
  const remarks: string[] = [];
  const old = memoryIn(typed.out, [...(typed.forget ?? []), ...Object.keys(choicesIn(typed))])?.remarks;
  const news = withoutRepeats(old, remarks, listener);
  const cautions = { lasting: [] as Caution[], passing: [] as Caution[] };
  const [aboutClass, aboutCommand] = [cautions.lasting, cautions.passing].map((list) => keeping(list, news));
  const grading = resolveOptions(typed, keeping(cautions.lasting, listener), aboutClass);
  const { options, past, tests, students } = grading;
  const { out, confined, verify: sample } = options;
  const download = withoutWrapper(rawDownload, scratch, directoryOf(grading));
  const ledger = ledgerOf(download, { ...grading, last: lastGradingOf(grading, scratch) }, aboutClass);
  checkAssignment(ledger.submissions, { ...options, book: grading.book, parts: labsIn(tests.labs) }, aboutClass);
  const plan = planOf(ledger, grading);
  const current = withCurrentMatches(grading.memory, grading.newMatches, ledger.submissions);
  const own = { out, memory: current, students, before: past.before };
  const { adjustments, memory } = adjustmentsIn(own, plan.list, grading.check, aboutCommand);
  // The folder also remembers the adjustments that it carries over, which depend on the class.
  grading.memory = { ...memory, remarks };
  makeOut(out);
  for (const notice of confined.notice?.split("\n") ?? [])
    tellLines(notice, notice === confined.routineNotice ? news : warning(aboutClass));
  const context = { options, confinement: confined.confinement, signal, listener };
  const heldFolder = new HeldFolder(out, listener);
  try {
    const results = await resultsOf(plan, grading, heldFolder.copies.path, {
      ...context,
      listener: keeping(cautions.lasting, listener),
    });
    if (results === undefined) return { graded: undefined, exitCode: EXIT.unknown };
    const grades = gradesOf(results, grading, adjustments);
    remarkOnMatches(grades.attributed, aboutClass);
    const codes = await writeOutputs(grades, { grading, adjustments, cautions }, heldFolder.copies, context);
    const isVerified = sample === undefined || (await verifySample(results, tests, sample, context));
    return { graded: grades.graded, exitCode: worstExitCode([...codes, isVerified ? EXIT.pass : EXIT.unknown]) };
  } finally {
    heldFolder.release();
  }
}

function directoryOf({ roster, book }: Grading): Directory<Person> {
  return new Directory([...(roster?.students ?? []), ...(book?.entries.map(({ person }) => person) ?? [])]);
}

/** A new folder continues the one that it is compared with. */
function lastGradingOf({ past: { before }, compared, options }: Grading, scratch: string): LastGrading {
  const { out, compare = out } = options;
  return { folder: before ? out : compare, grades: (before ?? compared)?.grades ?? [], scratch };
}

function checkOut(folder: string, out: string): void {
  if (isWithin(folder, out)) {
    throw new OptionError(
      (nameOf) => `${nameOf("out")} ${out} is inside the folder of submissions. Name a folder outside of it.`,
    );
  }
}
