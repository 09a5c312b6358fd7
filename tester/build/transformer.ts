/**
 * jest's transformer of the kit's own suites. It only takes the types away, as ts-jest does here, in a tenth of the time.
 * It doesn't move `jest.mock` before the imports: that call goes into a module that is imported first.
 */
import type { SyncTransformer, TransformedSource } from "@jest/transform";
import { transformSync, version, type TransformOptions } from "esbuild";
import { sha256 } from "../base/platform/sha256";

const OPTIONS = {
  loader: "ts",
  format: "cjs",
  target: "node20",
  sourcemap: "external",
  // Modules are strict, also once they are CommonJS.
  tsconfigRaw: { compilerOptions: { strict: true, target: "ES2022" } },
} satisfies TransformOptions;

const transformer: SyncTransformer = {
  getCacheKey: (source, path) => sha256([version, JSON.stringify(OPTIONS), path, "\0", source]),
  process: (source, path): TransformedSource => transformSync(source, { ...OPTIONS, sourcefile: path }),
};
export default transformer;
