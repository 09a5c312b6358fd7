/** Test helper that kills a grading and finds the processes that it leaves behind. */
import { builtPath } from "../../../base/outputs";
import { spawn } from "node:child_process";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../../base/kit-root";
import { findStrictSandbox } from "../../../run/sandbox/self-test";
import { toyRaft } from "../../../run/toy.fixture";
import { badSubmission } from "../../../run/bad-submissions.fixture";

/** How a killed command exited. */
export interface KilledCommand {
  code: number | null;
  signal: NodeJS.Signals | null;
  /** The time from the signal to the exit. */
  tookMs: number;
}

/** Options for killing a command. */
interface KillOptions {
  happen?: () => void;
  env?: NodeJS.ProcessEnv;
}

/** How long the kernel on a busy machine may take to clean up killed processes. */
const GRACE_MS = 5_000;
const LOOK_EVERY_MS = 50;
/** Longer than any step takes unless it is stuck. */
const STUCK_MS = 20_000;
/** An unusual memory limit identifies the child processes of this grading. */
const MEMORY_MIN_MB = 700;
const MEMORY_SPREAD_MB = 250;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A small class in a temporary folder, graded with the best sandbox available. */
export class EndedGradings {
  readonly folder = mkdtempSync(join(tmpdir(), "ended-"));
  private readonly memoryMb = MEMORY_MIN_MB + (process.pid % MEMORY_SPREAD_MB);
  private readonly sandbox = "sandbox" in findStrictSandbox() ? "strict" : "process";

  /** @param withBombs adds programs that run until they are killed, which keeps the grading busy */
  constructor(withBombs: boolean) {
    for (const name of ["imports-fs", "log-flood"]) cpSync(badSubmission(name), this.pathOf(name), { recursive: true });
    if (!withBombs) return;
    this.add("endless", `// @ts-nocheck\n${toyRaft("for (;;);")}`);
    // A few lines that keep a compiler busy.
    this.add("nested", `${"{".repeat(3_000)}${"}".repeat(3_000)}\n`);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  args(out: string): string[] {
    const few = ["--labs", "2a/lone-server,2a/initial-election", "--seeds", "3", "--memory", String(this.memoryMb)];
    return ["grade", join(this.folder, "class"), "--out", join(this.folder, out), "--sandbox", this.sandbox, ...few];
  }

  /** Returns the arguments of a worker that grades like `args`, with `jobs` parallel jobs. */
  workerArgs(url: string, jobs: number): string[] {
    const kept = ["--memory", String(this.memoryMb), "--sandbox", this.sandbox];
    return ["worker", "--queue", url, "--jobs", String(jobs), ...kept];
  }

  /** Starts a command. After `afterMs`, calls `happen` and sends `signal`. */
  async end(
    signal: NodeJS.Signals,
    afterMs: number,
    args: string[],
    { happen, env }: KillOptions = {},
  ): Promise<KilledCommand> {
    const child = spawn(process.execPath, [join(kitRoot(), builtPath("cli.js")), ...args], {
      cwd: this.folder,
      env: { ...process.env, ...env },
      stdio: "ignore",
    });
    const ended = new Promise<Pick<KilledCommand, "code" | "signal">>((resolve) =>
      child.once("exit", (code, by) => resolve({ code, signal: by })),
    );
    await Promise.race([ended, pause(afterMs)]);
    const sentAtMs = performance.now();
    happen?.();
    child.kill(signal);
    const stuck = setTimeout(() => child.kill("SIGKILL"), STUCK_MS);
    const how = await ended;
    clearTimeout(stuck);
    return { ...how, tookMs: performance.now() - sentAtMs };
  }

  /** Returns the command lines of the processes that still exist after the grace period. */
  async leftovers(): Promise<string[]> {
    const untilMs = performance.now() + GRACE_MS;
    for (;;) {
      const found = readdirSync("/proc").flatMap((pid) => this.leftover(pid) ?? []);
      if (found.length === 0 || performance.now() > untilMs) return found;
      await pause(LOOK_EVERY_MS);
    }
  }

  private leftover(pid: string): string | undefined {
    if (!/^\d+$/.test(pid) || Number(pid) === process.pid) return undefined;
    try {
      const command = readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ");
      // A process without a command line is a zombie or a kernel thread.
      return command !== "" && this.isOurs(pid, command) ? `${pid} ${command.slice(0, 200)}` : undefined;
    } catch {
      return undefined; // It has exited, or belongs to another user.
    }
  }

  /**
   * Recognizes our processes by their command line, their working directory, or the submission mounted in their
   * sandbox.
   */
  private isOurs(pid: string, command: string): boolean {
    if (command.includes(this.folder) || command.includes(`--max-old-space-size=${Math.floor(this.memoryMb / 2)} `))
      return true;
    if (readlinkSync(`/proc/${pid}/cwd`).startsWith(this.folder)) return true;
    const mounts = readFileSync(`/proc/${pid}/mountinfo`, "utf8").split("\n");
    return mounts.some((mount) => mount.includes(" /submission ") && mount.includes(this.folder));
  }

  private pathOf(name: string): string {
    return join(this.folder, "class", name);
  }

  private add(name: string, text: string): void {
    mkdirSync(this.pathOf(name), { recursive: true });
    writeFileSync(join(this.pathOf(name), "raft.ts"), text);
  }
}
