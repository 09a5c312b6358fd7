/** The suite worker. It compiles the submission, distributes the runs to runner workers, and sends the results to the page. */
import { rmSync, writeFileSync } from "node:fs";
import { initialize, transform } from "esbuild";
import { pageParts } from "../report/page-parts";
import { endOf } from "../run/order/early-stop";
import { DEFAULT_IMPL } from "../report/run-commands";
import { paintFor } from "../report/terminal/paint";
import { TerminalReport } from "../report/terminal/terminal";
import { widthOf } from "../report/terminal/width";
import { pageOfRun } from "../report/timeline/run-page";
import { compile, interfaceOf } from "../run/gate/compile";
import { findScenario, labPart, protocolOfLab, scenariosOf } from "../course/registry";
import { serviceFiles } from "../course/roles";
import type { ScenarioResult } from "../run/result";
import { runSuiteWith } from "../run/suite";
import { MemoryTree } from "../submission/memory-tree";
import { Sources } from "../submission/sources";
import { takeAssets } from "./assets";
import { drive } from "./hand/driver";
import type { Asked, Assets, DriveAsked, Driven, FromDriver, FromSuite, Ran, RunHash, ToSuite } from "./messages";
import { startRunners, WorkerPool } from "./worker-pool";
import { withAccount, type ExplainedResult } from "../explain/explain";

/** The number of parallel runs. */
const JOBS = Math.min(navigator.hardwareConcurrency, 8);

/** Progress updates are throttled, because redrawing the page slows the runs down. */
const PROGRESS_EVERY_MS = 250;

function tell(message: FromSuite | FromDriver): void {
  postMessage(message);
}

let ready: Promise<void> | undefined;

async function begin(given: Assets): Promise<void> {
  takeAssets(given);
  startRunners(JOBS);
  for (const [path, text] of Object.entries(given.kit)) writeFileSync(path, text);
  await initialize({ wasmModule: given.esbuild, worker: false });
  // Warm up esbuild before the user needs it. Its first compilation takes seconds.
  await transform(given.kit["/.raftlab/inside.js"]!, { loader: "ts" });
}

function newReport(verbose: boolean, columns: number): TerminalReport {
  let toldAtMs = 0;
  const update = (done: number, total: number): void => {
    if (performance.now() - toldAtMs < PROGRESS_EVERY_MS) return;
    toldAtMs = performance.now();
    tell({ kind: "progress", done, total });
  };
  return new TerminalReport({
    write: (text) => tell({ kind: "text", text }),
    impl: DEFAULT_IMPL,
    verbose,
    width: widthOf({ columns }, {}),
    paint: paintFor(true),
    after: () => undefined,
    testCount: (lab) => scenariosOf(lab).length,
    draw,
    progress: { update, clear: () => undefined },
  });
}

function hashesOf(results: readonly ScenarioResult[]): RunHash[] {
  return results.flatMap(({ runs }) => runs.map(({ token, traceHash }) => ({ token, traceHash })));
}

async function test({ files, lab, test: name, seeds, edits, columns }: Asked): Promise<Ran | undefined> {
  rmSync(`/${DEFAULT_IMPL}`, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(`/${DEFAULT_IMPL}/${file}`, text);
  // A user who selects a single test gets its timeline even if it passes.
  const isWatched = name !== "";
  const report = newReport(isWatched, columns);
  const { role } = labPart(lab);
  const scenarios = isWatched ? [findScenario(lab, name)!] : scenariosOf(lab);
  const protocol = protocolOfLab(lab);
  const tree = new MemoryTree(files);
  const compiled = await compile(tree, role, protocol);
  if (!compiled.ok) {
    report.problems(compiled.problems);
    return undefined;
  }
  const notes = new Sources(tree, interfaceOf(protocol).replica.file, serviceFiles()).notes.map((text) => ({ text }));
  if (notes.length > 0) report.warnings(notes);
  const suite = await runSuiteWith(
    {
      impl: DEFAULT_IMPL,
      protocol,
      gated: compiled.program,
      newRunner: (program) => new WorkerPool(program, JOBS),
      base: 1,
      keepGoing: false,
      scenarios,
      seeds,
      ...(edits !== "" && { edits }),
      traceAlways: isWatched,
      inspects: isWatched ? "all" : "failed",
      endsAfter: endOf({}),
      jobs: JOBS,
    },
    {
      scenario: (bare) => {
        const result = withAccount(bare);
        report.result(result);
        if (isWatched && result.verdict === "pass") draw(result);
      },
      progress: (done, total) => report.progress(done, total),
    },
  );
  report.end(suite);
  const passed = suite.scenarios.filter(({ verdict }) => verdict === "pass").length;
  return { role, tests: scenarios.length, passed, runs: hashesOf(suite.scenarios) };
}

function draw(result: ExplainedResult): undefined {
  const page = pageOfRun(result, DEFAULT_IMPL, pageParts("timeline-page"));
  if (page !== undefined) tell({ kind: "timeline", token: result.shown!.token, page });
}

const faultOf = (error: unknown): string =>
  `tester: an error in raftlab, not in your code: ${String((error as Error).stack)}`;

/** The latest hand-driven run. The next one waits for it. */
let driving: Promise<unknown> = Promise.resolve();

function driveNext(asked: DriveAsked): void {
  const answer = (driven: Driven): void => tell({ kind: "driven", driven });
  driving = Promise.all([ready, driving])
    .then(() => drive(asked, answer))
    .catch((error: unknown) => answer({ problem: faultOf(error) }));
}

export function hear(message: ToSuite): void {
  if (message.kind === "assets") ready = begin(message.assets);
  else if (message.kind === "drive") driveNext(message.asked);
  else
    void ready!
      .then(() => test(message.asked))
      .then(
        (ran) => tell({ kind: "end", ran }),
        (error: unknown) => {
          tell({ kind: "text", text: faultOf(error) });
          tell({ kind: "end" });
        },
      );
}
