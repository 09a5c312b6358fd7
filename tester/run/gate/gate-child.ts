/**
 * Runs a compiler or type checker on a student's code in a child process, and kills it if it exceeds the limits on CPU
 * time, memory or output. These tools form the "gate" that a submission must pass before it may run.
 */
import type { Readable } from "node:stream";
import pLimit from "p-limit";
import { WATCH_INTERVAL_MS } from "../limits";
import { Meter } from "../sandbox/meter";
import { GATE_MEMORY_MB, type ChildCommand } from "../sandbox/child-command";
import { buildChildLaunch, type Launch } from "../sandbox/launch";
import { describeProcessEnd, isFromOutside, type ProcessEnd } from "../sandbox/process-end";
import { ProcessGroup } from "../sandbox/process-group";
import type { Sandbox } from "../sandbox/sandbox";
import { HangDetector, HANG_REASON } from "../sandbox/hang-detector";

/** The CPU limit for type-checking or compiling one submission, about twenty times the typical cost. */
export const GATE_CPU_LIMIT_MS = 20_000;
/** The limit on the process's output. A compiled submission is about 100 kB. */
const OUTPUT_MAX_BYTES = 64 * 1_048_576;
const ERRORS_MAX = 16_384;

/** How the process ended: it printed a result, exceeded a limit, was stopped, crashed, or was killed from outside. */
export type ToolEnding =
  | { kind: "printed"; text: string }
  | { kind: "cpu" | "memory" | "output" | "stopped" }
  | { kind: "died" | "killed"; how: string };

type ToolKillReason = "cpu" | "memory" | "output" | "stopped" | "hung";

/** Retries run one at a time, since a tool that was slow under load may be fast alone. */
const retryQueue = pLimit(1);

/** One execution of a tool that reads student code, in a killable process. */
export class ToolExecution {
  private readonly group: ProcessGroup;
  private readonly timer: NodeJS.Timeout;
  private readonly chunks: Buffer[] = [];
  private bytes = 0;
  private readonly meter = new Meter();
  private readonly hangDetector = new HangDetector();
  /** Why we killed the process, if we did. */
  killReason: ToolKillReason | undefined;
  stderr = "";
  cpuMs = 0;
  readonly ended: Promise<ProcessEnd>;

  constructor(
    launch: Launch,
    private readonly cpuLimitMs: number,
  ) {
    this.group = new ProcessGroup(launch, ["ignore", "pipe", "pipe"]);
    if (this.group.isStarted) this.listen();
    this.timer = setInterval(() => this.checkLimits(), WATCH_INTERVAL_MS);
    this.ended = this.group.ended.finally(() => clearInterval(this.timer));
  }

  readOutput(): string {
    return Buffer.concat(this.chunks).toString("utf8");
  }

  end(killReason: ToolKillReason): void {
    this.killReason ??= killReason;
    this.group.kill();
  }

  private listen(): void {
    this.group.pipe<Readable>(1).on("data", (chunk: Buffer) => this.onOutput(chunk));
    this.group.pipe<Readable>(2).setEncoding("utf8");
    this.group.pipe<Readable>(2).on("data", (text: string) => {
      this.stderr = (this.stderr + text).slice(-ERRORS_MAX);
    });
  }

  private onOutput(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.bytes += chunk.length;
    if (this.bytes > OUTPUT_MAX_BYTES) this.end("output");
  }

  private checkLimits(): void {
    const usage = this.meter.sample(this.group.worker);
    this.cpuMs = usage.cpuMs;
    if (usage.cpuMs > this.cpuLimitMs) this.end("cpu");
    else if (usage.residentMb !== undefined && usage.residentMb > GATE_MEMORY_MB) this.end("memory");
    else if (this.hangDetector.isHung(usage.cpuMs)) this.end("hung");
  }
}

/** Waits for one of the kit's own tools to exit, and classifies the result. */
async function awaitEnding(attempt: ToolExecution): Promise<ToolEnding> {
  const end = await attempt.ended;
  const { killReason, stderr } = attempt;
  const text = attempt.readOutput();
  if (killReason === "hung") return { kind: "killed", how: HANG_REASON };
  if (killReason !== undefined) return { kind: killReason };
  if (end.code === 0 && text !== "") return { kind: "printed", text };
  if (/out of memory|heap limit/i.test(stderr)) return { kind: "memory" };
  // Our tools always print something on success. Empty output can mean that a build is replacing the tool right now.
  const how = stderr.trim() || (end.code === 0 ? "it printed nothing" : describeProcessEnd(end));
  return { kind: isFromOutside(end) ? "killed" : "died", how };
}

/**
 * Runs a command in a separate process. If it exceeds a limit or crashes, it is retried once, with no other retries
 * running.
 */
export class GateChild {
  private attempt: ToolExecution | undefined;
  private isStopped = false;
  readonly ended: Promise<ToolEnding>;

  constructor(
    command: ChildCommand,
    sandbox: Sandbox,
    private readonly cpuLimitMs = GATE_CPU_LIMIT_MS,
  ) {
    this.ended = this.run(command, sandbox);
  }

  stop(): void {
    this.isStopped = true;
    this.attempt?.end("stopped");
  }

  private async run(command: ChildCommand, sandbox: Sandbox): Promise<ToolEnding> {
    const first = await this.runOnce(command, sandbox);
    if (first.kind === "printed" || first.kind === "stopped") return first;
    return retryQueue(() => this.runOnce(command, sandbox));
  }

  private async runOnce(command: ChildCommand, sandbox: Sandbox): Promise<ToolEnding> {
    if (this.isStopped) return { kind: "stopped" };
    this.attempt = new ToolExecution(buildChildLaunch(command, sandbox), this.cpuLimitMs);
    return awaitEnding(this.attempt);
  }
}
