/**
 * Implements `run` of raftlab/kit: compiles a submission and simulates one run for a user's script, in the script's own
 * process.
 */
import pLimit from "p-limit";
import { isFile } from "../../base/disk";
import { UsageError } from "../../base/usage-error";
import { checkLab } from "../../course/choose-tests";
import { checkValue } from "../../course/definition";
import { defaultProtocol, inheritedFields, labPart } from "../../course/registry";
import { isScenario, type Scenario, type ScenarioDefinition } from "../../course/scenario";
import { lab, type LabPart } from "../../course/lab-part";
import { parseToken } from "../../course/token";
import { buildInOtherLanguage } from "../../run/gate/compile-in-child";
import { interfaceOf } from "../../run/gate/compile";
import { runOnce } from "../../run/run-once";
import type { Library, RunResult } from "../../run/library";
import { compile } from "../../submission/compiler/compile";
import { loadProgram } from "../../submission/load";
import { formatProblem } from "../../submission/compiler/problem";
import { withRunReport } from "../../explain/explain";
import { buildCodeContext } from "../../report/code-context";
import { renderFailure, renderFailureWithoutCommands } from "../../report/failure";
import { createPaint } from "../../report/terminal/paint";
import { chooseProtocol, chooseRun } from "../choose";

/** The name given to a scenario that a script defines, and to its lab part. */
const SCRIPT = "script";

/** Everything that a run depends on, except the submission. */
interface RunInputs {
  scenario: Scenario;
  protocol: string;
  seed: number;
  edits: string;
}

/** Resolves a token (`2a/initial-election/7`), or a test's name (`2a/initial-election`), which gets seed 1. */
function resolveName(test: string): RunInputs {
  const isName = parseToken(test) === undefined && parseToken(`${test}/1`) !== undefined;
  const { run, scenario } = chooseRun(isName ? `${test}/1` : test);
  return { ...run, scenario };
}

function resolveScenario(test: ScenarioDefinition, part: string | LabPart = lab({ title: "a script" })): RunInputs {
  checkValue("run", "the test", test, { wanted: "a token, a test's name or a scenario", fits: isScenario });
  if (typeof part === "string") checkLab(part);
  const [name, partDefinition] = typeof part === "string" ? [part, labPart(part)] : [SCRIPT, part];
  const protocol = partDefinition.protocol === "raft" ? defaultProtocol() : chooseProtocol(partDefinition.protocol)!;
  return { scenario: { ...test, ...inheritedFields(name, SCRIPT, partDefinition) }, protocol, seed: 1, edits: "" };
}

async function executeRun(submission: string, { scenario, protocol, seed, edits }: RunInputs): Promise<RunResult> {
  if (isFile(submission)) throw new UsageError(`${submission} is a file. Pass the submission's folder.`);
  const role = scenario.service ?? "raft";
  const compiled =
    (await buildInOtherLanguage({ kind: "none" }, submission, role, { protocol })) ??
    (await compile(submission, role, interfaceOf(protocol)));
  if (!compiled.ok) throw new UsageError(`${submission} doesn't compile: ${formatProblem(compiled.problems[0])}`);
  const { outcome, trace } = await runOnce(loadProgram(compiled.program), scenario, seed, edits);
  const { verdict, token, violation, reason = "", traceHash } = outcome;
  const traced = violation && withRunReport({ shown: outcome, trace: trace.jsonl() });
  // A script's own scenario can't be replayed from the command line.
  const textOf = scenario.name === SCRIPT ? renderFailureWithoutCommands : renderFailure;
  const message = traced?.runReport
    ? textOf(traced.runReport, { paint: createPaint(false), impl: submission, codeContext: buildCodeContext(traced) })
    : reason;
  return { verdict, token, violation, message, events: trace.events, traceHash };
}

/** All realms (the servers' isolated JavaScript contexts) share one microtask queue, so runs must not overlap. */
const oneAtATime = pLimit(1);

export const runQueued: Library["run"] = (submission, test, seed, part) => {
  if (typeof test === "string" && part !== undefined)
    throw new UsageError(`"${test}" names its own lab part, so leave out the fourth argument of run.`);
  const inputs = typeof test === "string" ? resolveName(test) : resolveScenario(test, part);
  inputs.seed = seed ?? inputs.seed;
  checkValue("run", "the submission", submission, {
    wanted: "the path of a folder",
    fits: (path) => typeof path === "string",
  });
  checkValue("run", "the seed", inputs.seed, {
    wanted: "a non-negative integer",
    fits: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
  });
  return oneAtATime(executeRun, submission, inputs);
};
