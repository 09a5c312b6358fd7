/** Fuzzes command lines in an empty folder, with unknown options and invalid values. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import * as fc from "fast-check";
import { printData } from "../../cli/say";
import { kitRoot } from "../../base/kit-root";
import { EXIT } from "../../run/outcome";
import type { Boundary } from "./boundary";
import { anyTrickyText } from "./mangle";

const COMMANDS = [
  "test",
  "replay",
  "export",
  "shrink",
  "fixed",
  "explore",
  "list",
  "check-history",
  "submit-check",
  "grade",
  "grade-one",
  "merge",
  "bundle",
  "jplag-export",
  "help",
  "",
];
const WORDS = [
  "2a",
  "2a/lone-server",
  "2a/lone-server/1",
  "2a/lone-server/1+x0.3",
  "9z",
  "1..5",
  "5..1",
  "-1",
  "x",
  ".",
  "-",
  "--impl",
  "--seeds",
  "--seed",
  "--base",
  "--jobs",
  "--sandbox",
  "--memory",
  "--json",
  "--to",
  "--out",
  "--html",

  "--expect",
  "--break",
  "--topics",
  "--budget",
  "--servers",
  "--within",
  "--model",
  "--labs",
  "--help",
  "--shard",
  "--format",
  "--gradebook",
  "--timelines",
  "--write",
  "--salt-file",
  "--no",
  "--",
  "--version",
];
/** No operating system can pass an argument that contains NUL. */
const hasNul = (text: string): boolean => text.includes("\0");

export const commands: Boundary<string[]> = {
  name: "commands",
  weight: 0.1,
  cases: fc
    .tuple(
      fc.constantFrom(...COMMANDS),
      fc.array(fc.oneof({ weight: 3, arbitrary: fc.constantFrom(...WORDS) }, anyTrickyText), { maxLength: 5 }),
    )
    .map(([command, words]) => [command, ...words].filter((each) => !hasNul(each))),
  judge(args, folder) {
    const cli = join(kitRoot(), ".raftlab", "cli.js");
    const { status, stdout, stderr } = spawnSync(process.execPath, [cli, ...args], {
      cwd: folder,
      encoding: "utf8",
      env: { NO_COLOR: "1" },
      stdio: ["ignore", "pipe", "pipe"],
    });
    printData(stdout + stderr);
    if (status === null || status === EXIT.testerError) throw new Error(`exit code ${status}`);
  },
};
