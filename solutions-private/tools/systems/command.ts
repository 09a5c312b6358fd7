/** Runs a command of the built kit with the same Node as this process, or a line in the system's shell. */
import { spawn, type ChildProcess, type SpawnOptions } from "node:child_process";
import { join } from "node:path";
import { builtPath } from "../../../tester/base/outputs";
import { kitRoot } from "../../../tester/base/kit-root";

const TIMEOUT_MS = 180_000;
const POLL_MS = 100;

export class Command {
  /** Standard output and standard error, interleaved. */
  printed = "";
  private readonly child: ChildProcess;
  private readonly ended: Promise<number | null>;
  private hasEnded = false;

  /** @param options `env` has only the variables to add */
  constructor(program: string, args: readonly string[], options: SpawnOptions = {}) {
    const env = { ...process.env, NO_COLOR: "1", ...options.env };
    this.child = spawn(program, args, { cwd: kitRoot(), ...options, env, stdio: ["ignore", "pipe", "pipe"] });
    for (const pipe of [this.child.stdout!, this.child.stderr!])
      pipe.setEncoding("utf8").on("data", (text: string) => (this.printed += text));
    this.ended = new Promise((resolve) => this.child.on("close", resolve));
    void this.ended.then(() => (this.hasEnded = true));
  }

  /** Waits for the command to exit, and returns its output. @throws Error if the exit code isn't `code` */
  async ends(code = 0): Promise<string> {
    const got = await this.ended;
    if (got !== code) throw new Error(`Expected exit code ${code}, but got ${got}. Output:\n${this.printed}`);
    return this.printed;
  }

  /** Waits until the output matches. @throws Error if the command exits or times out first */
  async prints(pattern: RegExp): Promise<RegExpExecArray> {
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const found = pattern.exec(this.printed);
      if (found !== null) return found;
      if (this.hasEnded || waitedMs > TIMEOUT_MS)
        throw new Error(`The command didn't print ${pattern}. Output:\n${this.printed}`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }

  async stop(): Promise<void> {
    this.child.kill();
    await this.ended;
  }
}

export function raftlab(...args: string[]): Command {
  return new Command(process.execPath, [join(kitRoot(), builtPath("cli.js")), ...args]);
}

/** On Windows, the shell is cmd.exe, so `npm` is npm.cmd. */
export function shell(cwd: string, line: string, env: NodeJS.ProcessEnv = {}): Command {
  return new Command(line, [], { cwd, env, shell: true });
}
