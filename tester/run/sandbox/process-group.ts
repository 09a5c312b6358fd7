import {
  spawn,
  spawnSync,
  type ChildProcess,
  type SpawnSyncOptionsWithStringEncoding,
  type StdioOptions,
} from "node:child_process";
import type { Duplex, Readable } from "node:stream";
import { system } from "../../base/platform/system";
import { childrenOf } from "./usage";
import type { Launch } from "./launch";
import type { ProcessEnd } from "./process-end";

/** How long the pipes may stay open after the process exits. Draining them takes less time. */
const DRAIN_MS = 2_000;

/** The running groups, which are killed when this process exits. */
const running = new Set<ProcessGroup>();

function killAll(): void {
  for (const group of running) group.kill();
}

/**
 * A child process and everything that it starts. Every child that handles student code is started and killed through
 * this class. Each leads its own process group and session, so a signal reaches all members, even one that is just
 * being forked. (Killing only a sandbox during its setup would leave its child behind.)
 */
export class ProcessGroup {
  private readonly child: ChildProcess;
  private inner: number | undefined;
  /** Resolves when the group leader has exited and its output has been read. */
  readonly ended: Promise<ProcessEnd>;

  constructor(
    private readonly launch: Launch,
    stdio: StdioOptions,
  ) {
    const { command, args, env } = launch;
    // Windows has no process groups, and `detached` would open a console there.
    this.child = spawn(command, args, { env, stdio, detached: system.hasProcessGroups, windowsHide: true });
    if (running.size === 0) process.on("exit", killAll);
    running.add(this);
    this.ended = this.waitForEnd();
  }

  /** Whether the process started. A process that didn't start has no pipes. */
  get isStarted(): boolean {
    return this.child.pid !== undefined;
  }

  pipe<T extends Readable | Duplex>(fd: number): T {
    return this.child.stdio[fd] as unknown as T;
  }

  /** Collects the text that arrives on a pipe. Returns a function that gives its last `maxChars` characters so far. */
  collect(fd: number, maxChars = Infinity): () => string {
    let text = "";
    if (this.isStarted)
      this.pipe<Readable>(fd)
        .setEncoding("utf8")
        .on("data", (more: string) => (text = (text + more).slice(-maxChars)));
    return () => text;
  }

  /** The id of the process that does the work, if known. In a sandbox, that is the wrapper's child. */
  get worker(): number | undefined {
    const { pid } = this.child;
    if (!this.launch.isWrapped || pid === undefined) return pid;
    this.inner ??= childrenOf(pid)[0];
    return this.inner;
  }

  kill(): void {
    const { pid } = this.child;
    if (pid === undefined) return;
    if (system.hasProcessGroups) killGroup(pid);
    else this.child.kill("SIGKILL");
  }

  private waitForEnd(): Promise<ProcessEnd> {
    return new Promise((resolve) => {
      const done = (processEnd: ProcessEnd): void => {
        running.delete(this);
        if (running.size === 0) process.removeListener("exit", killAll);
        resolve(processEnd);
      };
      this.child.on("error", (error) => {
        if (!this.isStarted) done({ error: error.message });
      });
      // Kill any processes that outlive the leader, since they would keep the pipes open.
      this.child.on("exit", () => {
        this.kill();
        setTimeout(() => this.closePipes(), DRAIN_MS).unref();
      });
      // Unlike "exit", "close" fires only after all output has been read.
      this.child.on("close", (code, signal) => done({ code: code ?? undefined, signal: signal ?? undefined }));
    });
  }

  private closePipes(): void {
    for (const pipe of this.child.stdio) pipe?.destroy();
  }
}

/** Runs a process group synchronously, with a timeout. The result includes its standard error. */
export function runToEnd({ command, args, env }: Launch, limitMs: number): ProcessEnd & { stderrText: string } {
  const options: SpawnSyncOptionsWithStringEncoding & { detached: boolean } = {
    env,
    stdio: ["ignore", "ignore", "pipe"],
    encoding: "utf8",
    windowsHide: true,
    timeout: limitMs,
    killSignal: "SIGKILL",
    detached: system.hasProcessGroups,
  };
  const { pid, status, signal, stderr, error } = spawnSync(command, args, options);
  if (pid > 0 && options.detached) killGroup(pid);
  return { code: status ?? undefined, signal: signal ?? undefined, error: error?.message, stderrText: stderr ?? "" };
}

function killGroup(leader: number): void {
  try {
    process.kill(-leader, "SIGKILL");
  } catch {
    // The whole group has already exited.
  }
}
