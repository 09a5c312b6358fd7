/** Chooses, finds and draws the timelines of failed runs, which are stored next to the submissions' pages. */
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { readPart } from "../../base/read-part";
import pLimit from "p-limit";
import { DEFAULT_IMPL } from "../../report/run-commands";
import type { PageParts } from "../../report/markup";
import { pageOfRun } from "../../report/timeline/run-page";
import { compileIn } from "../../run/gate/compile-in-child";
import { KitFault } from "../../base/fault";
import { machineSentence } from "../../base/machine-error";
import { labPart, protocolOfLab } from "../../course/registry";
import type { Confinement } from "../../run/sandbox/sandbox";
import type { PlannedScenario } from "../../run/order/tally";
import { runSuite } from "../../run/suite-in-children";
import { parseToken } from "../../course/token";
import { LONG_EVENTS, TRACE_MAX } from "../../run/limits";
import { removeIfEmpty } from "../folder/outputs";
import { folderName } from "../intake/folder-name";
import { failedOnHiddenSeed } from "../hidden-run";
import { TIMELINES, timelineFile } from "./reports";
import { codeFileFor, codeLine, codeTextOf } from "./timeline-code";
import { BANNER, PAGE_FOLDERS, pageFolder, type PageAudience } from "./student-folder";
import type { Grade, TestGrade } from "../result";
import { writeWholeFile } from "../../base/whole-file";
import { withRunReport } from "../../explain/explain";
import { groundOf, type GraderKit } from "../execute/grader-kit";
import type { Grading } from "../../settings";
import { sha256 } from "../../base/platform/sha256";

type TimelineChoice = Grading["pages"]["timelines"];

export interface WantedTimeline {
  submission: string;
  /** The SHA-256 of the submission's files, in hex. */
  hash: string;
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

export interface TimelineContext {
  /** The folder with the grades and the copies of the submissions. */
  folder: string;
  atOnce: number;
  confinement: Confinement;
  parts: PageParts;
  signal: AbortSignal;
  done(): void;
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
  return grades.flatMap((grade) =>
    grade.labs.flatMap(({ lab, tests }) => {
      const drawn = tests.filter(hasTrace);
      const open = drawn.filter((test) => !test.hidden && (showHidden || !failedOnHiddenSeed(test)));
      // The page starts with a test that has points, if one has failed.
      const first = [...open.filter(({ points }) => points > 0), ...open].slice(0, 1);
      if (choice === "none") return first.map((test) => codeOnly(wanted(grade, lab, test, kit, "students")));
      // Choose the first failure that the student may see, and the first overall. If that is long, hers stands in.
      const isFirst = (test: TestGrade): boolean =>
        test === open[0] || (test === drawn[0] && (open.length === 0 || test.failure!.violation.n < LONG_EVENTS));
      const chosen = choice === "first" ? drawn.filter(isFirst) : drawn;
      return chosen.map((test) => wanted(grade, lab, test, kit, open.includes(test) ? "students" : "instructor"));
    }),
  );
}

/** A run that ended before its first event, or that the watchdog killed, has no trace. Its violation has `n` = 0. */
function hasTrace({ verdict, failure }: TestGrade): boolean {
  return verdict === "fail" && failure !== undefined && failure.violation.n > 0;
}

function wanted(
  { submission, submissionHash }: Grade,
  lab: string,
  test: TestGrade,
  kit: GraderKit,
  reader: PageAudience,
): WantedTimeline {
  const { token } = test.failure!;
  const ground = [groundOf(kit, lab), submissionHash, token, test.hash, kit.explanations ?? []].flat().join("\n");
  const file = `${pageFolder(reader, submission)}/${timelineFile(token)}`;
  return { submission, hash: submissionHash, lab, test, token, reader, file, key: sha256([ground]) };
}

function codeOnly(timeline: WantedTimeline): WantedTimeline {
  return { ...timeline, file: codeFileFor(timeline.file), isCodeOnly: true };
}

/** Returns a timeline's last line, which shows that the file was written completely. */
function lastLine(key: string): string {
  return `<!-- raftlab timeline ${key} -->\n`;
}

/** Returns the key in a file's last line, or undefined if the file isn't a complete timeline. */
function keyIn(path: string): string | undefined {
  if (!existsSync(path) || !statSync(path).isFile()) return undefined;
  const end = readPart(path, -lastLine("0".repeat(64)).length).toString("utf8");
  return /^<!-- raftlab timeline ([0-9a-f]{64}) -->\n$/.exec(end)?.[1];
}

/** Matches the file names from {@link timelineFile} and {@link codeFileFor}, and their temporary `.new` files. */
const TIMELINE_NAME = /^[a-z0-9-]+-\d+\.(html|code)(\.new)?$/;

/** Removes timelines that are outdated, incomplete or no longer wanted. Files that raftlab didn't write stay. */
export function removeOtherTimelines(all: readonly WantedTimeline[], folder: string): void {
  const known = new Map(all.map(({ file, key }) => [join(folder, file), key]));
  const within = (path: string): string[] =>
    existsSync(path) && statSync(path).isDirectory() ? readdirSync(path).map((name) => join(path, name)) : [];
  for (const page of PAGE_FOLDERS.flatMap((name) => within(join(folder, name)))) {
    for (const file of within(join(page, TIMELINES)).filter((each) => TIMELINE_NAME.test(basename(each)))) {
      const key = keyIn(file);
      const isOurs = key !== undefined || known.has(file) || file.endsWith(".new");
      if (isOurs && (key === undefined || key !== known.get(file))) rmSync(file);
    }
    removeIfEmpty(join(page, TIMELINES));
    removeIfEmpty(page);
  }
}

export function missingTimelines(all: readonly WantedTimeline[], folder: string): WantedTimeline[] {
  return all.filter(({ file, key }) => keyIn(join(folder, file)) !== key);
}

export interface MissedTimeline {
  wanted: WantedTimeline;
  /** The machine error, as a sentence. Absent if the problem was that the failure didn't reproduce. */
  fault?: string;
}

/**
 * Draws timelines. Each run is repeated under the same conditions, and must fail in the same way.
 *
 * @returns the timelines that couldn't be drawn, not counting canceled ones
 */
export async function makeTimelines(
  all: readonly WantedTimeline[],
  context: TimelineContext,
): Promise<MissedTimeline[]> {
  const limit = pLimit(context.atOnce);
  const missed = await Promise.all(
    all.map((wanted) =>
      limit(async () => {
        if (context.signal.aborted) return [];
        const made = await makeTimeline(wanted, context);
        context.done();
        return made === "made" || context.signal.aborted ? [] : [{ wanted, ...made }];
      }),
    ),
  );
  return missed.flat();
}

async function makeTimeline(wanted: WantedTimeline, context: TimelineContext): Promise<"made" | { fault?: string }> {
  try {
    const page = await pageOf(wanted, context);
    if (page === undefined) return {};
    writeWholeFile(join(context.folder, wanted.file), `${page}${lastLine(wanted.key)}`);
    return "made";
  } catch (error) {
    const fault = error instanceof KitFault ? error.message : machineSentence(error);
    if (fault === undefined) throw error;
    return { fault };
  }
}

async function pageOf(wanted: WantedTimeline, context: TimelineContext): Promise<string | undefined> {
  const { folder, confinement, signal, parts } = context;
  const run = parseToken(wanted.token)!;
  const { title, points, failure } = wanted.test;
  const planned: PlannedScenario = { lab: wanted.lab, name: run.scenario, title, points };
  const impl = join(folder, "submissions", folderName(wanted.submission));
  const compiled = await compileIn(confinement.sandbox, impl, labPart(wanted.lab).role, {
    protocol: run.protocol ?? protocolOfLab(wanted.lab),
    checksum: wanted.hash,
    signal,
  });
  if (!compiled.ok) return undefined;
  const { scenarios, fault } = await runSuite({
    impl,
    gated: compiled.program,
    scenarios: [planned],
    jobs: 1,
    seeds: { kind: "range", first: run.seed, last: run.seed },
    base: run.seed,
    edits: run.edits,
    keepGoing: false,
    inspects: "failed",
    confinement,
    signal,
  });
  if (fault !== undefined) throw new KitFault(fault);
  const [result] = scenarios;
  if (result?.shown?.violation?.what !== failure!.violation.what) return undefined;
  if (result.trace !== undefined && result.trace.length > TRACE_MAX) return undefined;
  try {
    const explained = withRunReport(result);
    const code = codeLine(codeTextOf(explained));
    if (wanted.isCodeOnly) return code;
    // Timelines in a grades folder show no source code, because the run may be hidden.
    const page = pageOfRun({ ...explained, code: undefined }, DEFAULT_IMPL, parts);
    if (page === undefined) return undefined;
    const shown = wanted.reader === "students" ? page : page.replace("<body>", () => `<body>\n${BANNER}`);
    return shown + code;
  } catch {
    // The trace is malformed, which can happen because it comes from an untrusted child process.
    return undefined;
  }
}
