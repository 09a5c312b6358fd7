/**
 * jest's transformer of the kit's own suites. It only takes the types away, as ts-jest does here, in a tenth of the time.
 * It doesn't move `jest.mock` before the imports: that call goes into a module that is imported first.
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
  // Modules are strict, also once they are CommonJS.
  tsconfigRaw: { compilerOptions: { strict: true, target: "ES2022" } },
} satisfies TransformOptions;

/** The list of lab parts is written anew, as in a build. */
function textAt(path: string, source: string): string {
  const kit = dirname(dirname(path));
  return path === join(kit, LAB_LIST) ? labList(findLabs(kit)) : source;
}

const transformer: SyncTransformer = {
  getCacheKey: (source, path) => sha256([version, JSON.stringify(OPTIONS), path, "\0", textAt(path, source)]),
  process: (source, path): TransformedSource => transformSync(textAt(path, source), { ...OPTIONS, sourcefile: path }),
};
export default transformer;
