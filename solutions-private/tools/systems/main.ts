/** `node systems.js [STEP...] [--copies N] [--sandbox KIND] [--labs LABS]`: tries the kit with this Node on this system. */
import "../../../tester/load-course";
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Argument, Command } from "commander";
import { system } from "../../../tester/base/platform/system";
import { STEPS, type Setting } from "./steps";

type StepName = keyof typeof STEPS;

const NAME_WIDTH = 14;

/** @returns whether it went well */
async function take(name: StepName, setting: Setting): Promise<boolean> {
  const beganAtMs = performance.now();
  try {
    const seen = await STEPS[name](setting);
    console.log(`${name.padEnd(NAME_WIDTH)}${seen} (${Math.round((performance.now() - beganAtMs) / 1_000)} s)`);
    return true;
  } catch (error) {
    console.log(`${name.padEnd(NAME_WIDTH)}FAILED: ${(error as Error).message}`);
    return false;
  }
}

async function main(names: StepName[], { copies, sandbox, labs }: Record<string, string>): Promise<void> {
  console.log(`Node ${process.versions.node} on ${system.name}`);
  const folder = mkdtempSync(join(realpathSync(tmpdir()), "raftlab-systems-"));
  const setting = { folder, copies: Number(copies), gradeOptions: ["--sandbox", sandbox, "--labs", labs] };
  for (const name of names.length > 0 ? names : (Object.keys(STEPS) as StepName[]))
    if (!(await take(name, setting))) process.exitCode = 1;
  // Windows removes no file that a process which is just ending still has open.
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

void new Command("systems")
  .addArgument(new Argument("[steps...]", "all by default").choices(Object.keys(STEPS)))
  .option("--copies <n>", "copies of the reference to grade", "3")
  .option("--sandbox <kind>", "the sandbox to grade in", "auto")
  .option("--labs <labs>", "the lab parts to grade", "2a")
  .action(main)
  .parseAsync();
