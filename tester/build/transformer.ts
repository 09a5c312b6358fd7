/**
 * The jest transformer for all code outside starter/. It checks no types, so it is faster than ts-jest.
 *
 * ts-jest compiles the unit tests in starter/ and the code that they import. It reports type errors only in the tests,
 * since a server's globals differ from Node's. Tests in my-tests/ only have their types stripped, because released
 * versions ran them with type errors.
 *
 * Without a cache, this transformer is over twice as fast as ts-jest.
 */
import { url as debuggerUrl } from "node:inspector";
import { dirname, join } from "node:path";
import type { SyncTransformer, TransformedSource, TransformOptions as JestOptions } from "@jest/transform";
import { transformSync, version, type TransformOptions } from "esbuild";
import { sha256 } from "../base/platform/sha256";
import { readText } from "../base/read-text";
import { findLabs } from "./course-sources/lab-files";
import { listFiles } from "./course-sources/list-files";
import { LAB_LIST, generateLabList } from "./course-sources/lab-list";
import { CODE } from "./course-sources/lab-source";

const OPTIONS = {
  loader: "ts",
  format: "cjs",
  target: "node26",
  // jest reads the separate map. Only a debugger reads the inline one, which every suite would have to load.
  sourcemap: debuggerUrl() === undefined ? "external" : "both",
  sourcesContent: false,
  // Keep modules strict after their conversion to CommonJS.
  tsconfigRaw: { compilerOptions: { strict: true, target: "ES2022" } },
} satisfies TransformOptions;

/** Returns the source to transform. As in a build, the list of lab parts is regenerated. */
function textAt(path: string, source: string): string {
  const kit = dirname(dirname(path));
  return path === join(kit, LAB_LIST) ? generateLabList(findLabs(kit)) : source;
}

/** Returns the texts that {@link textAt} depends on. Reading the labs' files is much faster than parsing them. */
function inputsAt(path: string, source: string): string[] {
  const kit = dirname(dirname(path));
  if (path !== join(kit, LAB_LIST)) return [source];
  return listFiles(kit, "labs").flatMap((file) => [file, "\0", CODE.test(file) ? readText(kit, file) : "", "\0"]);
}

/** Matches the calls that must move above a file's imports, which esbuild can't do. */
const HOISTED = /\bjest\s*\.(mock|unmock|deepUnmock|enableAutomock|disableAutomock)\b/;

function transformWithTsJest(source: string, path: string, options: JestOptions): TransformedSource {
  // oxlint-disable-next-line typescript/no-require-imports -- slow to load, and few files need it
  const { TsJestTransformer } = require("ts-jest") as typeof import("ts-jest");
  const tsconfig = { isolatedModules: true, module: "node16", moduleResolution: "node16", target: "ES2022" } as const;
  // ts-jest keeps one set of options for each configuration, and starter/ has its own.
  const own = { ...options, config: { ...options.config, id: "hoisting" }, transformerConfig: {} };
  // With `diagnostics: false`, ts-jest warns that the tsconfig.json of a new handout has no inputs.
  return new TsJestTransformer({ tsconfig, diagnostics: { warnOnly: true } }).process(source, path, own);
}

/**
 * Makes each named import load its module at its first use, since a suite uses little of what it imports indirectly.
 * Tests and fixtures import at once, because a fixture may declare hooks. No line moves, so the source map still holds.
 */
function withLazyImports(code: string, path: string): string {
  if (/\.(test|fixture)\.ts$/.test(path)) return code;
  return code.replace(/^var (import_\w+) = (require\(".+"\));$/gm, (line, module: string, load: string) =>
    code.includes(`${module}.`)
      ? `var ${module} = new Proxy({}, { get: (_, key) => (${module} = ${load})[key] });`
      : line,
  );
}

/** Only the kit's fast suites import lazily. In a slow one, a late event could need a module after jest ends. */
const isLazy = ({ config }: JestOptions): boolean => config.id === "raftlab-kit" && config.displayName?.name === "fast";

function transformSource(source: string, path: string, options: JestOptions): TransformedSource {
  if (HOISTED.test(source)) return transformWithTsJest(source, path, options);
  // Babel, which adds the counters for coverage, also reads the inline map.
  const sourcemap = options.instrument ? "both" : OPTIONS.sourcemap;
  const { code, map } = transformSync(textAt(path, source), { ...OPTIONS, sourcemap, sourcefile: path });
  return {
    code: isLazy(options) ? withLazyImports(code, path) : code,
    // The coverage tools ignore a source map that is still text.
    map: options.instrument ? (JSON.parse(map) as NonNullable<TransformedSource["map"]>) : map,
  };
}

const OWN_HASH = sha256([readText(__filename)]);

const transformer: SyncTransformer = {
  // jest caches the code after it has added the counters for coverage.
  getCacheKey: (source, path, options) => {
    const settings = [OPTIONS.sourcemap, options.instrument, isLazy(options)].join();
    return sha256([version, OWN_HASH, settings, path, "\0", ...inputsAt(path, source)]);
  },
  process: transformSource,
};
export default transformer;
