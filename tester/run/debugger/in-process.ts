/** Executes one run in the tester's own process, so that a student can attach a debugger. */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Program } from "../../engine/runtime/program";
import { OWN_SOURCE } from "../../engine/runtime/entries";
import { LoadedProgram } from "../../engine/runtime/realm";
import { findScenario, labPart, protocolOfLab } from "../../course/registry";
import type { Scenario } from "../../course/scenario";
import type { Inspected } from "../../engine/trace/inspected";
import type { Trace } from "../../engine/trace/trace";
import { compile } from "../gate/compile";
import type { RunOutcome } from "../outcome";
import type { MailboxWrapper } from "../run-options";
import { runOnce } from "../run-once";
import { judgeRuns } from "../verdict";
import { NextLineBreakpoint } from "./breakpoint";
import type { PlannedScenario } from "../order/tally";
import type { ScenarioResult, SuiteResult } from "../result";
import { Deliveries, pauseAtDelivery, type DeliveredEvent } from "./deliveries";
import { scoreTest } from "../../score/test-score";

/**
 * Returns the program with an inline source map that points to the real files, so that a debugger can find the sources.
 */
export function withInlineSourceMap(program: Program, impl: string): Program {
  const map = JSON.parse(program.map) as { sources: string[] };
  const sources = map.sources.map((source) =>
    source.startsWith(OWN_SOURCE) ? pathToFileURL(resolve(impl, source.slice(OWN_SOURCE.length))).href : source,
  );
  const inline = Buffer.from(JSON.stringify({ ...map, sources })).toString("base64");
  const url = `data:application/json;charset=utf-8;base64,${inline}`;
  return { ...program, script: `${program.script}\n//# sourceMappingURL=${url}` };
}

/** Chooses where the debugger should pause, given the finished run. */
export type ChooseDelivery = (
  outcome: RunOutcome,
  trace: Trace,
  deliveries: readonly DeliveredEvent[],
) => DeliveredEvent;

/**
 * Executes one run in this process without a watchdog, so that breakpoints work and pauses don't time out.
 *
 * The trace is the same as in a child process. The type check is skipped. With `choose`, the run executes twice, and
 * the second time it pauses at the submission's first line for the chosen event.
 */
export async function runInProcess(
  impl: string,
  scenario: PlannedScenario,
  seed: number,
  edits: string,
  { choose, protocol }: { choose?: ChooseDelivery | undefined; protocol?: string | undefined } = {},
): Promise<SuiteResult> {
  const beganAtMs = performance.now();
  const suite: SuiteResult = { impl, problems: [], scenarios: [], isInterrupted: false, wallMs: 0 };
  const compiled = await compile(impl, labPart(scenario.lab).role, protocol ?? protocolOfLab(scenario.lab), true);
  if (!compiled.ok) return { ...suite, problems: compiled.problems };
  const found = findScenario(scenario.lab, scenario.name)!;
  const wrapMailbox = choose && (await prepareBreakpoint(choose, compiled.program, found, seed, edits));
  const loaded = new LoadedProgram(withInlineSourceMap(compiled.program, impl));
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(loaded, found, seed, edits, { wrapMailbox, states });
  const wallMs = performance.now() - beganAtMs;
  const { lab, name, title, points } = scenario;
  const result: ScenarioResult = {
    lab,
    scenario: name,
    title,
    ...judgeRuns([outcome], 1),
    ...scoreTest({ points, runs: [outcome], seedsPlanned: 1 }),
    seedsPlanned: 1,
    shown: outcome,
    trace: trace.jsonl(),
    states,
    isComplete: true,
    wallMs,
  };
  return { ...suite, submissionHash: compiled.program.hash, scenarios: [result], wallMs };
}

/**
 * Runs once to record the deliveries. That run's script has no source map, so the editor's breakpoints don't fire in
 * it.
 */
async function prepareBreakpoint(
  choose: ChooseDelivery,
  program: Program,
  scenario: Scenario,
  seed: number,
  edits: string,
): Promise<MailboxWrapper> {
  const deliveries = new Deliveries();
  const loaded = new LoadedProgram(program);
  const { outcome, trace } = await runOnce(loaded, scenario, seed, edits, { wrapMailbox: deliveries.wrapMailbox });
  const { number } = choose(outcome, trace, deliveries.all);
  return pauseAtDelivery(number, new NextLineBreakpoint(program));
}
