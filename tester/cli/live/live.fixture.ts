/** Test helpers that start live clusters and find leftover processes. */
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { builtPath } from "../../base/outputs";
import { kitRoot } from "../../base/kit-root";
import { cachedStart } from "../../run/sandbox/launch";

export const folder = mkdtempSync(join(tmpdir(), "live-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
export const REFERENCE = "solutions-private/reference";

const LISTEN = "require('net').createServer().listen(0, '127.0.0.1', function () { this.close(); })";
const canListen = spawnSync(process.execPath, ["-e", LISTEN]).status === 0;
/** Defines a test that is skipped if the machine can't bind a port. */
export const live = (name: string, body: () => Promise<void>): void =>
  canListen ? test(name, body) : test.skip(`${name} (skipped: no port can be bound here)`, body);

/** Returns the ids of the processes whose command line contains the test folder. */
export function processes(): string[] {
  return readdirSync("/proc").filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(folder);
    } catch {
      return false; // The process has exited.
    }
  });
}

/** Waits up to 30 s for the processes to exit, and returns those that remain. */
export async function untilNone(): Promise<string[]> {
  for (let tries = 0; tries < 600 && processes().length > 0; tries++) await new Promise((done) => setTimeout(done, 50));
  return processes();
}

/** A running cluster, and the address of its service. */
export class Running {
  readonly data: string;
  printed = "";
  private readonly child;
  readonly ended: Promise<number | null>;

  constructor(name: string, more: readonly string[] = [], what = ["live", "--impl", REFERENCE, "--port", "0"]) {
    this.data = join(folder, name);
    const args = [...what, "--data", this.data, ...more];
    this.child = spawn(process.execPath, [...cachedStart(kitRoot()), builtPath("cli.js"), ...args], {
      cwd: kitRoot(),
      env: { ...process.env, RAFTLAB_SECRET: "known to all machines" },
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const pipe of [this.child.stdout, this.child.stderr])
      pipe.setEncoding("utf8").on("data", (text: string) => (this.printed += text));
    this.ended = new Promise((resolve) => this.child.on("close", resolve));
  }

  async until(pattern: RegExp): Promise<RegExpExecArray> {
    for (let tries = 0; tries < 2_400; tries++) {
      const found = pattern.exec(this.printed);
      if (found !== null) return found;
      await new Promise((done) => setTimeout(done, 50));
    }
    throw new Error(`the cluster never printed ${String(pattern)}. Its output: ${this.printed}`);
  }

  async fetch(path: string, options?: RequestInit): Promise<string> {
    const [, port] = await this.until(/localhost:(\d+)/);
    return (await fetch(`http://localhost:${port}${path}`, options)).text();
  }

  signal(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }
}
