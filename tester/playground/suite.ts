/** The worker that runs suites: compiles the submission, has its runs done, and reports them as `raftlab test` does. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { initialize, transform } from "esbuild";
import { pageParts } from "../cli/page-parts";
import { endOf } from "../cli/stuck";
import { DEFAULT_IMPL, FAILURES } from "../report/command";
import { paintFor } from "../report/paint";
import { TerminalReport } from "../report/terminal";
import { compile } from "../run/compile";
import { labPart, protocolOfLab, scenariosOf } from "../run/registry";
import type { ScenarioResult } from "../run/result";
import { runSuite } from "../run/suite";
import { parseSeeds } from "../run/tiers";
import { takeAssets } from "./assets";
import type { Asked, Assets, FromSuite, RunHash, ToSuite } from "./messages";
import { startRunners } from "./pool";

/** Runs at the same time. */
const JOBS = Math.min(navigator.hardwareConcurrency, 8);

function tell(message: FromSuite): void {
  postMessage(message);
}

let ready: Promise<void> | undefined;

async function begin(given: Assets): Promise<void> {
  takeAssets(given);
  startRunners(JOBS);
  for (const [path, text] of Object.entries(given.kit)) writeFileSync(path, text);
  await initialize({ wasmModule: given.esbuild, worker: false });
  // The first compilation takes seconds, as the compiler itself is compiled meanwhile: nobody waits for it yet.
  await transform(given.kit["/.raftlab/inside.js"]!, { loader: "ts" });
}

function newReport(): TerminalReport {
  return new TerminalReport({
    write: (text) => tell({ kind: "text", text }),
    ...{ impl: DEFAULT_IMPL, verbose: false, paint: paintFor(true), after: () => undefined },
    progress: { update: (done, total) => tell({ kind: "progress", done, total }), clear: () => undefined },
    failures: { folder: `/${FAILURES}`, parts: () => pageParts("timeline-page") },
  });
}

function hashesOf(results: readonly ScenarioResult[]): RunHash[] {
  return results.flatMap(({ runs }) => runs.map(({ token, traceHash }) => ({ token, traceHash })));
}

async function test({ files, what, seeds }: Asked): Promise<RunHash[]> {
  const [lab, name] = what.split("/");
  for (const folder of [DEFAULT_IMPL, FAILURES]) rmSync(`/${folder}`, { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(`/${DEFAULT_IMPL}/${file}`, text);
  const [, seed, edits = ""] = /^(\d+)\+(\S+)$/.exec(seeds) ?? [];
  const report = newReport();
  const protocol = protocolOfLab(lab);
  const compiled = await compile(`/${DEFAULT_IMPL}`, labPart(lab).role, protocol);
  if (!compiled.ok) {
    report.problems(compiled.problems);
    return [];
  }
  let hasFailed = false;
  const suite = await runSuite(
    {
      ...{ impl: DEFAULT_IMPL, protocol, gated: compiled.program, base: 1, keepGoing: false, inspects: "failed" },
      scenarios: scenariosOf(lab).filter((each) => name === undefined || each.name === name),
      seeds: parseSeeds(seed === undefined ? seeds : `${seed}..${seed}`) ?? { kind: "tier", tier: "quick" },
      edits,
      endsAfter: endOf({}),
      jobs: JOBS,
    },
    {
      scenario: (result) => {
        report.scenario(result);
        if (result.verdict !== "fail" || hasFailed) return;
        // A terminal waits for the simplest failure. Here the first one can be read while the other tests run.
        hasFailed = true;
        report.tellHeld();
        tell({ kind: "pages", pages: pages() });
      },
      progress: (done, total) => report.progress(done, total),
    },
  );
  report.end(suite);
  return hashesOf(suite.scenarios);
}

function pages(): Record<string, string> {
  const names = readdirSync(`/${FAILURES}`).filter((name) => name.endsWith(".html"));
  return Object.fromEntries(names.map((name) => [`${FAILURES}/${name}`, readFileSync(`/${FAILURES}/${name}`, "utf8")]));
}

export function hear(message: ToSuite): void {
  if (message.kind === "assets") ready = begin(message.assets);
  else
    void ready!
      .then(() => test(message.asked))
      .then(
        (runs) => tell({ kind: "end", runs }),
        (error: unknown) => {
          tell({
            kind: "text",
            text: `tester: an error in raftlab, not in your code: ${String((error as Error).stack)}`,
          });
          tell({ kind: "end", runs: [] });
        },
      );
}
