/**
 * Builds the site's assets that are the same for every course. The package ships them prebuilt, so a course doesn't
 * install the editor, the Markdown renderer or a second esbuild. A checkout rebuilds them when their sources change.
 *
 * The files are compressed with gzip, which Node and browsers handle without a package, and TypeScript's bundle is used
 * as it is. xz would cut the playground's first load by 1.2 MB, but needs native code. Trimming TypeScript would save
 * 0.5 MB, but takes a dozen patterns that depend on its build. brotli needs a decoder in the page, and its best
 * compression is too slow for each install from git.
 */
import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import type { Plugin } from "esbuild";
import { removeAll } from "../base/disk";
import { outputsOf, SITE_PARTS } from "../base/outputs";
import { packageFolder } from "../base/packages";
import { readText, readTextOrEmpty } from "../base/read-text";
import { sha256 } from "../base/platform/sha256";
import { UsageError } from "../base/usage-error";
import { writeWholeFile } from "../base/whole-file";
import { rename } from "../base/platform/rename.cjs";
import { bundleInMemory, bundlePackage } from "./bundling";
import { listPackedFiles } from "./installed/packed-files";
import { LICENSES, Licenses } from "./licenses";
import { withoutNode } from "./without-node";

/** Packages that are prebundled for the course-specific part of the site's build, keyed by import name. */
const FOR_HANDBOOK = { "markdown-it": "markdown-it", "highlight.js/lib/common": "highlight.js/lib/common" };
const FOR_WORKER = { esbuild: "esbuild-wasm/lib/browser.js" };

const LANGUAGE_WORKER = "playground-language.js";

const LOCK = "package-lock.json";

/** The file that stores the hash of the sources from which the assets were built. */
const SOURCE_HASH_FILE = "built-from";

export interface SiteParts {
  /** The folder of the files that every site has. */
  files: string;
  /** The license texts of all packages in the assets. */
  licenses: string;
  /** esbuild's `alias` for the program that writes the site. */
  forHandbook: Record<string, string>;
  /** esbuild's `alias` for the worker that runs the tests. */
  forWorker: Record<string, string>;
}

/** Compresses a file for the page to decompress itself, because many web servers don't compress WebAssembly. */
export function compressFile(name: string, contents: string | Uint8Array): [name: string, bytes: Buffer] {
  return [`${name}.packed`, gzipSync(contents)];
}

/**
 * Rejects imports of course-specific files. Otherwise every course would get the labs and settings of the packed
 * checkout.
 */
function withoutCourse(kit: string): Plugin {
  return {
    name: "without-course",
    setup(build) {
      build.onLoad({ filter: /(labs\.ts|raftlab\.config\.ts)$/ }, ({ path }) => ({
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

async function buildAssets(kit: string, esbuildWasm: string): Promise<Map<string, string | Uint8Array>> {
  const licenses = new Licenses(kit);
  const parts = new Map<string, string | Uint8Array>();
  const add = (name: string, contents: Uint8Array) => parts.set(`files/${name}`, contents);
  const plugins = [licenses.plugin, withoutCourse(kit)];
  const pages = outputsOf("site").filter((name) => name !== LANGUAGE_WORKER);
  // The page reuses the grader's code for selecting files, so it needs a replacement for Node's `path` module.
  for (const { path, contents } of await bundleInMemory(kit, pages, {
    plugins: [...plugins, ...withoutNode(kit).plugins],
  }))
    add(basename(path), contents);
  const options = withoutNode(kit, "with TypeScript");
  const [language] = await bundleInMemory(kit, [LANGUAGE_WORKER], {
    ...options,
    plugins: [...plugins, ...options.plugins],
  });
  add(...compressFile(LANGUAGE_WORKER, language.contents));
  add(...compressFile("esbuild.wasm", readFileSync(join(esbuildWasm, "esbuild.wasm"))));
  for (const module of Object.values({ ...FOR_HANDBOOK, ...FOR_WORKER }))
    parts.set(modulePath(module), await bundlePackage(kit, module, [licenses.plugin]));
  return parts.set(LICENSES, licenses.text());
}

/** Hashes the assets' sources. The lock file stands in for the packages. */
function hashOfSources(kit: string): string {
  const sources = [LOCK, ...listPackedFiles(kit).filter((path) => path.startsWith("tester/"))];
  return sha256(sources.flatMap((path) => [path, "\0", readText(kit, path), "\0"]));
}

async function buildUnlessFresh(kit: string, esbuildWasm: string | undefined): Promise<void> {
  const folder = join(kit, SITE_PARTS);
  const hash = hashOfSources(kit);
  const isFresh = () => readTextOrEmpty(folder, SOURCE_HASH_FILE) === hash;
  if (isFresh()) return;
  if (esbuildWasm === undefined)
    throw new UsageError(`The site's assets are missing or older than their sources. Run npm ci in ${kit} first.`);
  process.stderr.write("Building the playground's editor and compiler ...\n");
  const parts = (await buildAssets(kit, esbuildWasm)).set(SOURCE_HASH_FILE, hash);
  const draft = `${folder}.${process.pid}`;
  for (const [path, contents] of parts) writeWholeFile(join(draft, path), contents);
  // Another command may have built the assets in the meantime, and may be reading them.
  if (isFresh()) return removeAll(draft);
  removeAll(folder);
  rename(draft, folder);
}

/**
 * Returns the site's assets for the kit in this folder. @throws UsageError if they are missing or stale and can't be
 * built
 */
export async function prepareSiteParts(kit: string): Promise<SiteParts> {
  const folder = join(kit, SITE_PARTS);
  // Only a checkout has a lock file. An installed package is never rebuilt, since its sources don't change.
  if (existsSync(join(kit, LOCK))) await buildUnlessFresh(kit, packageFolder("esbuild-wasm", kit));
  else if (!existsSync(folder))
    throw new UsageError(
      "This raftlab package is missing the site's assets. Run npm ci in its checkout, and then pack it again.",
    );
  const aliases = (modules: Record<string, string>) =>
    Object.fromEntries(Object.entries(modules).map(([name, module]) => [name, join(folder, modulePath(module))]));
  return {
    files: join(folder, "files"),
    licenses: readText(folder, LICENSES),
    forHandbook: aliases(FOR_HANDBOOK),
    forWorker: aliases(FOR_WORKER),
  };
}
