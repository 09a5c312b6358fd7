/** Tests which Go the kit selects, with a script in place of the `go` command. */
import { readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../base/kit-root";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { testIf } from "../../dev/skip.fixture";

const onUnix = testIf(process.platform !== "win32", "on Windows");

afterEach(() => jest.restoreAllMocks());

/** Returns the setting and the folder of each call of `go`, for a user who has set this `GOTOOLCHAIN`. */
function callsWith(setting: string): Promise<string[]> {
  return inScratchFolder(async (folder) => {
    const script = `#!/bin/sh
      [ "$2" = GOTOOLCHAIN ] && echo $GOTOOLCHAIN && exit
      [ $GOTOOLCHAIN = go1.99.0 ] && echo "go: toolchain not available" >&2 && exit 1
      echo "$GOTOOLCHAIN in $(pwd -P)" >>"${folder}/calls"
      printf 'go1.26.0\\n/\\n/\\n${folder}\\n'`;
    writeFileSync(join(folder, "go"), script, { mode: 0o755 });
    jest.replaceProperty(process, "env", { PATH: folder, GOTOOLCHAIN: setting });
    jest.resetModules();
    const { compilePackages, toolchain } = jest.requireActual<typeof import("./toolchain")>("./toolchain");
    await compilePackages(await toolchain(), []);
    return readFileSync(join(folder, "calls"), "utf8").trim().split("\n");
  });
}

onUnix.each([
  ["go1.25.1", "go1.25.1"],
  ["go1.25.1+auto", "go1.25.1"],
  ["auto", "local"],
  ["go1.21.0", "local"],
])("with GOTOOLCHAIN=%s, Go runs as %s beside the course's .go-version", async (setting, used) => {
  const call = `${used} in ${realpathSync(projectRoot())}`;
  expect(await callsWith(setting)).toEqual([call, call]);
});

onUnix("a pinned release that is missing is named", () =>
  expect(callsWith("go1.99.0")).rejects.toThrow(/^GOTOOLCHAIN selects go1\.99\.0, .*toolchain not available/),
);
