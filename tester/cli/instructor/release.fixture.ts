/** Builds a copy of the kit with a hidden test, a public test and a lab part of its own, before the suite's tests. */
import { cpSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { kitRoot } from "../../base/kit-root";
import { builtPath, outputsOf, PRECOMPUTED } from "../../base/outputs";
import { buildOutputs } from "../../build/bundling";
import { folderWith } from "../../build/course-sources/course.fixture";
import { listFiles } from "../../build/course-sources/list-files";
import { codeCacheOptions } from "../../run/sandbox/launch";
import { runNode } from "../command.fixture";

/** A word that appears in the hidden test's name, title, code, helper, notes and settings, and in undeclared files. */
export const CANARY = /xyzzy/i;

function scenarioText(title: string, points: number, more = ""): string {
  return `import { reliable, scenario } from "raftlab/kit";\n${more}
export default scenario(${title}, { points: ${points}, shows: ["election"], servers: 3, network: reliable }, async ({ demands }) => {
  await demands.leader();
});`;
}

export function kitText(path: string): string {
  return readFileSync(join(kitRoot(), path), "utf8");
}

const ADDED = {
  "labs/2a/hidden/xyzzy-test.ts": scenarioText("TITLE", 5, 'import { TITLE } from "./xyzzy-helper";'),
  "labs/2a/hidden/xyzzy-helper.ts": 'export const TITLE = "Xyzzy elects";',
  "labs/2a/hidden/notes.md": "# xyzzy",
  "labs/2a/grading-notes.txt": "# xyzzy",
  "starter/raft-solution.ts": "// xyzzy",
  "starter/px/replica.ts~": "// xyzzy",
  "labs/2a/scenarios/our-own.ts": scenarioText('"our own"', 3),
  "labs/9z/lab.ts": 'import { lab } from "raftlab/kit";\nexport default lab({ title: "a ninth lab" });',
  "labs/9z/scenarios/only.ts": scenarioText('"the only test"', 1),
  "raftlab.config.ts": kitText("raftlab.config.ts").replace("= {};", '= { "2a/xyzzy-test": { grade: 2 } }; // xyzzy'),
};

export const kit = folderWith({});
export const raftlab = (...args: string[]) =>
  runNode([...codeCacheOptions(kit), join(kit, builtPath("cli.js")), ...args], { cwd: kit });

beforeAll(async () => {
  const isTaken = (path: string) => !/node_modules|\.git$|\.raftlab$|solutions-private/.test(path);
  cpSync(kitRoot(), kit, { recursive: true, filter: (path) => isTaken(path.slice(kitRoot().length)) });
  symlinkSync(join(kitRoot(), "node_modules"), join(kit, "node_modules"), "junction");
  cpSync(join(kitRoot(), PRECOMPUTED), join(kit, PRECOMPUTED), { recursive: true });
  await buildOutputs(folderWith(ADDED, kit), outputsOf("kit"));
});

export function readUnpacked(file: string): string {
  const bytes = readFileSync(file);
  return (/\.(tgz|packed)$/.test(file) ? gunzipSync(bytes) : bytes).toString("latin1");
}

/** Returns the files at or below these paths that have the canary in their name or their contents. */
export function leaksIn(folder: string, paths = ["."]): string[] {
  const files = paths.flatMap((path) => listFiles(folder, path));
  expect(files.length).toBeGreaterThan(0);
  return files.filter((file) => CANARY.test(file + readUnpacked(join(folder, file))));
}
