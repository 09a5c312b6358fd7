import { join } from "node:path";
import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { raftlab } from "../../tester/cli/command.fixture";
import { GO_REFERENCE, HAS_GO, writeForm } from "./forms.fixture";
import { WRONG_FORMS } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

withGo.each(["2", "3", "2 3 --beyond"])("the reference passes test %s", async (what) => {
  const { stdout, code } = await raftlab(["test", ...what.split(" "), "--impl", GO_REFERENCE]);
  expect(code === 0 || stdout).toBe(true);
  expect(stdout).not.toContain("warning:");
});

withGo.each(WRONG_FORMS)("$test catches $name", ({ name, test, changes }) =>
  inScratchFolder(async (folder) => {
    const impl = writeForm(changes, join(folder, "form"));
    // This mistake needs an even cluster, which the Go labs never have.
    const beyond = name === "half-is-a-majority" ? ["--beyond"] : [];
    const { stdout, code } = await raftlab(["test", test, "--impl", impl, "--seed", "1", "--no-shrink", ...beyond]);
    expect([code, stdout]).toEqual([1, expect.stringContaining("raftlab replay")]);
  }),
);
