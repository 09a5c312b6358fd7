/**
 * `raftlab grade` without a folder of submissions: applies the instructor's adjustments (manual changes to points) to
 * the grades saved in the output folder, and rewrites the outputs. No test is run, and no submission is matched to a
 * student again.
 */
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readText } from "../../base/read-text";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import { LockedFolder, readEarlierGrading, type EarlierGrading } from "../folder/graded-folder";
import { hasGrades } from "../folder/grades-file";
import type { RememberedOptions } from "../folder/memory-file";
import { findWrittenGradebook } from "../folder/outputs";
import { reusedChoices } from "../folder/saved-options";
import { warning, type Listener } from "../listener";
import { NoticeLog, collectNotices } from "../notices";
import { CHOICES, pickChoices, flagNameOf } from "../options";
import { hasTotal, pageNameOf, rowProblemsOf, type Grade } from "../result";
import { areSameAdjustments } from "../students/adjustments/adjustments-file";
import { recipientsOf, splitByMember } from "../students/own-grade";
import { studentKey } from "../student";
import { studentPagePath, Publication } from "../class/publication";
import type { GradeOptions } from "../class/resolve-options";
import { updateStoredGrades, type ExportSource } from "../stages/stored";

type AdjustOptions = Omit<GradeOptions, "jobs" | "timeoutMs" | "confined">;

/** What this command can set or forget. Everything else decides how the class is tested, matched or timed. */
const ADJUSTABLE = /^(gradebook|gradebookColumn|format|anonymous|adjustments)$/;

const STALE_EXPORT_WARNING =
  "No export was read, so an import may undo later changes on the platform. To check, export it again and add --gradebook FILE.";
const NO_GRADEBOOK_HINT = "To get a file to import, export the gradebook again and add --gradebook FILE.";

/** @returns the exit code @throws UsageError, MachineError */
export function adjustClass(typed: AdjustOptions, listener: Listener): number {
  checkOptions(typed);
  const lockedFolder = new LockedFolder(typed.out, listener);
  try {
    lockedFolder.copies.restore();
    return adjust(typed, listener);
  } finally {
    lockedFolder.release();
  }
}

function checkOptions(typed: AdjustOptions): void {
  const { out, forget = [] } = typed;
  const command = `raftlab grade CLASS --out ${out}`;
  if (!hasGrades(out)) throw new UsageError(`${out} has no grades yet. Name the folder of submissions: ${command}`);
  if (typed.gradebook !== undefined && !isFile(typed.gradebook))
    throw new UsageError(`--gradebook: there is no file ${typed.gradebook}.`);
  const names = [...CHOICES, "only", "failed", "force", "compare", "verify", "onTime"] as const;
  const optionNames = [...names.filter((name) => typed[name] !== undefined), ...forget];
  const other = optionNames.find((name) => !ADJUSTABLE.test(name));
  if (other !== undefined)
    throw new UsageError(
      `--${flagNameOf(other)} needs the folder of submissions, as in ${command}. To apply only the adjustments, leave it out.`,
    );
}

/** Does the command's work while the folder is locked. @returns the exit code */
function adjust(typed: AdjustOptions, baseListener: Listener): number {
  const { out, env } = typed;
  const earlier = collectNotices("outcome", (listener) => readEarlierGrading(out, listener));
  const log = new NoticeLog(baseListener, earlier.value.memory!.remarks);
  const past = log.accept(earlier);
  const listener = log.about("outcome");
  const stored = past.before!;
  listener.note(`Adjusting the grades in ${out}. New files, times, rosters or settings need the class folder.`);
  const memory = updateSavedOptions(typed, past.memory!);
  const sources = { out, env, past, memory, exported: chooseExportSource(typed, past) };
  const { graded, adjustments, outputs } = updateStoredGrades(stored, sources, log.about("tables"));
  const sent = readUnchangedPages(out, splitByMember(graded.grades), splitByMember(stored.grades));
  const publication = new Publication({ graded, adjustments, sent }, outputs, past, log);
  publication.write();
  if (!graded.grades.every((grade) => hasTotal(grade) || rowProblemsOf(grade).length > 0))
    listener.result("To grade a submission again, add the class folder to the command.");
  if (typed.gradebook === undefined && (outputs.book ?? memory.choices.gradebook) !== undefined)
    warning(listener).result(`gradebook: ${outputs.book === undefined ? NO_GRADEBOOK_HINT : STALE_EXPORT_WARNING}`);
  return publication.finish();
}

function updateSavedOptions(typed: AdjustOptions, memory: RememberedOptions): RememberedOptions {
  return {
    ...memory,
    choices: { ...reusedChoices(memory, typed), ...pickChoices(typed) },
    ...(typed.forget?.includes("adjustments") && { carried: undefined, carriedFrom: undefined }),
  };
}

/**
 * Chooses the gradebook export to fill in. Unless the command names one, it is the folder's saved copy, because the
 * original file may be gone or may have been replaced by the next lab's.
 */
function chooseExportSource(
  { out, gradebook, forget }: AdjustOptions,
  { written, memory }: EarlierGrading,
): ExportSource {
  if (gradebook !== undefined || forget?.includes("gradebook")) return { file: gradebook };
  return memory!.exported === undefined ? { file: findWrittenGradebook(out, written) } : { text: memory!.exported };
}

/** Returns the texts of the pages that can stay as they were sent, by path. */
function readUnchangedPages(out: string, grades: readonly Grade[], before: readonly Grade[]): Map<string, string> {
  const earlier = new Map(before.map((grade) => [pageNameOf(grade), grade]));
  const pageFactsOf = (grade: Grade): unknown => [hasTotal(grade), recipientsOf(grade)?.map(studentKey)];
  const unchanged = grades.filter((grade) => {
    const was = earlier.get(pageNameOf(grade));
    return (
      was !== undefined &&
      areSameAdjustments(was.adjustments, grade.adjustments) &&
      isDeepStrictEqual(pageFactsOf(was), pageFactsOf(grade))
    );
  });
  const paths = unchanged.map(studentPagePath).filter((path) => isFile(join(out, path)));
  return new Map(paths.map((path) => [path, readText(out, path)]));
}
