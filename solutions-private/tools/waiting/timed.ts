/** Runs a command and times its output. */
import { spawn, type ChildProcessByStdio } from "node:child_process";
import { cpus } from "node:os";
import type { Readable } from "node:stream";
import { builtPath } from "../../../tester/base/outputs";

/** Environment variables that the timed command must not inherit from the make process that started the benchmark. */
const NOT_INHERITED =
  /^(MAKE.*|MFLAGS|SEEDS?|TEST|BEYOND|IMPL|PROTOCOL|FIRST|ALL|SHRINK|VERBOSE|JOBS|BASE|RAFTLAB_SALT|npm_(?!config_).*)$/;

/**
 * Returns the whole machine's CPU time in seconds. Measuring only the command would miss the child processes that it
 * kills.
 */
function busyS(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0) / 1_000;
}

export function raftlab(...args: string[]): string[] {
  return [process.execPath, builtPath("cli.js"), ...args];
}

/** A timed command, including its child processes. Its output goes to a pipe. */
export class Timed {
  private readonly child: ChildProcessByStdio<null, Readable, Readable>;
  private readonly ended: Promise<void>;
  private readonly sinceMs = performance.now();
  private readonly busyAtFirstS = busyS();
  private heard = (): void => undefined;
  /** Standard output and standard error, interleaved. */
  text = "";

  constructor([program, ...args]: readonly string[], cwd: string) {
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !NOT_INHERITED.test(name)));
    this.child = spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"], detached: true });
    for (const output of [this.child.stdout, this.child.stderr])
      output.setEncoding("utf8").on("data", (part: string) => {
        this.text += part;
        this.heard();
      });
    const kill = (): void => this.kill();
    process.once("exit", kill);
    this.ended = new Promise<void>((resolve, reject) => this.child.on("close", () => resolve()).on("error", reject));
    void this.ended.catch(() => undefined).then(() => process.off("exit", kill));
  }

  /** Null unless the command has exited on its own. */
  get exitCode(): number | null {
    return this.child.exitCode;
  }

  /** Returns the whole machine's CPU time since the command started. */
  cpuS(): number {
    return busyS() - this.busyAtFirstS;
  }

  /** Returns the seconds until the output matches, or until the command exits if it never does. */
  async until(pattern?: RegExp): Promise<number> {
    const printed = new Promise<void>(
      (resolve) =>
        (this.heard = () => {
          if (pattern?.test(this.text)) resolve();
        }),
    );
    this.heard();
    await Promise.race([printed, this.ended]);
    return (performance.now() - this.sinceMs) / 1_000;
  }

  async stop(): Promise<void> {
    this.kill();
    await this.ended;
  }

  private kill(): void {
    try {
      process.kill(-this.child.pid!, "SIGKILL");
    } catch {
      // The command has already exited.
    }
  }
}

/** Runs a command until it exits. @throws Error if its output doesn't match `expected` */
export async function finished(
  command: readonly string[],
  cwd: string,
  expected = /^/,
): Promise<{ s: number; cpuS: number; text: string }> {
  const timed = new Timed(command, cwd);
  const s = await timed.until();
  if (!expected.test(timed.text)) throw new Error(`${command.join(" ")} printed in ${cwd}:\n${timed.text}`);
  return { s, cpuS: timed.cpuS(), text: timed.text };
}
