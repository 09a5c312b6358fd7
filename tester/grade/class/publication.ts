/** Writes all outputs of a grades folder, and reports what it replaces. */
import { dirname, join } from "node:path";
import type { FilledGradebook, GradebookOptions } from "../formats/gradebook";
import { isFile, namesIn } from "../../base/disk";
import { counted } from "../../base/text/counted";
import { few } from "../../base/text/few";
import { jsonFile } from "../../base/text/json";
import { changedGrades, compare, pairGrades, reassignments, type ChangedTotal } from "../comparison";
import { type RememberedOptions, MEMORY_FILE, memoryText } from "../folder/memory-file";
import type { Copies, EarlierGrading } from "../folder/graded-folder";
import { Backup, CANVAS_FILE, GRADEBOOK_FILE, GRADES_FILE, Outputs } from "../folder/outputs";
import {
  classFiles,
  type FormatContext,
  canWrite,
  lacksWeights,
  type FormatName,
  formatOf,
  withholdsResults,
} from "../formats/formats";
import { gradesCsv } from "../formats/grades-csv";
import { LEDGER_FILE, ledgerCsv } from "../intake/ledger";
import { waysToDiffer } from "../provenance";
import { pageFolder } from "../pages/markup";
import { withoutNames, reportFiles } from "../pages/reports";
import { type GradesFile, testsOf, type Grade } from "../result";
import { otherTimelines, removeOtherTimelines, TIMELINES, type WantedTimeline } from "../pages/timelines";
import { changedCells, filledGradebook } from "./gradebook-file";
import { type Listener, tellList, tellSummary, noteOlderDefaults } from "../listener";
import { type Choices, namesWith } from "../options";
import { tellDeadline } from "../roster/roster-options";
import { someNames } from "../intake/handed-in";
import { visibilityOf, type GradescopeOptions } from "../formats/gradescope";

interface PublishedContents extends Pick<GradebookOptions, "held" | "undecided" | "adjusted"> {
  graded: GradesFile;
  /** If absent, the folder's timelines stay as they are. */
  timelines?: readonly WantedTimeline[];
  /** The pages that stay as they were sent, by path. */
  sent?: ReadonlyMap<string, string>;
}

export interface WantedOutputs {
  /** `canvas` is set if the user typed the old --canvas option, which also writes canvas.csv. */
  options: Choices & { out: string; showHiddenRuns: boolean; canvas?: string };
  memory: RememberedOptions;
  context: FormatContext;
  /** The grading whose gradebook may have been imported. By default, it is the last one in this folder. */
  earlier?: EarlierGrading;
}

const ANONYMOUS = "anonymous";

const SHOWN_MAX = 10;

/** How many tests of a lab part explain a changed total. `--compare` lists them all. */
const TESTS_SHOWN = 3;

const MOODLE_SKIPS =
  "Moodle skips every student who was graded after you downloaded the worksheet, even by your own upload. In that case, download it again, and add --gradebook FILE.";
const REASSIGNED = "These students' totals have changed with the roster, the teams or the matches:";

export class Publication {
  private readonly graded: GradesFile;
  private readonly timelines: PublishedContents["timelines"];
  private readonly options: WantedOutputs["options"];
  private readonly context: FormatContext;
  private readonly backup: Backup;
  private readonly outputs: Outputs;
  private readonly gradebook: FilledGradebook | undefined;
  private readonly changedCells: readonly string[];
  /**
   * All outputs except the new pages. Those are built later, because they link only to timelines that exist by then.
   */
  private readonly files: ReadonlyMap<string, string>;

  /** Prepares the outputs without writing them. @throws UsageError if the gradebook can't be filled in */
  constructor(
    { graded, timelines, sent = new Map(), ...known }: PublishedContents,
    { options, memory, context, earlier }: WantedOutputs,
    private readonly past: EarlierGrading,
    private readonly listener: Listener,
  ) {
    const { out } = options;
    this.options = options;
    const inputs = namesWith("file").flatMap((name) => memory.choices[name] ?? []);
    this.context = context;
    this.graded = graded;
    this.timelines = timelines;
    this.backup = new Backup(out);
    this.outputs = new Outputs(out, past.written, this.backup, inputs);
    this.gradebook = this.fillGradebook(known, earlier ?? past);
    const placements = this.gradebook?.placements ?? (earlier ?? past).memory?.placements;
    this.changedCells = this.gradebook ? changedCells(join(out, GRADEBOOK_FILE), this.gradebook.csv, options) : [];
    this.files = new Map([
      [MEMORY_FILE, memoryText({ ...memory, placements }, out)],
      [GRADES_FILE, jsonFile(graded)],
      ["grades.csv", gradesCsv(graded.grades, graded.absent)],
      ...(graded.ledger === undefined ? [] : [[LEDGER_FILE, ledgerCsv(graded.ledger)] as const]),
      ...this.gradebookFiles(),
      ...this.formatFiles(),
      ...this.anonymousFiles(),
      ...sent,
    ]);
  }

  /** Reports the changed totals, backs up the old grades, replaces every output, and removes outdated timelines. */
  write(copies?: Copies): void {
    const { timelines, options } = this;
    const files = this.allFiles(new Set(timelines && otherTimelines(timelines, options.out)));
    const edited = this.outputs.replace(files, (outdated) => {
      for (const path of outdated) if (path.startsWith("students/")) this.keepPage(path);
      copies?.settle(this.backup, this.past.isOfSubmission);
      if (timelines !== undefined) removeOtherTimelines(timelines, options.out);
      this.tellNewTotals();
      tellSummary(`Changes since the last ${GRADEBOOK_FILE}:`, this.changedCells, this.listener.note);
    });
    if (this.backup.path !== undefined) this.listener.note(`The previous files are saved in ${this.backup.path}.`);
    tellList(
      this.listener.note,
      "They include files that were edited or added by hand",
      few(edited, SHOWN_MAX).join(", "),
    );
    if (edited.some((path) => path.endsWith(".csv") || path === GRADES_FILE))
      this.listener.note(
        "Those edits change no grade, because each command rewrites its tables. Enter them in adjustments.csv.",
      );
    if (this.gradebook === undefined && [GRADEBOOK_FILE, CANVAS_FILE].some((path) => this.past.written.has(path)))
      this.listener.note("The old gradebook was removed, because this command has no --gradebook.");
  }

  /** Reports the late rule, missed goals, the changed pages, and where the optional outputs are. */
  tell(): void {
    const { out, anonymous, format: formats = [] } = this.options;
    tellDeadline(this.options, this.graded.grades, this.listener);
    const missed = this.graded.grades.filter((grade) => testsOf(grade).some((each) => each.notExercised));
    if (missed.length > 0)
      this.listener.note(
        `Some situations weren't exercised in ${counted(missed.length, "submission")}. See the report.`,
      );
    if (anonymous) this.listener.result(`The report without names: ${join(out, ANONYMOUS, "report.html")}`);
    for (const name of formats) this.tellFormat(name);
    const changed = this.past.before ? changedGrades(this.past.before.grades, this.graded.grades) : [];
    const pages = changed.map((grade) => join(out, pageOf(grade)));
    tellSummary("Send these pages again:", pages, this.listener.result);
    if (this.gradebook === undefined) return;
    for (const note of this.gradebook.notes) this.listener.result(`gradebook: ${note}`);
    for (const each of this.gradebook.guesses) this.listener.result(`gradebook: ${each}`);
    if (this.gradebook.isForMoodle && this.changedCells.length > 0) this.listener.result(`gradebook: ${MOODLE_SKIPS}`);
    const file = join(out, GRADEBOOK_FILE);
    this.listener.result(
      `gradebook: ${this.gradebook.filled} of ${counted(this.graded.grades.length, "grade")} filled in: ${file}`,
    );
  }

  /** Writes all outputs, with links to the timelines that exist now. */
  writeOutputs(): void {
    this.outputs.replace(this.allFiles(new Set()));
  }

  private fillGradebook(
    known: Pick<GradebookOptions, "held" | "undecided" | "adjusted">,
    past: EarlierGrading,
  ): FilledGradebook | undefined {
    const { graded } = this;
    const options = { ...this.options, ...known };
    if (options.gradebook === undefined) return undefined;
    const here = new Set(graded.grades.map(({ submission }) => submission));
    return filledGradebook(options.gradebook, graded.grades, {
      ...options,
      earlier: past.before && { grades: past.before.grades, choices: past.memory!.choices },
      placements: past.memory?.placements,
      isPartial: (graded.provenance?.submissions ?? []).some(({ name }) => !here.has(name)),
      hasLateRoster: graded.absent !== undefined && (graded.provenance?.late?.percentADay ?? 0) > 0,
    });
  }

  /** Backs up a student's page with its timelines, because she may have been sent them. */
  private keepPage(page: string): void {
    const { out } = this.options;
    const folder = join(dirname(page), TIMELINES);
    const timelines = namesIn(join(out, folder)).map((name) => join(folder, name));
    for (const path of [page, ...timelines]) if (isFile(join(out, path))) this.backup.copy(path);
  }

  /** @param outdated the timelines that no page may use */
  private allFiles(outdated: ReadonlySet<string>): Map<string, string> {
    const { grades, absent, provenance } = this.graded;
    const facts = { gradebook: this.gradebook && GRADEBOOK_FILE, shard: provenance?.shard };
    const options = { showHidden: this.options.showHiddenRuns, absent, facts, version: provenance?.kit.version };
    const pages = reportFiles(grades, this.options.out, {
      ...options,
      outdated,
      isWithheld: withholdsResults(this.context),
    });
    return new Map([...this.files, ...[...pages].filter(([path]) => !this.files.has(path))]);
  }

  /** Says where the files for a platform are, and where its numbers may differ from the grades. */
  private tellFormat(name: FormatName): void {
    const {
      graded: { grades },
      context,
      listener,
    } = this;
    listener.result(`${name}: ${join(this.options.out, name)}`);
    const unwritten = grades.filter((grade) => !canWrite(name, grade)).map(({ submission }) => submission);
    if (unwritten.length > 0)
      listener.result(
        `${name}: no file for ${someNames(unwritten)}, because it would record a missing grade as a score.`,
      );
    if (formatOf(name).chargesLateness && grades.some(({ lateness }) => lateness?.percent))
      listener.result(`${name}: the scores include the late penalty, so turn off the platform's own.`);
    if (name === "gradescope" && grades.some((grade) => revealsSkippedPart(grade, context.gradescope)))
      listener.result(
        `${name}: a skipped lab part shows students that withheld results were bad. Add --run-all to hide that.`,
      );
    if (grades.some((grade) => lacksWeights(name, grade, context)))
      noteOlderDefaults(`The files for ${name} leave out the weights that grades.csv applies.`, listener);
  }

  private gradebookFiles(): [string, string][] {
    const { gradebook, options, past } = this;
    const hasOldName = options.canvas !== undefined || past.written.has(CANVAS_FILE);
    const names = [GRADEBOOK_FILE, ...(hasOldName ? [CANVAS_FILE] : [])];
    return gradebook === undefined ? [] : names.map((name) => [name, gradebook.csv]);
  }

  private formatFiles(): [string, string][] {
    return (this.options.format ?? []).flatMap((format) =>
      classFiles(format, this.graded.grades, this.context).map(({ name, text }): [string, string] => [
        `${format}/${name}`,
        text,
      ]),
    );
  }

  private anonymousFiles(): [string, string][] {
    if (!this.options.anonymous) return [];
    const { grades, absent } = this.graded;
    const options = { showHidden: false, isAnonymous: true, absent };
    const pages = reportFiles(withoutNames(grades), join(this.options.out, ANONYMOUS), options);
    return [...pages].map(([path, text]) => [`${ANONYMOUS}/${path}`, text]);
  }

  private tellNewTotals(): void {
    const { before } = this.past;
    if (before === undefined) return;
    const lines = compare(before.grades, this.graded.grades, TESTS_SHOWN).map(
      (change) => `${totalsOf(change)}. ${change.because.join(" ")}`,
    );
    tellSummary(`The total has changed for ${counted(lines.length, "submission")}:`, lines, this.listener.note);
    tellSummary(REASSIGNED, reassignments(before, this.graded), this.listener.note);
  }
}

export function pageOf({ submission }: Grade): string {
  return `${pageFolder("students", submission)}/index.html`;
}

function totalsOf({ submission, students = submission, before, after }: ChangedTotal): string {
  const who = students === submission ? submission : `${students}, submission ${submission}`;
  return `${who}: ${before ?? "no grade"} → ${after ?? "no grade"}`;
}

/** For `--compare`: reports how two gradings differ, which totals changed, and why. */
export function tellComparison(before: GradesFile, after: GradesFile, listener: Listener): void {
  const ways = before.provenance && after.provenance ? waysToDiffer(before.provenance, after.provenance) : [];
  for (const way of ways) listener.result(`Graded with ${way}.`);
  const changes = compare(before.grades, after.grades);
  for (const change of changes) {
    listener.result(totalsOf(change));
    for (const sentence of change.because) listener.result(`    ${sentence}`);
  }
  const all = pairGrades(before.grades, after.grades);
  listener.result(`${changes.length} of ${counted(all.length, "grade")} changed.`);
  tellSummary(REASSIGNED, reassignments(before, after), listener.result);
}

/** With defaults before 0.6 there is no preview, so students see nothing of a lab part that wasn't run. */
function revealsSkippedPart(grade: Grade, options: GradescopeOptions): boolean {
  const isWithheld = !options.showsPreview && visibilityOf(grade, options) !== "visible";
  return isWithheld && grade.labs.some(({ status }) => status === "not-run");
}
