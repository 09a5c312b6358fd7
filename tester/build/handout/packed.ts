/** Generates the students' repository with the tester as one tarball. The same kit always gives the same bytes. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { BUILT, builtPath, outputsOf, packagesFor } from "../../base/outputs";
import { bundled, shippedPath } from "../bundling";
import { LAB_LIST } from "../course/lab-list";
import type { Release } from "../course/release";
import { withWholeLabs } from "../lab-scripts";
import { insideFiles } from "../inside-files";
import { DECLARATIONS } from "../../submission/type-check/declarations";
import { lockFor, NEVER_LOADED } from "../lock-part.cjs";
import { kitLock, kitManifest, versionsOf, type KitManifest } from "../runtime-lock";
import { closureOf } from "../sources";
import { packageTarball } from "../tarball";
import { jsonFile } from "../../base/text/json";
import type { Contents } from "../../base/written-folder";
import { commonFilesOf, settingsOf, suiteOf } from "./contents";
import { declarationsOf } from "./declarations";
import { DESCRIPTION } from "./selection";

const TEMPLATES = "tester/build/handout/packed";
const INSTALLED = "node_modules/raftlab";

/** The script that `npx raftlab` runs, and the files that mention its path. A packed handout keeps the script in node_modules. */
const CLI = builtPath("cli.js");
const NAMING_CLI = [".vscode/launch.json", "docs/students/debugging.md"];

/** The packages for the student's own jest tests and the editor's test view. */
const FOR_JEST = ["@types/jest", "@types/node", "jest"];

/** Configuration files that refer to the tester's files. */
const NAMING_TESTER = [
  "labs/jest.config.json",
  "my-tests/jest.config.json",
  "my-tests/tsconfig.json",
  "starter/tsconfig.json",
];

/** Lets an editor resolve the imports of the labs' tests. The jest suites import a bundle, which has no types. */
const LABS_CONFIG = { extends: "../my-tests/tsconfig.json", include: ["**/*.ts"], exclude: ["**/*.test.ts"] };

function textIn(root: string, path: string): string {
  return readFileSync(join(root, path), "utf8");
}

/** Returns the tester's tarball for `npm install`. Its files have no timestamps, so the same kit always gives the same bytes. */
async function tarballOf(release: Release, kit: KitManifest): Promise<Buffer> {
  const { root } = release;
  const dependencies = versionsOf(packagesFor("package"), kitLock(root));
  const { version, license, engines, bin } = kit;
  const exports = { ".": kit.exports["."], "./package.json": "./package.json" };
  const manifest = { name: "raftlab", version, description: DESCRIPTION, license, engines, bin, exports, dependencies };
  // Build again, because the kit's own build includes all lab parts and the hidden tests.
  const built = await bundled(root, outputsOf("package"), { plugins: [release.plugin] }, release.parts);
  return packageTarball([
    ["package.json", jsonFile(manifest)],
    ...["LICENSE", ...DECLARATIONS, ...insideFiles(root)].map(
      (path) => [path, readFileSync(join(root, path))] as const,
    ),
    ...declarationsOf(release),
    ...built.map(({ path, contents }) => [shippedPath(basename(path)), contents] as const),
  ]);
}

function scriptsOf(parts: readonly string[], kit: KitManifest): Record<string, string> {
  return {
    check: "raftlab submit-check && tsc --noEmit -p starter",
    test: "raftlab test --part-by-part --variables",
    ...Object.fromEntries(withWholeLabs(parts).map((name) => [`test-${name}`, `raftlab test ${name} --variables`])),
    ...Object.fromEntries(parts.map((part) => [`watch-${part}`, `raftlab test ${part} --watch`])),
    "test-mine": "raftlab test mine --variables",
    "watch-mine": "raftlab test mine --watch",
    explorer: kit.scripts.explorer,
    replay: "raftlab replay",
    fixed: "raftlab fixed",
    hint: "raftlab hint",
    live: "raftlab live",
    "submit-check": "raftlab submit-check",
  };
}

/** Makes the paths in a configuration file point to the installed tester. */
function installed(text: string): string {
  return text
    .replace('"ts-jest"', `"<rootDir>/${builtPath("transformer.js")}"`)
    .replaceAll(`"<rootDir>/${BUILT}/`, `"<rootDir>/${INSTALLED}/${BUILT}/`)
    .replaceAll('"../tester/', `"../${INSTALLED}/tester/`);
}

/** Returns the configuration of `npx jest`, without the tester's own suites. */
function jestConfigOf({ jest }: KitManifest): unknown {
  const projects = jest.projects.filter((path) => !path.includes("/tester/"));
  return JSON.parse(installed(JSON.stringify({ ...jest, projects })));
}

/** Returns package.json and its lock file. The other packages are pinned to the versions that the kit was tested with. */
function manifestsOf({ root, labs }: Release, kit: KitManifest, [tarball, bytes]: [string, Buffer]) {
  const { version, license, engines, bin, overrides } = kit;
  const whole = kitLock(root);
  const dependencies = versionsOf(packagesFor("package"), whole);
  const tools = versionsOf(FOR_JEST, whole);
  const own = {
    name: "raft-labs",
    version: "1.0.0",
    license,
    engines,
    dependencies: { ...tools, raftlab: `file:${tarball}` },
  };
  const { "": _, ...others } = lockFor({ dependencies: { ...dependencies, ...tools } }, whole, NEVER_LOADED).packages;
  // A later handout may reuse the version number. The checksum still changes the lock file, so `make` installs the new tester.
  const integrity = `sha512-${createHash("sha512").update(bytes).digest("base64")}`;
  const raftlab = { version, resolved: `file:${tarball}`, integrity, license, dependencies, bin, engines };
  const packages = { "": own, ...others, [INSTALLED]: raftlab };
  const { name, version: ownVersion, ...rest } = own;
  return {
    manifest: {
      name,
      version: ownVersion,
      private: true,
      description: DESCRIPTION,
      scripts: scriptsOf(labs, kit),
      ...rest,
      overrides,
      jest: jestConfigOf(kit),
    },
    lock: { name, version: ownVersion, lockfileVersion: whole.lockfileVersion, requires: true, packages },
  };
}

function configFiles({ root, labs }: Release): Record<string, string> {
  return Object.fromEntries([
    ...NAMING_TESTER.map((path) => [path, installed(textIn(root, path))] as const),
    ...labs.map((lab) => suiteOf(lab, `${INSTALLED}/${builtPath("lab.js")}`)),
  ]);
}

/** Returns the paths of the public tests and laws, and of the files in labs/ that they import. */
function labSources({ root, texts }: Release): string[] {
  return [...closureOf(root, [LAB_LIST], texts, "labs/")].filter((path) => path !== LAB_LIST);
}

/** Returns every file of a handout that has the tester as one tarball. @throws UsageError if the starter contains a solution */
export async function packedHandoutOf(release: Release, { hints }: { hints: boolean }): Promise<Contents> {
  const contents = commonFilesOf(release);
  const { root } = release;
  for (const path of labSources(release)) contents.set(path, readFileSync(join(root, path)));
  const kit = kitManifest(root);
  const tarball: [string, Buffer] = [`raftlab-${kit.version}.tgz`, await tarballOf(release, kit)];
  const { manifest, lock } = manifestsOf(release, kit, tarball);
  const texts = {
    "README.md": `${contents.get("README.md")!.toString("utf8")}\n${textIn(root, `${TEMPLATES}/UPDATE.md`)}`,
    Makefile: textIn(root, `${TEMPLATES}/Makefile`),
    "package.json": jsonFile({ ...manifest, ...settingsOf(hints) }),
    "package-lock.json": jsonFile(lock),
    "labs/tsconfig.json": jsonFile(LABS_CONFIG),
    ...configFiles(release),
  };
  for (const [path, text] of Object.entries(texts)) contents.set(path, Buffer.from(text));
  for (const path of NAMING_CLI) {
    const text = contents.get(path)!.toString("utf8");
    contents.set(path, Buffer.from(text.replaceAll(CLI, `${INSTALLED}/${CLI}`)));
  }
  return contents.set(...tarball);
}
