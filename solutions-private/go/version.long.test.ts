/** Runs the commands on a machine whose Go claims another version than the course's. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { raftlab } from "../../tester/cli/command.fixture";
import { recordedVersion } from "../../tester/go/recorded-version";
import { HAS_GO, writeForm } from "./forms.fixture";
import { testIf } from "../../tester/dev/skip.fixture";

const scratch = mkdtempSync(join(tmpdir(), "raftlab-version-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const impl = writeForm([], join(scratch, "class", "ada"));

const ONE_RUN = "--labs 2a/initial-election --seeds 1 --jobs 1 --sandbox none".split(" ");

/** Returns an environment in which the installed Go reports this version. */
function claiming(version: string): NodeJS.ProcessEnv {
  const real = execFileSync("sh", ["-c", "command -v go"], { encoding: "utf8" }).trim();
  const script = `#!/bin/sh\n[ "$2" = GOVERSION ] || exec "${real}" "$@"\n"${real}" "$@" | sed '1s/.*/go${version}/'\n`;
  writeFileSync(join(scratch, "go"), script, { mode: 0o755 });
  return { PATH: `${scratch}${delimiter}${process.env.PATH}` };
}

const withGo = testIf(HAS_GO && process.platform !== "win32", "no Go, or on Windows");

withGo("doctor says that a Go is too old", async () => {
  expect((await raftlab(["doctor"], { env: claiming("1.19.8") })).stdout).toContain("version of Go is too old");
});

withGo.each([
  ["replay", "2a/initial-election/1", "--impl", impl],
  ["doctor"],
  ["grade", join(scratch, "class"), "--out", join(scratch, "out"), ...ONE_RUN],
])("%s works with another Go, and says that it isn't the course's", async (...words) => {
  const other = `${recordedVersion()}9`;
  const { stdout, stderr, code } = await raftlab(words, { env: claiming(other) });
  const printed = (stdout + stderr).replace(/\s+/g, " ");
  expect(printed).toContain(`has Go ${other}, but the course uses Go ${recordedVersion()} (.go-version)`);
  expect(code).toBe(0);
});
