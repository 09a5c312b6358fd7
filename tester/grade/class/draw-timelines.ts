/**
 * Draws the timelines (HTML pages that show one run event by event) of a class's failed runs. Grading saves no traces,
 * so each run is repeated from its token.
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { buildExcerpt } from "../pages/excerpt";
import { groupsBy } from "../../base/lists";
import { counted } from "../../base/text/counted";
import { KitError } from "../../base/fault";
import { describeMachineError } from "../../base/machine-error";
import { sumBy } from "../../base/sum";
import { writeWholeFile } from "../../base/whole-file";
import { languageOf } from "../../submission/languages";
import { showName } from "../../submission/file-name";
import { missingTimelines, type PlannedTimeline, codeFileFor, excerptLine, keyLine } from "../pages/timelines";
import { compileIn } from "../../run/gate/compile-in-child";
import { EXIT } from "../../run/outcome";
import { GRADED_TRACE_MAX, REPLAY_TRACE_MAX } from "../../run/limits";
import { runSuite, WarmProcesses } from "../../run/suite-in-children";
import type { PlannedScenario } from "../../run/order/tally";
import type { ScenarioResult } from "../../run/result";
import { renderRunPage } from "../../report/timeline/run-page";
import { readPageParts } from "../../report/page-parts";
import { type Listener, noteLines, warning } from "../listener";
import type { SuiteOptions } from "../../run/suite/options";
import type { Compiled } from "../../submission/compiler/problem";
import pLimit from "p-limit";
import { labPart, protocolOfLab } from "../../course/registry";
import { parseToken } from "../../course/token";
import type { Confinement } from "../../run/sandbox/sandbox";
import { folderName } from "../candidate/folder-name";
import { withRunReport } from "../../explain/explain";
import { INSTRUCTOR_TAG } from "../pages/markup";

/**
 * Draws the missing timelines, and returns the exit code. Each run is repeated under the same conditions, and must fail
 * in the same way.
 */
export async function drawTimelines(requested: readonly PlannedTimeline[], context: TimelineContext): Promise<number> {
  const { out, listener } = context;
  const missing = missingTimelines(requested, out);
  const progress = listener.progress("timelines");
  const limit = pLimit(context.atOnce);
  let count = 0;
  const onProgress = (): void => progress.update(++count, missing.length);
  const groups = groupsBy(missing, (each) => `${labPart(each.lab).role} ${protocolOf(each)} ${each.hash}`);
  const missed = (
    await Promise.all(groups.map((group) => limit(drawTimelinesOfProgram, group, context, onProgress)))
  ).flat();
  progress.clear();
  // A run that is too long to draw gets only a small marker file. It counts as handled, but not as drawn.
  const handledCount = requested.length - missingTimelines(requested, out).length;
  const drawnCount = requested.filter(({ file }) => existsSync(join(out, file))).length;
  if (missing.some(({ isCodeOnly }) => !isCodeOnly)) listener.result(formatSummary(drawnCount, requested, out));
  if (drawnCount < handledCount)
    warning(listener).note(`${counted(handledCount - drawnCount, "run is", "runs are")} too long to draw.`);
  for (const { timeline, fault } of missed) {
    const what = `${timeline.token} of ${showName(timeline.submission)}`;
    if (fault === undefined && !timeline.isCodeOnly)
      warning(listener).note(`There is no timeline for ${what}, because the run didn't fail in the same way again.`);
  }
  const faults = new Set(missed.flatMap(({ fault }) => fault ?? []));
  for (const fault of faults) noteLines(`raftlab: ${fault}`, warning(listener));
  const isComplete = handledCount + missed.length === requested.length && faults.size === 0;
  if (!isComplete) warning(listener).note("Stopped before all timelines were drawn. Run the same command to continue.");
  return faults.size > 0 ? EXIT.testerError : isComplete ? EXIT.pass : EXIT.unknown;
}

function protocolOf({ token, lab }: PlannedTimeline): string {
  return parseToken(token)!.protocol ?? protocolOfLab(lab);
}

function formatSummary(drawnCount: number, requested: readonly PlannedTimeline[], out: string): string {
  const sizeOf = (file: string): number => statSync(join(out, file), { throwIfNoEntry: false })?.size ?? 0;
  const bytes = sumBy(requested, ({ file }) => sizeOf(file));
  const size = (bytes / 1_048_576).toFixed(1);
  return `${drawnCount} of ${counted(requested.length, "timeline")} drawn, ${size} MB: ${join(out, "report.html")}`;
}

interface TimelineContext {
  /** The folder with the grades and the copies of the submissions. */
  out: string;
  atOnce: number;
  confinement: Confinement;
  signal: AbortSignal;
  listener: Listener;
}

/** The timelines with the same files, role and protocol share a program and a child process. */
interface ProgramContext extends TimelineContext {
  compiled?: Compiled;
  warm: WarmProcesses;
  /** The cached results of {@link renderTimelinePage}, by lab part, reader and key. */
  pages: Map<string, string | undefined>;
}

interface MissedTimeline {
  timeline: PlannedTimeline;
  fault?: string;
}

async function drawTimelinesOfProgram(
  timelines: readonly PlannedTimeline[],
  context: TimelineContext,
  onProgress: () => void,
): Promise<MissedTimeline[]> {
  const shared: ProgramContext = { ...context, warm: new WarmProcesses(context.confinement), pages: new Map() };
  const missed: MissedTimeline[] = [];
  try {
    for (const timeline of timelines) {
      if (context.signal.aborted) break;
      const outcome = await makeTimeline(timeline, shared);
      onProgress();
      if (outcome !== "made" && !context.signal.aborted) missed.push({ timeline, ...outcome });
    }
    return missed;
  } finally {
    shared.warm.close();
  }
}

/**
 * Draws and saves one timeline. Otherwise returns an object: with `fault` after an error of the machine or the kit, and
 * empty if the failure didn't reproduce.
 */
async function makeTimeline(timeline: PlannedTimeline, context: ProgramContext): Promise<"made" | { fault?: string }> {
  try {
    const key = `${timeline.lab} ${timeline.reader} ${timeline.key}`;
    if (!context.pages.has(key)) context.pages.set(key, await renderOfAnyLength(timeline, context));
    const page = context.pages.get(key);
    if (page === undefined) return {};
    // An empty page means that the trace was too large. A marker is saved in its place, so that the run isn't repeated
    // next time.
    const file = page === "" ? codeFileFor(timeline.file) : timeline.file;
    writeWholeFile(join(context.out, file), `${page}${keyLine(timeline.key)}`);
    return "made";
  } catch (error) {
    const fault = error instanceof KitError ? error.message : describeMachineError(error);
    if (fault === undefined) throw error;
    return { fault };
  }
}

/** A long trace takes many times its size in memory, so only one is drawn at a time. */
const oneAtATime = pLimit(1);

async function renderOfAnyLength(timeline: PlannedTimeline, context: ProgramContext): Promise<string | undefined> {
  const page = await renderTimelinePage(timeline, context, "short");
  return page === "" ? oneAtATime(renderTimelinePage, timeline, context, "long") : page;
}

/**
 * Repeats the run and returns its page. Returns "" if the trace is too large, and undefined if the run doesn't fail in
 * the same way.
 */
async function renderTimelinePage(
  timeline: PlannedTimeline,
  context: ProgramContext,
  length: "short" | "long",
): Promise<string | undefined> {
  const { out, confinement, signal } = context;
  const run = parseToken(timeline.token)!;
  const { title, points, failure } = timeline.test;
  const planned: PlannedScenario = { lab: timeline.lab, name: run.scenario, title, points };
  const impl = join(out, "submissions", folderName(timeline.submission));
  context.compiled ??= await compileIn(confinement.sandbox, impl, labPart(timeline.lab).role, {
    protocol: protocolOf(timeline),
    checksum: timeline.hash,
    signal,
  });
  const { compiled, warm } = context;
  if (!compiled.ok) return undefined;
  const options: SuiteOptions = {
    impl,
    gated: compiled.program,
    scenarios: [planned],
    jobs: 1,
    seeds: { kind: "range", first: run.seed, last: run.seed },
    base: run.seed,
    edits: run.edits,
    keepGoing: false,
    inspects: "failed",
    traceMax: length === "short" ? GRADED_TRACE_MAX : (languageOf(compiled.program)?.traceMax ?? REPLAY_TRACE_MAX),
    confinement,
    signal,
  };
  const { scenarios, fault } = await runSuite(options, {}, warm);
  if (fault !== undefined) throw new KitError(fault);
  const [result] = scenarios;
  // `shown` is the run that the result reports. It must fail with the same message as the graded run did.
  if (result?.shown?.violation?.what !== failure!.violation.what) return undefined;
  if (result.trace === undefined && (length === "short" || result.beginning === undefined)) return "";
  return renderResult(result, timeline);
}

function renderResult(result: ScenarioResult, timeline: PlannedTimeline): string | undefined {
  const parts = readPageParts("timeline-page");
  try {
    const explained = withRunReport(result);
    const code = excerptLine(JSON.stringify(buildExcerpt(explained)));
    // Only the excerpt of the student's code is needed for this run, without a drawing.
    if (timeline.isCodeOnly) return code;
    // Timelines in a grades folder show the code that ran at each point, but not the whole files.
    const audienceTag = timeline.reader === "instructor" ? INSTRUCTOR_TAG : undefined;
    const page = renderRunPage({ ...explained, omitsFiles: true, audienceTag }, timeline.folder, parts);
    return page && page + code;
  } catch {
    // The trace is malformed, which can happen because it comes from an untrusted child process.
    return undefined;
  }
}
