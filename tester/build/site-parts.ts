/**
 * The parts of the site that are the same for every course. The package has them built, so a course installs no editor, no
 * Markdown and no second esbuild. A checkout builds them again when their sources have changed.
 */
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import type { Plugin } from "esbuild";
import { makeFolder } from "../base/make-folder";
import { outputsOf, SITE_PARTS } from "../base/outputs";
import { packageFolder } from "../base/packages";
import { sha256 } from "../base/platform/sha256";
import { UsageError } from "../base/usage-error";
import { bundled, bundledPackage } from "./bundling";
import { packedFiles } from "./installed/packed-files";
import { LICENSES, Licenses } from "./licenses";
import { withoutNode } from "./without-node";

/** Modules for code that depends on the course, by the names under which it imports them. */
const FOR_HANDBOOK = { "markdown-it": "markdown-it", "highlight.js/lib/common": "highlight.js/lib/common" };
const FOR_WORKER = { esbuild: "esbuild-wasm/lib/browser.js" };

const LANGUAGE_WORKER = "playground-language.js";

const LOCK = "package-lock.json";

/** The file with the hash of the sources that the parts were built from. */
const BUILT_FROM = "built-from";

export interface SiteParts {
  /** The folder of the files that every site has. */
  files: string;
  /** The licenses of the packages in all parts. */
  licenses: string;
  /** esbuild's `alias` for the program that writes the site. */
  forHandbook: Record<string, string>;
  /** The same for the worker that runs tests. */
  forWorker: Record<string, string>;
}

/** Returns the name and the bytes of a file that the page unpacks itself, because many web servers compress no WebAssembly. */
export function packedFile(name: string, contents: string | Uint8Array): [name: string, bytes: Buffer] {
  return [`${name}.packed`, gzipSync(contents)];
}

/** A part that knew the course would give every course the labs and settings of the checkout that was packed. */
function withoutCourse(kit: string): Plugin {
  return {
    name: "without-course",
    setup(build) {
      build.onLoad({ filter: /(labs\.ts|raftlab\.config\.ts|grade-seeds\.json)$/ }, ({ path }) => ({
        errors: [
          { text: `${relative(kit, path)} differs between courses, so the site's shared assets may not import it` },
        ],
      }));
    },
  };
}

function modulePath(module: string): string {
  return `modules/${module.split("/")[0]}.cjs`;
}

/** Returns the contents of all parts by their paths. */
async function builtParts(kit: string, esbuildWasm: string): Promise<Map<string, string | Uint8Array>> {
  const licenses = new Licenses(kit);
  const parts = new Map<string, string | Uint8Array>();
  const add = (name: string, contents: Uint8Array) => parts.set(`files/${name}`, contents);
  const plugins = [licenses.plugin, withoutCourse(kit)];
  const pages = outputsOf("site").filter((name) => name !== LANGUAGE_WORKER);
  // The page takes files by the grader's own rule, which works with paths.
  for (const { path, contents } of await bundled(kit, pages, { plugins: [...plugins, ...withoutNode(kit).plugins] }))
    add(basename(path), contents);
  const options = withoutNode(kit, "with TypeScript");
  const [language] = await bundled(kit, [LANGUAGE_WORKER], { ...options, plugins: [...plugins, ...options.plugins] });
  add(...packedFile(LANGUAGE_WORKER, language.contents));
  add(...packedFile("esbuild.wasm", readFileSync(join(esbuildWasm, "esbuild.wasm"))));
  for (const module of Object.values({ ...FOR_HANDBOOK, ...FOR_WORKER }))
    parts.set(modulePath(module), await bundledPackage(kit, module, [licenses.plugin]));
  return parts.set(LICENSES, licenses.text());
}

/** The lock file stands for the packages. */
function hashOfSources(kit: string): string {
  const sources = [LOCK, ...packedFiles(kit).filter((path) => path.startsWith("tester/"))];
  return sha256(sources.flatMap((path) => [path, "\0", readFileSync(join(kit, path), "utf8"), "\0"]));
}

async function buildUnlessFresh(kit: string, esbuildWasm: string | undefined): Promise<void> {
  const folder = join(kit, SITE_PARTS);
  const hash = hashOfSources(kit);
  const isFresh = () => existsSync(join(folder, BUILT_FROM)) && readFileSync(join(folder, BUILT_FROM), "utf8") === hash;
  if (isFresh()) return;
  if (esbuildWasm === undefined)
    throw new UsageError(`The site's assets are missing or older than their sources. Run npm ci in ${kit} first.`);
  const parts = (await builtParts(kit, esbuildWasm)).set(BUILT_FROM, hash);
  const draft = `${folder}.${process.pid}`;
  for (const [path, contents] of parts) {
    makeFolder(dirname(join(draft, path)));
    writeFileSync(join(draft, path), contents);
  }
  // Another command may have built them meanwhile, and may be reading them.
  if (isFresh()) return rmSync(draft, { recursive: true });
  rmSync(folder, { recursive: true, force: true });
  renameSync(draft, folder);
}

/** Returns the parts of the kit in this folder. @throws UsageError if they are missing or stale, and it can't build them */
export async function siteParts(kit: string): Promise<SiteParts> {
  const folder = join(kit, SITE_PARTS);
  // A package has no lock file, and its sources don't change.
  if (existsSync(join(kit, LOCK))) await buildUnlessFresh(kit, packageFolder("esbuild-wasm", kit));
  else if (!existsSync(folder))
    throw new UsageError(
      "This raftlab package lacks the site's assets. Run npm ci in its checkout, and then pack it again.",
    );
  const aliases = (modules: Record<string, string>) =>
    Object.fromEntries(Object.entries(modules).map(([name, module]) => [name, join(folder, modulePath(module))]));
  return {
    files: join(folder, "files"),
    licenses: readFileSync(join(folder, LICENSES), "utf8"),
    forHandbook: aliases(FOR_HANDBOOK),
    forWorker: aliases(FOR_WORKER),
  };
}
