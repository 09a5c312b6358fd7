/** The projects that `make types` checks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../base/kit-root";

function projectsIn(file: string): string[] {
  const text = readFileSync(join(kitRoot(), file), "utf8");
  return [...text.matchAll(/tsc --noEmit -p ([^\s"]+)/g)].map(([, project]) => project);
}

function memoryOf(project: string): string | undefined {
  const path = join(kitRoot(), project);
  const file = path.endsWith(".json") ? path : join(path, "tsconfig.json");
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => undefined };
  return ts.getParsedCommandLineOfConfigFile(file, {}, host)?.options.tsBuildInfoFile;
}

test("make and npm check the same projects", () => {
  expect(projectsIn("tester/kit.mk")).toEqual(projectsIn("package.json"));
  expect(projectsIn("package.json")).toContain(".");
});

test("no project overwrites what another remembers: then nothing would be checked faster the second time", () => {
  const files = projectsIn("package.json").map(memoryOf);
  const written = files.filter((file) => file !== undefined);
  expect(new Set(written).size).toBe(written.length);
  expect(written.length).toBeGreaterThan(3);
});
