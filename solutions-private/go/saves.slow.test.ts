/** Tests what makes a save in Go fast: no build is repeated, and the broken law doesn't wait for the second build. */
import { execFile, spawnSync } from "node:child_process";
import { promisify } from "node:util";
import { kitRoot } from "../../tester/base/kit-root";
import { builtPath } from "../../tester/base/outputs";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import type { Program } from "../../tester/engine/runtime/program";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { HAS_GO, writeForm } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const hasScript = String(spawnSync("script", ["--version"]).stdout).includes("util-linux");

const NEVER_VOTES: GoChange = ["raft/election.go", "reply.VoteGranted = true", ""];

async function programOf(changes: GoChange[], environment = {}): Promise<Program> {
  const compiled = await inScratchFolder((folder) =>
    compileIn({ kind: "none" }, writeForm(changes, folder), "raft", { environment }),
  );
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  return compiled.program;
}

testIf(HAS_GO, "no Go")("the latest program is used again, unless its files or its settings change", async () => {
  const first = await programOf([]);
  expect((await programOf([])) === first).toBe(true);
  expect(await programOf([], { DEBUG: "1" })).toHaveProperty("go.environment", { DEBUG: "1" });
  expect((await programOf([NEVER_VOTES], { DEBUG: "1" })).hash).not.toBe(first.hash);
});

testIf(HAS_GO && hasScript, "no Go, or no script command")(
  "a terminal shows the broken law, then a row that the code replaces",
  () =>
    inScratchFolder(async (folder) => {
      const impl = writeForm([NEVER_VOTES], folder);
      const command = `"${process.execPath}" "${builtPath("cli.js")}" test 2a/initial-election --impl "${impl}"`;
      const args = ["-qfc", `stty cols 80 rows 24; ${command}`, "/dev/null"];
      const { stdout } = await promisify(execFile)("script", args, { cwd: kitRoot() });
      const [before, after, ...more] = stdout.split(/Finding the lines of code …\r.\[2K/);
      expect([before, after, more]).toEqual([
        expect.stringMatching(/FAILED[^]*Broken law/),
        expect.stringMatching(/^(?![^]*Broken law)[^]*\d+ \| /),
        [],
      ]);
    }),
);
