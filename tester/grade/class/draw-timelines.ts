/**
 * Draws the timelines (HTML pages that show one run event by event) of a class's failed runs. Grading saves no traces,
 * so each run is repeated from its token.
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { counted } from "../../base/text/counted";
import { KitFault } from "../../base/fault";
import { machineSentence } from "../../base/machine-error";
import { sumBy } from "../../base/sum";
import { writeWholeFile } from "../../base/whole-file";
import { showName } from "../../submission/file-name";
import { missingTimelines, type WantedTimeline, codeFileFor, codeLine, codeTextOf, lastLine } from "../pages/timelines";
import { compileIn } from "../../run/gate/compile-in-child";
import { EXIT } from "../../run/outcome";
import { GRADED_TRACE_MAX } from "../../run/limits";
import { runSuite, WarmProcesses } from "../../run/suite-in-children";
import type { PlannedScenario } from "../../run/order/tally";
import { codeContextOf } from "../../report/code-context";
import { pageOfRun } from "../../report/timeline/run-page";
import { pageParts } from "../../report/page-parts";
import { type Listener, tellLines, warning } from "../listener";
import type { SuiteOptions } from "../../run/suite/options";
import type { Compiled } from "../../submission/compiler/problem";
import pLimit from "p-limit";
import { labPart, protocolOfLab } from "../../course/registry";
import { parseToken } from "../../course/token";
import type { Confinement } from "../../run/sandbox/sandbox";
import { folderName } from "../candidate/folder-name";
import { withRunReport } from "../../explain/explain";
import { timelineFor } from "../pages/markup";
import { groupBy } from "../../base/group-by";

/**
 * Draws the missing timelines, and returns the exit code. Each run is repeated under the same conditions, and must fail
 * in the same way.
 */
export async function drawTimelines(wanted: readonly WantedTimeline[], context: TimelineContext): Promise<number> {
  const { out, listener } = context;
  const missing = missingTimelines(wanted, out);
  const progress = listener.progress("timelines");
  const limit = pLimit(context.atOnce);
  let count = 0;
  const advance = (): void => progress.update(++count, missing.length);
  const groups = [...groupBy(missing, (each) => `${labPart(each.lab).role} ${protocolOf(each)} ${each.hash}`).values()];
  const missed = (await Promise.all(groups.map((group) => limit(drawProgram, group, context, advance)))).flat();
  progress.clear();
  const made = wanted.length - missingTimelines(wanted, out).length;
  const drawn = wanted.filter(({ file }) => existsSync(join(out, file))).length;
  if (missing.some(({ isCodeOnly }) => !isCodeOnly)) listener.result(summary(drawn, wanted, out));
  if (drawn < made)
    warning(listener).note(
      `${counted(made - drawn, "run is", "runs are")} too long to draw. A replay with --html draws one.`,
    );
  for (const { wanted, fault } of missed) {
    const what = `${wanted.token} of ${showName(wanted.submission)}`;
    if (fault === undefined && !wanted.isCodeOnly)
      warning(listener).note(`There is no timeline for ${what}, because the run didn't fail in the same way again.`);
  }
  const faults = new Set(missed.flatMap(({ fault }) => fault ?? []));
  for (const fault of faults) tellLines(`raftlab: ${fault}`, warning(listener));
  const isWhole = made + missed.length === wanted.length && faults.size === 0;
  if (!isWhole) warning(listener).note("Stopped before all timelines were drawn. Run the same command to continue.");
  return faults.size > 0 ? EXIT.testerError : isWhole ? EXIT.pass : EXIT.unknown;
}

function protocolOf({ token, lab }: WantedTimeline): string {
  return parseToken(token)!.protocol ?? protocolOfLab(lab);
}

function summary(drawn: number, wanted: readonly WantedTimeline[], out: string): string {
  const sizeOf = (file: string): number => statSync(join(out, file), { throwIfNoEntry: false })?.size ?? 0;
  const bytes = sumBy(wanted, ({ file }) => sizeOf(file));
  const size = (bytes / 1_048_576).toFixed(1);
  return `${drawn} of ${counted(wanted.length, "timeline")} drawn, ${size} MB: ${join(out, "report.html")}`;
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
  wanted: WantedTimeline;
  fault?: string;
}

async function drawProgram(
  timelines: readonly WantedTimeline[],
  context: TimelineContext,
  advance: () => void,
): Promise<MissedTimeline[]> {
  const shared: ProgramContext = { ...context, warm: new WarmProcesses(context.confinement), pages: new Map() };
  const missed: MissedTimeline[] = [];
  try {
    for (const wanted of timelines) {
      if (context.signal.aborted) break;
      const made = await makeTimeline(wanted, shared);
      advance();
      if (made !== "made" && !context.signal.aborted) missed.push({ wanted, ...made });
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
async function makeTimeline(wanted: WantedTimeline, context: ProgramContext): Promise<"made" | { fault?: string }> {
  try {
    const key = `${wanted.lab} ${wanted.reader} ${wanted.key}`;
    if (!context.pages.has(key)) context.pages.set(key, await pageOf(wanted, context));
    const page = context.pages.get(key);
    if (page === undefined) return {};
    const file = page === "" ? codeFileFor(wanted.file) : wanted.file;
    writeWholeFile(join(context.out, file), `${page}${lastLine(wanted.key)}`);
    return "made";
  } catch (error) {
    const fault = error instanceof KitFault ? error.message : machineSentence(error);
    if (fault === undefined) throw error;
    return { fault };
  }
}

/**
 * Repeats the run and returns its page. Returns "" if the trace is too large, and undefined if the run doesn't fail in
 * the same way.
 */
async function pageOf(wanted: WantedTimeline, context: ProgramContext): Promise<string | undefined> {
  const { out, confinement, signal } = context;
  const run = parseToken(wanted.token)!;
  const { title, points, failure } = wanted.test;
  const planned: PlannedScenario = { lab: wanted.lab, name: run.scenario, title, points };
  const impl = join(out, "submissions", folderName(wanted.submission));
  context.compiled ??= await compileIn(confinement.sandbox, impl, labPart(wanted.lab).role, {
    protocol: protocolOf(wanted),
    checksum: wanted.hash,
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
    traceMax: GRADED_TRACE_MAX,
    confinement,
    signal,
  };
  const { scenarios, fault } = await runSuite(options, {}, warm);
  if (fault !== undefined) throw new KitFault(fault);
  const [result] = scenarios;
  if (result?.shown?.violation?.what !== failure!.violation.what) return undefined;
  if ((result.trace?.length ?? Infinity) > GRADED_TRACE_MAX) return "";
  const parts = pageParts("timeline-page");
  try {
    const explained = withRunReport(result);
    const code = codeLine(codeTextOf(explained));
    if (wanted.isCodeOnly) return code;
    // Timelines in a grades folder show the code that ran at each point, but not the whole files.
    const page = pageOfRun({ ...explained, omitsFiles: true }, wanted.folder, parts, codeContextOf(explained));
    return page && timelineFor(wanted.reader, page) + code;
  } catch {
    // The trace is malformed, which can happen because it comes from an untrusted child process.
    return undefined;
  }
}
