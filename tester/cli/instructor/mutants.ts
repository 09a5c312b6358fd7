/**
 * `raftlab mutants`: measures how good the tests are, by running them on the bank: a collection of buggy programs
 * (mutants), which must fail, and correct ones (variants), which must pass.
 */
import { once } from "node:events";
import { buildOutputs } from "../../build/bundling";
import { kitRoot } from "../../base/kit-root";
import { OUTPUTS, type OutputName } from "../../base/outputs";
import { UsageError } from "../../base/usage-error";
import { fork } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { builtFilePath } from "../../run/kit-identity";
import { EXIT } from "../../run/outcome";

export interface MutantsOptions {
  /** The protocol whose bank to run. Defaults to the protocol of `lab`, or Raft. */
  protocol?: string;
  elective?: boolean;
  lab?: string;
  scenario?: string;
  classic?: boolean;
  tier: string;
  seeds?: string;
  base: string;
  jobs?: string;
  until?: string;
  startWith?: string;
  without?: string;
  canaries?: boolean;
  /** Skips the mutants that are indistinguishable from correct programs. */
  owed?: boolean;
  /** `true` runs only variants, and `false` only mutants. */
  variants?: boolean;
  styles?: string | true;
  fakes?: boolean;
  fresh?: boolean;
  json?: string;
  html?: string;
  against?: string;
  weights?: string;
  write?: string;
  types?: boolean;
  /**
   * Checks the explanations of failures. With `json`, a value selects the bank's programs: `frozen`, `bank` or `all`.
   */
  diagnose?: string | true;
  /** With `diagnose`: how many passing runs of correct programs to check. */
  listen?: string;
  writePage?: string;
  sample?: string;
  diagnoseFolder?: string;
}

/** The only message sent to the process that runs the bank. */
export interface MutantsRequest {
  names: readonly string[];
  options: MutantsOptions;
}

/**
 * Runs `raftlab mutants` and returns the exit code. The bank runs in a separate process, because tester/ must not
 * depend on solutions-private/.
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
  // The child is detached so that it gets Ctrl-C only once, forwarded by this process. It exits by itself if we are
  // killed.
  const child = fork(builtFilePath(program), { detached: true });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => child.kill(signal));
  child.send(request);
  const [code] = (await once(child, "exit")) as [number | null];
  return code ?? EXIT.unknown;
}
