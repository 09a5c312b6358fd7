/** For tests: runs an instructor's commands outside the repository. npm installs all packages from its cache. */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { runNode } from "../../cli/command.fixture";
import { parseShellBlocks } from "../../dev/docs/shell-block";
import type { Provenance } from "../../grade/provenance";
import type { Grade } from "../../grade/result";
import { folderWith } from "../course-sources/course.fixture";
import { LAUNCHER } from "../launcher";
import { deriveLock } from "../lock-part";
import { kitLock } from "../runtime-lock";
import { readManifest } from "./find-course";

export const top = folderWith({});
export const PASSED = { code: 0, stderr: expect.not.stringMatching(/^(raftlab|tester): /m) as unknown };
export const readText = (...path: string[]): string => readFileSync(join(...path), "utf8");

export function shell(cwd: string, command: string, more: NodeJS.ProcessEnv = {}): string {
  const env = {
    ...process.env,
    RAFTLAB_SALT: undefined,
    ...more,
    NODE_OPTIONS: "--max-semi-space-size=64",
    npm_config_offline: "true",
    npm_config_audit: "false",
    npm_config_loglevel: "error",
    npm_config_fund: "false",
  };
  const { status, stdout, stderr } = spawnSync(command, { cwd, env, shell: true, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} ended with ${status}:\n${stderr}`);
  return stdout;
}

/** Runs the command that is installed in a folder. */
export function runInstalled(folder: string, args: string, cwd = folder) {
  return runNode([join(folder, "node_modules/raftlab", LAUNCHER), ...args.split(" ")], { cwd });
}

/** Without a lock file, npm would query a registry for the available versions. */
export function lock(): string {
  const { dependencies, optionalDependencies } = readManifest(kitRoot());
  return JSON.stringify(deriveLock({ dependencies: { ...dependencies, ...optionalDependencies } }, kitLock(kitRoot())));
}

export const submissions = folderWith({ "broken/raft.ts": "export class Raft {" });
export const reference = join(kitRoot(), "solutions-private", "reference");
cpSync(join(kitRoot(), "starter", "raft.ts"), join(submissions, "unfinished", "raft.ts"));
cpSync(join(reference, "raft.ts"), join(submissions, "right", "raft.ts"));

export interface WrittenGrades {
  grades: Grade[];
  provenance: Provenance;
}

export const [, , { commands: readmeCommands }] = parseShellBlocks(readText(kitRoot(), "README.md"));

export function expectFullPointsWithSalt(course: string): void {
  const { grades, provenance } = JSON.parse(readText(course, "grades", "grades.json")) as WrittenGrades;
  expect(grades.find(({ submission }) => submission === "right")!.labs).toMatchObject([{ earned: 100, points: 100 }]);
  expect(provenance.salt).toBeTruthy();
  expect(existsSync(join(course, "grades", "report.html"))).toBe(true);
}
