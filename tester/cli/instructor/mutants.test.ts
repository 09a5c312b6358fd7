import { BUILT, builtPath } from "../../base/outputs";
import { cpSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { runNode } from "../command.fixture";

test("reports a one-line error if solutions-private was deleted", async () => {
  const kit = mkdtempSync(join(kitRoot(), BUILT, "without-"));
  try {
    mkdirSync(join(kit, BUILT));
    cpSync(join(kitRoot(), "package.json"), join(kit, "package.json"));
    for (const file of ["cli.js", "instructors.js"] as const)
      cpSync(join(kitRoot(), builtPath(file)), join(kit, builtPath(file)));
    expect(await runNode([join(kit, builtPath("cli.js")), "mutants"])).toEqual({
      stdout: "",
      stderr: "raftlab: This command needs solutions-private/. Run it in a clone of raftlab's repository.\n",
      code: 1,
    });
  } finally {
    rmSync(kit, { recursive: true });
  }
});
