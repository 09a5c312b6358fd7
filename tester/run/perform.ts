import type { Bootable } from "../engine/realm/mailbox";
import type { Inspected } from "../engine/trace/inspected";
import { BranchLog } from "./branch-log";
import { choicesIn } from "./choices";
import { CONTROL } from "./control/scenario";
import { runSizeOf } from "./run-size";
import type { Notice, RunReply, RunRequest } from "./child/child-messages";
import { findScenario } from "../course/registry";
import { followUp } from "./follow-up";
import type { RunOptions } from "./playthrough";
import { runOnce, type Run } from "./run";
import { passesChecked } from "../score/run";
import { situationsIn } from "./situations";
import { REPLAY_TRACE_MAX, TRACE_MAX } from "./limits";

/** Tracks the position of a monitored run. */
type RunMonitor = RunOptions["watch"] & { begin(): void };

/**
 * Executes a requested run, and returns all the requested data.
 *
 * @param notify tells the watchdog of progress, and of each audit and walk that follows the run
 */
export async function perform(
  program: Bootable,
  request: RunRequest,
  watch?: RunMonitor,
  notify?: (notice: Notice) => void,
): Promise<RunReply> {
  const { lab, scenario: name, seed, edits, without, inspects, auditsAll, walksFurther, stopsBefore } = request;
  const scenario = lab === CONTROL.lab ? CONTROL : findScenario(lab, name);
  if (scenario === undefined) throw new Error(`the requested test ${lab}/${name} doesn't exist`);
  watch?.begin();
  const states: Inspected[] | undefined = inspects && [];
  const log = request.branches && new BranchLog(program);
  const advances = (): void => notify?.({ kind: "progress" });
  const begins = (next: string): void => notify?.({ kind: "follow-up", edits: next });
  const isShared = usesSharedRealms(program, request);
  const plain = { watch, without, advances, isShared, skipsHash: request.skipsHash };
  const run = await runOnce(log ?? program, scenario, seed, edits, { ...plain, states });
  const goesOn = request.followsUp && (edits === "" ? passesChecked(run.outcome) : run.outcome.verdict === "pass");
  const options = { ...plain, begins, auditsAll, walksFurther, stopsBefore };
  const shown = goesOn ? await followUp(log ?? program, scenario, run, options) : run;
  const answer = answerTo(request, shown);
  const isDrawn = !goesOn && (answer.trace !== undefined || request.trace === "never");
  return { ...answer, branches: log?.times(), states: isDrawn ? states : undefined };
}

/** A run that someone will look at gets fresh realms, like the one that a failure was reported from. */
function usesSharedRealms({ sharedRealm }: Bootable, { isShared, inspects, trace }: RunRequest): boolean {
  return isShared === true && sharedRealm !== undefined && inspects === undefined && trace !== "always";
}

function answerTo(request: RunRequest, { outcome, trace, edited }: Run): RunReply {
  const { trace: wish, choices: asked } = request;
  const isWanted = wish === "always" || (wish === "unless passed" && outcome.verdict !== "pass");
  const choices = asked && choicesIn(trace, asked.within, asked.mayCrash);
  const runSize = request.runSize && runSizeOf(trace, edited);
  const situations = request.situations && situationsIn(trace, outcome.stats.servers, edited.faultsAtUs);
  const forSearch = { situations, faultsAtUs: situations && edited.faultsAtUs };
  return { outcome, ...(isWanted && textOf(trace, request)), choices, runSize, ...forSearch };
}

/** Returns the trace as text, or else the limit that it exceeds. */
function textOf(trace: Run["trace"], request: RunRequest): Pick<RunReply, "trace" | "traceExceeds"> {
  const limit = request.traceMax ?? (request.trace === "always" ? REPLAY_TRACE_MAX : TRACE_MAX);
  const jsonl = trace.jsonlWithin(limit);
  return jsonl === undefined ? { traceExceeds: limit } : { trace: jsonl };
}
