/** The files in memory, as TypeScript's compiler wants a system. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import * as ts from "typescript";
import { LANGUAGE } from "./declarations";

function fileExists(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

const nothing = (): void => undefined;

const system: ts.System = {
  args: [],
  newLine: "\n",
  useCaseSensitiveFileNames: true,
  write: nothing,
  writeFile: nothing,
  createDirectory: nothing,
  exit: nothing,
  fileExists,
  directoryExists: existsSync,
  getDirectories: () => [],
  readDirectory: () => [],
  readFile: (path) => (fileExists(path) ? readFileSync(path, "utf8") : undefined),
  resolvePath: (path) => resolve(path),
  getCurrentDirectory: () => "/",
  // Beside it, the compiler looks for its declarations.
  getExecutingFilePath: () => `${LANGUAGE}/typescript.js`,
};

/** From now on, the compiler reads from memory. Its types don't have this function. */
export function useMemory(): ts.System {
  (ts as unknown as { setSys: (system: ts.System) => void }).setSys(system);
  return system;
}
