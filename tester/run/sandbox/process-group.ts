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

/** How long pipes may stay open once the process is gone, ms: what is still in them takes less. */
const DRAIN_MS = 2_000;

/** Those that run: whatever ends this process ends them too. */
const running = new Set<ProcessGroup>();

function killAll(): void {
  for (const group of running) group.kill();
}

/**
 * A process of ours and all that it starts. Every child of the kit's that handles student text is started here and ended
 * here, as a whole: it leads a group of its own, in a session of its own, and a signal to a group misses nobody, not even
 * a process that is just being made. (A sandbox that is killed alone while it sets itself up leaves its child behind.)
 */
export class ProcessGroup {
  private readonly child: ChildProcess;
  private inner: number | undefined;
  /** Settles when the leader is gone and what it printed has been read. */
  readonly ended: Promise<ProcessEnd>;

  constructor(
    private readonly launch: Launch,
    stdio: StdioOptions,
  ) {
    const { command, args, env } = launch;
    // On Windows there are no groups, and "detached" would open a console.
    this.child = spawn(command, args, { env, stdio, detached: system.hasProcessGroups, windowsHide: true });
    if (running.size === 0) process.on("exit", killAll);
    running.add(this);
    this.ended = this.end();
  }

  /** Whether it could be started: only then are there pipes. */
  get isStarted(): boolean {
    return this.child.pid !== undefined;
  }

  /** One of its pipes, by its number. */
  pipe<T extends Readable | Duplex>(fd: number): T {
    return this.child.stdio[fd] as unknown as T;
  }

  /** The process that does the work, where it is known: a sandbox's own comes before it. */
  get worker(): number | undefined {
    const { pid } = this.child;
    if (!this.launch.isWrapped || pid === undefined) return pid;
    this.inner ??= childrenOf(pid)[0];
    return this.inner;
  }

  /** Ends all of it, at once. */
  kill(): void {
    const { pid } = this.child;
    if (pid === undefined) return;
    if (system.hasProcessGroups) killGroup(pid);
    else this.child.kill("SIGKILL");
  }

  private end(): Promise<ProcessEnd> {
    return new Promise((resolve) => {
      const done = (end: ProcessEnd): void => {
        running.delete(this);
        if (running.size === 0) process.removeListener("exit", killAll);
        resolve(end);
      };
      this.child.on("error", (error) => {
        if (!this.isStarted) done({ error: error.message });
      });
      // What outlives its leader has no business any more, and would keep the pipes open.
      this.child.on("exit", () => {
        this.kill();
        setTimeout(() => this.closePipes(), DRAIN_MS).unref();
      });
      // "close" and not "exit": what it printed last is read by then.
      this.child.on("close", (code, signal) => done({ code: code ?? undefined, signal: signal ?? undefined }));
    });
  }

  private closePipes(): void {
    for (const pipe of this.child.stdio) pipe?.destroy();
  }
}

/** The same for a program that is waited for, at most so long. @returns `said`: what it printed on standard error */
export function runToEnd({ command, args, env }: Launch, limitMs: number): ProcessEnd & { said: string } {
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
  return { code: status ?? undefined, signal: signal ?? undefined, error: error?.message, said: stderr ?? "" };
}

function killGroup(leader: number): void {
  try {
    process.kill(-leader, "SIGKILL");
  } catch {
    // All of them are gone.
  }
}
