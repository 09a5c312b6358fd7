/** `npm run tools -- engines`: checks that QuickJS produces the same traces as Node. */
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
import { resumed, writeReport } from "./bank/resumed";
import { say } from "./commands";

const MUTANTS = 60;
const SEEDS = 20;

/**
 * A run's token and hashes. `unworded` is a hash of the run's events that omits exception messages and stack traces.
 */
type Hashed = Record<"token" | "traceHash" | "unworded", string>;

interface Compared {
  run: string;
  is: "same" | "worded" | "differing";
}

function programs(): (Mutant | Variant)[] {
  const { mutants, variants } = bankOf("raft");
  return [...variants, ...sampleOf(mutants, MUTANTS)];
}

function runsOf(changed: Mutant | Variant, count: number): PlannedRun[] {
  return new Randomness(1).stream("search").sample(ownRunsOf(changed, SEEDS), count);
}

/** Executes a program's runs in this process. */
async function hashedRuns(changed: Mutant | Variant, count: number, engine: "V8" | "QuickJS"): Promise<Hashed[]> {
  const hashed: Hashed[] = [];
  for (const [role, runs] of Map.groupBy(runsOf(changed, count), ({ lab }) => labPart(lab).role)) {
    const program = await buildProgram(changed, role);
    const quickjs = engine === "QuickJS" ? await loadInQuickJS(program) : undefined;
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

async function compared(changed: Mutant | Variant, count: number): Promise<Compared[]> {
  const here = await hashedRuns(changed, count, "V8");
  const there = await hashedRuns(changed, count, "QuickJS");
  return there.map(({ token, traceHash, unworded }, i): Compared => {
    const is = traceHash === here[i].traceHash ? "same" : unworded === here[i].unworded ? "worded" : "differing";
    return { run: `${changed.name} ${token}`, is };
  });
}

/** Executes at most `count` runs of each program and writes engines.json. Resumes after an interrupt. */
export async function compareEngines(count: number, all = programs()): Promise<number> {
  const runs = (await resumed(`engines-${count}`, all, (changed) => compared(changed, count))).flat();
  const those = (wanted: Compared["is"]): string[] => runs.filter(({ is }) => is === wanted).map(({ run }) => run);
  const same = those("same").length;
  const worded = those("worded").length;
  const differing = those("differing");
  const tests = new Set(all.flatMap((changed) => runsOf(changed, count)).map(nameOfCell)).size;
  const against = `Node ${kitIdentity().nodeMajor}`;
  writeReport("engines", { against, programs: all.length, tests, same, worded, differing });
  say(`QuickJS's traces of ${all.length} programs in ${tests} tests, compared with those of ${against}:`);
  say(`${same} identical, ${worded} identical except for error text, ${differing.length} different`, ...differing);
  return differing.length > 0 ? EXIT.fail : EXIT.pass;
}
