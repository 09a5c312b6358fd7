/** Reruns one run of a bank program to record its trace. */
import { KitError } from "../../../tester/base/fault";
import type { Program } from "../../../tester/engine/runtime/program";
import type { RunReply } from "../../../tester/run/child/child-messages";
import { ChildRunner } from "../../../tester/run/child/child-runner";
import { RUN_CPU_LIMIT_MS } from "../../../tester/run/limits";
import type { FirstKill } from "./matrix/cell";

/** The CPU time limit. It is higher than usual, because serializing a long trace takes longer than the run itself. */
const TRACE_CPU_MS = 4 * RUN_CPU_LIMIT_MS;

/** @returns `undefined` if the watchdog killed the run, which leaves no trace */
export async function tracedRun(
  program: Program,
  { lab, scenario, seed, edits = "" }: Pick<FirstKill, "lab" | "scenario" | "seed" | "edits">,
  kit: string,
): Promise<RunReply | undefined> {
  const runner = new ChildRunner(program, "plain", { kit, cpuLimitMs: TRACE_CPU_MS });
  const ending = await runner.run({ lab, scenario, seed, edits, trace: "always" });
  runner.stop();
  if (ending.kind === "fault") throw new KitError(ending.text);
  return ending.kind === "reply" ? ending.reply : undefined;
}
