import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Program } from "../../engine/realm/program";
import { OWN_SOURCE } from "../../engine/realm/entries";
import { LoadedProgram } from "../../engine/realm/realm";
import { findScenario, labPart, protocolOfLab } from "../../course/registry";
import type { Scenario } from "../../course/scenario";
import type { Inspected } from "../../engine/trace/inspected";
import type { Trace } from "../../engine/trace/trace";
import { compile } from "../gate/compile";
import type { RunOutcome } from "../outcome";
import type { MailboxWrapper } from "../playthrough";
import { runOnce } from "../run";
import { judged } from "../verdict";
import { Stop } from "./breakpoint";
import type { Planned } from "../suite";
import type { ScenarioResult, SuiteResult } from "../result";
import { HandedEvents, stopIn, type HandedEvent } from "./handed-events";

/** The script with its map in it, and the map with the files' own places: what a debugger needs to find the source. */
export function debuggable(program: Program, impl: string): Program {
  const map = JSON.parse(program.map) as { sources: string[] };
  const sources = map.sources.map((source) =>
    source.startsWith(OWN_SOURCE) ? pathToFileURL(resolve(impl, source.slice(OWN_SOURCE.length))).href : source,
  );
  const inline = Buffer.from(JSON.stringify({ ...map, sources })).toString("base64");
  const url = `data:application/json;charset=utf-8;base64,${inline}`;
  return { ...program, script: `${program.script}\n//# sourceMappingURL=${url}` };
}

/** Chooses where a debugger shall stop, once the run is known. */
export type ChooseHandedEvent = (outcome: RunOutcome, trace: Trace, handed: readonly HandedEvent[]) => HandedEvent;

/**
 * One run in this very process: no child, no watchdog, so that a debugger's breakpoints hit and time may pass.
 *
 * The trace is the same as in a child. The type check is left out. With `choose` it is run twice, and the second time it
 * stops in the submission's first line of the turn that was chosen.
 */
export async function runInProcess(
  impl: string,
  scenario: Planned,
  seed: number,
  edits: string,
  { choose, protocol }: { choose?: ChooseHandedEvent | undefined; protocol?: string | undefined } = {},
): Promise<SuiteResult> {
  const beganAtMs = performance.now();
  const suite: SuiteResult = { impl, problems: [], scenarios: [], isInterrupted: false, wallMs: 0 };
  const compiled = await compile(impl, labPart(scenario.lab).role, protocol ?? protocolOfLab(scenario.lab), true);
  if (!compiled.ok) return { ...suite, problems: compiled.problems };
  const found = findScenario(scenario.lab, scenario.name)!;
  const around = choose && (await stopAt(choose, compiled.program, found, seed, edits));
  const loaded = new LoadedProgram(debuggable(compiled.program, impl));
  const states: Inspected[] = [];
  const { outcome, trace } = await runOnce(loaded, found, seed, edits, { around, states });
  const wallMs = performance.now() - beganAtMs;
  const { lab, name, title, points } = scenario;
  const result: ScenarioResult = {
    lab,
    scenario: name,
    title,
    points,
    ...judged([outcome], 1),
    earned: outcome.verdict === "pass" ? points : 0,
    seedsPlanned: 1,
    shown: outcome,
    trace: trace.jsonl(),
    states,
    isComplete: true,
    wallMs,
  };
  return { ...suite, submissionHash: compiled.program.hash, scenarios: [result], wallMs };
}

/** Runs once to see what its nodes are handed, under a name that no breakpoint of an editor's belongs to. */
async function stopAt(
  choose: ChooseHandedEvent,
  program: Program,
  scenario: Scenario,
  seed: number,
  edits: string,
): Promise<MailboxWrapper> {
  const handed = new HandedEvents();
  const loaded = new LoadedProgram(program);
  const { outcome, trace } = await runOnce(loaded, scenario, seed, edits, { around: handed.around });
  const { number } = choose(outcome, trace, handed.all);
  return stopIn(number, new Stop(program));
}
