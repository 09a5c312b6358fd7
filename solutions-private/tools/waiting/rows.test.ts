import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { kitTests } from "./rows";

/** Returns the row of a kit whose `make test` runs this shell command. */
const rowOf = (command: string) =>
  inScratchFolder(async (kit) => {
    writeFileSync(join(kit, "Makefile"), `test:\n\t${command}\n`);
    return (await kitTests({ kits: [kit, kit], scratch: kit, rounds: 1, wrong: 1 }).next()).value;
  });

afterEach(() => jest.restoreAllMocks());

test("a make test that fails has no time", async () => {
  expect(await rowOf("false")).toEqual({ what: "make test", because: "it failed, with exit codes 2 and 2" });
});

test("the benchmark's own ARGS don't reach make test", async () => {
  jest.replaceProperty(process, "env", { ...process.env, ARGS: "--rounds 9" });
  expect(await rowOf('test -z "$(ARGS)"')).toMatchObject({ what: "make test", unit: "s" });
});
