/**
 * Chooses which failed runs get a timeline (an HTML page that shows the run event by event), and finds and removes
 * those files next to the submissions' pages. A timeline's file ends with two comments: the excerpt (diagnosis and
 * lines of code) that the submission's page shows, and a key that proves the file is current. If timelines are turned
 * off, a `.code` file with only those comments takes its place.
 */
import { rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { isFile, listFolder } from "../../base/disk";
import { readPart } from "../../base/read-part";
import { sha256 } from "../../base/platform/sha256";
import { removeIfEmpty } from "../folder/outputs";
import { forStudents } from "../hidden";
import { PAGE_FOLDERS, pageFolder, type PageAudience } from "./markup";
import { testsOf, type Grade, type LabGrade, type TestGrade } from "../result";
import { judgingCodeIdOf, type GraderKit } from "../execute/grader-kit";
import type { Grading } from "../../settings";
import { DEFAULT_IMPL } from "../../report/run-commands";
import { parseExcerpt } from "../folder/upgrade/older-excerpt";
import type { Excerpt } from "./excerpt";
import { bestExplained } from "./best-explained";
import { parseToken } from "../../course/token";
import { sheetOf } from "../sheet";
import { groupLosses } from "./feedback/losses";

type TimelineChoice = Grading["pages"]["timelines"];

export interface PlannedTimeline {
  submission: string;
  /** The SHA-256 of the submission's files, in hex. */
  hash: string;
  /** Where the files are in the student's repository. */
  folder: string;
  lab: string;
  test: TestGrade;
  token: string;
  /** Who may see the timeline. Only the instructor may see hidden tests and withheld runs. */
  reader: PageAudience;
  /** The path relative to the grades folder. */
  file: string;
  /** A hash of everything that the timeline depends on. A file that ends with this key is complete and up to date. */
  key: string;
  /** Set if the file holds only the code for the student's page. */
  isCodeOnly?: true;
}

/** The name of the folder that holds a submission's timelines, next to its page. */
export const TIMELINES = "timelines";

/** Returns the path of a run's timeline relative to the submission's page, or undefined for an invalid token. */
export function timelineFile(token: string): string | undefined {
  const name = parseToken(token);
  return name && `${TIMELINES}/${name.lab}-${name.scenario}-${name.seed}.html`;
}

/**
 * Returns the timelines that a class should have. With `first`, each mistake on a page gets one. With `none`, a lab
 * part's first failure still gets its code.
 */
export function planTimelines(
  grades: readonly Grade[],
  kit: GraderKit,
  { choice, isReleased }: { choice: TimelineChoice; isReleased: boolean },
): PlannedTimeline[] {
  return grades.flatMap((grade) => {
    const visible = new Set(testsOf(forStudents(grade, isReleased)).map(({ failure }) => failure));
    const isPublic = (test: TestGrade): boolean => hasTrace(test) && visible.has(test.failure);
    const plan = ({ lab }: LabGrade, test: TestGrade | undefined): PlannedTimeline[] =>
      test ? [planTimeline(grade, lab, test, kit, isPublic(test) ? "students" : "instructor")] : [];
    if (choice === "none")
      return grade.labs.flatMap((lab) => plan(lab, bestExplained(lab.tests.filter(isPublic))).map(codeOnly));
    if (choice === "all")
      return grade.labs.flatMap((lab) => lab.tests.filter(hasTrace).flatMap((test) => plan(lab, test)));
    return groupLosses(grade.labs, sheetOf(grade))
      .filter((loss) => loss.kind === "tests")
      .flatMap(({ lab, tests }) =>
        plan(lab, bestExplained(tests.filter(isPublic)) ?? bestExplained(tests.filter(hasTrace))),
      );
  });
}

/**
 * Returns every timeline that any version of the kit may have drawn, since versions may choose a student's first
 * failure differently.
 */
export function possibleTimelines(grades: readonly Grade[], kit: GraderKit, isReleased: boolean): PlannedTimeline[] {
  const all = planTimelines(grades, kit, { choice: "all", isReleased });
  return [...all, ...all.filter(({ reader }) => reader === "students").map(codeOnly)];
}

/** A run that ended before its first event, or that the watchdog killed, has no trace. Its violation has `n` = 0. */
function hasTrace({ verdict, failure }: TestGrade): boolean {
  return verdict === "fail" && failure !== undefined && failure.violation.n > 0;
}

function planTimeline(
  grade: Grade,
  lab: string,
  test: TestGrade,
  kit: GraderKit,
  reader: PageAudience,
): PlannedTimeline {
  const { submission, submissionHash, folder = DEFAULT_IMPL } = grade;
  const { token } = test.failure!;
  const dependencies = [
    judgingCodeIdOf(kit, lab),
    submissionHash,
    grade.folder ?? [],
    token,
    test.hash,
    kit.explanations || [],
  ]
    .flat()
    .join("\n");
  const file = `${pageFolder(reader, submission)}/${timelineFile(token)}`;
  return { submission, hash: submissionHash, folder, lab, test, token, reader, file, key: sha256([dependencies]) };
}

function codeOnly(timeline: PlannedTimeline): PlannedTimeline {
  return { ...timeline, file: codeFileFor(timeline.file), key: sha256([timeline.key]), isCodeOnly: true };
}

/**
 * Returns the paths that a timeline may have. A run that is too long to draw leaves a `.code` file with only its key,
 * so that no later command repeats it.
 */
function pathsOf({ file }: PlannedTimeline, folder: string): string[] {
  return [file, codeFileFor(file)].map((each) => join(folder, each));
}

/** Returns a timeline's last line, which shows that the file was written completely. */
export function keyLine(key: string): string {
  return `<!-- raftlab timeline ${key} -->\n`;
}

/** Returns the key in a file's last line, or undefined if the file isn't a complete timeline. */
function readKey(path: string): string | undefined {
  if (!isFile(path)) return undefined;
  const end = readPart(path, -keyLine("0".repeat(64)).length).toString("utf8");
  return /^<!-- raftlab timeline ([0-9a-f]{64}) -->\n$/.exec(end)?.[1];
}

/** Matches the file names from {@link timelineFile} and {@link codeFileFor}, and the drafts that a kill leaves. */
const TIMELINE_NAME = /^[a-z0-9-]+-\d+\.(html|code)(\.\d+)?$/;

/** Returns the paths of the timelines that are outdated, incomplete or no longer wanted. */
export function findStaleTimelines(all: readonly PlannedTimeline[], folder: string): string[] {
  const known = new Set(all.map(({ file }) => join(folder, file)));
  const current = new Set(all.flatMap((each) => pathsOf(each, folder).map((path) => `${path} ${each.key}`)));
  const listPaths = (path: string): string[] => listFolder(path).map((name) => join(path, name));
  const pages = PAGE_FOLDERS.flatMap((name) => listPaths(join(folder, name)));
  const files = pages.flatMap((page) => listPaths(join(page, TIMELINES)));
  return files.filter((file) => {
    if (!TIMELINE_NAME.test(basename(file))) return false;
    const key = readKey(file);
    // A file counts as raftlab's if it ends with a key, has a planned name, or is a temporary file. Any other file
    // stays.
    const isOurs = key !== undefined || known.has(file) || /\.\d+$/.test(file);
    return isOurs && !current.has(`${file} ${key}`);
  });
}

export function removeStaleTimelines(all: readonly PlannedTimeline[], folder: string): void {
  for (const file of findStaleTimelines(all, folder)) {
    rmSync(file);
    removeIfEmpty(dirname(file));
    removeIfEmpty(dirname(dirname(file)));
  }
}

export function missingTimelines(all: readonly PlannedTimeline[], folder: string): PlannedTimeline[] {
  return all.filter((each) => pathsOf(each, folder).every((path) => readKey(path) !== each.key));
}

/** How much of a file's end is read to find the excerpt. It is more than any excerpt takes. */
const TAIL_BYTES = 65_536;

/** Returns the name of the file that holds only the code, given that of the timeline. */
export function codeFileFor(timeline: string): string {
  return timeline.replace(/\.html$/, ".code");
}

/**
 * Returns the comment that holds the excerpt, a timeline's second-to-last line. Base64 keeps the submission's text from
 * ending the comment.
 */
export function excerptLine(text: string): string {
  return `<!-- raftlab code ${Buffer.from(text).toString("base64")} -->\n`;
}

/** Returns the excerpt that is stored in a timeline or in its place, if any. */
export function readExcerpt(timeline: string): Excerpt | undefined {
  const path = [timeline, codeFileFor(timeline)].find(isFile);
  if (path === undefined) return undefined;
  const tail = readPart(path, -TAIL_BYTES).toString("utf8");
  const encoded = /<!-- raftlab code ([\w+/=]+) -->\n[^\n]*\n$/.exec(tail)?.[1];
  return encoded === undefined ? undefined : parseExcerpt(Buffer.from(encoded, "base64").toString("utf8"));
}
