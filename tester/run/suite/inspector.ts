/**
 * Repeats a run to see what happened inside its servers: their fields, the lines that ran, their values and their
 * waits.
 *
 * Recording is expensive, so only a failure that is shown gets it. The record counts only if the trace has the same
 * hash, or if both runs overflow the stack. Another language needs a second build (instrumented.ts).
 */
import { GivenUp, MachineError, shouldThrowHiddenErrors } from "../../base/fault";
import { getOrInsert } from "../../base/get-or-insert";
import type { Program } from "../../engine/runtime/program";
import type { RunRequest } from "../child/child-messages";
import type { RunOutcome } from "../outcome";
import type { ScenarioResult } from "../result";
import type { Runner } from "../runner";

type StatesAndCode = Required<Pick<ScenarioResult, "states" | "code">>;

/** A program, and the runner that executes it. */
export interface Runnable {
  program: Program;
  runner: Runner;
}

export class Inspector {
  /** By token. An early failure is reported twice, and shouldn't be rerun twice. */
  private readonly cache = new Map<string, Promise<StatesAndCode | undefined>>();
  private instrumented: Promise<Runnable | undefined> | undefined;
  private readonly closing = new AbortController();

  /** @param instrument builds the program again, in a language whose first build doesn't record its lines */
  constructor(
    private readonly graded: Runnable,
    private readonly instrument: (signal: AbortSignal) => Promise<Runnable | undefined>,
  ) {}

  /** Returns undefined if the run can't be repeated. Its verdict stands, and the reports omit what is missing. */
  of(run: RunOutcome): Promise<StatesAndCode | undefined> {
    return getOrInsert(this.cache, run.token, () => this.inspect(run));
  }

  /** Starts the second build ahead of the first inspection. Resolves when it has ended. */
  async prepare(): Promise<void> {
    if (!this.isClosed) await Promise.allSettled([this.buildOnce()]);
  }

  /** Cancels the second build, and resolves once its files are gone. */
  async close(): Promise<void> {
    this.closing.abort();
    const built = await this.instrumented?.catch(() => undefined);
    built?.runner.close();
  }

  private get isClosed(): boolean {
    return this.closing.signal.aborted;
  }

  private buildOnce(): Promise<Runnable | undefined> {
    return (this.instrumented ??= this.instrument(this.closing.signal).catch(this.onError));
  }

  private async inspect(run: RunOutcome): Promise<StatesAndCode | undefined> {
    if (this.isClosed) return undefined;
    const instrumented = await this.buildOnce();
    const replay = (runnable: Runnable): Promise<StatesAndCode | undefined> =>
      replayForStates(run, runnable).catch(this.onError);
    return (instrumented && (await replay(instrumented))) ?? replay(this.graded);
  }

  /**
   * A canceled run or a machine error only means that the report shows no code. Any other error is hidden too, except
   * in the kit's own tests.
   */
  private readonly onError = (error: unknown): undefined => {
    const isExpected = this.isClosed || error instanceof GivenUp || error instanceof MachineError;
    if (!isExpected && shouldThrowHiddenErrors()) throw error;
    return undefined;
  };
}

/**
 * The same error in the same event counts, wherever its stack ends. Probes need stack too, so a stack overflows at
 * another column of the same recursion.
 */
function isSameRun(replay: RunOutcome, { traceHash, violation }: RunOutcome): boolean {
  if (replay.traceHash === traceHash) return true;
  const other = replay.violation;
  if (violation?.error === undefined || other?.error === undefined) return false;
  return other.n === violation.n && other.atUs === violation.atUs && other.error.text === violation.error.text;
}

/** Returns the request that repeats a run, and records what happens inside its servers. */
export function inspectionOf({ lab, scenario, seed, edits }: RunOutcome): RunRequest {
  return { lab, scenario, seed, edits, trace: "never", inspects: true };
}

async function replayForStates(run: RunOutcome, { program, runner }: Runnable): Promise<StatesAndCode | undefined> {
  const { branches, probes, texts } = program;
  const { outcome, states } = await runner.run(inspectionOf(run));
  if (states === undefined || !isSameRun(outcome, run)) return undefined;
  return { states, code: { branches, probes, texts } };
}
