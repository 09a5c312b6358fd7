import { buildOutputs } from "../../build/bundling";
import { builtPath, OUTPUTS, type OutputName } from "../../base/outputs";
import { fork } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { EXIT } from "../../run/outcome";
import { UsageError } from "../../base/usage-error";

/** The raw command-line options of `raftlab mutants`. */
export interface MutantsOptions {
  /** The protocol whose bank to run. Defaults to the protocol of `lab`, or Raft. */
  protocol?: string;
  /** Run the bank of the elective lab parts. */
  elective?: boolean;
  lab?: string;
  scenario?: string;
  classic?: boolean;
  tier: string;
  seeds?: string;
  base: string;
  jobs?: string;
  until?: string;
  /** The file with an earlier results matrix. For each mutant, the tests that caught it before run first. */
  startWith?: string;
  without?: string;
  canaries?: boolean;
  /** Skip the mutants that no test is required to catch. */
  owed?: boolean;
  /** `true` runs only variants, and `false` only mutants. */
  variants?: boolean;
  /** Run the reference in other coding styles instead of mutants and variants: all styles, or a comma-separated list. */
  styles?: string | true;
  /** Measure the points that fake Rafts would earn, instead of running mutants and variants. */
  fakes?: boolean;
  fresh?: boolean;
  json?: string;
  html?: string;
  /** An earlier results matrix to compare with. */
  against?: string;
  /** The output file for a table of each test's points and the mutants that only it catches. */
  weights?: string;
  write?: string;
  types?: boolean;
  /** Measure the accuracy of the diagnosis. A string value is ignored. */
  diagnose?: string | true;
  /** With `diagnose`: the number of runs of correct programs to check. */
  listen?: string;
  /** With `diagnose`: the Markdown file to write. */
  writePage?: string;
  /** With `diagnose`: the number of failing mutants per correct program. */
  sample?: string;
  /** Run and diagnose the submissions in this folder instead of the bank. */
  diagnoseFolder?: string;
}

/** The only message sent to the process that runs the bank. */
export interface MutantsRequest {
  names: readonly string[];
  options: MutantsOptions;
}

/**
 * Runs `raftlab mutants` and returns the exit code. The bank runs in a separate process, because tester/ must not depend on
 * solutions-private/.
 */
export function mutants(names: readonly string[], options: MutantsOptions): Promise<number> {
  return runBank("bank.js", { names, options } satisfies MutantsRequest);
}

/** Builds a program from solutions-private/, runs it, and sends it `request`. Returns its exit code. */
export async function runBank(program: OutputName, request: object): Promise<number> {
  if (!existsSync(join(kitRoot(), OUTPUTS[program].entry))) {
    throw new UsageError("This command needs solutions-private/. Run it in a clone of raftlab's repository.");
  }
  await buildOutputs(kitRoot(), [program]);
  // The child is detached so that it gets Ctrl-C only once, forwarded by this process. It exits by itself if we are killed.
  const child = fork(join(kitRoot(), builtPath(program)), { detached: true });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => child.kill(signal));
  child.send(request);
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", (code) => resolve(code ?? EXIT.unknown));
  });
}
