/**
 * One stage of the gate that a submission must pass before it may run: its compilation or its type check. If the tool
 * crashes, a self-test decides whether the submission or the machine is to blame.
 */
import { existsSync, realpathSync } from "node:fs";
import { resolve } from "node:path";
import pLimit from "p-limit";
import type { ChecksumMismatch } from "../../submission/compiler/checksum";
import { buildChildLaunch } from "../sandbox/launch";
import { GATE_CPU_LIMIT_MS, awaitEnding, ToolExecution, type ToolEnding } from "./gate-child";
import { KitError } from "../../base/fault";
import type { Problem } from "../result";
import { GATE_MEMORY_MB, type ChildCommand } from "../sandbox/child-command";
import type { Sandbox } from "../sandbox/sandbox";
import { unwrapVerified, verifyChecksum } from "./checksum";

/** The options for compiling or type-checking a submission. */
export interface StageOptions {
  /** The protocol that the submission must implement. Defaults to the course's protocol. */
  protocol?: string | undefined;
  /** The hash of the folder's files, if the grader copied them there. The stage fails if they have changed. */
  checksum?: string;
  signal?: AbortSignal | undefined;
  /** Defaults to {@link GATE_CPU_LIMIT_MS}. */
  cpuLimitMs?: number;
  /** Extra environment variables for the program. */
  environment?: Readonly<Record<string, string>> | undefined;
  /** Whether a program in another language reports its branches and probes, as one in TypeScript always can. */
  isInstrumented?: boolean | undefined;
}

/** A stage's result, or the exceeded limit (`excess`) or crash (`breakdown`) that prevented a result. */
export type StageResult<T> = { answer: T } | { excess: Problem } | { breakdown: string };

/** The argument that makes a stage's tool run only a self-test, in the same sandbox and folder. */
const SELF_TEST = "self-test";

/** Retries run one at a time, since a tool that was slow under load may be fast alone. */
const retryQueue = pLimit(1);

export function describeExcess(stageName: string, kind: "cpu" | "memory" | "output"): Problem {
  if (kind === "output") return { text: `${stageName} printed too much output.` };
  if (kind === "memory") return { text: `${stageName} took too much memory: more than ${GATE_MEMORY_MB} MB.` };
  return {
    text: `${stageName} took too long: more than ${GATE_CPU_LIMIT_MS / 1_000} s of CPU time.`,
    isOutOfTime: true,
  };
}

/** Resolves symlinks. A missing folder is only made absolute, so that its reader reports the error. */
export function resolveFolder(dir: string): string {
  return existsSync(dir) ? realpathSync(dir) : resolve(dir);
}

/** Compiles or type-checks a submission in a killable process. */
export class GateStage<T extends object> {
  private attempt: ToolExecution | undefined;
  private isStopped = false;
  /** The stage's result. Rejects with a KitError if the machine or the kit is at fault. */
  readonly result: Promise<StageResult<T>>;

  /** @param commandFor returns the stage's command for a role or for `SELF_TEST` */
  constructor(
    private readonly stageName: string,
    private readonly commandFor: (task: string) => ChildCommand,
    role: string,
    private readonly sandbox: Sandbox,
    private readonly options: StageOptions,
  ) {
    const { signal } = options;
    const stop = (): void => this.stop();
    signal?.addEventListener("abort", stop);
    if (signal?.aborted) stop();
    this.result = this.run(commandFor(role)).finally(() => signal?.removeEventListener("abort", stop));
    // A canceled stage's result is never awaited, so avoid an unhandled rejection.
    this.result.catch(() => undefined);
  }

  stop(): void {
    this.isStopped = true;
    this.attempt?.end("stopped");
  }

  private async run(command: ChildCommand): Promise<StageResult<T>> {
    const ended = await this.runWithRetry(command, this.options.cpuLimitMs);
    switch (ended.kind) {
      case "printed":
        return { answer: unwrapVerified(JSON.parse(ended.text) as T | ChecksumMismatch) };
      case "stopped":
        throw new KitError(`${this.stageName} was canceled.`);
      case "killed":
      case "died":
        verifyChecksum(command.folder!, this.options.checksum);
        if (ended.kind === "died" && (await this.passesSelfTest())) return { breakdown: ended.how };
        throw new KitError(`${this.stageName} failed with an internal error.\n${ended.how}`);
      default:
        return { excess: describeExcess(this.stageName, ended.kind) };
    }
  }

  /** Whether the tool passes its self-test. If so, the submission caused the crash. */
  private async passesSelfTest(): Promise<boolean> {
    return (await this.runWithRetry(this.commandFor(SELF_TEST))).kind === "printed";
  }

  /** Runs a command. If it exceeds a limit or crashes, it is retried once, with no other retries running. */
  private async runWithRetry(command: ChildCommand, cpuLimitMs?: number): Promise<ToolEnding> {
    const runOnce = async (): Promise<ToolEnding> => {
      if (this.isStopped) return { kind: "stopped" };
      this.attempt = new ToolExecution(buildChildLaunch(command, this.sandbox), cpuLimitMs);
      return awaitEnding(this.attempt);
    };
    const first = await runOnce();
    return first.kind === "printed" || first.kind === "stopped" ? first : retryQueue(runOnce);
  }
}
