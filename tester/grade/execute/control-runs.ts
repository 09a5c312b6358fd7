/** Finds the failures that the machine may have caused, and confirms with control runs that the machine works. */
import pLimit from "p-limit";
import type { Problem, ScenarioResult } from "../../run/result";
import { isEndedFromOutside, isTimedOut } from "../../run/child/runaway";
import { runControl, type ControlConditions } from "./control";
import { MachineFault } from "../../base/fault";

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

  /** Resolves once the first control run has passed. @throws MachineFault if any control run has failed */
  async check(staging: string): Promise<void> {
    await (this.first ??= this.recheck("none", staging));
    if (this.fault !== undefined) throw this.fault;
  }

  /** Resolves once the machine has passed a control run that started after this call. @throws MachineFault */
  recheck(reason: ControlReason, staging: string): Promise<void> {
    const next = this.waiting.get(reason) ?? this.oneAtATime(() => this.run(reason, staging));
    this.waiting.set(reason, next);
    return next;
  }

  private async run(reason: ControlReason, staging: string): Promise<void> {
    this.waiting.delete(reason);
    if (this.fault !== undefined) throw this.fault;
    const { confinement, signal, language } = this.conditions;
    const failure = await this.control({ confinement, signal, staging, language, isAboutTime: reason === "time" });
    if (failure === undefined) return;
    const advice = "run npx raftlab doctor, and then run the same command again";
    this.fault = new MachineFault(`No grades were given, because a correct control program ${failure}: ${advice}.`);
    throw this.fault;
  }
}
