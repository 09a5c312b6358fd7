/**
 * `raftlab replay FILE`: replays a live cluster's recording in the simulator, and checks the laws. A `breach` is a
 * violation of one.
 */
import { counted } from "../../base/text/counted";
import { isFile } from "../../base/disk";
import { line, paragraph, shown, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { readHead, isMergedRecord } from "../../live/record/record";
import { judgeRecord, resultOfRecord, readTrace, readTurns, type RecordVerdict } from "../../live/record/judged-record";
import { replayInChild } from "../../live/record/replay-process";
import { replayRecord, type ReplayResult } from "../../live/record/replay";
import { compile } from "../../run/gate/compile";
import { withInlineSourceMap, type ChooseDelivery } from "../../run/debugger/in-process";
import { EXIT } from "../../run/outcome";
import { exitCodeOf } from "../../run/verdict";
import { NextLineBreakpoint } from "../../run/debugger/breakpoint";
import type { SuiteResult } from "../../run/result";
import { nameOf, formatSeconds } from "../../engine/trace/event";
import { printRuns } from "../output";
import { say } from "../say";

/** Whether the token argument is actually the path of a live cluster's recording. */
export function isLiveRecord(typed: string): boolean {
  return isFile(typed) && isMergedRecord(typed);
}

/**
 * Replays a recording, and reports whether the replay matches it and whether the laws hold.
 *
 * @param write writes any other requested output
 * @returns the exit code
 */
export async function replayLive(file: string, impl: string, write?: (suite: SuiteResult) => void): Promise<number> {
  const replayed = await replayInChild(file);
  if (replayed.damage !== undefined) throw new UsageError(replayed.damage);
  const { facts } = readHead(file);
  const isDifferent = replayed.difference !== undefined;
  say(isDifferent ? describeDifference(replayed, facts.servers) : describeMatch(replayed));
  const lawVerdict = judgeRecord(file);
  if (lawVerdict.breach === undefined) say(describeLawfulRun(lawVerdict));
  const exit =
    lawVerdict.breach === undefined && write === undefined ? EXIT.pass : reportViolation(file, impl, lawVerdict, write);
  return isDifferent ? EXIT.fail : exit;
}

/**
 * Replays a recording in this process, and pauses the debugger at the first line that the submission runs for the
 * chosen event.
 *
 * @throws UsageError if the submission isn't the code that was recorded
 */
export async function debugLive(file: string, impl: string, choose: ChooseDelivery): Promise<number> {
  const { program } = readHead(file);
  const compiled = await compile(impl, program.role, program.protocol, true);
  if (!compiled.ok || compiled.program.hash !== program.hash)
    throw new UsageError(
      `The code in ${impl} isn't the code that ran, so a debugger can't show it. Use --impl to name the folder of the code that ran.`,
    );
  const { shown: outcome } = resultOfRecord(file, judgeRecord(file));
  const chosen = choose(outcome!, readTrace(file), readTurns(file));
  const breakpoint = new NextLineBreakpoint(compiled.program);
  const replayed = await replayRecord(file, {
    program: withInlineSourceMap(compiled.program, impl),
    begins: (number) => (number === chosen.number ? breakpoint.arm() : undefined),
    ends: (number) => (number === chosen.number ? breakpoint.disarm() : undefined),
  });
  say(describeMatch(replayed));
  return EXIT.pass;
}

/** Reports the violation, if any, as a failed test. Returns the exit code. */
function reportViolation(
  file: string,
  impl: string,
  lawVerdict: RecordVerdict,
  write?: (suite: SuiteResult) => void,
): number {
  const suite = loadRecordAsSuite(file, impl, lawVerdict);
  write?.(suite);
  if (lawVerdict.breach !== undefined) printRuns(suite);
  return exitCodeOf(suite);
}

/** Loads a recording as if it were a simulated run. */
export function loadRecordAsSuite(file: string, impl: string, lawVerdict = judgeRecord(file)): SuiteResult {
  return { impl, problems: [], scenarios: [resultOfRecord(file, lawVerdict)], isInterrupted: false, wallMs: 0 };
}

function describeMatch({ events, effects }: ReplayResult): Shown {
  return line`The replay matches the real run exactly: ${events} events, ${counted(effects, "server action")}.`;
}

function describeDifference({ events, difference }: ReplayResult, servers: number): Shown {
  const { node, atUs, event, real, again } = difference!;
  return paragraph([
    line`The replay differs from the real run after ${events} matching events.`,
    line`  at ${formatSeconds(atUs)}, ${nameOf(node, servers)}, on the event "${shownLine(event)}"`,
    line`    real run  ${shown(real)}`,
    line`    replay    ${shown(again)}`,
    line`Something that wasn't recorded affected this server. Please report this as a bug in raftlab.`,
  ]);
}

function describeLawfulRun({ events, asked, answered, crashes }: RecordVerdict): Shown {
  const laws = line`No law was broken in ${events} events with ${counted(crashes, "crash", "crashes")}.`;
  if (asked === 0) return laws;
  return paragraph([
    laws,
    line`The ${counted(asked, "client operation")} (${answered} answered) ${asked === 1 ? "is" : "are"} linearizable.`,
  ]);
}
