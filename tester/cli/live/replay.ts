/** `raftlab replay FILE`: replays a live cluster's recording in the simulator, and checks the laws. */
import { counted } from "../../base/text/counted";
import { isFile } from "../../base/disk";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { headOf, isWholeRun } from "../../live/record/record";
import {
  judgeRecord,
  resultOfRecord,
  traceOfRecord,
  turnsOfRecord,
  type RecordVerdict,
} from "../../live/record/judged-record";
import { replayApart } from "../../live/record/replay-process";
import { replayRecord, type Replayed } from "../../live/record/replay";
import { compile } from "../../run/gate/compile";
import { debuggable, type ChooseDelivery } from "../../run/debugger/in-process";
import { EXIT } from "../../run/outcome";
import { exitCodeOf } from "../../run/verdict";
import { Stop } from "../../run/debugger/breakpoint";
import type { SuiteResult } from "../../run/result";
import { nameOf, secondsOf } from "../../engine/trace/event";
import { printRuns } from "../output";
import { say } from "../say";

/** Whether the token argument is actually the path of a live cluster's recording. */
export function isLiveRecord(typed: string): boolean {
  return isFile(typed) && isWholeRun(typed);
}

/**
 * Replays a recording, and reports whether the replay matches it and whether the laws hold.
 *
 * @param write writes any other requested output
 * @returns the exit code
 */
export async function replayLive(file: string, impl: string, write?: (suite: SuiteResult) => void): Promise<number> {
  const replayed = await replayApart(file);
  if (replayed.damage !== undefined) throw new UsageError(replayed.damage);
  const { facts } = headOf(file);
  const isDifferent = replayed.difference !== undefined;
  say(isDifferent ? differenceText(replayed, facts.servers) : sameText(replayed));
  const judged = judgeRecord(file);
  if (judged.breach === undefined) say(lawfulText(judged));
  const exit = judged.breach === undefined && write === undefined ? EXIT.pass : show(file, impl, judged, write);
  return isDifferent ? EXIT.fail : exit;
}

/**
 * Replays a recording in this process, and pauses the debugger at the first line that the submission runs for the
 * chosen event.
 *
 * @throws UsageError if the submission isn't the code that was recorded
 */
export async function debugLive(file: string, impl: string, choose: ChooseDelivery): Promise<number> {
  const { program } = headOf(file);
  const compiled = await compile(impl, program.role, program.protocol, true);
  if (!compiled.ok || compiled.program.hash !== program.hash)
    throw new UsageError(
      `The code in ${impl} isn't the code that ran, so a debugger can't show it. Use --impl to name the folder of the code that ran.`,
    );
  const { shown: outcome } = resultOfRecord(file, judgeRecord(file));
  const chosen = choose(outcome!, traceOfRecord(file), turnsOfRecord(file));
  const stop = new Stop(compiled.program);
  const replayed = await replayRecord(file, {
    program: debuggable(compiled.program, impl),
    begins: (number) => (number === chosen.number ? stop.arm() : undefined),
    ends: (number) => (number === chosen.number ? stop.disarm() : undefined),
  });
  say(sameText(replayed));
  return EXIT.pass;
}

/** Reports the violation, if any, as a failed test. Returns the exit code. */
function show(file: string, impl: string, judged: RecordVerdict, write?: (suite: SuiteResult) => void): number {
  const suite = suiteOfRecord(file, impl, judged);
  write?.(suite);
  if (judged.breach !== undefined) printRuns(suite);
  return exitCodeOf(suite);
}

/** Loads a recording as if it were a simulated run. */
export function suiteOfRecord(file: string, impl: string, judged = judgeRecord(file)): SuiteResult {
  return { impl, problems: [], scenarios: [resultOfRecord(file, judged)], isInterrupted: false, wallMs: 0 };
}

function sameText({ events, effects }: Replayed): Shown {
  return line`The replay matches the real run exactly: ${events} events, ${counted(effects, "server action")}.`;
}

function differenceText({ events, difference }: Replayed, servers: number): Shown {
  const { node, atUs, event, real, again } = difference!;
  return paragraph([
    line`The replay differs from the real run after ${events} matching events.`,
    line`  at ${secondsOf(atUs)}, ${nameOf(node, servers)}, on the event "${shownLine(event)}"`,
    line`    real run  ${shown(real)}`,
    line`    replay    ${shown(again)}`,
    line`Something that wasn't recorded affected this server. Please report this as a bug in raftlab.`,
  ]);
}

function lawfulText({ events, asked, answered, crashes }: RecordVerdict): Shown {
  const laws = line`No law was broken in ${events} events with ${counted(crashes, "crash", "crashes")}.`;
  if (asked === 0) return laws;
  return paragraph([
    laws,
    line`The ${counted(asked, "client operation")} (${answered} answered) ${asked === 1 ? "is" : "are"} linearizable.`,
  ]);
}
