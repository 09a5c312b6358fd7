/** The students' repository with the tester as one packed file: the same kit gives the same bytes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "fflate";
import { createTar } from "nanotar";
import { builtPath, outputsOf, packagesFor } from "../../base/outputs";
import { labParts } from "../lab-scripts";
import { DECLARATIONS } from "../gradescope/bundle";
import { runtimeManifests, type LockFile } from "../runtime-lock";
import { jsonFile } from "../../base/text/json";
import type { Contents } from "../../base/written-folder";
import { checkGaps, filesAt, README, settingsOf, type HandoutChoice } from "./contents";
import { courseSettings } from "../../grade/settings";
import { forCourse } from "./course-text";
import { DESCRIPTION, TAKEN } from "./selection";

const TEMPLATES = "tester/build/handout/packed";
/** Where the tester lies once it is installed. */
const INSTALLED = "node_modules/raftlab";

/** The program behind `npx raftlab`, and the texts that name it for a debugger. */
const CLI = builtPath("cli.js");
const NAMING_CLI = [".vscode/launch.json", "docs/students/debugging.md"];

/** Of package.json, what is read here. */
interface Manifest {
  version: string;
  license: string;
  engines: object;
  bin: object;
  exports: object;
}

/** All parts of the kit that are files, and what it says of itself. */
class Kit {
  readonly manifest: Manifest;
  readonly lock: LockFile;

  constructor(private readonly root: string) {
    this.manifest = JSON.parse(this.text("package.json")) as Manifest;
    this.lock = JSON.parse(this.text("package-lock.json")) as LockFile;
  }

  bytes(path: string): Buffer {
    return readFileSync(join(this.root, path));
  }

  text(path: string): string {
    return this.bytes(path).toString("utf8");
  }
}

/** `raftlab-0.2.0.tgz`: what `npm install` takes. Its files have no date, and so the same kit gives the same bytes. */
function tarballOf(kit: Kit, dependencies: object): Buffer {
  const { version, license, engines, bin, exports } = kit.manifest;
  const manifest = { name: "raftlab", version, description: DESCRIPTION, license, engines, bin, exports, dependencies };
  const paths = ["LICENSE", ...outputsOf("package").map(builtPath), ...DECLARATIONS].sort();
  const files = [
    { name: "package/package.json", data: jsonFile(manifest) },
    ...paths.map((path) => ({ name: `package/${path}`, data: kit.bytes(path) })),
  ];
  const tar = createTar(files, { attrs: { mtime: 0, mode: "644", uid: 0, gid: 0, user: "", group: "" } });
  return Buffer.from(gzipSync(tar, { mtime: 0 }));
}

function scriptsOf(root: string): Record<string, string> {
  const parts = labParts(root);
  const labs = [...new Set(parts.map((part) => part.replace(/-?.$/, "")))];
  return {
    check: "tsc --noEmit -p starter && raftlab submit-check",
    ...Object.fromEntries(
      [...parts, ...labs].sort().map((name) => [`test-${name}`, `raftlab test ${name} --variables`]),
    ),
    ...Object.fromEntries(parts.map((part) => [`watch-${part}`, `raftlab test ${part} --watch`])),
    replay: "raftlab replay",
    hint: "raftlab hint",
    live: "raftlab live",
    "submit-check": "raftlab submit-check",
  };
}

/** The two files that `npm ci` reads. The other packages are those that the kit was tried with. */
function manifestsOf(root: string, kit: Kit, tarball: string, runtime: ReturnType<typeof runtimeManifests>) {
  const { version, license, engines, bin } = kit.manifest;
  const own = { name: "raft-labs", version: "1.0.0", license, engines, dependencies: { raftlab: `file:${tarball}` } };
  const { "": _, ...others } = runtime.lock.packages;
  const { dependencies } = runtime.manifest;
  const raftlab = { version, resolved: `file:${tarball}`, license, dependencies, bin, engines };
  const packages = { "": own, ...others, [INSTALLED]: raftlab };
  const { name, version: ownVersion, ...rest } = own;
  const { lockfileVersion } = runtime.lock;
  return {
    manifest: { name, version: ownVersion, private: true, description: DESCRIPTION, scripts: scriptsOf(root), ...rest },
    lock: { name, version: ownVersion, lockfileVersion, requires: true, packages },
  };
}

/** The settings of an editor, which find the tester's declarations where they are installed. */
function starterConfig(kit: Kit): object {
  const config = JSON.parse(kit.text("starter/tsconfig.json")) as { compilerOptions: object };
  const paths = { raftlab: [`../${INSTALLED}/tester/api.ts`] };
  return {
    compilerOptions: { ...config.compilerOptions, paths },
    // Not in `include`, which never reaches into node_modules.
    files: [`../${INSTALLED}/tester/realm/globals.d.ts`],
    include: ["**/*.ts"],
  };
}

/** Settings for an extension that needs jest, which a packed handout doesn't install. */
const FOR_JEST: readonly string[] = [".vscode/extensions.json", ".vscode/settings.json"];

/** Of the folder labs/, the handouts and their pictures. */
function isRead(path: string): boolean {
  if (FOR_JEST.includes(path)) return false;
  return !path.startsWith("labs/") || /\.(md|svg)$/.test(path);
}

/**
 * Every file of a handout made from the kit in `root`, whose built files must be there.
 * @throws UsageError where the starter holds a solution
 */
export function packedHandoutOf(root: string, choice: HandoutChoice): Contents {
  checkGaps(root);
  const kit = new Kit(root);
  const { version } = kit.manifest;
  const runtime = runtimeManifests("raftlab", version, packagesFor("package"), kit.lock);
  const tarball = `raftlab-${version}.tgz`;
  const { manifest, lock } = manifestsOf(root, kit, tarball, runtime);
  const taken = TAKEN.flatMap((path) => filesAt(root, path)).filter(isRead);
  const settings = courseSettings();
  const contents = new Map(taken.sort().map((path) => [path, forCourse(path, kit.bytes(path), settings)]));
  const texts = {
    "README.md": `${kit.text(README)}\n${kit.text(`${TEMPLATES}/UPDATE.md`)}`,
    Makefile: kit.text(`${TEMPLATES}/Makefile`),
    "package.json": jsonFile({ ...manifest, ...settingsOf(choice) }),
    "package-lock.json": jsonFile(lock),
    "starter/tsconfig.json": jsonFile(starterConfig(kit)),
  };
  for (const [path, text] of Object.entries(texts)) contents.set(path, Buffer.from(text));
  for (const path of NAMING_CLI) {
    const text = contents.get(path)!.toString("utf8");
    contents.set(path, Buffer.from(text.replaceAll(CLI, `${INSTALLED}/${CLI}`)));
  }
  contents.set(tarball, tarballOf(kit, runtime.manifest.dependencies));
  return contents;
}
