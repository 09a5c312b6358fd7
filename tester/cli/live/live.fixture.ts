/** Test helpers that start live clusters and find leftover processes. */
import { spawn, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { builtPath } from "../../base/outputs";
import { kitRoot } from "../../base/kit-root";
import { codeCacheOptions } from "../../run/sandbox/launch";
import { testIf } from "../../dev/skip.fixture";

export const folder = mkdtempSync(join(tmpdir(), "live-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
export const REFERENCE = "solutions-private/reference";

const LISTEN = "require('net').createServer().listen(0, '127.0.0.1', function () { this.close(); })";
const canListen = spawnSync(process.execPath, ["-e", LISTEN]).status === 0;
/** Defines a test that is skipped if the machine can't bind a port. */
export const live = testIf(canListen, "no port can be bound here");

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

/**
 * Repeats `attempt` until it returns an accepted value. A busy machine only delays this, and jest's timeout detects a
 * hang.
 */
export async function eventually<T>(attempt: () => T | Promise<T>, accepts: (value: T) => boolean): Promise<T> {
  for (;;) {
    const value = await attempt();
    if (accepts(value)) return value;
    await sleep(20);
  }
}

export async function untilNoProcess(): Promise<void> {
  await eventually(processes, (left) => left.length === 0);
}

/** Matches the replies with which the service says that an operation hasn't finished yet. */
export const PENDING = /^(The request timed out|No leader has committed)/;

/** A running cluster, and the address of its service. */
export class StartedCluster {
  readonly data: string;
  printed = "";
  /** The number of HTTP requests so far, including retries. */
  requests = 0;
  private hasEnded = false;
  private readonly child;
  readonly ended: Promise<number | null>;

  constructor(name: string, more: readonly string[] = [], what = ["live", "--impl", REFERENCE, "--port", "0"]) {
    this.data = join(folder, name);
    const args = [...what, "--data", this.data, ...more];
    this.child = spawn(process.execPath, [...codeCacheOptions(kitRoot()), builtPath("cli.js"), ...args], {
      cwd: kitRoot(),
      env: { ...process.env, RAFTLAB_SECRET: "known to all machines" },
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const pipe of [this.child.stdout, this.child.stderr])
      pipe.setEncoding("utf8").on("data", (text: string) => (this.printed += text));
    this.child.on("close", () => (this.hasEnded = true));
    this.ended = new Promise((resolve) => this.child.on("close", resolve));
  }

  /** Waits until the output matches. Fails if the cluster exits first. */
  async until(pattern: RegExp): Promise<RegExpExecArray> {
    const found = await eventually(
      () => pattern.exec(this.printed),
      (match) => match !== null || this.hasEnded,
    );
    if (found !== null) return found;
    throw new Error(`the cluster never printed ${String(pattern)}. Its output: ${this.printed}`);
  }

  async fetch(path: string, options?: RequestInit): Promise<string> {
    const [, port] = await this.until(/localhost:(\d+)/);
    this.requests++;
    return (await fetch(`http://localhost:${port}${path}`, options)).text();
  }

  /** Repeats a request until the service has finished it. */
  retry(path: string, options?: RequestInit): Promise<string> {
    return eventually(
      () => this.fetch(path, options),
      (reply) => !PENDING.test(reply),
    );
  }

  /** Writes once. If the request times out, its clerk keeps trying, so this waits until the value appears. */
  async write(op: "put" | "append", key: string, body: string): Promise<void> {
    const [method, path] = op === "put" ? ["PUT", `/kv/${key}`] : ["POST", `/kv/${key}/append`];
    const reply = await this.fetch(path, { method, body });
    if (PENDING.test(reply))
      await eventually(
        () => this.retry(`/kv/${key}`),
        (value) => value.endsWith(body),
      );
    else expect(reply).toBe("ok\n");
  }

  signal(signal: NodeJS.Signals): void {
    this.child.kill(signal);
  }
}
