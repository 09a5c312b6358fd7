/** Test helper that runs a command of the built kit and captures its output. */
import { builtPath } from "../base/outputs";
import { spawn } from "node:child_process";
import { join } from "node:path";
import { codeCacheOptions } from "../run/sandbox/launch";
import { kitRoot } from "../base/kit-root";
import { LATE_OPTIMIZATION } from "../base/platform/optimize-late";

/** V8's background threads only cost CPU time while other suites keep all cores busy. */
export const V8_OPTIONS = [...LATE_OPTIMIZATION, "--single-threaded-gc", "--min-semi-space-size=16"];

/** The output and exit code of a command. */
export interface Printed {
  stdout: string;
  stderr: string;
  code: number | null;
}

interface CommandOptions {
  cwd?: string;
  env?: NodeJS.ProcessEnv;
  when?: string | undefined;
  whenError?: string;
  signal?: NodeJS.Signals;
}

/**
 * Runs `node ARGS` in the kit's folder, without colors. Sends `signal` when `when` first appears on standard output, or
 * `whenError` on standard error.
 */
export function runNode(
  args: readonly string[],
  { cwd = kitRoot(), env = {}, when, whenError, signal = "SIGINT" }: CommandOptions = {},
): Promise<Printed> {
  return new Promise((resolve, reject) => {
    const bare = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined, CI: undefined, ...env };
    const child = spawn(process.execPath, [...V8_OPTIONS, ...args], {
      cwd,
      env: bare,
      stdio: ["ignore", "pipe", "pipe"],
    });
    let stdout = "";
    let stderr = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      const isNew = when !== undefined && !stdout.includes(when) && (stdout + text).includes(when);
      stdout += text;
      if (isNew) child.kill(signal);
    });
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      stderr += text;
      if (whenError !== undefined && stderr.includes(whenError)) child.kill(signal);
    });
    child.on("error", reject);
    child.on("close", (code) => resolve({ stdout, stderr, code }));
  });
}

/** Runs `raftlab ARGS`. */
export function raftlab(args: readonly string[], options?: Parameters<typeof runNode>[1]): Promise<Printed> {
  return runNode([...codeCacheOptions(kitRoot()), join(kitRoot(), builtPath("cli.js")), ...args], options);
}

/** Starts a command and kills it after `ms`. Returns true if it exited before that. */
export function killedAfter(ms: number, args: readonly string[]): Promise<boolean> {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [builtPath("cli.js"), ...args], { cwd: kitRoot(), stdio: "ignore" });
    const timer = setTimeout(() => child.kill("SIGKILL"), ms);
    child.on("close", (_, signal) => {
      clearTimeout(timer);
      resolve(signal === null);
    });
  });
}
