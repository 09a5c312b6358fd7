/** Tests the TypeScript projects that `make types` checks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { kitRoot } from "../base/kit-root";

function projects(): string[] {
  const { scripts } = JSON.parse(readFileSync(join(kitRoot(), "package.json"), "utf8"));
  return [...scripts.types.matchAll(/tsc (?:--noEmit -p|--build) ([^&]+)/g)].flatMap(([, list]) =>
    list.trim().split(" "),
  );
}

function memoryOf(project: string): string | undefined {
  const path = join(kitRoot(), project);
  const file = path.endsWith(".json") ? path : join(path, "tsconfig.json");
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => undefined };
  return ts.getParsedCommandLineOfConfigFile(file, {}, host)?.options.tsBuildInfoFile;
}

test("the kit and the starter are checked", () => {
  expect(projects()).toEqual(expect.arrayContaining([".", "starter"]));
});

test("no project overwrites another project's incremental build cache", () => {
  const files = projects().map(memoryOf);
  const written = files.filter((file) => file !== undefined);
  expect(new Set(written).size).toBe(written.length);
  expect(written.length).toBeGreaterThan(3);
});
