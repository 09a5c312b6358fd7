/**
 * A control run checks that this machine can grade, by grading a correct program whose trace is known. One comes first,
 * and another follows each failure that the machine may have caused.
 *
 * A self-test vouches only for the code that it runs. So the control program takes the same path as a submission,
 * through the same functions and the same folder.
 *
 * One control run covers a whole lab part, since one for each test would triple the cost of a submission that exhausts
 * memory. A failed control run stops the grading. If it only marked single submissions, the result would look like a
 * grading that had worked.
 *
 * After a submission times out, the control must also compile within half of the usual time limit.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { getOrInsert } from "../../base/get-or-insert";
import { buildCheckCommand } from "../../run/gate/typecheck";
import { CONTROL_FILES, CONTROL_PROTOCOL, CONTROL_TRACE_HASH } from "../../run/control/program";
import { CONTROL_REQUEST } from "../../run/control/scenario";
import { createFreshRuns } from "../../run/fresh-runs";
import { gate } from "../../run/gate/gate";
import { GATE_CPU_LIMIT_MS } from "../../run/gate/gate-child";
import { isEndedFromOutside, isTimedOut } from "../../run/child/runaway";
import type { Problem, ScenarioResult } from "../../run/result";
import { KitError, MachineError } from "../../base/fault";
import { kitRoot } from "../../base/kit-root";
import { makeFolder } from "../../base/make-folder";
import { roleInterface } from "../../course/roles";
import { fillSandboxCache } from "../../run/sandbox/sandbox-cache";
import { runCommand } from "../../run/sandbox/child-command";
import type { Confinement } from "../../run/sandbox/sandbox";
import type { Program } from "../../engine/runtime/program";
import type { Language } from "../../submission/language";
import { stageFiles } from "../candidate/stage";
import { collectSubmission, hashOf } from "../candidate/submission";
import pLimit from "p-limit";

interface ControlConditions {
  confinement: Confinement;
  signal: AbortSignal;
  /** The folder in which submissions are staged. The control program is staged there too, and removed afterward. */
  staging: string;
  /** True after a submission has timed out. The control run then fails unless it finishes with time to spare. */
  isAboutTime?: boolean;
  /**
   * The control program's language; unset for TypeScript. Other languages' traces vary by compiler, so they aren't
   * checked.
   */
  language?: Language | undefined;
}

/**
 * After a submission times out, the control program must compile within this fraction of the time limit, because other
 * correct programs take up to twice as long.
 */
const CONTROL_TIME_SHARE = 1 / 2;

const CAUSE_LENGTH_MAX = 200;

/** The control run failed. The message completes "the control program …". */
class ControlFailure extends Error {}

/**
 * Runs the control program.
 *
 * @returns why it failed, as a clause that completes "the control program …", or undefined if it passed or was canceled
 * @throws Error from the operating system, such as a full disk
 */
export async function runControl(conditions: ControlConditions): Promise<string | undefined> {
  makeFolder(conditions.staging);
  const scratch = mkdtempSync(join(conditions.staging, ".control-"));
  try {
    const control = stageControl(scratch, conditions.language?.control ?? CONTROL_FILES);
    if (conditions.language === undefined) fillCaches(control, conditions.confinement);
    await run(await compileControl(control, conditions), conditions);
    return undefined;
  } catch (error) {
    if (conditions.signal.aborted) return undefined;
    if (error instanceof ControlFailure) return error.message;
    if (error instanceof KitError) return `crashed (${summarizeError(error.message)})`;
    throw error;
  } finally {
    rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** The grader's own copy of a submission's files, and their hash. */
interface Staged {
  impl: string;
  hash: string;
}

function stageControl(scratch: string, texts: Readonly<Record<string, string>>): Staged {
  const handedIn = join(scratch, "handed-in");
  const impl = join(scratch, "staged");
  const controlFiles = Object.entries(texts).map(([name, text]) => ({ name, text }));
  stageFiles(controlFiles, handedIn);
  const { files, fault, problem = fault } = collectSubmission(handedIn, CONTROL_PROTOCOL);
  if (problem !== undefined) throw new ControlFailure(`can't be copied here (${summarizeError(problem)})`);
  stageFiles(files, impl);
  return { impl, hash: hashOf(files) };
}

/**
 * Fills the caches that let sandboxed child processes start quickly. The type checker's cache is filled by checking the
 * control program.
 */
function fillCaches({ impl }: Staged, { sandbox, limits }: Confinement): void {
  if (sandbox.kind === "none") return;
  fillSandboxCache(runCommand(kitRoot(), ["self-test"], limits));
  fillSandboxCache(
    buildCheckCommand("fresh", JSON.stringify(roleInterface("raft")), impl, { protocol: CONTROL_PROTOCOL }),
  );
}

/** Compiles and checks the control program through the gate, as a submission is. @throws ControlFailure */
async function compileControl({ impl, hash }: Staged, conditions: ControlConditions): Promise<Program> {
  const { confinement, signal, isAboutTime } = conditions;
  const cpuLimitMs = GATE_CPU_LIMIT_MS * (isAboutTime ? CONTROL_TIME_SHARE : 1);
  const options = { protocol: CONTROL_PROTOCOL, checksum: hash, signal, cpuLimitMs };
  const gated = await gate(impl, "raft", confinement, options);
  if ("program" in gated) return gated.program;
  if (!gated.problems.some(({ isOutOfTime }) => isOutOfTime))
    throw new ControlFailure(`doesn't compile here (${summarizeError(gated.problems[0].text)})`);
  throw new ControlFailure("compiles too slowly here (the machine may be too busy for this many --jobs)");
}

async function run(program: Program, { confinement, signal, language }: ControlConditions): Promise<void> {
  const [{ verdict, violation, reason, traceHash }] = await createFreshRuns(
    program,
    confinement,
    signal,
  )([CONTROL_REQUEST]);
  if (verdict !== "pass")
    throw new ControlFailure(`fails its run here (${summarizeError(violation?.what ?? reason ?? verdict)})`);
  if (language === undefined && traceHash !== CONTROL_TRACE_HASH)
    throw new ControlFailure(`produces a different trace here (${traceHash.slice(0, 12)})`);
}

/**
 * Shortens an error text to one line without a period. From Node's crash output, it keeps the line that names the
 * error.
 */
function summarizeError(text: string): string {
  const [first, ...rest] = text.trim().split(/\s*\n\s*/);
  const detail = rest.find((line) => /^\w*Error\b/.test(line)) ?? rest[0];
  const parts = detail === undefined ? [first] : [first, detail];
  return parts
    .map((part) => part.replace(/[.:]$/, ""))
    .join(": ")
    .slice(0, CAUSE_LENGTH_MAX);
}

/**
 * The reason for a control run: a timeout, another failure that the machine may have caused, or `none` for the first
 * check.
 */
export type ControlReason = "time" | "other" | "none";

/**
 * Every compile error needs a control run, because a broken compiler would also report errors in the student's code.
 */
export function controlReasonForProblems(problems: readonly Problem[]): ControlReason {
  return problems.some(({ isOutOfTime }) => isOutOfTime) ? "time" : "other";
}

/** Returns why these results need a control run, if they do. The machine can be to blame only if a run was killed. */
export function controlReasonForTests(results: readonly ScenarioResult[]): ControlReason | undefined {
  const ended = results.flatMap(({ runs }) => runs).filter(isEndedFromOutside);
  if (ended.length === 0) return undefined;
  return ended.some(isTimedOut) ? "time" : "other";
}

/** The control runs of one grader or worker. Once one has failed, every later call throws the same error. */
export class ControlRuns {
  private readonly oneAtATime = pLimit(1);
  /** The control runs that haven't started yet. Callers that arrive before a run starts share that run. */
  private readonly waiting = new Map<ControlReason, Promise<void>>();
  private first: Promise<void> | undefined;
  private fault: Error | undefined;

  constructor(
    private readonly conditions: Pick<ControlConditions, "confinement" | "signal" | "language">,
    private readonly control = runControl,
  ) {}

  /** Resolves once the first control run has passed. @throws MachineError if any control run has failed */
  async check(staging: string): Promise<void> {
    await (this.first ??= this.recheck("none", staging));
    if (this.fault !== undefined) throw this.fault;
  }

  /** Resolves once the machine has passed a control run that started after this call. @throws MachineError */
  recheck(reason: ControlReason, staging: string): Promise<void> {
    return getOrInsert(this.waiting, reason, () => this.oneAtATime(() => this.run(reason, staging)));
  }

  private async run(reason: ControlReason, staging: string): Promise<void> {
    this.waiting.delete(reason);
    if (this.fault !== undefined) throw this.fault;
    const { confinement, signal, language } = this.conditions;
    const failure = await this.control({ confinement, signal, staging, language, isAboutTime: reason === "time" });
    if (failure === undefined) return;
    const advice = "run npx raftlab doctor, and then run the same command again";
    this.fault = new MachineError(`No grades were given, because a correct control program ${failure}: ${advice}.`);
    throw this.fault;
  }
}
