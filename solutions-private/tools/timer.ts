/** Times runs and commands for the benchmarks. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpus } from "node:os";
import { builtPath } from "../../tester/base/outputs";
import type { Scenario } from "../../tester/course/scenario";
import type { LoadedProgram } from "../../tester/engine/runtime/realm";
import { medianOf } from "../../tester/base/median";
import type { RunOutcome } from "../../tester/run/outcome";
import { runOnce } from "../../tester/run/run-once";

/** Returns a function that reads the wall time since this call, in ms. */
export function startTimer(): () => number {
  const startMs = performance.now();
  return () => performance.now() - startMs;
}

type Spread = Record<"min" | "median" | "max" | "count", number>;

export function spreadOf<T>(items: readonly T[], measure: (item: T) => number): Spread {
  const values = items.map(measure);
  return { min: Math.min(...values), median: medianOf(values)!, max: Math.max(...values), count: values.length };
}

export type TimedRun = RunOutcome & { wallMs: number };

/** Runs the seeds from 1 to `count` in this process, without audits or search. */
export async function timeRuns(program: LoadedProgram, test: Scenario, count: number): Promise<TimedRun[]> {
  const runs: TimedRun[] = [];
  for (let seed = 1; seed <= count; seed++) {
    const elapsedMs = startTimer();
    const { outcome } = await runOnce(program, test, seed, "");
    runs.push({ ...outcome, wallMs: elapsedMs() });
  }
  return runs;
}

/** Environment variables that the timed command must not inherit from the make process that started the benchmark. */
const NOT_INHERITED =
  /^(MAKE.*|MFLAGS|SEEDS?|TEST|BEYOND|IMPL|PROTOCOL|FIRST|ALL|SHRINK|VERBOSE|JOBS|BASE|ARGS|RAFTLAB_SALT|npm_(?!config_).*)$/;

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

export interface TimedCommand {
  /** The wall time, and the whole machine's CPU time, in seconds. */
  s: number;
  cpuS: number;
  /** The seconds until the output matched the pattern, if it did. */
  matchedS: number | undefined;
  /** Returns the seconds until the output matched another pattern, if it did. */
  secondsUntil(pattern: RegExp): number | undefined;
  /** Standard output and standard error, interleaved. */
  text: string;
  exitCode: number | null;
}

/**
 * Runs a command with its output piped. If this process exits first, it kills the command and its children.
 *
 * @param use uses a server, once its output has matched the pattern. The server then gets a Ctrl-C.
 */
export async function timeCommand(
  [program, ...args]: readonly string[],
  cwd: string,
  pattern?: RegExp,
  use?: (text: string) => Promise<void>,
): Promise<TimedCommand> {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !NOT_INHERITED.test(name)));
  const busyAtFirstS = busyS();
  const elapsedMs = startTimer();
  const child = spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"], detached: true });
  let text = "";
  let matchedS: number | undefined;
  const arrivals: { length: number; s: number }[] = [];
  for (const output of [child.stdout, child.stderr])
    output.setEncoding("utf8").on("data", (part: string) => {
      text += part;
      arrivals.push({ length: text.length, s: elapsedMs() / 1_000 });
      if (matchedS !== undefined || !pattern?.test(text)) return;
      matchedS = elapsedMs() / 1_000;
      void use?.(text)
        .catch((error: unknown) => (text += `\n${String(error)}`))
        .then(() => killGroup(child.pid!, "SIGINT"));
    });
  const kill = (): void => killGroup(child.pid!);
  process.once("exit", kill);
  await once(child, "close").finally(() => process.off("exit", kill));
  const secondsUntil = (other: RegExp) => arrivals.find(({ length }) => other.test(text.slice(0, length)))?.s;
  const times = { s: elapsedMs() / 1_000, cpuS: busyS() - busyAtFirstS, matchedS, secondsUntil };
  return { ...times, text, exitCode: child.exitCode };
}

function killGroup(pid: number, signal = "SIGKILL"): void {
  try {
    process.kill(-pid, signal);
  } catch {
    // The command has already exited.
  }
}

/** Times a command. @throws Error if its output doesn't match `expected` */
export async function finished(command: readonly string[], cwd: string, expected = /^/): Promise<TimedCommand> {
  const timed = await timeCommand(command, cwd);
  if (!expected.test(timed.text)) throw new Error(`${command.join(" ")} printed in ${cwd}:\n${timed.text}`);
  return timed;
}
