/**
 * Helpers that run the kit's other commands in the kit's folder. Like the tools themselves, they return an exit code.
 */
import { spawnSync } from "node:child_process";
import { kitRoot } from "../../tester/base/kit-root";
import { builtPath, type OutputName } from "../../tester/base/outputs";
import { buildOutputs } from "../../tester/build/bundling";
import { EXIT } from "../../tester/run/outcome";

/** The folder for the tools' journals and results, relative to the kit's folder. */
export const RESULTS = ".raftlab/trust";

type Variables = Readonly<Record<string, string | undefined>>;

export function say(...lines: readonly string[]): void {
  process.stdout.write(`${lines.join("\n")}\n`);
}

export function run(program: string, args: readonly string[], variables: Variables = {}): number {
  const env = { ...process.env, ...variables };
  const { status, error } = spawnSync(program, args, { cwd: kitRoot(), env, stdio: "inherit" });
  if (error !== undefined) throw error;
  return status ?? EXIT.unknown;
}

export function raftlab(...args: readonly string[]): number {
  return run(process.execPath, [builtPath("cli.js"), ...args]);
}

/** Runs the kit's suites whose paths match `pattern`, including the long ones. */
export function runSuites(pattern: string, variables: Variables = {}): number {
  return run(process.execPath, ["node_modules/jest/bin/jest.js", pattern], { ...variables, LONG_TESTS: "1" });
}

export async function buildAndRun(name: OutputName, args: readonly string[], variables?: Variables): Promise<number> {
  await buildOutputs(kitRoot(), [name]);
  return run(process.execPath, [builtPath(name), ...args], variables);
}

/** Formats generated files that are checked in. */
export function format(...files: readonly string[]): number {
  return run(process.execPath, ["node_modules/oxfmt/bin/oxfmt", ...files]);
}

/**
 * Runs steps in order and returns the worst exit code. It continues after a failure, but not after an interrupt or an
 * error.
 */
export function inTurn<Step>(steps: readonly Step[], take: (step: Step) => number): number {
  let worst: number = EXIT.pass;
  for (const step of steps) {
    worst = Math.max(worst, take(step));
    if (worst > EXIT.fail) break;
  }
  return worst;
}
