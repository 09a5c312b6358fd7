/** Tests that `make watch` takes a program in Go through a lab part's steps. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kitRoot } from "../../tester/base/kit-root";
import { builtPath } from "../../tester/base/outputs";
import { HAS_GO, writeForm } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-steps-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

async function firstScreen(lab: string, change: GoChange): Promise<string> {
  const impl = writeForm([change], join(scratch, lab));
  const args = [builtPath("cli.js"), "test", lab, "--watch", "--part-by-part", "--impl", impl, "--jobs", "1"];
  const env = { ...process.env, NO_COLOR: "1", FORCE_COLOR: undefined };
  const child = spawn(process.execPath, args, { cwd: kitRoot(), env });
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (part: string) => (text += part));
  try {
    while (!text.includes(" quit\n")) await once(child.stdout, "data");
    return text;
  } finally {
    child.kill();
  }
}

withGo("a step has Go's names, follows the steps that the course doesn't test, and has no details", async () => {
  const screen = await firstScreen("2a", ["raft/election.go", "reply.VoteGranted = true", ""]);
  expect(screen).toContain(`Lab 2A, step 2 of 4: ask for votes, and send heartbeats
This includes step 1: add the state, GetState and the election timer.
FAILED`);
});

withGo("a helper that the skeleton doesn't export keeps its name", async () => {
  const screen = await firstScreen("2c", ["raft/raft.go", "\trf.readPersist()\n", ""]);
  expect(screen).toContain("Lab 2C, step 1 of 3: write persist and readPersist, and call persist\nFAILED");
});
