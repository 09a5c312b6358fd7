/** Writes the result files that `grade-one` produces for an autograding platform, such as Gradescope's results.json. */
import { existsSync, lstatSync, rmSync } from "node:fs";
import { canWrite, formatGrade, formatOf, type FormatContext, type FormatName } from "../formats/formats";
import type { Grade } from "../result";
import { closeResultFile, keepOutOfGit } from "../../base/private-files";
import { writeUserFile } from "../../base/user-path";

/** A format and its destination: a file, or `-` for standard output. */
export interface ResultTarget {
  format: FormatName;
  file: string;
}

export class ResultFiles {
  private readonly beganAtMs = performance.now();
  private readonly files: readonly ResultTarget[];

  /** Checks that the files can be created, before any test runs. @throws UsageError if a file can't be written */
  constructor(
    private readonly targets: readonly ResultTarget[],
    private readonly context: FormatContext,
  ) {
    this.files = targets.filter(({ file }) => file !== "-");
    for (const { file } of this.files) keepOutOfGit(file);
    for (const { file } of this.files.filter((each) => !existsSync(each.file))) {
      writeUserFile(file, "");
      removeIfRegularFile(file);
    }
  }

  /**
   * Rewrites the files. If there is no grade and the platform would read the file as a score anyway, the file is
   * removed.
   */
  write(grade: Grade): void {
    for (const { format, file } of this.files) {
      if (canWrite(format, gradeForFormat(format, grade))) writeUserFile(file, this.text(format, grade));
      else removeIfRegularFile(file);
      closeResultFile(file);
    }
  }

  /** Returns the output of each format whose destination is standard output. */
  formatForStdout(grade: Grade): string[] {
    const printable = this.targets.filter(
      ({ format, file }) => file === "-" && canWrite(format, gradeForFormat(format, grade)),
    );
    return printable.map(({ format }) => this.text(format, grade));
  }

  private text(format: FormatName, grade: Grade): string {
    const executionSeconds = (performance.now() - this.beganAtMs) / 1_000;
    return formatGrade(format, gradeForFormat(format, grade), {
      ...this.context,
      gradescope: { ...this.context.gradescope, executionSeconds },
    });
  }
}

/**
 * Returns the grade as this format reports it. Some platforms can't say "no grade", and show a student nothing without
 * a result file. But only the student can fix an open upload (one that is unreadable or ambiguous), so she has to be
 * told. For these platforms, an open upload counts as rejected, like code that doesn't compile.
 */
function gradeForFormat(format: FormatName, grade: Grade): Grade {
  if (!formatOf(format).isAlwaysAScore) return grade;
  return { ...grade, labs: grade.labs.map(({ isOpen, ...lab }) => (isOpen ? { ...lab, status: "rejected" } : lab)) };
}

/** The destination may also be a device or a pipe, which must stay. */
function removeIfRegularFile(file: string): void {
  if (lstatSync(file, { throwIfNoEntry: false })?.isFile()) rmSync(file);
}
