/**
 * `raftlab download` and `upload`, which fetch submissions from Canvas or Moodle and send grades back. These commands
 * only print and prompt; tester/lms/ does the work.
 */
import { join } from "node:path";
import { ACCESS_TOKEN } from "../../base/access-token";
import { counted } from "../../base/text/counted";
import { few } from "../../base/text/few";
import { line, shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { EARLIER_FOLDER } from "../../grade/platforms/downloaded/class-file";
import { timeInWords } from "../../grade/time/deadline";
import { downloadClass, readClassFolder, type DownloadResult } from "../../lms/download";
import { recognizeAddress, withService, type Session, type SessionOptions } from "../../lms/open-service";
import { planUpload } from "../../lms/plan";
import { cautionLines, outcomeLines, planLines } from "../../lms/plan-text";
import { readGradedClass } from "../../lms/results";
import { SentLog } from "../../lms/sent-log";
import type { OnProgress } from "../../lms/service";
import { uploadMarks } from "../../lms/upload";
import { createProgress } from "../../report/terminal/progress";
import { EXIT } from "../../run/outcome";
import { confirm } from "../confirm";
import { sayToStderr } from "../say";
import { printer } from "./grade/printer";

const NAMED_MAX = 10;
const ITEMS_PER_LINE = 25;

function sessionOptions(): SessionOptions {
  return { token: process.env[ACCESS_TOKEN], onWait: printer.note };
}

/** Shows a bar on a terminal, and otherwise a line now and then. */
function createProgressReporter(what: string): OnProgress {
  const bar = createProgress(process.stderr, what);
  process.once("exit", () => bar.clear());
  return (done, total) => {
    if (done === total) bar.clear();
    else bar.update(done, total);
    if (!process.stderr.isTTY && done % ITEMS_PER_LINE === 0) sayToStderr(line`${done}/${total} ${shownLine(what)}`);
  };
}

function printAssignment({ platform, service: { assignment } }: Session): void {
  const { title, maximum, dueMs } = assignment;
  const due = dueMs === undefined ? "" : `, due ${timeInWords(dueMs)}`;
  printer.result(`${platform}: "${title}"${maximum > 0 ? `, ${counted(maximum, "point")}` : ""}${due}`);
}

export function download(url: string, out: string): Promise<number> {
  readClassFolder(out, recognizeAddress(url).address.href);
  return withService(url, sessionOptions(), async (session) => {
    printAssignment(session);
    const result = await downloadClass(session, out, createProgressReporter);
    for (const sentence of describeDownload(result, out)) printer.result(sentence);
    for (const each of session.service.assignment.obstacles) printer.result(`Before you upload: ${each}`);
    return result.problems.size > 0 ? EXIT.unknown : EXIT.pass;
  });
}

function describeDownload(
  { contents, cells, fetched, replaced, drafts, problems }: DownloadResult,
  out: string,
): string[] {
  const { students, submissions } = contents;
  const unclaimed = submissions.filter(({ owner }) =>
    cells.some(({ work }) => work?.isUnclaimed && work.owner === owner),
  );
  const without = cells.filter((_, i) => students[i].folder === undefined);
  const absent = without.filter(({ work, isOutsider }) => !work && !isOutsider).map(({ name }) => name);
  const teamless = without.filter(({ work }) => work?.isUnclaimed);
  const outsiders = without.filter(({ work, isOutsider }) => (work ? !work.isUnclaimed : isOutsider));
  const candidates = few(
    teamless.map(({ name, login, id }) => `${name} (${login || id})`),
    NAMED_MAX,
  ).join(", ");
  const formatList = (heading: string, names: readonly string[]): string[] =>
    names.length === 0 ? [] : [`${heading}: ${few(names, NAMED_MAX).join(", ")}.`];
  return [
    `${counted(students.length, "student")}, ${counted(submissions.length, "submission")}, ${fetched.length} fetched: ${out}`,
    ...formatList("No submission", absent),
    ...formatList("Drafts that were never submitted, and are graded as they are", drafts),
    ...formatList(
      "In another team than at the time of submission, so no grade until you restore the team or add --match",
      outsiders.map(({ name }) => name),
    ),
    ...formatList(`Older files were moved to ${join(out, EARLIER_FOLDER)}`, replaced),
    ...unclaimed.map(
      ({ folder }) =>
        `The students without a team share ${folder}: ${candidates}. Find out who wrote it, and add --match ${folder}=LOGIN when you grade.`,
    ),
    ...[...problems].map(([path, why]) => `${join(out, path)} is missing: ${why}.`),
  ];
}

export function upload(out: string, { yes = false }: { yes?: boolean }): Promise<number> {
  const graded = readGradedClass(out);
  return withService(graded.url, sessionOptions(), async (session) => {
    const { assignment } = session.service;
    printAssignment(session);
    if (assignment.obstacles.length > 0)
      throw new UsageError(`Nothing was uploaded. ${assignment.obstacles.join(" ")}`);
    if (assignment.maximum !== graded.maximum)
      throw new UsageError(
        `Nothing was uploaded. The pages count out of ${graded.maximum} points, and the assignment's maximum has changed. Download and grade again.`,
      );
    const upload = { assignment, results: graded.results, log: new SentLog(out) };
    // The plan has an entry for each student's cell in the platform's gradebook. Its kind is "send" for a grade to
    // upload, and "held" for one that must wait until the instructor has done something.
    const plan = planUpload(await session.service.listCells(createProgressReporter("read")), upload);
    for (const sentence of planLines(plan)) printer.result(sentence);
    if (graded.hasUnmatched) printer.result("A submission has no student, so nobody gets 0 for missing work yet.");
    const count = plan.filter(({ kind }) => kind === "send").length;
    if (count === 0) return plan.some(({ kind }) => kind === "held") ? EXIT.unknown : EXIT.pass;
    for (const sentence of cautionLines(plan, assignment)) printer.result(sentence);
    const what = `${counted(count, "grade")} for Lab ${graded.labs.join(", ").toUpperCase()}`;
    if (!yes && !(await confirm(`Upload ${what} to "${assignment.title}"?`))) {
      printer.result("Nothing was uploaded. Answer yes, or add --yes.");
      return EXIT.unknown;
    }
    const outcomes = await uploadMarks(session, plan, upload, createProgressReporter("sent"));
    for (const sentence of outcomeLines(outcomes)) printer.result(sentence);
    return [...plan, ...outcomes].some(({ kind }) => kind === "held") ? EXIT.unknown : EXIT.pass;
  });
}
