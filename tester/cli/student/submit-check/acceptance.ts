/** Determines, for each lab part, whether the grader will accept a submission. */
import { realpathSync } from "node:fs";
import { collectSubmission, type Submission, type SubmittedFile } from "../../../grade/candidate/submission";
import { chooseForLabs, whyProtocolIsUngradable, protocolOverrideFor } from "../../../grade/candidate/for-labs";
import { stageFiles } from "../../../grade/candidate/stage";
import { GAP_ADVICE, KitGap } from "../../../base/fault";
import { inScratchFolder } from "../../../base/platform/scratch-folder";
import type { Problem } from "../../../submission/compiler/problem";
import { compileIn } from "../../../run/gate/compile-in-child";
import { defaultConfinement } from "../../../run/sandbox/sandbox";
import { whyUntestableInLab } from "../../../run/gate/gate";
import { Typecheck } from "../../../run/gate/typecheck";
import { labPart } from "../../../course/registry";
import { findGaps, type RemainingGap } from "../../../submission/gaps";
import type { Program } from "../../../engine/runtime/program";

export interface PartAcceptance {
  lab: string;
  /** Whether the tests can run. They may still fail. */
  isGradable: boolean;
  problems: Problem[];
  /** The remaining `todo` calls of this lab part. A test that reaches one counts as "not started". */
  gaps: RemainingGap[];
}

export interface AcceptanceReport {
  submission: Submission;
  parts: PartAcceptance[];
  /** Likely mistakes that don't prevent grading. */
  warnings: Problem[];
}

type CheckedProgram = Pick<AcceptanceReport, "warnings"> & { problems: Problem[]; program?: Program };

type CheckedLabPart = ReturnType<typeof labPart>;

/** Lab parts with the same role and protocol load the same program. */
const programKeyOf = ({ role, protocol }: CheckedLabPart): string => `${role} ${protocol}`;

/** Turns an unsupported lab part into a problem, so that the other parts are still checked. */
function unsupportedAsProblem(error: unknown): { ok: false; problems: Problem[] } {
  if (error instanceof KitGap) return { ok: false, problems: [{ text: `${error.message} ${GAP_ADVICE}` }] };
  throw error;
}

/** Returns a program's compile errors or, if it compiles, its type errors and warnings. */
async function checkProgram(folder: string, { role, protocol }: CheckedLabPart): Promise<CheckedProgram> {
  const { sandbox } = defaultConfinement();
  const compiled = await compileIn(sandbox, folder, role, { protocol }).catch(unsupportedAsProblem);
  if (!compiled.ok) return { problems: compiled.problems, warnings: [] };
  const typecheck = new Typecheck(folder, role, sandbox, { protocol });
  const { program } = compiled;
  const problems = await typecheck.problems;
  return { problems, warnings: [...(program.warnings ?? []), ...(await typecheck.warnings())], program };
}

/** Checks each program in a scratch folder that holds only the accepted files. */
function checkEachProgram(
  files: readonly SubmittedFile[],
  parts: readonly CheckedLabPart[],
): Promise<Map<string, CheckedProgram>> {
  return inScratchFolder(async (folder) => {
    stageFiles(files, folder);
    const found = new Map<string, CheckedProgram>();
    for (const part of parts) {
      if (!found.has(programKeyOf(part))) found.set(programKeyOf(part), await checkProgram(folder, part));
    }
    return found;
  });
}

/** Checks a folder or zip for these lab parts. `protocol` overrides each lab part's own protocol. */
export async function checkAcceptance(
  path: string,
  labs: readonly string[],
  protocol?: string,
): Promise<AcceptanceReport> {
  const collect = (each: string): Submission =>
    collectSubmission(realpathSync(path), protocol ?? each, { looksForRivals: true });
  const submission = chooseForLabs(labs, collect);
  const protocolIn = (lab: string): string => protocol ?? protocolOverrideFor(lab, submission) ?? labPart(lab).protocol;
  const partOf = (lab: string): CheckedLabPart => ({ ...labPart(lab), protocol: protocolIn(lab) });
  const { files, problem } = submission;
  const gaps = findGaps(files);
  const byProgram = problem === undefined ? await checkEachProgram(files, labs.map(partOf)) : undefined;
  const parts = labs.map((lab) => {
    const checked = byProgram?.get(programKeyOf(partOf(lab)));
    // A program that compiles may still be unusable for this lab part. This is the reason, if so.
    const gap =
      checked?.program &&
      (whyProtocolIsUngradable(protocolOverrideFor(lab, submission)) ?? whyUntestableInLab(checked.program, lab));
    // Report that reason, or else the program's errors. If nothing was compiled, report why the files were refused.
    const problems = (gap === undefined ? checked?.problems : undefined) ?? [{ text: gap ?? problem! }];
    return { lab, isGradable: problems.length === 0, problems, gaps: gaps.filter((gap) => gap.lab === lab) };
  });
  // The programs of several labs share files, so the same warning can appear more than once.
  const warnings = new Map(
    [...(byProgram?.values() ?? [])].flatMap((each) => each.warnings).map((each) => [JSON.stringify(each), each]),
  );
  // The type check repeats the notes about the submission's files, so drop the duplicates.
  const codeWarnings = [...warnings.values()].filter(({ text }) => !submission.notes.includes(text));
  return { submission, parts, warnings: [...ambiguityWarnings(submission), ...codeWarnings] };
}

/** `doubt` is set if it is unclear which of the submitted files the student meant. */
function ambiguityWarnings({ doubt }: Submission): Problem[] {
  if (doubt === undefined) return [];
  const advice = "Submit only the files that you want graded, or your grade may be delayed.";
  return [{ text: `${advice} Your instructor would see: "${doubt}"` }];
}
