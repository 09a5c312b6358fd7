import { BUILT, builtPath } from "../../base/outputs";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { runNode } from "../command.fixture";

/** The command names, in the order of the source file. */
const names = [...readFileSync(join(__dirname, "instructors.ts"), "utf8").matchAll(/\.command\("([\w-]+)"/g)].map(
  ([, name]) => name,
);

test("in a handout, instructor commands report that they are unavailable, and the help hides them", async () => {
  expect(names).toEqual(expect.arrayContaining(["mutants", "handout"]));
  const kit = mkdtempSync(join(kitRoot(), BUILT, "handout-"));
  try {
    mkdirSync(join(kit, BUILT));
    for (const file of ["package.json", builtPath("cli.js")]) cpSync(join(kitRoot(), file), join(kit, file));
    const command = join(kit, builtPath("cli.js"));
    for (const name of names) {
      expect(await runNode([command, name, "some", "--option", "x"])).toEqual({
        stdout: "",
        stderr: `raftlab: raftlab ${name} needs the instructor's repository. It isn't part of the student handout.\n`,
        code: 1,
      });
    }
    const { stdout } = await runNode([command, "--help"]);
    expect(stdout).toContain("submit-check");
    expect(names.filter((name) => new RegExp(`^  ${name} `, "m").test(stdout))).toEqual([]);
  } finally {
    rmSync(kit, { recursive: true });
  }
});
