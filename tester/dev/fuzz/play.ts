/** Executes a run for the fuzzer as a child process would, then parses and reports the result as the parent would. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { getOrInsert } from "../../base/get-or-insert";
import { readPageParts } from "../../report/page-parts";
import { print, say } from "../../cli/say";
import type { Role } from "../../submission/compiler/compile";
import { kitRoot } from "../../base/kit-root";
import { line, shown } from "../../base/text/shown";
import { LoadedProgram } from "../../engine/runtime/realm";
import { renderLog } from "../../report/log";
import { createPaint } from "../../report/terminal/paint";
import { compile } from "../../run/gate/compile";
import { parseChildMessage } from "../../run/child/validate-messages";
import { runOnce } from "../../run/run-once";
import type { MailboxWrapper } from "../../run/run-options";
import type { SuiteResult } from "../../run/result";
import { findScenario, labPart } from "../../course/registry";
import { tokenOf } from "../../course/token";
import type { RunName } from "../../course/run-name";
import { resultWith, suiteWith } from "../../run/result.fixture";
import { Trace } from "../../engine/trace/trace";
import { SuiteOutput } from "../../cli/suite-output";

/** Short tests from each lab that together cover all kinds of effects. */
export const SHORT_TESTS = [
  "2a/lone-server",
  "2a/initial-election",
  "2b/lone-server",
  "2b/leader-failure",
  "2b/basic-agreement",
  "2c/truncation-outlives-crash",
  "2c/vote-outlives-crash",
  "2d/lone-server",
  "3a/kill",
  "3b/kill",
] as const;

const loaded = new Map<Role, Promise<LoadedProgram>>();

/** Returns the reference solution if it is available, and otherwise a toy program or the starter. */
function folderFor(role: Role): string {
  const reference = join(kitRoot(), "solutions-private", "reference");
  if (existsSync(reference)) return reference;
  return join(kitRoot(), role === "raft" ? "tester/run/determinism/gossip" : "starter");
}

async function load(role: Role): Promise<LoadedProgram> {
  const compiled = await compile(folderFor(role), role);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return new LoadedProgram(compiled.program);
}

/** Executes a run, and returns the reply that a child process would send. `wrapMailbox` wraps each server's realm. */
async function runToMessage(run: RunName, wrapMailbox?: MailboxWrapper): Promise<string> {
  const { role } = labPart(run.lab);
  const program = await getOrInsert(loaded, role, () => load(role));
  const scenario = findScenario(run.lab, run.scenario)!;
  const { outcome, trace } = await runOnce(program, scenario, run.seed, run.edits, { wrapMailbox });
  return JSON.stringify({
    kind: "reply",
    reply: { outcome: { ...outcome, cpuMs: 0 }, trace: trace.jsonl() },
    residentMb: 1,
  });
}

export async function play(run: RunName, folder: string, wrapMailbox?: MailboxWrapper): Promise<void> {
  read(await runToMessage(run, wrapMailbox), run, folder);
}

const answers = new Map<string, Promise<string>>();

/** Returns a child process's genuine reply for a run, and caches it. */
export function genuineMessageOf(run: RunName): Promise<string> {
  return getOrInsert(answers, tokenOf(run), () => runToMessage(run));
}

/** Parses a child process's message as the parent does, and prints the report. @throws InvalidMessage */
export function read(message: string, run: RunName, folder: string): void {
  const answer = parseChildMessage(message, { ...run, trace: "always" });
  if (answer.kind === "follow-up" || answer.kind === "progress" || answer.kind === "busy") return;
  if (answer.kind !== "reply") return say(shown(answer.text));
  const { outcome, trace } = answer.reply;
  const { lab, scenario, verdict } = outcome;
  report(suiteWith([resultWith([outcome], { lab, scenario, verdict, trace })]), folder);
  if (trace !== undefined) print(line`${renderLog(Trace.parse(trace).events, [outcome.token])}`);
}

/** Prints a suite's results as `raftlab test` does, but without timings. */
export function report(suite: SuiteResult, folder: string): void {
  if (suite.fault !== undefined) throw new Error(suite.fault);
  const failures = { folder, parts: () => readPageParts("timeline-page") };
  const output = new SuiteOutput({ write: print, paint: createPaint(false), impl: "starter", verbose: true, failures });
  output.all({ ...suite, scenarios: suite.scenarios.map((result) => ({ ...result, wallMs: 0 })) });
  output.end({ ...suite, wallMs: 0 });
}
