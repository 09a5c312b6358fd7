/** Adapts the in-memory files to the `ts.System` interface of TypeScript's compiler. */
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as ts from "typescript";
import { isFile } from "../../base/disk";
import { LIB_FOLDER } from "./declarations";

const noop = (): void => undefined;

const system: ts.System = {
  args: [],
  newLine: "\n",
  useCaseSensitiveFileNames: true,
  write: noop,
  writeFile: noop,
  createDirectory: noop,
  exit: noop,
  fileExists: isFile,
  directoryExists: existsSync,
  getDirectories: () => [],
  readDirectory: () => [],
  readFile: (path) => (isFile(path) ? readFileSync(path, "utf8") : undefined),
  resolvePath: (path) => resolve(path),
  getCurrentDirectory: () => "/",
  // The compiler looks for the standard library's declarations next to this path.
  getExecutingFilePath: () => `${LIB_FOLDER}/typescript.js`,
};

/** Makes the compiler read files from memory. `setSys` exists, but TypeScript's public types omit it. */
export function useMemory(): ts.System {
  (ts as unknown as { setSys: (system: ts.System) => void }).setSys(system);
  return system;
}
