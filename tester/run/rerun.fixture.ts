/** Test helpers that repeat runs in different environments, which must not affect them. */
import { builtPath } from "../base/outputs";
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { firstDifference, Trace } from "../engine/trace/trace";
import { codeCacheOptions } from "./sandbox/launch";

/** The environment in which to execute the runs. */
export interface RunEnvironment {
  /** Extra environment variables. */
  environment?: Record<string, string>;
  /** The number of parallel child processes. */
  jobs?: number;
  /** The sandbox. Defaults to none. */
  sandbox?: "auto" | "process";
  /** Run in the command's own process instead of a child. */
  isInProcess?: boolean;
  /** The folder of a built kit. Defaults to this kit. */
  kit?: string;
}

/** A set of runs of one submission. */
export interface RunSet {
  /** The submission's folder. */
  impl: string;
  /** Test names, such as `2a/initial-election`. */
  scenarios: readonly string[];
  /** A range of seeds, such as `1..2`. */
  seeds: string;
}

/** The part of the `--json` output (docs/reference/json.md) that these tests need. */
interface ResultsJson {
  kit: { hash: string };
  scenarios: { runs: { token: string; traceHash: string }[] }[];
}

const PRINTED_MAX_BYTES = 64 * 1_048_576;

/** Runs a raftlab command that writes a file, and returns the file's contents regardless of the verdict. */
function runAndReadFile(
  option: string,
  args: readonly string[],
  { environment, kit }: RunEnvironment,
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "raftlab-"));
  const file = join(folder, "written");
  const root = kit ?? kitRoot();
  const settings = { cwd: kitRoot(), env: { ...process.env, ...environment }, maxBuffer: PRINTED_MAX_BYTES };
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [...codeCacheOptions(root), join(root, builtPath("cli.js")), ...args, option, file],
      settings,
      (_, stdout, stderr) => {
        try {
          resolve(readFileSync(file, "utf8"));
        } catch {
          reject(new Error(`raftlab ${args.join(" ")} wrote nothing:\n${stdout}${stderr}`));
        } finally {
          rmSync(folder, { recursive: true });
        }
      },
    );
  });
}

/** Returns the exact trace of one run. */
export function traceOf(impl: string, token: string, environment: RunEnvironment = {}): Promise<string> {
  const inProcess = environment.isInProcess ? ["--in-process"] : [];
  return runAndReadFile("--trace", ["replay", token, "--impl", impl, ...inProcess], environment);
}

/** The hashes of a set of runs. */
export interface Hashes {
  /** The built kit's hash. Runs of different kits may differ. */
  kit: string;
  /** Each run's trace hash, by token. */
  traces: Map<string, string>;
}

export async function hashesOf(runSet: RunSet, environment: RunEnvironment = {}): Promise<Hashes> {
  const { impl, scenarios, seeds } = runSet;
  const jobs = String(environment.jobs ?? 2);
  const sandbox = environment.sandbox ?? "none";
  const how = ["--jobs", jobs, "--sandbox", sandbox, "--keep-going", "--no-shrink"];
  const args = ["test", ...scenarios, "--impl", impl, "--seeds", seeds, ...how];
  const { kit, scenarios: ran } = JSON.parse(await runAndReadFile("--json", args, environment)) as ResultsJson;
  const runs = ran.flatMap((each) => each.runs);
  return { kit: kit.hash, traces: new Map(runs.map(({ token, traceHash }) => [token, traceHash])) };
}

/** Describes the first event in which two traces differ. Returns undefined if they match. */
export function differenceBetween(a: string, b: string): string | undefined {
  const difference = a === b ? undefined : firstDifference(Trace.parse(a), Trace.parse(b));
  return difference && `event ${difference.n} differs:\n  ${difference.a}\n  ${difference.b}`;
}

/** Runs `work` under load: one busy loop per idle core, at most two. */
export async function onBusyMachine<T>(work: () => Promise<T>): Promise<T> {
  const idleCores = Math.ceil(availableParallelism() - loadavg()[0]);
  const loops = Array.from({ length: Math.min(idleCores, 2) }, () =>
    spawn(process.execPath, ["-e", "for (;;);"], { stdio: "ignore" }),
  );
  try {
    return await work();
  } finally {
    for (const loop of loops) loop.kill("SIGKILL");
  }
}
