/** A handle to one process of a live cluster. It starts the process, and pauses, resumes or kills it by PID. */
import { mkdirSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { system } from "../base/platform/system";
import { limitsOf, MEMORY_LIMIT_MB } from "../run/limits";
import { describeProcessEnd, type ProcessEnd } from "../run/sandbox/process-end";
import { buildChildLaunch } from "../run/sandbox/launch";
import { runCommand } from "../run/sandbox/child-command";
import { ProcessGroup } from "../run/sandbox/process-group";
import { SECRET, type ToNode } from "./node-messages";
import { sendJson } from "./sockets";

/** The number of characters retained from the end of a process's standard error. */
const STDERR_TAIL_MAX = 4_096;

export interface JoinOptions {
  data: string;
  port: number;
  secret: string;
  originUs: number;
  disk: DiskKind;
}

/** A `lossy` disk simulates a power failure: a kill loses everything that wasn't synced. */
export type DiskKind = "real" | "lossy";

/** A server's process, on this machine or another one. */
export interface ServerProcess {
  readonly pid: number | undefined;
  /** Resolves with a description of the exit, once the process has exited and all its messages have arrived. */
  readonly gone: Promise<string>;
  write(message: ToNode): void;
  kill(): void;
  pause(): void;
  resume(): void;
}

/**
 * Returns the command for node/child.ts. The default memory limit is twice a server's, since the child may read a whole
 * run.
 */
export function childLaunch(args: string[], memoryMb = 2 * MEMORY_LIMIT_MB): ReturnType<typeof buildChildLaunch> {
  const command = runCommand(kitRoot(), args, limitsOf(memoryMb));
  // The process writes to its own folder, so it can't be sandboxed.
  return buildChildLaunch({ ...command, script: "live-child.js" }, { kind: "none" });
}

export class LiveProcess implements ServerProcess {
  private readonly group: ProcessGroup;
  private socket: Socket | undefined;
  private readonly stderr: () => string;
  private readonly joining = Promise.withResolvers<void>();
  /** Resolves when the process has connected to the switchboard. */
  readonly joined = this.joining.promise;
  readonly gone: Promise<string>;

  constructor(name: string, launchId: string, { data, port, secret, originUs, disk }: JoinOptions) {
    mkdirSync(join(data, name), { recursive: true });
    const args = ["serve", data, name, launchId, String(port), String(originUs), disk];
    const launch = childLaunch(args, MEMORY_LIMIT_MB);
    // Pass the secret in the environment, because any user on this machine can read a command line.
    launch.env[SECRET] = secret;
    this.group = new ProcessGroup(launch, ["ignore", "ignore", "pipe"]);
    this.stderr = this.group.collect(2, STDERR_TAIL_MAX);
    this.gone = this.group.ended.then((end) => this.describeExit(end));
  }

  get pid(): number | undefined {
    return this.group.worker;
  }

  join(socket: Socket): void {
    this.socket = socket;
    this.joining.resolve();
  }

  write(message: ToNode): void {
    if (this.socket !== undefined) sendJson(this.socket, message);
  }

  /** Sends SIGKILL, so the process can't clean up. */
  kill(): void {
    this.group.kill();
  }

  /** Sends SIGSTOP. On a system without that signal, it asks the process to queue its events instead. */
  pause(): void {
    if (!system.canStopProcesses) this.write({ kind: "pause" });
    else if (this.pid !== undefined) process.kill(this.pid, "SIGSTOP");
  }

  resume(): void {
    if (!system.canStopProcesses) this.write({ kind: "resume" });
    else if (this.pid !== undefined) process.kill(this.pid, "SIGCONT");
  }

  private async describeExit(end: ProcessEnd): Promise<string> {
    const { socket } = this;
    if (socket !== undefined && !socket.destroyed) await new Promise((resolve) => socket.once("close", resolve));
    const stderrText = this.stderr().trim();
    return stderrText === "" ? describeProcessEnd(end) : `${describeProcessEnd(end)}: ${stderrText}`;
  }
}
