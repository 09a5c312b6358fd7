/**
 * `raftlab download` and `upload`, which fetch submissions from Canvas, Moodle or git, and send grades back. These
 * commands only print and prompt; tester/lms/ does the work.
 */
import { join } from "node:path";
import { ACCESS_TOKEN } from "../../base/access-token";
import { counted } from "../../base/text/counted";
import { listFew } from "../../base/text/few";
import { line, shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { EARLIER_FOLDER, type ClassFile } from "../../grade/platforms/downloaded/class-file";
import { timeInWords } from "../../grade/time/deadline";
import { downloadClass, type DownloadResult } from "../../lms/download";
import { recognizeAddress, withService, type Session, type SessionOptions } from "../../lms/open-service";
import { cellsNamed, withConsent } from "../../lms/consent";
import { isAskable, isHeld, planUpload, type Decision, type Upload } from "../../lms/plan";
import { cautionLines, outcomeLines, planLines } from "../../lms/plan-text";
import { readGradedClass, type GradedClass } from "../../lms/results";
import { SentLog } from "../../lms/sent-log";
import type { Assignment, OnProgress } from "../../lms/service";
import { uploadMarks, readCells } from "../../lms/upload";
import { createProgress } from "../../report/terminal/progress";
import { EXIT } from "../../run/outcome";
import { countYeses } from "../confirm";
import { sayToStderr } from "../say";
import { printer } from "./grade/printer";
import { readClassFolder } from "../../lms/class-folder";
import { isFile } from "../../base/disk";
import { downloadRepositories } from "../../lms/git/download";
import { interruptSignal } from "../interrupt";
import { fullLabelOf } from "../../grade/students/match/match";
import { teamKey } from "../../grade/roster/table/person";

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

export function download(url: string, out: string, { branch }: { branch?: string }): Promise<number> {
  if (branch !== undefined) return downloadBranch(url, branch, out);
  if (isFile(url))
    throw new UsageError("To fetch a roster's repositories, name their branch, as in --branch submit/2a");
  readClassFolder(out, recognizeAddress(url).address.href);
  return withService(url, sessionOptions(), async (session) => {
    printAssignment(session);
    const result = await downloadClass(session, out, createProgressReporter);
    for (const sentence of describeDownload(result, out)) printer.result(sentence);
    for (const each of session.service.assignment.obstacles) printer.result(`Before you upload: ${each}`);
    return result.problems.size > 0 ? EXIT.unknown : EXIT.pass;
  });
}

async function downloadBranch(roster: string, branch: string, out: string): Promise<number> {
  const onProgress = createProgressReporter("repositories");
  const signal = interruptSignal();
  const { contents, fetched } = await downloadRepositories({ roster, branch }, out, onProgress, signal);
  const { students, submissions, removed = [], git } = contents;
  const troubled = git!.repositories.filter(({ failure, problem }) => failure ?? problem);
  const known = new Set<string | undefined>([...submissions, ...troubled].map(({ folder }) => folder));
  const teams = new Set(students.flatMap(({ folder, team }) => (team && known.has(folder) ? teamKey(team) : [])));
  const absent = students.filter(({ folder, team }) => !known.has(folder) && !teams.has(teamKey(team)));
  const unused = removed.map(({ owner }) => owner);
  const sentences = [
    summaryOf(contents, fetched, out),
    ...formatList("No submission", absent.map(fullLabelOf)),
    ...formatList("These addresses are no longer in the roster, so their attempts don't count", unused),
    ...troubled.map(({ folder, failure, problem }) => problem ?? `${folder} wasn't fetched, because ${failure}.`),
    ...(signal.aborted ? ["Stopped. Run the same command to continue."] : []),
  ];
  for (const sentence of sentences) printer.result(sentence);
  return troubled.length > 0 || signal.aborted ? EXIT.unknown : EXIT.pass;
}

function summaryOf({ students, submissions }: ClassFile, fetched: readonly string[], out: string): string {
  return `${counted(students.length, "student")}, ${counted(submissions.length, "submission")}, ${fetched.length} fetched: ${out}`;
}

function formatList(heading: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`${heading}: ${listFew(names, NAMED_MAX)}.`];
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
  const candidates = listFew(
    teamless.map(({ name, login, id }) => `${name} (${login || id})`),
    NAMED_MAX,
  );
  return [
    summaryOf(contents, fetched, out),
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

interface UploadOptions {
  yes?: boolean;
  replace?: string[];
}

export function upload(out: string, { yes = false, replace = [] }: UploadOptions): Promise<number> {
  const graded = readGradedClass(out);
  return withService(graded.url, sessionOptions(), async (session) => {
    const { assignment } = session.service;
    printAssignment(session);
    checkAssignment(assignment, graded);
    const log = new SentLog(out);
    const cells = await readCells(session, log, createProgressReporter("read"));
    const unasked: Upload = { assignment, results: graded.results, adjustmentsFile: graded.adjustmentsFile, log };
    const typed = withConsent(
      unasked,
      replace.flatMap((name) => cellsNamed(name, cells, unasked)),
    );
    const plan = planUpload(cells, typed);
    // oxlint-disable-next-line raftlab/deterministic -- a deadline passes in real time
    for (const sentence of planLines(plan, typed, Date.now())) printer.result(sentence);
    for (const each of plan) if (each.kind === "needs consent" && !isAskable(each)) log.addKept(each.cell, each.mark);
    if (graded.hasUnmatched) printer.result("A submission has no student, so check whose it is before you give a 0.");
    const asked = yes ? [] : plan.filter(isAskable).map(({ cell }) => cell);
    const count = plan.filter(({ kind }) => kind === "send").length;
    if (count + asked.length === 0) return exitCodeOf(plan);
    const agreed = withConsent(typed, asked);
    for (const sentence of cautionLines(planUpload(cells, agreed), assignment)) printer.result(sentence);
    const what = `${count > 0 ? counted(count, "grade") : "grades"} for Lab ${graded.labs.join(", ").toUpperCase()}`;
    const second = `Also change the ${counted(asked.length, "grade that is", "grades that are")} held for a second answer?`;
    const questions = [`Upload ${what} to "${assignment.title}"?`, ...(asked.length > 0 ? [second] : [])];
    const yeses = yes ? 1 : await countYeses(questions);
    if (yeses === 0) {
      printer.result("Nothing was uploaded. Answer yes, or add --yes.");
      return EXIT.unknown;
    }
    const upload = yeses === 2 ? agreed : typed;
    const final = planUpload(cells, upload);
    const outcomes = await uploadMarks(session, final, upload, createProgressReporter("sent"));
    const stillHeld = final.filter(({ kind }, i) => kind === "held" && plan[i].kind !== "held");
    for (const sentence of outcomeLines([...outcomes, ...stillHeld])) printer.result(sentence);
    return exitCodeOf([...final, ...outcomes]);
  });
}

/** @throws UsageError if the assignment can take none of these grades */
function checkAssignment({ obstacles, maximum }: Assignment, graded: GradedClass): void {
  if (obstacles.length > 0) throw new UsageError(`Nothing was uploaded. ${obstacles.join(" ")}`);
  if (maximum !== graded.maximum)
    throw new UsageError(
      `Nothing was uploaded. The pages count out of ${graded.maximum} points, and the assignment's maximum has changed. Download and grade again.`,
    );
}

function exitCodeOf(decisions: readonly Decision[]): number {
  return decisions.some(isHeld) ? EXIT.unknown : EXIT.pass;
}
