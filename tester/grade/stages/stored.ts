/**
 * The stage that turns stored grades into current ones, for the commands that run no tests: adjusting and merging. It
 * joins the gradebook's students to the grades, applies the adjustments, and chooses the outputs.
 */
import { isFile } from "../../base/disk";
import type { RememberedOptions } from "../folder/memory-file";
import { buildFormatContext } from "../formats/formats";
import { warning, warnOf, type Listener } from "../listener";
import type { Choices } from "../options";
import { testsOf, type GradesFile } from "../result";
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
import type { EarlierGrading } from "../folder/graded-folder";
import { AssignmentCheck, gradedPartsOf, partsIn } from "../folder/one-assignment";
import type { Adjustments } from "../students/adjustments/adjustments-file";
import { withAdjustments } from "../students/adjustments/apply";
import { buildClassList } from "../students/adjustments/class-list";
import { collectAdjustments, mergeShardAdjustments, type Shard } from "../students/adjustments/folder-adjustments";

interface StoredSources {
  out: string;
  env: Readonly<NodeJS.ProcessEnv>;
  /** What the output folder held before this command. */
  past: EarlierGrading;
  memory: RememberedOptions;
  exported: ExportSource;
  /** In a merge, the folders whose adjustments are carried over. */
  shards?: readonly Shard[];
}

/** @throws UsageError */
export function updateStoredGrades(
  stored: GradesFile,
  { out, env, past, shards, ...sources }: StoredSources,
  listener: Listener,
): { graded: GradesFile; adjustments: Adjustments; outputs: RequestedOutputs } {
  const { graded, book } = withGradebook(stored, sources.exported, sources.memory.choices, listener);
  const list = buildClassList(graded);
  const fromShards = shards && mergeShardAdjustments(shards, list, listener);
  const { adjustments, memory } = collectAdjustments(
    { out, memory: sources.memory, fromShards, before: past.before, hasLegacyNames: graded.hasLegacyNames },
    list,
    new AssignmentCheck(out, past, partsIn(stored)),
    listener,
  );
  const options = { ...memory.choices, out };
  const hasHiddenTests = graded.grades.flatMap(testsOf).some(({ hidden }) => hidden);
  const context = buildFormatContext({ hasHidden: memory.salt !== undefined, hasHiddenTests }, options, env);
  return { graded: withAdjustments(graded, adjustments), adjustments, outputs: { options, memory, context, book } };
}

/** The path of a gradebook export, or the text of the copy that the output folder has saved. */
export type ExportSource = { file: string | undefined } | { text: string };

/** Reads a gradebook, if there is one, and joins its students into the grades' table. @throws UsageError */
function withGradebook(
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
