/**
 * `npm run tools -- engines`: checks that QuickJS and the Node versions from `npm run nodes` produce the same traces as
 * this Node.
 */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { groupBy } from "../../tester/base/group-by";
import { kitRoot } from "../../tester/base/kit-root";
import { BUILT } from "../../tester/base/outputs";
import { sha256 } from "../../tester/base/platform/sha256";
import { findScenario, labPart } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { Randomness } from "../../tester/engine/sim/random";
import { sampleOf } from "../../tester/grade/execute/grader";
import { kitIdentity } from "../../tester/run/kit-identity";
import { EXIT } from "../../tester/run/outcome";
import { loadInQuickJS } from "../../tester/run/quickjs";
import { runOnce } from "../../tester/run/run-once";
import { bankOf } from "../programs/bank";
import { buildProgram } from "../programs/build";
import type { Mutant, Variant } from "../programs/change";
import { nameOfCell } from "./bank/matrix/cell";
import { ownRunsOf, type PlannedRun } from "./bank/matrix/part";
import { aligned } from "./bank/matrix/table";
import { resumed, writeReport } from "./bank/resumed";
import { say } from "./commands";

const MUTANTS = 60;
const SEEDS = 20;
const QUICKJS = "QuickJS";

/**
 * A run's token and hashes. `unworded` is a hash of the run's events that omits exception messages and stack traces.
 */
type Hashed = Record<"token" | "traceHash" | "unworded", string>;

type Compared = Record<"host" | "run", string> & { is: "same" | "worded" | "differing" };

function programs(): (Mutant | Variant)[] {
  const { mutants, variants } = bankOf("raft");
  return [...variants, ...sampleOf(mutants, MUTANTS)];
}

function runsOf(changed: Mutant | Variant, count: number): PlannedRun[] {
  return new Randomness(1).stream("search").sample(ownRunsOf(changed, SEEDS), count);
}

/** Executes a program's runs in this process. */
export async function hashedRuns(name: string, count: number, host?: string): Promise<Hashed[]> {
  const changed = programs().find((each) => each.name === name)!;
  const hashed: Hashed[] = [];
  for (const [role, runs] of groupBy(runsOf(changed, count), ({ lab }) => labPart(lab).role)) {
    const program = await buildProgram(changed, role);
    const quickjs = host === QUICKJS ? await loadInQuickJS(program) : undefined;
    const loaded = quickjs ?? new LoadedProgram(program);
    for (const { lab, scenario, seed } of runs) {
      const { outcome, trace } = await runOnce(loaded, findScenario(lab, scenario)!, seed, "");
      quickjs?.end();
      const events = trace.events.map((each) => (each.kind === "throw" ? { ...each, error: each.error.how } : each));
      hashed.push({ token: outcome.token, traceHash: outcome.traceHash, unworded: sha256([JSON.stringify(events)]) });
    }
  }
  return hashed;
}

/** Returns the paths of the other Node versions, by name. */
function otherNodes(): Map<string, string> {
  const pathOf = (major: number): string => join(kitRoot(), BUILT, `nodes/node${major}/bin/node`);
  const majors = [20, 22, 24, 26].filter((major) => existsSync(pathOf(major)) && major !== kitIdentity().nodeMajor);
  return new Map(majors.map((major) => [`Node ${major}`, pathOf(major)]));
}

async function compared(name: string, count: number, nodes: Map<string, string>): Promise<Compared[]> {
  const here = await hashedRuns(name, count);
  const hosts = new Map([[QUICKJS, await hashedRuns(name, count, QUICKJS)]]);
  for (const [host, node] of nodes) {
    const printed = execFileSync(node, [process.argv[1], "hashed-runs", name, String(count)], { maxBuffer: Infinity });
    hosts.set(host, JSON.parse(printed.toString()) as Hashed[]);
  }
  return [...hosts].flatMap(([host, runs]) =>
    runs.map(({ token, traceHash, unworded }, i): Compared => {
      const is = traceHash === here[i].traceHash ? "same" : unworded === here[i].unworded ? "worded" : "differing";
      return { host, run: `${name} ${token}`, is };
    }),
  );
}

/** Executes at most `count` runs of each program and writes engines.json. Resumes after an interrupt. */
export async function compareEngines(count: number, all = programs(), nodes = otherNodes()): Promise<number> {
  const results = await resumed(`engines-${count}-${nodes.size}`, all, ({ name }) => compared(name, count, nodes));
  const hosts = [...groupBy(results.flat(), ({ host }) => host)].map(([host, runs]) => {
    const those = (wanted: Compared["is"]): string[] => runs.filter(({ is }) => is === wanted).map(({ run }) => run);
    return { host, same: those("same").length, worded: those("worded").length, differing: those("differing") };
  });
  const tests = new Set(all.flatMap((changed) => runsOf(changed, count)).map(nameOfCell)).size;
  const against = `Node ${kitIdentity().nodeMajor}`;
  writeReport("engines", { against, programs: all.length, tests, hosts });
  const rows = hosts.map(({ host, same, worded, differing }) => [host, same, worded, differing.length].map(String));
  const differing = hosts.flatMap(({ host, differing: runs }) => runs.map((run) => `${host}: ${run}`));
  say(`Traces of ${all.length} programs in ${tests} tests, compared with those of ${against}:`, "");
  say(...aligned([["host", "identical", "identical except for error text", "different"], ...rows]), ...differing);
  return differing.length > 0 ? EXIT.fail : EXIT.pass;
}
