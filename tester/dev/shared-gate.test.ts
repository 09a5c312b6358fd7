/** Checks that shared-gate.cjs reuses output only when the command itself would print the same output. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { kitRoot } from "../base/kit-root";
import { builtPath } from "../base/outputs";
import { onLinux } from "../base/platform/systems.fixture";
import { ToyFolders } from "../run/toy.fixture";

const STEP = join(kitRoot(), builtPath("compile-child.js"));

const folders = new ToyFolders();
afterAll(() => folders.remove());

/** Runs a shell script in place of a compile or type-check step. The script gets the submission's folder as `$1`. */
async function printedBy(shell: string, script: string, folder = folders.add("")): Promise<string> {
  const child = spawn(shell, ["-c", script, STEP, folder]);
  let text = "";
  child.stdout.on("data", (part: Buffer) => (text += part.toString()));
  await once(child, "close");
  return text;
}

onLinux("output is reused for identical files, but only for the same executable", async () => {
  const first = await printedBy("/bin/sh", "echo $$");
  expect(await printedBy("/bin/sh", "echo $$")).toBe(first);
  expect(await printedBy("/bin/bash", "echo $$")).not.toBe(first);
});

onLinux("output that mentions its folder isn't reused for another folder", async () => {
  for (const folder of [folders.add(""), folders.add("")])
    expect(await printedBy("/bin/sh", 'echo "$1"', folder)).toBe(`${folder}\n`);
});

onLinux("a probe of the sandbox is shared only if it succeeds", () => {
  const child = join(kitRoot(), builtPath("child.js"));
  const probe = (script: string) => spawnSync("/bin/sh", ["-c", script, child, "self-test"], { encoding: "utf8" });
  expect(probe("echo $$").stdout).toBe(probe("echo $$").stdout);
  expect(probe("echo $$; exit 1").stdout).not.toBe(probe("echo $$; exit 1").stdout);
});
