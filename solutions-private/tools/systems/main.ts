/** Smoke-tests the kit's main commands on the current Node version and operating system. */
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { system } from "../../../tester/base/platform/system";
import { EXIT } from "../../../tester/run/outcome";
import { startTimer } from "../timer";
import { STEPS, type StepContext } from "./steps";

type StepName = keyof typeof STEPS;

export const STEP_NAMES = Object.keys(STEPS) as StepName[];

const NAME_WIDTH = 14;

/** Runs one step, prints its result, and returns whether it succeeded. */
async function take(name: StepName, context: StepContext): Promise<boolean> {
  const elapsedMs = startTimer();
  try {
    const seen = await STEPS[name](context);
    console.log(`${name.padEnd(NAME_WIDTH)}${seen} (${Math.round(elapsedMs() / 1_000)} s)`);
    return true;
  } catch (error) {
    console.log(`${name.padEnd(NAME_WIDTH)}FAILED: ${(error as Error).message}`);
    return false;
  }
}

interface SystemOptions {
  copies: number;
  sandbox: string;
  labs: string;
}

/** Runs the named steps, or all of them. */
export async function trySystem(names: StepName[], { copies, sandbox, labs }: SystemOptions): Promise<number> {
  console.log(`Node ${process.versions.node} on ${system.name}`);
  const folder = mkdtempSync(join(realpathSync(tmpdir()), "raftlab-systems-"));
  const context = { folder, copies, gradeOptions: ["--sandbox", sandbox, "--labs", labs, "--salt", "none"] };
  let code: number = EXIT.pass;
  for (const name of names.length > 0 ? names : STEP_NAMES) if (!(await take(name, context))) code = EXIT.fail;
  // Retry, because Windows can't delete a file that an exiting process still has open.
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
  return code;
}
