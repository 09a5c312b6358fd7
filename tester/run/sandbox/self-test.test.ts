import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../base/platform/scratch-folder";
import { appArmorAdvice } from "./self-test";

test("the advice on AppArmor appears only where it restricts user namespaces", () =>
  inScratchFolder((folder) => {
    const setting = join(folder, "setting");
    expect(appArmorAdvice(setting)).toBe("");
    writeFileSync(setting, "0\n");
    expect(appArmorAdvice(setting)).toBe("");
    writeFileSync(setting, "1\n");
    expect(appArmorAdvice(setting)).toContain("allow them to bwrap with the profile");
  }));
