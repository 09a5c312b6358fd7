/**
 * The jest transformer for all code outside starter/. It only strips types, and is ten times faster than ts-jest. It
 * doesn't hoist `jest.mock` above the imports, so put that call in a module that is imported first.
 */
import { dirname, join } from "node:path";
import type { SyncTransformer, TransformedSource, TransformOptions as JestOptions } from "@jest/transform";
import { transformSync, version, type TransformOptions } from "esbuild";
import { sha256 } from "../base/platform/sha256";
import { findLabs } from "./course/lab-files";
import { LAB_LIST, labList } from "./course/lab-list";

const OPTIONS = {
  loader: "ts",
  format: "cjs",
  target: "node20",
  sourcemap: "external",
  // Keep modules strict after their conversion to CommonJS.
  tsconfigRaw: { compilerOptions: { strict: true, target: "ES2022" } },
} satisfies TransformOptions;

/** Returns the source to transform. As in a build, the list of lab parts is regenerated. */
function textAt(path: string, source: string): string {
  const kit = dirname(dirname(path));
  return path === join(kit, LAB_LIST) ? labList(findLabs(kit)) : source;
}

function transformSource(source: string, path: string, { instrument }: JestOptions): TransformedSource {
  const { code, map } = transformSync(textAt(path, source), { ...OPTIONS, sourcefile: path });
  // The coverage tools ignore a source map that is still text.
  return { code, map: instrument ? (JSON.parse(map) as NonNullable<TransformedSource["map"]>) : map };
}

const transformer: SyncTransformer = {
  // jest caches the code after it has added the counters for coverage.
  getCacheKey: (source, path, { instrument }) =>
    sha256([version, JSON.stringify([OPTIONS, instrument]), path, "\0", textAt(path, source)]),
  process: transformSource,
};
export default transformer;
