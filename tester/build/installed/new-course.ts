/** Generates the files that `raftlab init` writes into a new course's folder. */
import { resolve } from "node:path";
import { BUILT } from "../../base/outputs";
import { PRIVATE_IN_COURSE } from "../../base/private-files";
import { formatJsonFile } from "../../base/text/json";
import { readText } from "../../base/read-text";
import { SETTINGS_FILE } from "../../base/kit-root";
import type { Scope } from "../../settings";
import { versionFiles } from "../version-files";

const TEMPLATES = {
  [SETTINGS_FILE]: "raftlab.config.txt",
  "labs/2a/scenarios/leader-away-twice.ts": "example-test.txt",
  "README.md": "README.txt",
};

const SCRIPTS = {
  test: "raftlab test",
  start: "raftlab test --watch --part-by-part",
  list: "raftlab list",
  handout: "raftlab handout",
  grade: "raftlab grade",
  site: "raftlab site",
};

const TSCONFIG = {
  compilerOptions: {
    target: "ES2022",
    module: "preserve",
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    // A lab part may import the kit's shared helpers as if they were in the course's own labs/.
    rootDirs: [".", "node_modules/raftlab"],
    types: ["node"],
    // If raftlab is a linked checkout, its dependencies are in the checkout's own node_modules.
    typeRoots: ["node_modules/@types", "node_modules/raftlab/node_modules/@types"],
  },
  include: [SETTINGS_FILE, "labs"],
};

/** Matches an npm specifier that refers to a local file or folder. */
const LOCAL = /^(?:file:(?!\/\/)|(?=[./\\]|[a-z]:[\\/]|[^:]*\.(?:tgz|tar\.gz|tar)$))(.+)$/i;

/** Returns the path that an npm specifier names, or undefined if it names a version or a URL. */
export function pathOfSpec(spec: string, from: string): string | undefined {
  const path = LOCAL.exec(spec)?.[1];
  return path === undefined ? undefined : resolve(from, path);
}

export const NO_FETCH =
  "# raftlab isn't on the npm registry, so npx must not fetch a package of that name.\nyes=false\n";

/** Since version 12, npm refuses git and tarball URLs. `root` allows only those in the course's own package.json. */
const ALLOW_URLS = "# Lets npm install raftlab from the URL in package.json.\nallow-git=root\nallow-remote=root\n";

/** Whether an npm specifier is a URL, or a short form such as `owner/repository`. */
function isUrl(spec: string): boolean {
  return !LOCAL.test(spec) && /[:/]/.test(spec);
}

/** Returns the files of a new course, keyed by path. `spec` is the npm specifier for its raftlab dependency. */
export function generateCourseFiles(kit: string, spec: string, scope: Scope = "auto"): Map<string, string> {
  const manifest = { name: "raft-course", private: true, scripts: SCRIPTS, dependencies: { raftlab: spec } };
  const readTemplate = (name: string) =>
    readText(kit, "tester/build/installed/template", name).replace('= "auto";', `= "${scope}";`);
  return new Map([
    ["package.json", formatJsonFile(manifest)],
    ["tsconfig.json", formatJsonFile(TSCONFIG)],
    [".gitignore", `node_modules/\n${BUILT}/\n${PRIVATE_IN_COURSE.join("\n")}\n`],
    [".npmrc", NO_FETCH + (isUrl(spec) ? ALLOW_URLS : "")],
    ...versionFiles(kit),
    ...Object.entries(TEMPLATES).map(([path, name]): [string, string] => [path, readTemplate(name)]),
  ]);
}
