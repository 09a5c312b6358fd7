/**
 * The playground's suite worker. It compiles the submission, distributes the runs to runner workers, and sends the
 * results to the page.
 */
import { rmSync, writeFileSync } from "node:fs";
import { initialize, transform } from "esbuild";
import { shownLines } from "../base/text/shown";
import { buildCodeContext } from "../report/code-context";
import { DEFAULT_IMPL } from "../report/run-commands";
import { renderRunPage } from "../report/timeline/run-page";
import { readPageParts } from "../report/page-parts";
import { createPaint } from "../report/terminal/paint";
import { renderProblems, renderWarnings } from "../report/problems";
import { renderSuiteWarnings } from "../report/run-warnings";
import { HOW_TO_MEASURE, renderSummary } from "../report/terminal/summary";
import { verdictWithoutExtraRuns, formatPassedCount } from "../report/terminal/test-counts";
import { terminalWidthOf } from "../report/terminal/wrap";
import { compile, interfaceOf } from "../run/gate/compile";
import { chooseStopCondition } from "../run/order/early-stop";
import { runSuiteWith } from "../run/suite/suite";
import { findScenario, labPart, protocolOfLab, scenariosOf } from "../course/registry";
import { serviceFiles } from "../course/roles";
import { checkEdits } from "../extra-runs/audits/stories/library";
import { MemoryTree } from "../submission/memory-tree";
import { Sources } from "../submission/sources";
import { describeError } from "./error-text";
import { drive } from "./hand/driver";
import type {
  TestRequest,
  Assets,
  DriveRequest,
  DriveResult,
  FromDriver,
  FromSuite,
  SuiteSummary,
  ToSuite,
} from "./messages";
import { buildTestRow } from "./test-row";
import { firstToFix } from "../explain/first-to-fix";
import { withRunReport, type ExplainedResult } from "../explain/explain";
import { startRunners, WorkerPool } from "./worker-pool";
import { sortByOrderOfWork } from "../course/order-of-work";

const JOBS = Math.min(navigator.hardwareConcurrency, 8);

/**
 * With the quick seeds, one run and its follow-ups are a third of the work or more. Further workers would finish no
 * sooner, and each has to warm up.
 */
const QUICK_JOBS = Math.min(JOBS, 3);

/** Progress updates are throttled, because redrawing the page slows the runs down. */
const PROGRESS_EVERY_MS = 250;

function send(message: FromSuite | FromDriver): void {
  postMessage(message);
}

let ready: Promise<Assets> | undefined;

async function initializeWorker(assets: Assets): Promise<Assets> {
  startRunners(assets.worker, QUICK_JOBS);
  for (const [path, text] of Object.entries(assets.kit)) writeFileSync(path, text);
  await initialize({ wasmModule: assets.esbuild, worker: false });
  // esbuild's first compilation is slow, so do it before the user needs it. A larger file would delay her first run.
  await transform(assets.kit["/tester/api.ts"]!, { loader: "ts" });
  return assets;
}

function progressSender(): (done: number, total: number) => void {
  let sentAtMs = 0;
  return (done, total) => {
    if (performance.now() - sentAtMs < PROGRESS_EVERY_MS) return;
    sentAtMs = performance.now();
    send({ kind: "progress", done, total });
  };
}

/** Sends each result to the web page, and also the timeline of the test that the student should fix first. */
class ResultSender {
  private readonly results: ExplainedResult[] = [];
  private first: ExplainedResult | undefined;

  constructor(private readonly width: number) {}

  add(result: ExplainedResult): void {
    this.results.push(result);
    // A test that fails only in an extra run (one with more injected faults) counts as passed, and that run is listed
    // as a failure of its own.
    const { scenario: name, title, verdict } = result;
    if (verdict === "fail" && verdictWithoutExtraRuns(result) === "pass")
      send({ kind: "result", row: { name, title, verdict: "pass", cause: "", note: "", report: "" } });
    send({ kind: "result", row: buildTestRow(result, this.width) });
    this.choose(firstToFix(this.results, false));
  }

  /** @param isSingleTest whether the user selected a single test */
  end(isSingleTest: boolean): void {
    this.choose(firstToFix(this.results) ?? (isSingleTest ? this.results[0] : undefined));
  }

  /** Sends a test's timeline as HTML, with the source line that the failure points to. */
  sendPage(name: string): void {
    const result = this.results.find(({ scenario }) => scenario === name);
    if (result?.verdict !== "pass" && result?.verdict !== "fail") return;
    const context = buildCodeContext(result);
    const page = renderRunPage(result, DEFAULT_IMPL, readPageParts("timeline-page"), context);
    const site = context.site && {
      file: context.site.file,
      line: context.site.line,
      isUnmarked: context.site.isUnmarked,
    };
    if (page !== undefined) send({ kind: "page", name, token: result.shown!.token, page, site });
  }

  /** Tells the web page which test to show first. Only the first choice counts. */
  private choose(result: ExplainedResult | undefined): void {
    if (this.first !== undefined || result === undefined) return;
    this.first = result;
    send({ kind: "first", name: result.scenario });
    this.sendPage(result.scenario);
  }
}

let latest: ResultSender | undefined;

/** Whether a token's edits are valid. If they aren't, it tells the user why. */
function acceptsEdits(edits: string): boolean {
  try {
    checkEdits(edits);
    return true;
  } catch (error) {
    send({ kind: "text", text: `${shownLines((error as Error).message)}.` });
    return false;
  }
}

/**
 * Compiles the submission and runs the requested tests, sending each result as it arrives. Returns undefined if the
 * code doesn't compile or the edits are invalid.
 */
async function runTests(request: TestRequest, assets: Assets): Promise<SuiteSummary | undefined> {
  const { files, lab, test: name, seeds, edits, columns } = request;
  if (!acceptsEdits(edits)) return undefined;
  rmSync(`/${DEFAULT_IMPL}`, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(`/${DEFAULT_IMPL}/${file}`, text);
  // A user who selects a single test gets its timeline even if it passes.
  const isSingleTest = name !== "";
  const width = terminalWidthOf({ columns }, {});
  const { role } = labPart(lab);
  const scenarios = isSingleTest ? [findScenario(lab, name)!] : sortByOrderOfWork(scenariosOf(lab));
  const protocol = protocolOfLab(lab);
  const tree = new MemoryTree(files);
  const compiled = await compile(tree, role, protocol);
  if (!compiled.ok) {
    send({ kind: "text", text: renderProblems(compiled.problems, DEFAULT_IMPL, createPaint(true), width, Infinity) });
    return undefined;
  }
  const notes = new Sources(tree, interfaceOf(protocol).replica.file, serviceFiles()).notes.map((text) => ({ text }));
  if (notes.length > 0) send({ kind: "warnings", text: renderWarnings(notes, DEFAULT_IMPL, width) });
  send({ kind: "tests", tests: scenarios.map((each) => ({ name: each.name, title: each.title })) });
  const jobs = seeds.kind === "tier" && seeds.tier === "quick" ? QUICK_JOBS : JOBS;
  const sender = (latest = new ResultSender(width));
  const suite = await runSuiteWith(
    {
      impl: DEFAULT_IMPL,
      protocol,
      gated: compiled.program,
      newRunner: (program) => WorkerPool.start(program, assets, jobs),
      base: 1,
      keepGoing: false,
      scenarios,
      seeds,
      ...(edits !== "" && { edits }),
      traceAlways: isSingleTest,
      inspects: isSingleTest ? "all" : "failed",
      endsAfter: chooseStopCondition({}),
      jobs,
    },
    { scenario: (result) => sender.add(withRunReport(result)), progress: progressSender() },
  );
  sender.end(isSingleTest);
  for (const text of renderSuiteWarnings(suite, DEFAULT_IMPL, width)) send({ kind: "warnings", text });
  if (suite.fault !== undefined) send({ kind: "text", text: describeKitError(suite.fault) });
  // The page breaks the lines itself. It begins with the result, so the paragraph above that goes last.
  const options = { paint: createPaint(false), impl: DEFAULT_IMPL, width: Infinity };
  const summary = renderSummary(suite, options)
    .replace(HOW_TO_MEASURE, "For points, enter grade under Seeds.")
    .split("\n\n")
    .reverse()
    .join("\n");
  const runs = suite.scenarios.flatMap((each) => each.runs).map(({ token, traceHash }) => ({ token, traceHash }));
  return { role, status: formatPassedCount(suite.scenarios, scenarios.length), summary, runs };
}

const describeKitError = (error: unknown): string =>
  `tester: an error in raftlab, not in your code: ${describeError(error)}`;

let driveQueue: Promise<unknown> = Promise.resolve();

function driveNext(request: DriveRequest): void {
  const answer = (driven: DriveResult): void => send({ kind: "driven", driven });
  driveQueue = Promise.all([ready!, driveQueue])
    .then(([assets]) => drive(request, assets, answer))
    .catch((error: unknown) => answer({ problem: describeKitError(error) }));
}

export function handleMessage(message: ToSuite): void {
  if (message.kind === "assets") ready = initializeWorker(message.assets);
  else if (message.kind === "page") latest?.sendPage(message.name);
  else if (message.kind === "drive") driveNext(message.asked);
  else
    void ready!
      .then((assets) => runTests(message.asked, assets))
      .catch((error: unknown) => void send({ kind: "text", text: describeKitError(error) }))
      .then((ran) => send({ kind: "end", ran }));
}
