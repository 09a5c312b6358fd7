/**
 * Chooses which failed runs get a timeline (an HTML page that shows the run event by event), and finds and removes
 * those files next to the submissions' pages. A timeline's file ends with two comments: the excerpt (diagnosis and
 * lines of code) that the submission's page shows, and a key that proves the file is current. If timelines are turned
 * off, a `.code` file with only those comments takes its place.
 */
import { rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { isFile, namesIn } from "../../base/disk";
import { readPart } from "../../base/read-part";
import { sha256 } from "../../base/platform/sha256";
import { LONG_EVENTS } from "../../run/limits";
import { removeIfEmpty } from "../folder/outputs";
import { failedOnHiddenSeed } from "../hidden";
import { PAGE_FOLDERS, pageFolder, type PageAudience } from "./markup";
import type { Grade, TestGrade } from "../result";
import { groundOf, type GraderKit } from "../execute/grader-kit";
import type { Grading } from "../../settings";
import { DEFAULT_IMPL } from "../../report/run-commands";
import type { ExplainedResult } from "../../explain/explain";
import { excerptOf, parseExcerpt, type Excerpt } from "./excerpt";
import { bestExplained } from "./best-explained";
import { parseToken } from "../../course/token";
import { sheetOf } from "../sheet";
import { lossesOf } from "./feedback/losses";

type TimelineChoice = Grading["pages"]["timelines"];

export interface WantedTimeline {
  submission: string;
  /** The SHA-256 of the submission's files, in hex. */
  hash: string;
  /** Where the files are in the student's repository. */
  folder: string;
  lab: string;
  test: TestGrade;
  token: string;
  /** Who may see the timeline. Only the instructor may see hidden runs. */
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
 * Returns the timelines that a class should have. Those of hidden tests go to the instructor's folder, and so do those
 * of hidden seeds, unless `showHidden` is set. With `none`, a student's first failure still gets its code.
 */
export function wantedTimelines(
  grades: readonly Grade[],
  kit: GraderKit,
  { choice, showHidden }: { choice: TimelineChoice; showHidden: boolean },
): WantedTimeline[] {
  const isOpen = (test: TestGrade): boolean =>
    hasTrace(test) && !test.hidden && (showHidden || !failedOnHiddenSeed(test));
  return grades.flatMap((grade) => {
    const costliest = choice === "first" ? costliestFailure(grade, isOpen) : undefined;
    return grade.labs.flatMap(({ lab, tests }) => {
      const drawn = tests.filter(hasTrace);
      const open = drawn.filter(isOpen);
      const first = bestExplained(open);
      if (choice === "none") return first ? [codeOnly(planTimeline(grade, lab, first, kit, "students"))] : [];
      // The instructor also gets the first failure if it is hidden, unless its run is long and a public one is drawn
      // anyway.
      const isExtra = (test: TestGrade): boolean =>
        test === drawn[0] && !open.includes(test) && (open.length === 0 || test.failure!.violation.n < LONG_EVENTS);
      const chosen = drawn.filter((test) => choice === "all" || test === first || test === costliest || isExtra(test));
      return chosen.map((test) => planTimeline(grade, lab, test, kit, open.includes(test) ? "students" : "instructor"));
    });
  });
}

/**
 * Returns a test of the mistake that costs the student the most, among those that she may see. Returns undefined if a
 * lab part's first failure belongs to a mistake that costs as much, because that one has a timeline anyway.
 */
function costliestFailure(grade: Grade, isOpen: (test: TestGrade) => boolean): TestGrade | undefined {
  const losses = lossesOf(grade.labs, sheetOf(grade)).filter((loss) => loss.kind === "tests");
  const open = losses.filter(({ tests }) => tests.some(isOpen));
  const costliest = open.filter(({ cost }) => cost === open[0].cost);
  const isDrawn = costliest.some(({ lab, tests }) => tests.includes(bestExplained(lab.tests.filter(isOpen))!));
  return isDrawn ? undefined : bestExplained(costliest.at(0)?.tests.filter(isOpen) ?? []);
}

/**
 * Returns every timeline that any version of the kit may have drawn, since versions may choose a student's first
 * failure differently.
 */
export function possibleTimelines(grades: readonly Grade[], kit: GraderKit, showHidden: boolean): WantedTimeline[] {
  const all = wantedTimelines(grades, kit, { choice: "all", showHidden });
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
): WantedTimeline {
  const { submission, submissionHash, folder = DEFAULT_IMPL } = grade;
  const { token } = test.failure!;
  const ground = [groundOf(kit, lab), submissionHash, grade.folder ?? [], token, test.hash, kit.explanations ?? []]
    .flat()
    .join("\n");
  const file = `${pageFolder(reader, submission)}/${timelineFile(token)}`;
  return { submission, hash: submissionHash, folder, lab, test, token, reader, file, key: sha256([ground]) };
}

function codeOnly(timeline: WantedTimeline): WantedTimeline {
  return { ...timeline, file: codeFileFor(timeline.file), key: sha256([timeline.key]), isCodeOnly: true };
}

/**
 * Returns the paths that a timeline may have. A run that is too long to draw leaves a `.code` file with only its key,
 * so that no later command repeats it.
 */
function pathsOf({ file }: WantedTimeline, folder: string): string[] {
  return [file, codeFileFor(file)].map((each) => join(folder, each));
}

/** Returns a timeline's last line, which shows that the file was written completely. */
export function lastLine(key: string): string {
  return `<!-- raftlab timeline ${key} -->\n`;
}

/** Returns the key in a file's last line, or undefined if the file isn't a complete timeline. */
function keyIn(path: string): string | undefined {
  if (!isFile(path)) return undefined;
  const end = readPart(path, -lastLine("0".repeat(64)).length).toString("utf8");
  return /^<!-- raftlab timeline ([0-9a-f]{64}) -->\n$/.exec(end)?.[1];
}

/** Matches the file names from {@link timelineFile} and {@link codeFileFor}, and their temporary `.new` files. */
const TIMELINE_NAME = /^[a-z0-9-]+-\d+\.(html|code)(\.new)?$/;

/** Returns the paths of the timelines that are outdated, incomplete or no longer wanted. */
export function otherTimelines(all: readonly WantedTimeline[], folder: string): string[] {
  const known = new Set(all.map(({ file }) => join(folder, file)));
  const current = new Set(all.flatMap((each) => pathsOf(each, folder).map((path) => `${path} ${each.key}`)));
  const within = (path: string): string[] => namesIn(path).map((name) => join(path, name));
  const pages = PAGE_FOLDERS.flatMap((name) => within(join(folder, name)));
  const files = pages.flatMap((page) => within(join(page, TIMELINES)));
  return files.filter((file) => {
    if (!TIMELINE_NAME.test(basename(file))) return false;
    const key = keyIn(file);
    const isOurs = key !== undefined || known.has(file) || file.endsWith(".new");
    return isOurs && !current.has(`${file} ${key}`);
  });
}

export function removeOtherTimelines(all: readonly WantedTimeline[], folder: string): void {
  for (const file of otherTimelines(all, folder)) {
    rmSync(file);
    removeIfEmpty(dirname(file));
    removeIfEmpty(dirname(dirname(file)));
  }
}

export function missingTimelines(all: readonly WantedTimeline[], folder: string): WantedTimeline[] {
  return all.filter((each) => pathsOf(each, folder).every((path) => keyIn(path) !== each.key));
}

/** How much of a file's end is read to find the excerpt. It is more than any excerpt takes. */
const TAIL_BYTES = 65_536;

/** Returns the name of the file that holds only the code, given that of the timeline. */
export function codeFileFor(timeline: string): string {
  return timeline.replace(/\.html$/, ".code");
}

export function codeTextOf(result: ExplainedResult): string {
  return JSON.stringify(excerptOf(result));
}

/**
 * Returns the comment that holds the excerpt, a timeline's second-to-last line. Base64 keeps the submission's text from
 * ending the comment.
 */
export function codeLine(text: string): string {
  return `<!-- raftlab code ${Buffer.from(text).toString("base64")} -->\n`;
}

/** Returns the excerpt that is stored in a timeline or in its place, if any. */
export function excerptIn(timeline: string): Excerpt | undefined {
  const path = [timeline, codeFileFor(timeline)].find(isFile);
  if (path === undefined) return undefined;
  const tail = readPart(path, -TAIL_BYTES).toString("utf8");
  const encoded = /<!-- raftlab code ([\w+/=]+) -->\n[^\n]*\n$/.exec(tail)?.[1];
  return encoded === undefined ? undefined : parseExcerpt(Buffer.from(encoded, "base64").toString("utf8"));
}
