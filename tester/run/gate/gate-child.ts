/**
 * Runs a compiler or type checker on a student's code in a child process, and kills it if it exceeds the limits on CPU
 * time, memory or output. These tools form the "gate" that a submission must pass before it may run.
 */
import type { Readable } from "node:stream";
import { WATCH_INTERVAL_MS } from "../limits";
import { Meter, HANG_REASON } from "../sandbox/meter";
import { GATE_MEMORY_MB } from "../sandbox/child-command";
import type { Launch } from "../sandbox/launch";
import { describeProcessEnd, isFromOutside, type ProcessEnd } from "../sandbox/process-end";
import { ProcessGroup } from "../sandbox/process-group";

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

/** One execution of a tool that reads student code, in a killable process. */
export class ToolExecution {
  private readonly group: ProcessGroup;
  private readonly timer: NodeJS.Timeout;
  private readonly chunks: Buffer[] = [];
  private bytes = 0;
  private readonly meter = new Meter();
  /** Why we killed the process, if we did. */
  killReason: ToolKillReason | undefined;
  readonly stderr: () => string;
  cpuMs = 0;
  readonly ended: Promise<ProcessEnd>;

  constructor(
    launch: Launch,
    private readonly cpuLimitMs = GATE_CPU_LIMIT_MS,
  ) {
    this.group = new ProcessGroup(launch, ["ignore", "pipe", "pipe"]);
    this.stderr = this.group.collect(2, ERRORS_MAX);
    if (this.group.isStarted) this.group.pipe<Readable>(1).on("data", (chunk: Buffer) => this.onOutput(chunk));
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

  private onOutput(chunk: Buffer): void {
    this.chunks.push(chunk);
    this.bytes += chunk.length;
    if (this.bytes > OUTPUT_MAX_BYTES) this.end("output");
  }

  private checkLimits(): void {
    const { cpuMs, residentMb, isHung } = this.meter.sample(this.group.worker);
    this.cpuMs = cpuMs;
    if (cpuMs > this.cpuLimitMs) this.end("cpu");
    else if (residentMb > GATE_MEMORY_MB) this.end("memory");
    else if (isHung) this.end("hung");
  }
}

/** Waits for one of the kit's own tools to exit, and classifies the result. */
export async function awaitEnding(attempt: ToolExecution): Promise<ToolEnding> {
  const end = await attempt.ended;
  const { killReason } = attempt;
  const stderr = attempt.stderr();
  const text = attempt.readOutput();
  if (killReason === "hung") return { kind: "killed", how: HANG_REASON };
  if (killReason !== undefined) return { kind: killReason };
  if (end.code === 0 && text !== "") return { kind: "printed", text };
  if (/out of memory|heap limit/i.test(stderr)) return { kind: "memory" };
  // Our tools always print something on success. Empty output can mean that a build is replacing the tool right now.
  const how = stderr.trim() || (end.code === 0 ? "it printed nothing" : describeProcessEnd(end));
  return { kind: isFromOutside(end) ? "killed" : "died", how };
}
