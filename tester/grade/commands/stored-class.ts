/**
 * Helpers for the commands that work from saved grades and run no tests (adjusting and merging): they choose the
 * outputs to write, and read the gradebook to fill in.
 */
import { isFile } from "../../base/disk";
import type { RememberedOptions } from "../folder/memory-file";
import { buildFormatContext } from "../formats/formats";
import { warning, warnOf, type Listener } from "../listener";
import type { Choices } from "../options";
import { testsOf, type Grade, type GradesFile } from "../result";
import { openGradebook, type Gradebook } from "../roster/gradebook-rows";
import { ConfirmedMatches } from "../students/match/confirmed";
import { withTableErrors } from "../roster/roster-options";
import { checkAndSummarizeGradebook, type GradebookOptions } from "../formats/gradebook";
import { withFirstMatch } from "../students/join/first-match";
import { withExport } from "../students/join/stored";
import { labNames } from "../../course/registry";
import type { RosterOptions } from "../roster/roster";
import { statusIn } from "../roster/table/status-column";
import { signatureOf } from "../students/join/join";
import { rowsBySubmission } from "../students/table";
import { statusDispute } from "../students/timing";
import { loadGradebook } from "../class/gradebook-file";
import type { RequestedOutputs } from "../class/publication";
import { gradedPartsOf } from "../folder/one-assignment";

/** Returns the outputs that the folder remembers, unless the command asks for others. */
export function chooseOutputs(
  memory: RememberedOptions,
  grades: readonly Grade[],
  { env, ...requested }: Choices & { out: string; env: Readonly<NodeJS.ProcessEnv> },
): Omit<RequestedOutputs, "book"> {
  const options = { ...memory.choices, ...requested };
  const hasHiddenTests = grades.flatMap(testsOf).some(({ hidden }) => hidden);
  const context = buildFormatContext({ hasHidden: memory.salt !== undefined, hasHiddenTests }, options, env);
  return { options, memory, context };
}

/** The path of a gradebook export, or the text of the copy that the output folder has saved. */
export type ExportSource = { file: string | undefined } | { text: string };

/** Reads a gradebook, if there is one, and joins its students into the grades' table. @throws UsageError */
export function withGradebook(
  stored: GradesFile,
  source: ExportSource,
  choices: Choices,
  listener: Listener,
): { graded: GradesFile; book: Gradebook | undefined } {
  const parts = gradedPartsOf(stored);
  const rosterOptions = {
    ...stored.provenance?.late,
    labs: { graded: parts, all: labNames() },
    isBesideRoster: !!choices.roster,
  };
  const book = readGradebook(source, { ...choices, parts, isScaled: !stored.unscaled }, listener, rosterOptions);
  if (book === undefined) return { graded: stored, book };
  const { graded, cautions } =
    stored.students === undefined
      ? withFirstMatch(stored, book.entries, new ConfirmedMatches(choices.match))
      : withExport(stored, book.entries);
  // Warnings about the folder's saved copy of the export were already shown by the grading that saved it.
  if ("text" in source) return { graded, book };
  for (const caution of cautions) warnOf(caution, listener);
  return { graded: { ...withDisputes(graded, book), ...(book.isLegacy && { hasLegacyNames: true }) }, book };
}

/**
 * Notes a dispute wherever the export disagrees with a grade about whether the work was late. The grade stays as it is,
 * because only a full grading applies an export's times.
 */
function withDisputes(file: GradesFile, { table, entries }: Gradebook): GradesFile {
  const statuses = new Map(entries.map(({ person, rows }) => [signatureOf(person), statusIn(table, rows[0])]));
  const owners = rowsBySubmission(file.students ?? []);
  const grades = file.grades.map((grade) => {
    const statusesOfOwners = owners
      .get(grade.submission)
      ?.flatMap(({ gradebook }) => (gradebook && statuses.get(signatureOf(gradebook))) ?? []);
    const dispute = grade.times && statusDispute(grade.lateness?.days, statusesOfOwners ?? []);
    return dispute ? { ...grade, timeDispute: dispute } : grade;
  });
  return { ...file, grades };
}

function readGradebook(
  source: ExportSource,
  options: Choices & GradebookOptions,
  listener: Listener,
  rosterOptions: RosterOptions,
): Gradebook | undefined {
  if ("text" in source)
    return withTableErrors("The last export", "gradebook", () => {
      const book = openGradebook(source.text, options);
      checkAndSummarizeGradebook(book, options);
      return book;
    });
  const { file } = source;
  if (file === undefined) return undefined;
  if (isFile(file)) return loadGradebook(file, options, listener, rosterOptions);
  warning(listener).note(`${file} doesn't exist, so no gradebook is filled in.`);
  return undefined;
}
