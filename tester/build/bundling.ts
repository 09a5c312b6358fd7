/** Builds the outputs listed in base/outputs.ts with esbuild. All their esbuild options are in this file. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { build, type BuildOptions, type OutputFile, type Plugin } from "esbuild";
import { BUILT, builtPath, EXTERNALS, OUTPUTS, outputsOf, type OutputName, type OutputRuntime } from "../base/outputs";
import { writeWholeFile } from "../base/whole-file";
import { NODE_BUNDLE } from "../engine/runtime/node-modules/names";
import { findLabs, type LabFiles } from "./course-sources/lab-files";
import { withLabs } from "./course-sources/lab-list";
import { hashKit } from "./kit-hashes";
import { LICENSES, Licenses } from "./licenses";
import { formatJsonFile } from "../base/text/json";

/**
 * The esbuild options for each place where an output runs: in Node, in a server's isolated context (a realm), inside a
 * compiled submission, or in a web page.
 */
export const BUNDLING = {
  node: { bundle: true, platform: "node", format: "cjs", target: "node26", external: Object.keys(EXTERNALS) },
  realm: { bundle: true, platform: "browser", format: "iife", target: "es2022" },
  // The output must be a single line (see compile.ts), and a template literal could hold a line break.
  submission: {
    bundle: true,
    platform: "browser",
    format: "iife",
    target: "es2022",
    globalName: NODE_BUNDLE,
    minifyWhitespace: true,
    legalComments: "none",
    supported: { "template-literal": false },
  },
  page: {
    bundle: true,
    minify: true,
    platform: "browser",
    format: "iife",
    target: ["es2022", "chrome123", "firefox125", "safari17.5"],
  },
} as const satisfies Record<OutputRuntime, BuildOptions>;

const NEEDS_NODE = "tester/base/platform/needs-node.cjs";

/** Replaces a built file atomically, because a running test may read or execute it at any time. */
function replaceFile({ path, contents }: OutputFile): void {
  const isProgram = Buffer.from(contents.subarray(0, 2)).toString() === "#!";
  writeWholeFile(path, contents, isProgram ? 0o755 : 0o644);
}

/**
 * Builds these outputs in memory, without writing them. esbuild prints any errors in the sources.
 *
 * @param extraOptions more esbuild options; any plugins in it run before the plugin that finds the labs
 * @param parts the lab parts to include
 * @throws Error if an output can't be built
 * @throws UsageError if a file in labs/ can't be added to its lab part
 */
export async function bundleInMemory(
  kit: string,
  names: readonly OutputName[],
  extraOptions: BuildOptions,
  parts: readonly LabFiles[] = findLabs(kit),
): Promise<OutputFile[]> {
  const plugins = [...(extraOptions.plugins ?? []), withLabs(kit, parts)];
  const licenses = names.includes(LICENSES) ? new Licenses(kit) : undefined;
  if (licenses !== undefined) plugins.push(licenses.plugin);
  const built = (Object.keys(BUNDLING) as OutputRuntime[]).map(async (runner) => {
    const own = names.filter((name) => OUTPUTS[name].runner === runner);
    if (own.length === 0) return [];
    const entryPoints = own.map((name) => ({ in: OUTPUTS[name].entry, out: name.replace(/\.\w+$/, "") }));
    const places = { entryPoints, absWorkingDir: kit, outdir: BUILT };
    // The other files are embedded in pages and realms, where a link to a map would lead nowhere.
    const more = runner === "node" ? { inject: [join(kit, NEEDS_NODE)] } : { sourcemap: false };
    const options = { ...BUNDLING[runner], ...places, logLevel: "warning", ...extraOptions, ...more, plugins } as const;
    return (await build({ ...options, write: false })).outputFiles;
  });
  const hashes = names.includes("hashes.json") ? hashKit(kit, parts) : undefined;
  // A broken source file makes both hashing and bundling fail. Throw the bundler's error, which has already been
  // printed.
  hashes?.catch(() => undefined);
  const files = (await Promise.all(built)).flat();
  if (hashes !== undefined) files.push(dataFile(kit, "hashes.json", formatJsonFile(await hashes)));
  return licenses === undefined ? files : [...files, dataFile(kit, LICENSES, licenses.text())];
}

function dataFile(kit: string, name: OutputName, text: string): OutputFile {
  return { path: join(kit, builtPath(name)), contents: Buffer.from(text), text, hash: "" };
}

/**
 * Returns a built file's path in a package or a bundle. The licenses go in the top folder, where users look for them.
 */
export function shippedPath(name: string): string {
  return name === LICENSES ? name : `${BUILT}/${name}`;
}

/** Builds these outputs and writes them to the kit's build folder. Throws the same errors as {@link bundleInMemory}. */
export async function buildOutputs(
  kit: string,
  names: readonly OutputName[],
  extraOptions: BuildOptions = {},
): Promise<void> {
  (await bundleInMemory(kit, names, extraOptions)).forEach(replaceFile);
}

/** Bundles a module of a package into one self-contained CommonJS file. */
export async function bundlePackage(kit: string, module: string, plugins: Plugin[]): Promise<Uint8Array> {
  const options = { ...BUNDLING.node, external: [], entryPoints: [module], absWorkingDir: kit, plugins };
  return (await build({ ...options, write: false })).outputFiles[0].contents;
}

/** Returns the built files of a grader as they are on disk, with any hidden tests, by their shipped paths. */
export function readBuiltGrader(kit: string): [path: string, bytes: Buffer][] {
  return outputsOf("gradescope").map((name) => [shippedPath(name), readFileSync(join(kit, builtPath(name)))]);
}
