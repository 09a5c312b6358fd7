/**
 * The jest transformer for the kit's own suites. It only strips types, as ts-jest would, but ten times faster. It doesn't hoist
 * `jest.mock` above the imports, so put that call in a module that is imported first.
 */
import { dirname, join } from "node:path";
import type { SyncTransformer, TransformedSource } from "@jest/transform";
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

/** Returns the source to transform. The list of lab parts is regenerated, as in a build. */
function textAt(path: string, source: string): string {
  const kit = dirname(dirname(path));
  return path === join(kit, LAB_LIST) ? labList(findLabs(kit)) : source;
}

const transformer: SyncTransformer = {
  getCacheKey: (source, path) => sha256([version, JSON.stringify(OPTIONS), path, "\0", textAt(path, source)]),
  process: (source, path): TransformedSource => transformSync(textAt(path, source), { ...OPTIONS, sourcefile: path }),
};
export default transformer;
