/** Makes the same runs under each Node that `npm run nodes` has installed, in QuickJS and in browsers, and compares the traces. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { BUILT } from "../../../tester/base/outputs";
import { sampleOf } from "../../../tester/grade/execute/verification";
import { engineLint } from "../../../tester/submission/compiler/engine-lint";
import { kitRoot } from "../../../tester/base/kit-root";
import { showProblem } from "../../../tester/submission/compiler/problem";
import { kitIdentity } from "../../../tester/run/kit-identity";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { labPart } from "../../../tester/course/registry";
import { Randomness } from "../../../tester/engine/sim/random";
import { Trace } from "../../../tester/engine/trace/trace";
import { EXIT } from "../../../tester/run/outcome";
import { bankOf, sourcesOf } from "../../programs/bank";
import { buildProgram } from "../../programs/build";
import { nameOfCell } from "../bank/matrix/cell";
import type { Mutant, Variant } from "../../programs/change";
import { ownRunsOf, type PlannedRun } from "../bank/matrix/part";
import { reported } from "../bank/resumed";
import { RESULTS } from "../commands";
import { browserHosts } from "./browser";
import { nodeHost, quickjsHost, runHere, type Host, type Job } from "./host";
import { enginesText, type HostRow } from "./report";

const MUTANTS = 60;
const SEEDS = 20;

/** A browser gives up a request that waits for minutes, so work comes in pieces of so many runs. */
const RUNS_A_JOB = 100;

function otherNodes(): Host[] {
  return [22, 24].flatMap((major) => {
    const path = join(kitRoot(), BUILT, "nodes", "node_modules", `node${major}`, "bin", "node");
    return existsSync(path) && major !== kitIdentity().nodeMajor ? [nodeHost(`Node ${major}`, path)] : [];
  });
}

/** Whether two runs have the same events, apart from the text and the stack of what was thrown. */
async function differInWords(job: Job, host: Host): Promise<boolean> {
  const unworded = ([{ trace }]: RunReply[]): string | undefined =>
    trace &&
    JSON.stringify(
      Trace.parse(trace).events.map((each) => (each.kind === "throw" ? { ...each, error: each.error.how } : each)),
    );
  return unworded(await runHere(job)) === unworded(await host.run(job));
}

async function compared(changed: Mutant | Variant, job: Job, hosts: readonly Host[]): Promise<HostRow[]> {
  const [here, ...others] = await Promise.all([runHere(job), ...hosts.map((host) => host.run(job))]);
  const lint = (): string[] =>
    Object.entries(sourcesOf(changed)).flatMap((file) => engineLint(...file).map(showProblem));
  const rows: HostRow[] = [];
  for (const [k, host] of hosts.entries()) {
    const row: HostRow = { host: host.name, same: 0, worded: 0, differing: [] };
    for (const [i, { outcome }] of others[k].entries()) {
      if (outcome.traceHash === here[i].outcome.traceHash) row.same++;
      else if (await differInWords({ ...job, requests: [{ ...job.requests[i], trace: "always" }] }, host)) row.worded++;
      else row.differing.push([`${changed.name} ${outcome.token}`, ...lint()].join("; "));
    }
    rows.push(row);
  }
  return rows;
}

async function* jobsOf(changed: Mutant | Variant, runs: readonly PlannedRun[]): AsyncIterable<Job> {
  for (const role of new Set(runs.map(({ lab }) => labPart(lab).role))) {
    const program = await buildProgram(changed, role);
    const requests = runs
      .filter(({ lab }) => labPart(lab).role === role)
      .map(({ lab, scenario, seed }) => ({ lab, scenario, seed, edits: "", trace: "never" as const }));
    while (requests.length > 0) yield { program, requests: requests.splice(0, RUNS_A_JOB) };
  }
}

function sumOf(host: string, all: readonly HostRow[]): HostRow {
  const rows = all.filter((row) => row.host === host);
  const sum = (field: "same" | "worded"): number => rows.reduce((total, row) => total + row[field], 0);
  return { host, same: sum("same"), worded: sum("worded"), differing: rows.flatMap(({ differing }) => differing) };
}

/** Makes at most so many runs of each program. It resumes. @returns the exit code */
export async function compareEngines(runsEach: number): Promise<number> {
  const file = join(kitRoot(), RESULTS, "engines.json");
  const { mutants, variants } = bankOf("raft");
  const programs = [...variants, ...sampleOf(mutants, MUTANTS)];
  const dice = new Randomness(1).stream("search");
  const planned = programs.map((changed) => dice.shuffle(ownRunsOf(changed, SEEDS)).slice(0, runsEach));
  const hosts = [...otherNodes(), quickjsHost, ...(await browserHosts())];
  const work = async (changed: Mutant | Variant, number: number): Promise<HostRow[]> => {
    const rows: HostRow[] = [];
    for await (const job of jobsOf(changed, planned[number])) rows.push(...(await compared(changed, job, hosts)));
    return rows;
  };
  const report = await reported({ file, settings: [runsEach, hosts.length], programs, work }, (all) => ({
    against: `Node ${kitIdentity().nodeMajor}`,
    programs: programs.length,
    tests: new Set(planned.flat().map(nameOfCell)).size,
    hosts: hosts.map(({ name }) => sumOf(name, all.flat())),
  })).finally(() => Promise.all(hosts.map(async (host) => host.close())));
  if (report === undefined) return EXIT.unknown;
  process.stdout.write(`${enginesText(report)}\n`);
  return report.hosts.some(({ differing }) => differing.length > 0) ? EXIT.fail : EXIT.pass;
}
