/** Reads a submission's go.mod for the language version and the location of its own packages. */
import { posix } from "node:path";
import { classifyImport, parseModuleName } from "./packages";

export const GO_MOD = "go.mod";

/** The minor version that Go assumes if go.mod doesn't specify one. */
const DEFAULT_MINOR = 16;

/**
 * Returns the minor language version, or undefined if there is no go.mod, in which case Go uses the compiler's own
 * version.
 */
export function parseLanguageVersion(goMod: string | undefined): number | undefined {
  return goMod === undefined ? undefined : Number(/^\s*go\s+1\.(\d+)/m.exec(goMod)?.[1] ?? DEFAULT_MINOR);
}

/**
 * Returns the submission's folders that an import may refer to, most likely first. `from` is the importing file's
 * folder. Without go.mod the module name is unknown, so any suffix of the path may be the folder.
 */
export function findCandidateFolders(path: string, from: string, goMod: string | undefined): string[] {
  const imported = classifyImport(path, from, parseModuleName(goMod));
  if (imported.kind === "stand-in") return [];
  const own = imported.kind === "own" ? [imported.folder] : [];
  if (goMod === undefined && !path.startsWith("."))
    return [...own, ...path.split("/").map((_, i, segments) => segments.slice(i).join("/"))];
  if (goMod === undefined || own.length > 0) return own;
  // The import may name another module that a `replace` line of go.mod maps to a local folder.
  return [...goMod.matchAll(/^\s*(?:replace\s+)?(\S+)(?: +v\S+)? +=> +(\.\/\S+)/gm)]
    .filter(([, name]) => `${path}/`.startsWith(`${name}/`))
    .map(([, name, folder]) => posix.join(folder, path.slice(name.length)).replace(/\/$/, ""));
}
