/**
 * The last stage of grading a class: writes all outputs into the grades folder (grades.json, CSV files, HTML pages, the
 * filled gradebook, files for platforms). It backs up what it replaces, and tells the instructor what changed and how
 * to publish the grades.
 */
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { unique } from "../../base/lists";
import { fillGradebook, type FilledGradebook } from "../formats/gradebook";
import { isFile, listFolder } from "../../base/disk";
import { counted } from "../../base/text/counted";
import { listFew } from "../../base/text/few";
import { formatJsonFile } from "../../base/text/json";
import { buildChangeList, type ChangeList } from "../changes/change-list";
import { formatChangeLines } from "../changes/change-text";
import { updateHistory, type History } from "../changes/history";
import { planFeedbackZip, buildFeedbackZip, type Feedback } from "../formats/feedback-zip";
import { listPublishingSteps } from "../formats/publishing-steps";
import type { NoticeLog } from "../notices";
import { type RememberedOptions, MEMORY_FILE, formatMemoryFile } from "../folder/memory-file";
import type { SubmissionCopies, EarlierGrading } from "../folder/graded-folder";
import { Backup, CANVAS_FILE, GRADEBOOK_FILE, GRADES_FILE, Outputs } from "../folder/outputs";
import { type FormatContext, canWrite, type FormatName, formatOf, isReleased } from "../formats/formats";
import { gradesCsv } from "../formats/grades-csv";
import { LEDGER_FILE, ledgerCsv } from "../intake/ledger";
import { describeDifferences } from "../provenance";
import { pageFolder } from "../pages/markup";
import { withoutNames, renderReportFiles } from "../pages/reports";
import { withUnmatchedForNobody } from "../pages/sections/next-section";
import { pageNameOf, testsOf, type GradesFile, type Grade } from "../result";
import { findStaleTimelines, removeStaleTimelines, TIMELINES, type PlannedTimeline } from "../pages/timelines";
import { type Listener, emitNotice, reportList, warning } from "../listener";
import { type Choices, optionsWithTrait } from "../options";
import { someNames } from "../intake/handed-in";
import type { Gradebook } from "../roster/gradebook-rows";
import { quotedList } from "../roster/table/table";
import { splitByMember } from "../students/own-grade";
import { withGradesPublished } from "../students/published";
import { gradedPartsOf, partsIn, describeParts } from "../folder/one-assignment";
import { EXIT, worstExitCode } from "../../run/outcome";
import { reportGrades } from "../folder/grades-file";
import type { Adjustments } from "../students/adjustments/adjustments-file";
import { reportUnusedAdjustments } from "../students/adjustments/folder-adjustments";
import { lateInWords } from "../time/deadline";
import { todayIn, zoneNamed } from "../time/zone";
import { formatClassFiles } from "../formats/class-files";

interface PublishedContents {
  graded: GradesFile;
  /** Those that `graded` has been given, including any that have no effect. */
  adjustments: Adjustments;
  /** Set if the grades are merged from shards. The folder's previous grades may then have come from other shards. */
  isMerge?: boolean;
  /** The grades that --compare names. */
  compared?: GradesFile | undefined;
  /** If absent, the folder's timelines stay as they are. */
  timelines?: readonly PlannedTimeline[];
  /** The text of the student pages that must stay unchanged because they may have been sent, by path. */
  sent?: ReadonlyMap<string, string>;
}

export interface RequestedOutputs {
  options: Choices & { out: string };
  memory: RememberedOptions;
  context: FormatContext;
  /** The gradebook export to fill in. Its students are already in the grades' table of students. */
  book: Gradebook | undefined;
}

const ANONYMOUS_FOLDER = "anonymous";

const SHOWN_MAX = 10;

/**
 * The outputs of one grading. The constructor computes them, `write` saves them, and `finish` saves them again once the
 * timelines (HTML pages that show a failed run) have been drawn. `past` is what the folder held before this command,
 * and `memory` is the options that the folder saves for the next command.
 */
export class Publication {
  private readonly graded: GradesFile;
  private readonly adjustments: Adjustments;
  private gradesCode: number = EXIT.pass;
  private readonly timelines: PublishedContents["timelines"];
  private readonly options: RequestedOutputs["options"];
  private readonly context: FormatContext;
  private readonly backup: Backup;
  private readonly outputs: Outputs;
  private readonly gradebook: FilledGradebook | undefined;
  private readonly changes: ChangeList;
  private readonly history: History;
  /** Absent unless a platform takes the pages in a zip. */
  private readonly feedback: Feedback | undefined;
  /** What `--compare` adds to the list of changes. */
  private readonly comparison: readonly string[];
  private readonly memory: RememberedOptions;
  private readonly listener: Listener;
  /**
   * All outputs except the new pages and the file of saved options. Those need the timelines and the notices that come
   * later.
   */
  private readonly files: ReadonlyMap<string, string>;

  /** Prepares the outputs without writing them. */
  constructor(
    { graded: unpublished, adjustments, timelines, sent = new Map(), isMerge, compared }: PublishedContents,
    { options, memory, context, book }: RequestedOutputs,
    private readonly past: EarlierGrading,
    private readonly log: NoticeLog,
  ) {
    const { out } = options;
    this.options = options;
    this.adjustments = adjustments;
    const inputs = optionsWithTrait("file").flatMap((name) => memory.choices[name] ?? []);
    this.context = context;
    this.timelines = timelines;
    this.backup = new Backup(out);
    this.outputs = new Outputs(out, past.written, this.backup, inputs);
    this.memory = memory;
    this.listener = log.about("outcome");
    const { graded, gradebook } = fillAndRecordGrades(unpublished, book, options, isMerge ? undefined : past.before);
    this.graded = graded;
    this.gradebook = gradebook;
    const remarks = gradebook?.remarks;
    const changesSinceCompared = compared && buildChangeList(compared, graded, { remarks, testsMax: Infinity });
    const changesSinceLast = buildChangeList(past.before, graded, { remarks });
    // Normally the list shows the changes since the folder's last grading. It shows those since the --compare grades if
    // the folder has no earlier grading, or if both lists are the same.
    this.changes =
      changesSinceCompared && (changesSinceLast.isFirst || isDeepStrictEqual(changesSinceLast, changesSinceCompared))
        ? changesSinceCompared
        : changesSinceLast;
    this.comparison = compared
      ? formatComparison(compared, graded, changesSinceCompared === this.changes ? undefined : changesSinceCompared)
      : [];
    this.history = updateHistory(past.memory?.history, this.changes, graded.grades, todayIn(options.timeZone));
    this.feedback = planFeedbackZip(graded);
    this.files = new Map([
      [GRADES_FILE, formatJsonFile(graded)],
      ["grades.csv", gradesCsv(graded.grades, graded.absent)],
      ...(graded.ledger === undefined ? [] : [[LEDGER_FILE, ledgerCsv(graded.ledger)] as const]),
      ...(this.gradebook === undefined ? [] : [[GRADEBOOK_FILE, this.gradebook.csv] as const]),
      ...this.formatFiles(),
      ...this.anonymousFiles(),
      ...sent,
    ]);
  }

  private get waitingCode(): number {
    const { absent = [], provenance } = this.graded;
    // An absent student with `open` is waiting for a decision. `mayOwn` lists the submissions that may be hers, and is
    // empty if her graded submission has been lost. In a shard only a loss counts, because the other submissions may
    // belong to another shard.
    const isWaiting = absent.some(
      ({ open, mayOwn }) => open !== undefined && (!provenance?.shard || mayOwn?.length === 0),
    );
    return isWaiting ? EXIT.unknown : EXIT.pass;
  }

  /** Reports the changes, backs up the old grades, replaces every output, and reports the grades. */
  write(copies?: SubmissionCopies): void {
    const { timelines, options } = this;
    const files = this.renderAllFiles(new Set(timelines && findStaleTimelines(timelines, options.out)));
    const edited = this.outputs.replace(files, (outdated) => {
      for (const path of outdated) if (path.startsWith("students/")) this.backUpPage(path);
      copies?.settle(this.backup, this.past.isOfSubmission);
      if (timelines !== undefined) removeStaleTimelines(timelines, options.out);
      for (const line of [...formatChangeLines(this.changes), ...this.comparison]) this.listener.result(line);
    });
    if (this.backup.path !== undefined) this.listener.note(`The previous files are saved in ${this.backup.path}.`);
    reportList(this.listener.note, "They include files that were edited or added by hand", listFew(edited, SHOWN_MAX));
    if (edited.some((path) => path.endsWith(".csv") || path === GRADES_FILE))
      warning(this.listener).note(
        "Edits to the tables that raftlab wrote change no grade, because each command rewrites them. Enter them in adjustments.csv.",
      );
    if (this.gradebook === undefined && [GRADEBOOK_FILE, CANVAS_FILE].some((path) => this.past.written.has(path)))
      warning(this.listener).note("The old gradebook was removed, because this command has no --gradebook.");
    this.gradesCode = reportGrades(this.graded.grades, options.out, this.listener);
  }

  /**
   * Reports the outputs, and writes them again: with links to the timelines that exist now, and with all warnings.
   *
   * @returns the exit code
   */
  finish(): number {
    const unusedCode = reportUnusedAdjustments(this.adjustments, this.graded.grades, warning(this.listener));
    this.reportOutputs();
    const files = this.renderAllFiles(new Set());
    const { feedback, options } = this;
    const zip = feedback ? [[feedback.zip, buildFeedbackZip(feedback, files, options.out)] as const] : [];
    this.outputs.replace(new Map<string, string | Uint8Array>([...files, ...zip]));
    return worstExitCode([this.gradesCode, unusedCode, this.waitingCode]);
  }

  /** Reports the late rule, missed goals, the changed pages, and where the optional outputs are. */
  private reportOutputs(): void {
    const { out, anonymous, format: formats = [] } = this.options;
    for (const { open, mayOwn } of this.graded.absent ?? [])
      // An empty `mayOwn` means that the student's graded submission has been lost.
      if (mayOwn?.length === 0) warning(this.listener).result(open!);
    this.reportDeadline();
    const missed = this.graded.grades.filter((grade) => testsOf(grade).some((each) => each.notExercised));
    if (missed.length > 0)
      this.listener.note(`Some tests missed their goals in ${counted(missed.length, "submission")}. See the report.`);
    if (anonymous) this.listener.result(`The report without names: ${join(out, ANONYMOUS_FOLDER, "report.html")}`);
    for (const name of formats) this.reportFormat(name);
    const hasChanged =
      !this.changes.isFirst &&
      this.changes.changes.some(({ after, inputs }) => after !== undefined && inputs.length > 0);
    // The reminder is left out if there is a feedback zip, or if the platform's download describes the assignment.
    if (hasChanged && !this.feedback && this.memory.assignment === undefined)
      this.listener.result(`Send the listed students their pages again: ${join(out, "students")}`);
    this.reportGradebook();
    this.reportPublishingSteps();
  }

  private reportPublishingSteps(): void {
    const { feedback, listener } = this;
    if (feedback !== undefined)
      reportList(
        warning(listener).result,
        `${feedback.zip} has no folder for these students, so give them their pages by hand`,
        quotedList(feedback.unreached),
      );
    const steps = this.publishingSteps(this.options.out);
    const details = steps.map((step, i) => `${i + 1}. ${step}`);
    if (steps.length === 1) emitNotice({ stream: "result", text: "To publish the grades:", details: steps }, listener);
    else if (steps.length > 1)
      emitNotice({ stream: "result", text: "To publish the grades, in this order:", details }, listener);
  }

  private publishingSteps(out: string): string[] {
    const { graded, gradebook, feedback } = this;
    return listPublishingSteps(graded, out, {
      gradebook: gradebook && { platform: gradebook.platform, file: GRADEBOOK_FILE },
      feedback,
      assignment: this.memory.assignment,
    });
  }

  private reportGradebook(): void {
    if (this.gradebook === undefined) return;
    const { notes, scales, columns, filled, listed } = this.gradebook;
    for (const note of [...describeColumnChange(this.past.before, columns), ...notes])
      warning(this.log.about(scales.includes(note) ? "tables" : "outcome")).result(`gradebook: ${note}`);
    if (columns.length > 1)
      this.listener.result(`gradebook: Each of ${quotedList(columns)} gets the lab part that it names.`);
    const file = join(this.options.out, GRADEBOOK_FILE);
    this.listener.result(`gradebook: ${filled} of ${counted(listed, "row")} filled in: ${file}`);
  }

  private reportDeadline(): void {
    const { grades } = this.graded;
    const [now, before] = [this.graded, this.past.before].map((file) => ({
      rule: file?.provenance?.late,
      late: file?.grades.filter(({ lateness }) => lateness?.days !== undefined).length,
    }));
    if (this.options.due === undefined || now.rule === undefined || JSON.stringify(now) === JSON.stringify(before))
      return;
    const rule = lateInWords({ ...now.rule, zone: zoneNamed(this.options.timeZone) });
    const count = grades.some(({ times }) => times)
      ? `Late: ${now.late} of ${counted(grades.length, "submission")}`
      : "No submission has a time";
    this.listener.result(`The work is ${rule}. ${count}.`);
  }

  /** Backs up a student's page with its timelines, because she may have been sent them. */
  private backUpPage(page: string): void {
    const { out } = this.options;
    const folder = join(dirname(page), TIMELINES);
    const timelines = listFolder(join(out, folder)).map((name) => join(folder, name));
    for (const path of [page, ...timelines]) if (isFile(join(out, path))) this.backup.copy(path);
  }

  /** @param outdated the timelines that no page may use */
  private renderAllFiles(outdated: ReadonlySet<string>): Map<string, string> {
    const { grades, absent, provenance } = this.graded;
    const memory = {
      ...this.memory,
      cautions: [...(this.memory.cautions ?? []), ...this.log.lasting],
      remarks: unique([...(this.memory.remarks ?? []), ...this.log.remarks]),
      history: this.history,
      exported: this.gradebook?.whole,
    };
    const facts = {
      gradebook: this.gradebook && GRADEBOOK_FILE,
      shard: provenance?.shard,
      heading: `${describeParts(partsIn(this.graded))}, as of ${todayIn(this.options.timeZone)}`,
      ...this.history,
      stepsBack: this.publishingSteps("."),
      cautions: [...memory.cautions, ...this.log.passing],
      knowsStudents: this.knowsStudents,
    };
    const options = { absent, facts, version: provenance?.kit.version };
    const pages = renderReportFiles(grades, this.options.out, {
      ...options,
      outdated,
      maximum: this.memory.assignment?.maximum ?? this.gradebook?.maximum,
      isReleased: isReleased(this.context),
    });
    const memoryFile = [MEMORY_FILE, formatMemoryFile(memory, this.options.out)] as const;
    return new Map([memoryFile, ...this.files, ...[...pages].filter(([path]) => !this.files.has(path))]);
  }

  /** Says where the files for a platform are, and where its numbers may differ from the grades. */
  private reportFormat(name: FormatName): void {
    const grades = splitByMember(this.graded.grades);
    this.listener.result(`${name}: ${join(this.options.out, name)}`);
    const listener = warning(this.listener);
    const unwritten = grades.filter((grade) => !canWrite(name, grade)).map(pageNameOf);
    if (unwritten.length > 0)
      listener.result(
        `${name}: no file for ${someNames(unwritten)}, because it would record a missing grade as a score.`,
      );
    if (formatOf(name).chargesLateness && grades.some(({ lateness }) => lateness?.percent))
      listener.result(`${name}: the scores include the late penalty, so turn off the platform's own.`);
  }

  private formatFiles(): [string, string][] {
    return (this.options.format ?? []).flatMap((format) =>
      formatClassFiles(format, this.graded.grades, this.context).map(({ name, text }): [string, string] => [
        `${format}/${name}`,
        text,
      ]),
    );
  }

  private get knowsStudents(): boolean | undefined {
    return this.graded.students?.some(({ listedBy }) => listedBy.length > 0);
  }

  private anonymousFiles(): [string, string][] {
    if (!this.options.anonymous) return [];
    const { grades, absent } = this.graded;
    const options = { isAnonymous: true, absent };
    const nameless = withoutNames(withUnmatchedForNobody(grades, this.knowsStudents));
    const pages = renderReportFiles(nameless, join(this.options.out, ANONYMOUS_FOLDER), options);
    return [...pages].map(([path, text]) => [`${ANONYMOUS_FOLDER}/${path}`, text]);
  }
}

/** Fills in the gradebook, and records in the table what each student gets. @param before the folder's last grades */
function fillAndRecordGrades(
  file: GradesFile,
  book: Gradebook | undefined,
  options: Choices,
  before: GradesFile | undefined,
): { graded: GradesFile; gradebook: FilledGradebook | undefined } {
  const { grades, provenance } = file;
  const students = file.students && withGradesPublished(file, before?.grades);
  const fillOptions = {
    ...options,
    parts: gradedPartsOf(file),
    isScaled: !file.unscaled,
    chargesLateness: (provenance?.late?.percentADay ?? 0) > 0,
  };
  const gradebook = book && fillGradebook(book, { grades, students: students ?? [] }, fillOptions);
  return { graded: { ...file, students: gradebook?.students ?? students }, gradebook };
}

function describeColumnChange(before: GradesFile | undefined, columns: readonly string[]): string[] {
  const old = new Set(before?.students?.flatMap(({ published }) => Object.keys(published?.cells ?? {})));
  if (old.size === 0 || columns.some((name) => old.has(name))) return [];
  return [`The column was ${quotedList([...old])}, and is now ${quotedList(columns)}. Check that it is the right one.`];
}

/**
 * Returns the lines that `--compare` prints.
 *
 * @param list the changes since the compared grades, or undefined if they are already printed as the folder's own
 *   changes
 */
function formatComparison(before: GradesFile, after: GradesFile, list: ChangeList | undefined): string[] {
  const differences =
    before.provenance && after.provenance ? describeDifferences(before.provenance, after.provenance) : [];
  const lines = list === undefined ? [] : formatChangeLines({ ...list, heading: `${list.heading} against --compare` });
  return [...lines, ...differences.map((difference) => `Graded with ${difference}.`)];
}

export function studentPagePath(grade: Grade): string {
  return `${pageFolder("students", pageNameOf(grade))}/index.html`;
}
